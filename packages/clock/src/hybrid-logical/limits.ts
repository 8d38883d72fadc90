import { ClockDriftError, InvalidTimeError } from "../errors.js";

/** Greatest physical part: 48 bits of milliseconds, in the year 10889. */
export const PHYSICAL_MS_MAX: number = 2 ** 48 - 1;
/** Greatest logical part: 16 bits. */
export const LOGICAL_MAX: number = 2 ** 16 - 1;

/** How far a clock may run ahead. By default without limit, and a full logical part is an error. */
export interface HybridLogicalLimits {
  /**
   * How far ahead of the wall clock the result may be, in milliseconds; more is a
   * `ClockDriftError`. Unlimited by default.
   */
  readonly driftMsMax?: number;
  /**
   * What to do with more than 65,536 events in one millisecond: `"throw"` (the default) a
   * `LogicalOverflowError`, or `"carry"` into the physical part, which then runs ahead of the wall
   * clock by one millisecond each time.
   */
  readonly overflow?: "throw" | "carry";
}

export const NO_LIMITS: HybridLogicalLimits = {};

/** @throws {InvalidTimeError} unless the value is an integer from 0 to 2^48 - 1. */
export function checkPhysical(value: unknown): number {
  return checkPart(value, PHYSICAL_MS_MAX, "a time in whole milliseconds from 0 to 2^48 - 1");
}

/** @throws {InvalidTimeError} unless the value is an integer from 0 to 65535. */
export function checkLogical(value: unknown): number {
  return checkPart(value, LOGICAL_MAX, "a logical part (an integer from 0 to 65535)");
}

/**
 * @throws {ClockDriftError} when the drift is too large.
 * @throws {InvalidTimeError} for an invalid `driftMsMax`.
 */
export function checkDrift(driftMs: number, { driftMsMax = Infinity }: HybridLogicalLimits): void {
  if (driftMs <= driftMsMax) return;
  if (typeof driftMsMax !== "number" || !(driftMsMax >= 0)) {
    throw new InvalidTimeError(driftMsMax, "a number of milliseconds from 0 as driftMsMax");
  }
  throw new ClockDriftError(driftMs, driftMsMax);
}

function checkPart(value: unknown, max: number, expected: string): number {
  if (!Number.isInteger(value) || (value as number) < 0 || (value as number) > max) {
    throw new InvalidTimeError(value, expected);
  }
  return value === 0 ? 0 : (value as number); // -0 becomes 0
}
