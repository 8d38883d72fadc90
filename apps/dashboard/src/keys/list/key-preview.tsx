/**
 * The second line of a key in the list: its value, type and TTL. Only the keys in view are read.
 */
import { useEffect, useRef, useState } from "preact/hooks";
import { readKey } from "../../api/client.js";
import type { Version } from "../../api/types.js";
import { untilText } from "../../ui/time.js";
import { mayKey, useMe } from "../../user/me.js";
import { showShort, typeOf } from "../../values/show.js";
import { lastExpiry } from "../edit/ttl.js";

/**
 * @param listing the response that has the key: a new one reads the key again, with at most one
 *   read in flight
 */
export function KeyPreview({ name, listing }: { name: string; listing: object | undefined }) {
  const line = useRef<HTMLSpanElement>(null);
  const [isInView, setInView] = useState(false);
  useEffect(() => {
    const observer = new IntersectionObserver((all) => setInView(!!all.at(-1)?.isIntersecting));
    if (line.current !== null) observer.observe(line.current);
    return () => observer.disconnect();
  }, []);
  const [last, setLast] = useState<ReturnType<typeof summaryOf> & { listing: unknown }>();
  const isBehind = mayKey(useMe(), "read", name) && isInView && last?.listing !== listing;
  useEffect(() => {
    if (!isBehind) return;
    const answer = readKey(name, { consistency: "one" }).catch(() => undefined);
    void answer.then((reading) => setLast({ listing, ...summaryOf(reading?.versions ?? []) }));
  }, [isBehind, last]);
  return (
    <span class="preview small" ref={line}>
      <span class="mono">{last?.values}</span> {last?.types}
      {last?.expiresAtMs === undefined ? "" : ` · expires ${untilText(last.expiresAtMs, "narrow")}`}
    </span>
  );
}

function summaryOf(versions: readonly Version[]) {
  const values = versions.map(({ value }) => showShort(value, 40)).join(" | ");
  const types = [...new Set(versions.map(typeOf))].join(", ");
  return { values, types, expiresAtMs: lastExpiry(versions) };
}
