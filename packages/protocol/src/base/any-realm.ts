/**
 * Recognises built-in types from any realm. `instanceof` does not: an iframe, jsdom and Jest each
 * have a `Uint8Array`, a `Date` and an `Object` of their own.
 */

/** Whether it is a `Uint8Array`, which a `Buffer` is too. */
export function isBytes(value: unknown): value is Uint8Array {
  return ArrayBuffer.isView(value) && tagOf(value) === "[object Uint8Array]";
}

export function isDate(value: unknown): value is Date {
  return tagOf(value) === "[object Date]";
}

/** Whether it is an object of no class, such as `{}` or `Object.create(null)`. */
export function isPlainObject(value: unknown): value is Record<string, unknown> {
  if (typeof value !== "object" || value === null) return false;
  const prototype: unknown = Object.getPrototypeOf(value);
  if (prototype === Object.prototype || prototype === null) return true;
  return Object.getPrototypeOf(prototype) === null;
}

function tagOf(value: unknown): string {
  return Object.prototype.toString.call(value);
}
