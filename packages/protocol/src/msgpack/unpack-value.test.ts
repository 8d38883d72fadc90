import fc from "fast-check";
import { Unpackr } from "msgpackr";
import { describe, expect, it } from "vitest";
import { StructureError } from "../base/errors.js";
import { unpackValue } from "./unpack-value.js";

const unpackHex = (hex: string): unknown =>
  unpackValue(Buffer.from(hex.replaceAll(" ", ""), "hex"));

describe("unpackValue", () => {
  it.each<[string, string, unknown]>([
    ["a float32", "ca 3f800000", 1],
    ["a long form of a small number", "d1 0005", 5],
    ["uint8, uint16, uint32", "93 ccff cdffff ceffffffff", [255, 65_535, 4_294_967_295]],
    ["negative numbers", "94 ff e0 d080 d2ffffff00", [-1, -32, -128, -256]],
    ["a 64-bit integer, however small", "cf 0000000000000005", 5n],
    ["long forms of texts", "93 d90161 da000161 db0000000161", ["a", "a", "a"]],
    [
      "long forms of bytes",
      "93 c401ff c50001ff c600000001ff",
      [1, 2, 3].map(() => new Uint8Array([255])),
    ],
    ["long forms of lists and maps", "94 dc0000 dd00000000 de0000 df00000000", [[], [], {}, {}]],
    [
      "a long text that starts with U+FEFF",
      `d946 efbbbf ${"61".repeat(67)}`,
      `\uFEFF${"a".repeat(67)}`,
    ],
    ["a timestamp in 96 bits", "c7 0c ff 00000000 ffffffffffffffff", new Date(-1000)],
    ["a timestamp finer than a Date", "d7 ff 0000001c00000001", new Date(1000)],
  ])("%s", (_, hex, value) => {
    expect(unpackHex(hex)).toStrictEqual(value);
  });

  it.each<[string, string, RegExp]>([
    ["nothing", "", /end too early/],
    ["a byte too few", "cb 3ff80000000000", /end too early/],
    ["a byte too many", "c0 c0", /follow the end/],
    ["the byte that means nothing", "c1", /0xc1/],
    ["an extension", "d4 05 00", /0xd4/],
    ["an extension of 4 bytes", "d6 05 00000000", /extension type 5/],
    ["a long extension", "c8 ffff 73", /0xc8/],
    ["a date out of range", "c7 0c ff 00000000 7fffffffffffffff", /out of range/],
    ["a timestamp of too many nanoseconds", "d7 ff fffffffc00000000", /out of range/],
    ["a timestamp of 5 bytes", "c7 05 ff 0000000000", /timestamp of 5/],
    ["a list of four milliards", "dd ffffffff", /end too early/],
    ["a map of four milliards", "df ffffffff 00", /end too early/],
    ["a text of four milliards", "db ffffffff", /end too early/],
    ["bytes of four milliards", "c6 ffffffff", /end too early/],
    ["invalid UTF-8", "a1 ff", /UTF-8/],
    ["half a surrogate pair", "a3 eda080", /UTF-8/],
    ["a number for a key", "81 01 02", /not a string/],
    ["a key twice", "82 a161 01 a161 02", /twice/],
    ["__proto__ twice", `82 ${"a9 5f5f70726f746f5f5f c0".repeat(2)}`, /twice/],
    ["129 levels", `${"91".repeat(129)} c0`, /deeper than 128/],
    ["a million levels", "91".repeat(2 ** 20), /deeper than 128/],
    ["a million levels of maps", "81a161".repeat(2 ** 18), /deeper than 128/],
  ])("rejects %s", (_, hex, reason) => {
    expect(() => unpackHex(hex)).toThrow(StructureError);
    expect(() => unpackHex(hex)).toThrow(reason);
  });

  it("agrees with msgpackr, or rejects the bytes", () => {
    const theirs = new Unpackr({
      useRecords: false,
      mapsAsObjects: true,
      int64AsType: "bigint" as never,
    });
    fc.assert(
      fc.property(fc.uint8Array({ minLength: 1, maxLength: 40 }), (bytes) => {
        let value: unknown;
        try {
          value = unpackValue(bytes);
        } catch (error) {
          expect(error).toBeInstanceOf(StructureError);
          return;
        }
        expect(value).toEqual(theirs.unpack(bytes));
      }),
      { numRuns: 5000 },
    );
  });
});
