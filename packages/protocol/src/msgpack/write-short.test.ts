import fc from "fast-check";
import { expect, it } from "vitest";
import { pack, type Plain } from "./msgpack.js";
import { SHORT_BYTES_MAX } from "./short-limits.js";
import { writeShort } from "./write-short.js";
import { plain } from "../../test/support/arbitraries.js";

it.each<[string, Plain]>([
  ["nil and booleans", [null, false, true]],
  ["integers", [0, -0, 127, 128, 255, 256, 65_535, 65_536, 2 ** 32 - 1]],
  ["other numbers", [2 ** 32, Number.MAX_SAFE_INTEGER, 0.5, -0.5, -(2 ** 40)]],
  ["texts", ["", "a", "x".repeat(31), "x".repeat(32), "x".repeat(255)]],
  ["bytes", [new Uint8Array(0), new Uint8Array(255).fill(7)]],
  ["lists", [[], [[]], [1, [2]]]],
])("writeShort writes %s as msgpackr does", (_, value) => {
  expect(writeShort(value, 0)).toEqual(pack(value));
});

it.each<[string, Plain]>([
  ["a negative integer", -1],
  ["a text beyond ASCII", "né"],
  ["a long list", Array.from({ length: 16 }, () => 1)],
  ["a long message", Array.from({ length: 5 }, () => new Uint8Array(250))],
  // Numbers follow what is given up, wherever in the buffer the message begins.
  ["a part, and numbers after it", [[["é", ...Array.from({ length: 14 }, () => 0.5)], 0.5], 0.5]],
])("writeShort gives up %s, and then writes the next message well", (_, value) => {
  for (let i = 0; i < 1_000; i++) {
    expect(writeShort(value, 4)).toBeUndefined();
    expect(writeShort(["next", i], 4)?.subarray(4)).toEqual(pack(["next", i]));
  }
});

it("writeShort writes plain data as msgpackr does, or gives up, and keeps earlier results", () => {
  let last: readonly [Uint8Array, Uint8Array] | undefined;
  fc.assert(
    fc.property(plain, (value) => {
      const written = writeShort(value as Plain, 4)?.subarray(4);
      if (last !== undefined) expect(last[0]).toEqual(last[1]);
      if (written === undefined) return;
      expect(written).toEqual(pack(value as Plain));
      expect(written.length).toBeLessThanOrEqual(SHORT_BYTES_MAX);
      last = [written, written.slice()];
    }),
    { numRuns: 2_000 },
  );
});
