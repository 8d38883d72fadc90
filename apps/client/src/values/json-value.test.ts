import { nodeId } from "@vclock/clock";
import { type Data, raw, type Version } from "@vclock/sdk";
import { expect, it } from "vitest";

import { fileValueOf, fromFileValue, toFileValue } from "./json-value.js";

const dot = { node: nodeId("s1~x"), counter: 1 };

it.each<readonly [Data, unknown]>([
  ["5", "5"],
  [5, 5],
  [5n, { $bigint: "5" }],
  [2n ** 64n - 1n, { $bigint: "18446744073709551615" }],
  [Number.NaN, { $number: "NaN" }],
  [-Infinity, { $number: "-Infinity" }],
  // As the page writes it.
  [-0, { $number: "-0" }],
  [new Date(0), { $date: "1970-01-01T00:00:00.000Z" }],
  [Uint8Array.of(255, 0), { $binary: "/wA=" }],
  [new Uint8Array(), { $binary: "" }],
  [
    [null, { a: [5n] }],
    [null, { a: [{ $bigint: "5" }] }],
  ],
  // Objects that look like one of these, and objects within them.
  [{ $binary: "x" }, { $object: { $binary: "x" } }],
  [{ $object: { $date: 5n } }, { $object: { $object: { $object: { $date: { $bigint: "5" } } } } }],
  [{ $ref: 1 }, { $ref: 1 }],
  [
    { $binary: "x", b: 1 },
    { $binary: "x", b: 1 },
  ],
  [JSON.parse('{"__proto__":1}') as Data, JSON.parse('{"__proto__":1}')],
])("%o survives as %j", (value, inFile) => {
  const exported = toFileValue({ type: "value", dot, value });
  expect(exported).toStrictEqual(inFile);
  const read = fromFileValue(JSON.parse(JSON.stringify(exported)));
  expect(read).toStrictEqual(value);
  expect(fileValueOf(read)).toStrictEqual(inFile);
});

it("a value that this version cannot decode keeps its tag and bytes", () => {
  const version: Version = {
    type: "undecodable",
    dot,
    raw: { tag: 7, bytes: Uint8Array.of(1, 2) },
    reason: "",
  };
  const inFile = { $raw: { tag: 7, bytes: "AQI=" } };
  expect(toFileValue(version)).toEqual(inFile);
  expect(fromFileValue(inFile)).toEqual(raw(7, Uint8Array.of(1, 2)));
  expect(fileValueOf(fromFileValue(inFile))).toEqual(inFile);
});

it.each([
  [{ $binary: "?" }, "base64"],
  [{ $bigint: 5 }, "as text"],
  [{ $bigint: "10000000000000000000000013" }, "at most 64 bits"],
  [{ $number: "5" }, '"NaN"'],
  [{ $date: "soon" }, "a date"],
  [{ $raw: { tag: 300, bytes: "" } }, "0 to 255"],
  [{ $object: 1 }, "an object"],
  [{ $object: [1] }, "an object"],
])("%j is rejected, and the error says what is valid", (value, valid) => {
  expect(() => fromFileValue([value])).toThrow(/^\$\w+: .* is not valid here\. It takes /);
  expect(() => fromFileValue([value])).toThrow(valid);
});
