/** Checks the shape of parsed JSON. */
import { InvalidJsonError } from "../errors.js";

/**
 * A JSON object: not null, not an array, not an instance of a class. Objects of other realms and
 * without prototype count.
 */
export function isRecord(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null || Array.isArray(value)) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  return prototype === null || Object.getPrototypeOf(prototype) === null;
}

/** An object without other keys than these. @throws {InvalidJsonError} */
export function checkRecord<K extends string>(
  value: unknown,
  keys: readonly K[],
  expected: string,
): Partial<Record<K, unknown>> {
  if (isRecord(value) && Object.keys(value).every((key) => keys.includes(key as K))) {
    return value as Partial<Record<K, unknown>>;
  }
  throw new InvalidJsonError(value, expected);
}

/** @throws {InvalidJsonError} unless the value is an array. */
export function checkArray(value: unknown, expected: string): unknown[] {
  if (!Array.isArray(value)) throw new InvalidJsonError(value, expected);
  return value;
}

/**
 * A clock from a message or a file: an instance is returned as it is, parsed JSON is read by
 * `fromJSON`.
 *
 * @throws {ClockError} as `fromJSON` does, for everything else.
 */
export function revive<T extends object>(
  type: { readonly prototype: T; readonly fromJSON: (value: unknown) => T },
  value: T,
): T {
  if (value instanceof (type as unknown as new () => T)) return value;
  // An instance of another copy of this package counts as one.
  const isPlain = typeof value !== "object" || value === null || Array.isArray(value);
  return isPlain || isRecord(value) ? type.fromJSON(value) : value;
}
