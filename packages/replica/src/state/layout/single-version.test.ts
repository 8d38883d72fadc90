import { nodeId } from "@vclock/clock";
import { pack, type Version } from "@vclock/protocol";
import fc from "fast-check";
import { expect, it } from "vitest";
import { encodeContainer } from "./container-record.js";
import { decodeCarried } from "./records.js";
import { singleVersion } from "./single-version.js";

/**
 * Around the places where msgpack takes another byte. All ids have the same end, and so the same
 * place in the table.
 */
const usual: fc.Arbitrary<Version> = fc.record({
  dot: fc.record({
    node: fc.constantFrom("s1~ab", "s2~ab", "é~ab", `${"s".repeat(28)}~ab`).map(nodeId),
    counter: fc.constantFrom(1, 0x7f, 0x80, 0xff, 0x100, 0xffff, 0x1_0000, 2 ** 32 - 1),
  }),
  value: fc.record({
    tag: fc.constantFrom(0, 0x7f, 0x80, 0xff),
    bytes: fc.constantFrom(0, 1, 0xff, 0x100, 0x1_0000).map((n) => new Uint8Array(n).fill(7)),
  }),
});

it("reads what was written, and keeps nothing of the record", () => {
  fc.assert(
    fc.property(usual, (version) => {
      const record = encodeContainer([version]);
      const found = singleVersion(record);
      record.fill(0);
      expect(found?.dot).toEqual(version.dot);
      expect(found?.value.tag).toBe(version.value.tag);
      expect(found?.value.bytes.join()).toBe(version.value.bytes.join());
    }),
  );
});

it("leaves siblings, long ids, large counters and missing values to the general reader", () => {
  const bytes = Uint8Array.of(1);
  const version = ["s1~a", 1, 0, bytes];
  expect(singleVersion(pack([version]))).toBeDefined();
  for (const container of [
    [],
    [version, version],
    [["s".repeat(32), 1, 0, bytes]],
    [["s1~a", 2 ** 32, 0, bytes]],
    [["s1~a", 1]],
  ])
    expect(singleVersion(pack(container))).toBeUndefined();
});

it("reads a damaged record as the general reader does, or not at all", () => {
  const record = pack([["s1~ab", 300, 1, Uint8Array.of(1, 2, 3)]]);
  const read = <T>(decode: () => T): T | "fails" => {
    try {
      return decode();
    } catch {
      return "fails";
    }
  };
  for (let at = 0; at < record.length; at++) {
    expect(singleVersion(record.slice(0, at))).toBeUndefined();
    for (let byte = 0; byte < 256; byte++) {
      const damaged = record.with(at, byte);
      const found = read(() => singleVersion(damaged));
      if (found !== undefined) expect(found).toEqual(read(() => decodeCarried(damaged)[0]));
    }
  }
  expect(singleVersion(Uint8Array.of(...record, 0))).toBeUndefined();
});
