import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { pack, type Plain } from "./msgpack.js";
import { SHORT_BYTES_MAX } from "./short-limits.js";
import { readShort } from "./read-short.js";
import { plain } from "../../test/support/arbitraries.js";
import { readNaively } from "../../test/support/naive-msgpack.js";

/** Copied, since the next call reuses the bytes. */
function read(bytes: Uint8Array, depthMax = 1024): unknown {
  return structuredClone(readShort(bytes, depthMax));
}

/** It may leave anything to the scan, but what it returns must be right. */
function expectRight(bytes: Uint8Array): void {
  const value = read(bytes);
  if (value !== undefined) expect(value).toEqual(readNaively(bytes));
}

describe("readShort", () => {
  it.each<[string, Plain]>([
    ["scalars", [null, false, true, 0, 127, 128, 255, 256, 65_536, 2 ** 32 - 1, -1, -32, 0.5]],
    ["a moment in milliseconds", 1_800_000_000_000],
    ["texts", ["", "a", "s1", "x".repeat(31), "x".repeat(32), "x".repeat(255), "né", "\uFEFFa"]],
    ["a long text that starts with U+FEFF", `\uFEFF${"x".repeat(99)}`],
    ["bytes", [new Uint8Array(0), Uint8Array.of(1, 2), new Uint8Array(300).fill(7)]],
    ["lists", [[], [[]], Array.from({ length: 20 }, (_, i) => i)]],
  ])("reads %s", (_, value) => {
    const bytes = pack(value);
    expect(read(bytes)).toEqual(value);
    for (let length = 0; length < bytes.length; length++)
      expect(read(bytes.subarray(0, length))).toBeUndefined();
    expect(read(Uint8Array.of(...bytes, 0xc0))).toBeUndefined();
  });

  it("tells texts apart that have the same place in its table", () => {
    const texts = Array.from({ length: 3_000 }, (_, i) => `key-${i}`);
    for (const text of [...texts, ...texts]) expect(read(pack(text))).toBe(text);
    const latin = "\u00E9\u00E8";
    expect(read(pack(latin))).toBe(latin);
    expect(read(Uint8Array.of(0xa2, 0xe9, 0xe8))).toBeUndefined();
    // The same bytes are longer as a text of their own than as the beginning of another.
    expect([read(pack("abcd")), read(pack("abc")), read(pack("bcd"))]).toEqual([
      "abcd",
      "abc",
      "bcd",
    ]);
  });

  it("gives up arrays that are nested deeper than allowed", () => {
    expect(read(pack([[1]]), 2)).toEqual([[1]]);
    expect(read(pack([[]]), 1)).toEqual([[]]);
    expect(read(pack([[1]]), 1)).toBeUndefined();
  });

  it("reserves no room that a hostile message only announces", () => {
    const greedy = new Uint8Array(SHORT_BYTES_MAX).fill(0xdc);
    expect(read(greedy)).toBeUndefined();
    expect(read(Uint8Array.of(0xdc, 255, 255, 1))).toBeUndefined();
  });

  it("reads plain data, damaged data and arbitrary bytes as a naive reader, or gives up", () => {
    const damage = fc.tuple(fc.nat(), fc.nat(255));
    fc.assert(
      fc.property(plain, fc.option(damage), (value, damaged) => {
        const bytes = pack(value as Plain).slice(0, SHORT_BYTES_MAX);
        if (damaged !== null) bytes[damaged[0] % bytes.length] = damaged[1];
        expectRight(bytes);
      }),
      { numRuns: 2_000 },
    );
    const anyByte = fc.oneof(
      fc.nat(255),
      fc.constantFrom(0x91, 0x92, 0xa1, 0xa2, 0xc4, 0xd9, 0xdc),
    );
    fc.assert(
      fc.property(fc.array(anyByte, { maxLength: 24 }), (bytes) =>
        expectRight(Uint8Array.from(bytes)),
      ),
      { numRuns: 5_000 },
    );
  });
});
