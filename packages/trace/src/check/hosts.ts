/**
 * Checks that hold among the events of one host: counters have no gaps and do not repeat, and no
 * entry decreases.
 */
import { firstWhere } from "../lower-bound.js";
import type { CheckContext } from "./context.js";
import { contradictionOf, reportContradiction } from "./contradiction.js";
import type { InferredCounters } from "./own-entries.js";

/**
 * Reports own counters that are missing or repeated. Of two events with one counter the later in
 * the log is dropped.
 *
 * @param inferred counters of events whose clocks lack them.
 */
export function checkCounters(
  { index, kept, findings }: CheckContext,
  isPartial: boolean,
  inferred: InferredCounters,
): void {
  for (let id = 0; id < index.size; id++) {
    const entry = index.host(id);
    const row = index.row(id);
    const found = index.counter(id);
    const before = id > index.first(entry) ? index.counter(id - 1) : isPartial ? found - 1 : 0;
    const expected = before + 1;
    if (found === before) {
      kept.drop(id);
      const line = index.table.line(index.row(id - 1));
      findings.add({
        rule: "duplicate-event",
        row,
        entry,
        expected,
        found,
        what: `appears twice${line === 0 ? "" : `, first in line ${line}`}: expected ${expected}, found ${found}`,
        hint: "A host increments its own entry before each event. Two processes, and two runs of one process, need different names.",
      });
      continue;
    }
    if (found === expected) continue;
    const own = inferred.get(entry) ?? [];
    const countBelow = (limit: number): number =>
      firstWhere(0, own.length, (at) => (own[at] as number) >= limit);
    const missing = found - expected - (countBelow(found) - countBelow(expected));
    if (missing <= 0) continue;
    findings.add({
      rule: "own-counter",
      row,
      entry,
      expected,
      found,
      what: `${before === 0 ? "is the first" : `follows event ${before}`}: expected ${expected}, found ${found}`,
      hint: `${missing === 1 ? "1 event is" : `${missing} events are`} missing before it: lost from the log, or the host incremented its entry without logging an event.`,
    });
  }
}

/** Drops events with a smaller entry than the last event kept before them on their host. */
export function checkMonotone(context: CheckContext): void {
  const { index, kept, findings } = context;
  /** The host whose entry decreased, until an event has all entries again. */
  let reported = -1;
  for (let id = 0; id < index.size; id++) {
    if (!kept.has(id)) continue;
    let before = kept.before(id);
    let entry = decreasedEntry(context, before, id);
    // The event before may be wrong, not this one.
    while (entry >= 0 && isOverstated(context, before, entry)) {
      kept.drop(before);
      before = kept.before(id);
      entry = decreasedEntry(context, before, id);
    }
    if (entry >= 0) {
      kept.drop(id);
      if (entry !== reported) {
        const expected = index.count(before, entry);
        const found = index.count(id, entry);
        findings.add({
          rule: "monotone",
          row: index.row(id),
          entry,
          expected,
          found,
          what: `counts fewer events of ${findings.name(entry)} than event ${index.counter(before)}: expected ${expected} or more, found ${found}`,
          hint: "When a host receives a message, it keeps the greater of each two entries. Its clock must survive a restart.",
        });
      }
    }
    reported = entry;
  }
}

/**
 * Whether an event counts more of a host than it can know. Reports that, unless it was reported
 * before.
 */
function isOverstated(context: CheckContext, id: number, host: number): boolean {
  const { index, overcounts } = context;
  if (overcounts.has(id, host)) return true;
  const cause = index.latest(host, index.count(id, host));
  const found = cause < 0 ? undefined : contradictionOf(context, id, cause);
  if (found !== undefined) reportContradiction(context, found);
  return found !== undefined;
}

/** The first host whose entry is smaller in the later event, -1 when there is none. */
function decreasedEntry({ index, overcounts }: CheckContext, before: number, id: number): number {
  let decreased = -1;
  if (before < 0) return decreased;
  index.table.someEntry(index.row(before), (host, count) => {
    const found = index.count(id, host);
    if (found >= count || found >= overcounts.limit(host, count)) return false;
    decreased = host;
    return true;
  });
  return decreased;
}
