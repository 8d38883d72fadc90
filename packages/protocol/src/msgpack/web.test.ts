import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { plain, replies, requests, unicode } from "../../test/support/arbitraries.js";
import { RECORD_SCAN } from "../base/limits.js";
import { CLIENT_REPLIES } from "../schema/all-replies.js";
import { CLIENT_REQUESTS } from "../schema/requests.js";
import * as node from "./node.js";
import { type Plain, RawPlain } from "./plain.js";
import { scanMessage } from "./scan.js";
import * as implementation from "./web.js";

const web: typeof node = implementation;
const hex = (bytes: Uint8Array): string => Buffer.from(bytes).toString("hex");

const powers = [0, 4, 5, 7, 8, 15, 16, 31, 32, 53].flatMap((bits) => [2 ** bits, -(2 ** bits)]);
const edges = powers.flatMap((power) => [power - 1, power, power + 1]);
const lengths = [0, 15, 16, 31, 32, 63, 64, 255, 256, 65_535, 65_536];

const { value: values } = fc.letrec((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    plain,
    fc.double(),
    fc.bigInt(-(2n ** 63n), 2n ** 64n - 1n),
    fc.date({ noInvalidDate: true }),
    fc.date({ min: new Date(-5_000), max: new Date(2 ** 42), noInvalidDate: true }),
    fc.array(tie("value"), { maxLength: 20 }),
    fc.dictionary(unicode(40), tie("value"), { maxKeys: 20 }),
  ),
}));

const messages = fc.oneof(
  plain as fc.Arbitrary<Plain>,
  fc.oneof(...Object.values(requests)).map((request) => CLIENT_REQUESTS.encode(request)),
  fc.oneof(...Object.values(replies)).map((reply) => CLIENT_REPLIES.encode(reply)),
);

describe("the web build, like msgpackr,", () => {
  it.each<[string, readonly unknown[]]>([
    ["numbers", [...edges, -0, 0.5, Number.NaN, Infinity]],
    ["bigints", [0n, -1n, -(2n ** 63n), 2n ** 63n - 1n, 2n ** 63n, 2n ** 64n - 1n]],
    ["dates", edges.slice(0, -6).flatMap((s) => [-1, 0, 999].map((ms) => new Date(s * 1000 + ms)))],
    ["texts", lengths.flatMap((length) => ["a".repeat(length), "\uFEFFé😀".repeat(length)])],
    ["bytes", lengths.flatMap((length) => [new Uint8Array(length).fill(7), Buffer.alloc(length)])],
    ["arrays", lengths.map((length) => Array.from({ length }, (_, i) => i))],
    ["objects", lengths.map((length) => Object.fromEntries(new Uint8Array(length).entries()))],
    ["special names", [JSON.parse('{"__proto__":1,"constructor":2,"toJSON":3,"length":4}')]],
    ["undefined", [undefined, { a: undefined }]],
    ["encoded parts", [[1, new RawPlain(Uint8Array.of(0x91, 2))]]],
  ])("writes %s", (_, examples) => {
    for (const value of examples)
      expect(hex(web.writeValue(value))).toBe(hex(node.writeValue(value)));
  });

  it("writes any value", () => {
    const property = fc.property(values, (value) => {
      expect(hex(web.writeValue(value))).toBe(hex(node.writeValue(value)));
    });
    fc.assert(property, { numRuns: 1_000 });
  });

  it("writes and reads any message", () => {
    const property = fc.property(messages, (message) => {
      const bytes = node.writePlain(message);
      expect(hex(web.writePlain(message))).toBe(hex(bytes));
      expect(hex(web.writeFrame(message, 4).subarray(4))).toBe(hex(bytes));
      const marked = scanMessage(bytes, RECORD_SCAN, undefined);
      expect(web.readPlain(bytes, marked)).toStrictEqual(node.readPlain(bytes, marked));
    });
    fc.assert(property, { numRuns: 1_000 });
  });

  it("reads the integers of 64 bits in a message as numbers", () => {
    const bytes = Buffer.from("92cf001fffffffffffff91d3ffffffffffffffff", "hex");
    for (const { readPlain } of [node, web])
      expect(readPlain(bytes, false)).toStrictEqual([Number.MAX_SAFE_INTEGER, [-1]]);
  });
});
