/** Pure functions of the plain data in fields. */
import { isDate, isPlainObject } from "../base/any-realm.js";
import { isEqual } from "../base/is-equal.js";
import { VALUE_DEPTH_MAX } from "../msgpack/unpack-value.js";
import type { Fields } from "./layout.js";

const LIKE_ASSIGNED = { enumerable: true, writable: true, configurable: true } as const;

/**
 * A deep copy, as a read would return it: without `undefined` properties, and with plain bytes. The
 * app may change any object in place, even a date. What cannot be stored is left as it is, for the
 * write to refuse.
 */
export function copyOf<Value>(value: Value, depth?: number): Value;
export function copyOf(value: unknown, depth = 0): unknown {
  if (typeof value !== "object" || value === null || depth > VALUE_DEPTH_MAX) return value;
  // oxlint-disable-next-line no-restricted-globals -- it does not read the clock
  if (isDate(value)) return new Date(value.getTime());
  if (value instanceof Uint8Array) return new Uint8Array(value);
  if (Array.isArray(value)) return Array.from(value, (item: unknown) => copyOf(item, depth + 1));
  if (!isPlainObject(value)) return value;
  // Spreading keeps enumerable symbols, and a property named `__proto__`.
  const copy: Record<string, unknown> = { ...value };
  for (const name of Object.keys(copy)) {
    const item = copy[name];
    if (item === undefined) delete copy[name];
    else if (typeof item === "object") copy[name] = copyOf(item, depth + 1);
  }
  return copy;
}

/** Whether two values would be equal once they are stored. */
export function isSameData(a: unknown, b: unknown): boolean {
  if (typeof a !== "object" || typeof b !== "object") return a === b || Object.is(a, b);
  // An empty date input gives an invalid date, which `isEqual` finds unequal to itself.
  if (isDate(a) && isDate(b)) return Object.is(a.getTime(), b.getTime());
  return isEqual(a, b) || isEqual(copyOf(a), copyOf(b));
}

/** A property, but not an inherited one such as `constructor`. */
export function own(object: unknown, name: string): unknown {
  return isPlainObject(object) && Object.hasOwn(object, name) ? object[name] : undefined;
}

/** Builds objects several times as fast as `Object.fromEntries`, and also with `__proto__`. */
export function setOwn(object: Record<string, unknown>, name: string, value: unknown): void {
  if (name in object) Object.defineProperty(object, name, { value, ...LIKE_ASSIGNED });
  else object[name] = value;
}

/** `undefined` removes a field. */
export function patched(content: Fields, patch: Fields): Fields {
  const entries = Object.entries({ ...content, ...patch });
  return Object.fromEntries(entries.filter(([, value]) => value !== undefined));
}

export function unique<Item>(items: readonly Item[]): Item[] {
  return items.filter((item, at) => items.findIndex((each) => isSameData(each, item)) === at);
}

export function among(values: readonly unknown[]): (value: unknown) => boolean {
  return (value) => values.some((each) => isSameData(each, value));
}
