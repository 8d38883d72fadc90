import { isDeepStrictEqual } from "node:util";
import fc from "fast-check";
import { expect, it } from "vitest";
import * as node from "./node.js";
import * as web from "./web.js";

it("has the same exports as Node's", () => {
  expect(Object.keys(web).sort()).toEqual(Object.keys(node).sort());
});

it("compares plain data as Node does", () => {
  const { data } = fc.letrec((tie) => ({
    data: fc.oneof(
      { maxDepth: 2 },
      fc.constantFrom<unknown>(null, 0, NaN, "0", 0n, new Date(0), new Date(1)),
      fc.uint8Array({ maxLength: 1, max: 1 }),
      fc.array(tie("data"), { maxLength: 2 }),
      fc.dictionary(fc.constantFrom("0", "length"), tie("data"), { noNullPrototype: true }),
    ),
  }));
  fc.assert(
    fc.property(data, data, (a, b) => {
      expect(web.isEqual(a, b)).toBe(isDeepStrictEqual(a, b));
      expect(web.isEqual(a, structuredClone(a))).toBe(true);
    }),
    { numRuns: 1_000 },
  );
  expect(web.isEqual(new Set([1]), new Set([2]))).toBe(false);
});
