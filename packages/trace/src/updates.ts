/**
 * Updates among the events of vclock servers. An event's index counts the events of its server; an
 * update's dot counts the server's updates.
 */
import type { TraceEvent } from "./event.js";
import type { Execution } from "./execution.js";

/**
 * The dot of the update that a vclock server accepted with this event; `undefined` for deletes and
 * all other events.
 */
export function updateDot({ text, fields }: TraceEvent): string | undefined {
  return fields["kind"] === "accepted" && text.startsWith("update ") ? fields["dot"] : undefined;
}

/**
 * Whether the later update left the value of the earlier one in place, because its client had not
 * seen it. The events can be in order all the same: those of one server always are.
 *
 * An update replaces every value that its client has seen. If another update had replaced the value
 * before, or if the trace lacks an update in between, the answer is `false`: the trace does not
 * tell. O(events).
 */
export function isUnseenUpdate(
  execution: Execution,
  earlier: TraceEvent,
  later: TraceEvent,
): boolean {
  const dot = updateDot(earlier);
  const { key } = earlier.fields;
  if (dot === undefined || key === undefined) return false;
  if (updateDot(later) === undefined || later.fields["key"] !== key) return false;
  const events = [...execution.search({ fields: { key } })];
  const accepted = events.filter(({ fields }) => fields["kind"] === "accepted");
  const known = new Set(accepted.map(({ fields }) => fields["dot"]));
  return events
    .filter((event) => execution.compare(earlier, event) === "before")
    .filter((event) => ["before", "equal"].includes(execution.compare(event, later)))
    .every(({ fields }) => {
      const isReplaced = fields["supersedes"]?.split(" ").includes(dot) === true;
      return !isReplaced && (fields["dot"] === undefined || known.has(fields["dot"]));
    });
}
