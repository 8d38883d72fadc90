/**
 * The current view, from the URL's fragment: `#/keys/color`, or `#/keys?prefix=flags%2F`. So links,
 * the back button and bookmarks work.
 */
import { useEffect, useState } from "preact/hooks";

const VIEWS = ["cluster", "keys", "trace", "users", "playground"] as const;
export type View = (typeof VIEWS)[number];

export interface Route {
  /** `undefined`: none was asked for. */
  readonly view: View | undefined;
  /** Of the views *keys* and *trace*: the key. */
  readonly key: string | undefined;
  /** Of the view *keys*: what all keys of a branch start with. */
  readonly prefix?: string;
}

const BRANCH = "#/keys?prefix=";

export function parseRoute(hash: string): Route {
  if (hash.startsWith(BRANCH)) {
    return { view: "keys", key: undefined, prefix: decode(hash.slice(BRANCH.length)) };
  }
  const [, name = "", ...rest] = hash.replace(/^#/, "").split("/");
  const view = VIEWS.find((view) => view === name);
  return { view, key: rest.length === 0 ? undefined : decode(rest.join("/")) };
}

export function keyLink(key: string): string {
  return `#/keys/${encodeURIComponent(key)}`;
}

/** The space–time diagram with the events of a key. */
export function traceLink(key: string): string {
  return `#/trace/${encodeURIComponent(key)}`;
}

export function branchLink(prefix: string): string {
  return `${BRANCH}${encodeURIComponent(prefix)}`;
}

export function useRoute(): Route {
  const [hash, setHash] = useState(globalThis.location.hash);
  useEffect(() => {
    const changed = () => setHash(globalThis.location.hash);
    globalThis.addEventListener("hashchange", changed);
    return () => globalThis.removeEventListener("hashchange", changed);
  }, []);
  return parseRoute(hash);
}

function decode(text: string): string {
  try {
    return decodeURIComponent(text);
  } catch {
    return text;
  }
}
