import fc from "fast-check";
import { expect, it } from "vitest";
import { checksumOf, verified } from "./checksum.js";

it("corrects one flipped bit, and finds more", () => {
  const contents = fc.oneof(fc.uint8Array({ minLength: 1 }), fc.constant(new Uint8Array(21)));
  fc.assert(
    fc.property(contents, fc.array(fc.nat(), { maxLength: 4 }), (bytes, numbers) => {
      const bits = new Set(numbers.map((number) => number % (8 * bytes.length)));
      const damaged = bytes.slice();
      for (const bit of bits) damaged[bit >> 3] = (damaged[bit >> 3] as number) ^ (1 << (bit % 8));
      expect(verified(damaged, checksumOf(bytes))).toEqual(bits.size > 1 ? undefined : bytes);
    }),
    { numRuns: 1_000 },
  );
});

it("finds missing zeros and swapped words", () => {
  const checksum = checksumOf(Uint8Array.of(1, 0, 0, 0, 2, 0, 0, 0, 0));
  expect(verified(Uint8Array.of(1, 0, 0, 0, 2, 0, 0, 0), checksum)).toBeUndefined();
  expect(verified(Uint8Array.of(2, 0, 0, 0, 1, 0, 0, 0, 0), checksum)).toBeUndefined();
});
