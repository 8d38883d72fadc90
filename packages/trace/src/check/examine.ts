import { causalOrder, type EventIndex, indexEvents } from "../table/event-index.js";
import type { EventTable } from "../table/event-table.js";
import { checkCauses } from "./causes.js";
import { Findings } from "./findings.js";
import { checkCounters, checkMonotone } from "./hosts.js";
import { KeptEvents } from "./kept-events.js";
import { Overcounts } from "./overcounts.js";
import { checkOwnEntries } from "./own-entries.js";
import { checkPresence } from "./presence.js";
import type { CheckOptions, Violation } from "./violation.js";

export interface Examined {
  /** The events that contradict no other one. */
  readonly index: EventIndex;
  readonly violations: Violation[];
  /** The number of violations, those beyond the maximum included. */
  readonly violationCount: number;
}

/**
 * Checks events and drops those whose clocks contradict others. The rest is a partial order.
 *
 * Missing events are reported, but contradict nothing. An event is dropped when its clock has no
 * entry for its own host, when its counter is taken, when an entry is smaller than before, when it
 * lacks what an event that it knows knew, or when both know each other.
 *
 * O(entries) where events have few direct causes, as those that receive one message have.
 *
 * @param given the events to check; by default all of the table.
 */
export function examine(
  table: EventTable,
  label: string,
  options: CheckOptions,
  given?: EventIndex,
): Examined {
  const isPartial = options.partial === true;
  const findings = new Findings(table, label, options);
  const inferred = given === undefined ? checkOwnEntries(table, findings) : new Map();
  const index = given ?? indexEvents(table);
  const kept = new KeptEvents(index);
  const overcounts = new Overcounts(index, isPartial);
  const context = { index, order: causalOrder(index), kept, overcounts, findings };
  checkCounters(context, isPartial, inferred);
  if (!isPartial) checkPresence(context);
  checkMonotone(context);
  checkCauses(context);
  return {
    index: index.filter((id) => kept.has(id)),
    violations: findings.violations(),
    violationCount: findings.count,
  };
}
