/** Compares equal bytes natively. By itself, `toEqual` takes seconds for a megabyte. */
import { expect } from "vitest";

/** `undefined` leaves the verdict, and the description of a difference, to vitest. */
function areSameBytes(a: unknown, b: unknown): true | undefined {
  if (!(a instanceof Uint8Array && b instanceof Uint8Array)) return undefined;
  return a.constructor === b.constructor && Buffer.compare(a, b) === 0 ? true : undefined;
}

expect.addEqualityTesters([areSameBytes]);
