/**
 * These tests fail when something new can be stored. Give it the next number in `format.ts`, and a
 * sample here.
 */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { nodeId } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { receiptPrefix } from "@vclock/protocol/internal";
import fc from "fast-check";
import { expect, it } from "vitest";
import * as storedValue from "../../values/stored-value.js";
import { encodeContainer } from "./container-record.js";
import { formatOf, TABLE_FORMATS, VALUE_FORMATS } from "./format.js";
import { Table, textKey } from "./keyspace.js";

const plain: Value = { tag: 0, bytes: Uint8Array.of(7) };
const large: Value = { tag: 0, bytes: new Uint8Array(5_000) };
const expiry = { atMs: 100, ttlMs: 10 };

/** A sample of each kind, its number, and the bytes that every release with that number reads. */
const SAMPLES: Record<keyof typeof VALUE_FORMATS, readonly [Value, number, string]> = {
  value: [storedValue.expiring(plain, expiry), 2, "ac6e8aaa1f00233f94640a00c40107"],
  part: [
    storedValue.partValue({ sum: 5, recent: new Map([["a", 2]]) }, expiry),
    2,
    "ac6e8aaa1f00233f94640a0592a16102",
  ],
};

function containerOf(...values: readonly Value[]): Uint8Array {
  const node = nodeId("s1~1a2b3c4d");
  return encodeContainer(values.map((value, at) => ({ dot: { node, counter: at + 1 }, value })));
}

it("every table has a number", () => {
  expect(Object.keys(TABLE_FORMATS).toSorted()).toEqual(Object.keys(Table).toSorted());
  expect(formatOf(textKey(Table.expiries, "key"), Uint8Array.of())).toBe(2);
  expect(formatOf(textKey(Table.versions, "key"), Uint8Array.of())).toBe(1);
});

it("every kind of value that servers write or interpret has a number and a sample", () => {
  const source = readFileSync(join(import.meta.dirname, "../../values/stored-value.ts"), "utf8");
  const read = [...source.matchAll(/readonly type: "([\w-]+)"/g)].map(([, type]) => type);
  expect(Object.keys(VALUE_FORMATS)).toEqual(read);
  expect(Object.keys(SAMPLES)).toEqual(read);
  expect(source.match(/(?<!function )\bspecial\(/g), "encoders").toHaveLength(read.length);
});

it.each(Object.entries(SAMPLES))("a stored %s has its bytes and its number", (type, sample) => {
  const [value, format, hex] = sample;
  expect(storedValue.interpret(value)?.type).toBe(type);
  expect(Buffer.from(value.bytes).toString("hex")).toBe(hex);
  for (const table of [Table.containers, Table.stage])
    for (const record of [containerOf(value), containerOf(plain, value, large)])
      expect(formatOf(textKey(table, "key"), record)).toBe(format);
});

it.each([Table.containers, Table.stage])("a receipt has format 5", (table) => {
  const record = containerOf(storedValue.expiring(plain, expiry));
  expect(formatOf(textKey(table, receiptPrefix("w")), record)).toBe(5);
});

it.each([
  ["spaces/{app:ann/a}/members/.deleted", 6],
  ["spaces/{app:ann/a}/members/.stepped-down", 6],
  ["spaces/{app:ann/a}/members/app:bob/ceiling", 6],
  ["spaces/{app:ann/a}/rooms/1/ceiling", 1],
  ["teams/{1}/members/.deleted", 1],
])("the key %s has format %i", (key, format) => {
  expect(formatOf(textKey(Table.containers, key), containerOf(plain))).toBe(format);
});

it("clients' values, and bytes that are no container, have format 1", () => {
  const key = textKey(Table.containers, "key");
  expect(formatOf(key, containerOf(large))).toBe(1);
  fc.assert(
    fc.property(fc.constantFrom(0, 1, 255), fc.uint8Array(), (tag, bytes) => {
      expect(formatOf(key, containerOf({ tag, bytes }))).toBe(1);
      expect(formatOf(key, Uint8Array.of(...bytes, 0xff))).toBe(1);
    }),
  );
});
