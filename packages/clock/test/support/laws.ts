/** Properties: what must hold for all values drawn. */
import fc from "fast-check";
import { it } from "vitest";

/** How often a property is tried. Each run draws other values; `FULL=1` draws many more. */
const RUNS = process.env["FULL"] === undefined ? 100 : 2_000;

/**
 * Checks many values. State a premise with `fc.pre`: values that break it are drawn again, and a
 * premise that never holds fails the test.
 */
export function forAll<T>(
  arbitrary: fc.Arbitrary<T>,
  check: (value: T) => void,
  numRuns: number = RUNS,
): void {
  fc.assert(
    fc.property(arbitrary, (value) => {
      check(value);
    }),
    { numRuns },
  );
}

/** A test of one property. */
export function law<T extends [unknown, ...unknown[]]>(
  name: string,
  arbitraries: { readonly [K in keyof T]: fc.Arbitrary<T[K]> },
  check: (...values: T) => void,
  numRuns?: number,
): void {
  it(name, () => {
    forAll(fc.tuple(...arbitraries), (values) => check(...(values as unknown as T)), numRuns);
  });
}
