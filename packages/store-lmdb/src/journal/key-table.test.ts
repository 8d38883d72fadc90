import { describe, expect, it } from "vitest";

import { generator, randomSeed } from "../../test/support/random.js";
import { bytes } from "../../test/support/model.js";
import { KeyTable } from "./key-table.js";

/**
 * A table over an image that holds these texts one after another, and a function that sets the next
 * one.
 */
function tableOver(texts: readonly string[]): { table: KeyTable; setNext: () => number } {
  const image = Buffer.from(texts.join(""), "latin1");
  const table = new KeyTable(image);
  let at = 0;
  let next = 0;
  const setNext = (): number => {
    const keyAt = at;
    at += (texts[next++] as string).length;
    // The values lie over the keys that follow, and get longer.
    return table.set(keyAt, at, at + next);
  };
  return { table, setNext };
}

describe("a table of keys", () => {
  it("tells keys apart that end with zeros, or begin with another", () => {
    const keys = ["a", "a\0", "a\0\0", "\0a", "\0", "aa", "\xff"];
    const { table, setNext } = tableOver(keys);
    for (const _ of keys) expect(setNext()).toBe(-1);
    expect(keys.map((key) => table.find(bytes(key)))).toEqual(keys.map((_, i) => i));
    expect(table.find(bytes("b"))).toBe(-1);
  });

  const seed = randomSeed();
  it(`agrees with a map over thousands of keys (seed ${seed})`, () => {
    const random = generator(seed);
    const keys = Array.from({ length: 20_000 }, () => `key ${Math.floor(random() * 12_000)}`);
    const { table, setNext } = tableOver(keys);
    const valueBytes = new Map<string, number>();
    for (const [i, key] of keys.entries()) {
      expect(setNext()).toBe(valueBytes.get(key) ?? -1);
      valueBytes.set(key, i + 1);
    }
    expect(table.size).toBe(valueBytes.size);
    for (const [i, [key, length]] of [...valueBytes].entries()) {
      expect(table.find(bytes(key))).toBe(i);
      expect(table.valueBytes(i)).toBe(length);
    }
    expect(table.find(bytes("key 12000"))).toBe(-1);
  });

  it("remembers that a key was deleted, and takes it again", () => {
    const table = new KeyTable(Buffer.from("key"));
    table.set(0, 3, 0);
    expect(table.valueBytes(table.find(bytes("key")))).toBe(-1);
    expect(table.set(0, 3, 3)).toBe(-1);
    expect(table.valueBytes(table.find(bytes("key")))).toBe(0);
  });
});
