/** Reads the flags that take a duration. */
import { durationMs } from "@vclock/toolkit/text";
import { UsageError } from "../errors.js";

/**
 * @returns milliseconds. A bare number means seconds, except for `--minutes`.
 * @throws UsageError
 */
export function durationFlag(flag: string, text: string, hoursMax: number): number {
  const bareMs = Number(text) * (flag === "--minutes" ? 60_000 : 1_000);
  const ms = Math.round(Number.isNaN(bareMs) ? durationMs(text) : bareMs);
  if (ms > 0 && ms <= hoursMax * 3_600_000) return ms;
  throw new UsageError(
    `${flag} needs a time up to ${hoursMax}h, such as 90s or 10m, not ${JSON.stringify(text)}.`,
  );
}
