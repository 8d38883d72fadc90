import { isDate } from "./any-realm.js";

/** Compares plain data. Other objects, which a schema may return, are equal only to themselves. */
export function isEqual(a: unknown, b: unknown): boolean {
  if (Object.is(a, b)) return true;
  if (typeof a !== "object" || typeof b !== "object" || a === null || b === null) return false;
  const prototype: unknown = Object.getPrototypeOf(a);
  if (prototype !== Object.getPrototypeOf(b)) return false;
  if (isDate(a)) return Number(a) === Number(b);
  const other = b as Readonly<Record<string, unknown>>;
  if (Array.isArray(a) || a instanceof Uint8Array)
    return a.length === other["length"] && a.every((item, at) => isEqual(item, other[at]));
  const entries = Object.entries(a);
  return (
    prototype === Object.prototype &&
    entries.length === Object.keys(b).length &&
    entries.every(([name, item]) => Object.hasOwn(b, name) && isEqual(item, other[name]))
  );
}
