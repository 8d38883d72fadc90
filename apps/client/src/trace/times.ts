/**
 * Times of events, and durations that users type.
 */
import { durationMs } from "@vclock/toolkit/text";
import type { TraceEvent } from "@vclock/trace";

import { UsageError } from "../cli/errors.js";

/** The fields where logs have the time of an event. */
export const TIME_FIELDS = ["at", "atMs", "time", "timestamp", "date", "datetime", "ts"];

/** @throws UsageError when `text` is not a duration */
export function parseDuration(text: string, flag: string): number {
  const ms = durationMs(text);
  if (!Number.isNaN(ms)) return ms;
  throw new UsageError(
    `${flag}: ${JSON.stringify(text)} is not a duration`,
    "Write a duration as 500ms, 30s, 5m, 2h or 1d.",
  );
}

/** The time of an event, in milliseconds since 1970; `undefined` if it has none. */
export function timeOf({ fields }: Pick<TraceEvent, "fields">): number | undefined {
  for (const name of TIME_FIELDS) {
    const value = fields[name];
    if (value === undefined) continue;
    const time = /^\d+(?:\.\d+)?$/.test(value) ? fromEpoch(Number(value)) : Date.parse(value);
    if (Number.isFinite(time)) return time;
  }
  return undefined;
}

/**
 * Logs count seconds, milliseconds, microseconds or nanoseconds. The size of the number tells
 * which.
 */
function fromEpoch(count: number): number {
  if (count < 1e11) return count * 1_000;
  if (count < 1e14) return count;
  return count < 1e17 ? count / 1e3 : count / 1e6;
}
