/** Checks that clocks count only events that exist. */
import { quote } from "../characters/escape.js";
import type { CheckContext } from "./context.js";

/**
 * Reports each entry that counts too many events, at the event where it first appears. Events that
 * received it are not reported.
 */
export function checkPresence(context: CheckContext): void {
  const { index, order, kept, overcounts } = context;
  const last = Float64Array.from({ length: index.hostCount }, (_, host) => index.last(host));
  const names = index.table.hosts.names.filter((_, host) => index.last(host) > 0);
  for (const id of order) {
    if (!kept.has(id)) continue;
    index.table.someEntry(index.row(id), (host, found) => {
      if (found <= (last[host] as number) || hasReceived(context, id, host)) return;
      overcounts.add(id, host);
      report(context, id, host, names);
    });
  }
}

/**
 * Whether an event that this one knows, or the one before it on its host, counts too many events of
 * the host, too.
 */
function hasReceived({ index, kept }: CheckContext, id: number, host: number): boolean {
  const counts = (other: number, least: number): boolean =>
    other >= 0 && other !== id && kept.has(other) && index.count(other, host) >= least;
  const own = index.host(id);
  if (id > index.first(own) && counts(id - 1, index.last(host) + 1)) return true;
  return index.table.someEntry(
    index.row(id),
    (other, count) => other !== own && counts(index.latest(other, count), index.count(id, host)),
  );
}

/** @param names of the hosts that have events. */
function report(context: CheckContext, id: number, host: number, names: readonly string[]): void {
  const { index, findings } = context;
  const expected = index.last(host);
  const found = index.count(id, host);
  const at = { row: index.row(id), entry: host, expected, found };
  const name = findings.name(host);
  if (expected > 0) {
    findings.add({
      ...at,
      rule: "future-event",
      what: `counts ${found} events of ${name}, which has only ${expected}: expected ${expected} or less`,
      hint: "The end of that host's log may be missing, or one of the two hosts counts wrongly.",
    });
    return;
  }
  const similar = findings.similar(host, names);
  findings.add({
    ...at,
    rule: "unknown-host",
    what: `has an entry for ${name}, which has no events: expected 0, found ${found}`,
    hint:
      similar === undefined
        ? "Its log may be missing, or its lines were skipped."
        : `Did you mean ${quote(similar)}?`,
  });
}
