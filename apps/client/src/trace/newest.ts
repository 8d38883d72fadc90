/**
 * Selects the newest events that fit on a terminal.
 */
import type { Execution, TraceEvent } from "@vclock/trace";

import { onlyEvents } from "./filter.js";
import { timeOf } from "./times.js";

/** Lines that other output needs. */
const OTHER_LINES = 8;
const EVENTS_MIN = 10;
const ROWS_DEFAULT = 40;

/** The last events over all executions, for a terminal with these rows. */
export function newestThatFit(
  executions: readonly Execution[],
  rows = ROWS_DEFAULT,
): readonly Execution[] {
  const newest: Execution[] = [];
  let room = Math.max(EVENTS_MIN, rows - OTHER_LINES);
  for (const execution of executions.toReversed()) {
    if (room <= 0) break;
    newest.unshift(
      execution.size <= room ? execution : onlyEvents(execution, newestEvents(execution, room)),
    );
    room -= execution.size;
  }
  return newest;
}

/** By time if all events have one. Without times, a quiet host could disappear. */
function newestEvents(execution: Execution, count: number): readonly TraceEvent[] {
  const events = Array.from(execution.all(), (event) => ({ event, time: timeOf(event) ?? NaN }));
  if (events.every(({ time }) => Number.isFinite(time))) events.sort((a, b) => a.time - b.time);
  return events.slice(-count).map(({ event }) => event);
}
