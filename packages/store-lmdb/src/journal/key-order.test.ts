import { InvariantError } from "@vclock/replica";
import { describe, expect, it, vi } from "vitest";

import { generator, randomSeed } from "../../test/support/random.js";
import { KeyOrder } from "./key-order.js";
import { KeyTable } from "./key-table.js";

/** Keys are numbered as they are given. So many of them are added. */
function orderOf(keys: readonly string[], added = keys.length) {
  const image = Buffer.from(keys.join(""), "latin1");
  const table = new KeyTable(image);
  let at = 0;
  for (const key of keys) table.set(at, (at += key.length), at);
  const order = new KeyOrder(table, image);
  for (let entry = 0; entry < added; entry++) order.add(entry);
  return { order, table, image };
}

function from(order: KeyOrder, key: string): string[] {
  return [...order.keys(key)];
}

function numbered(count: number): string[] {
  return Array.from({ length: count }, (_, i) => String(i).padStart(5, "0"));
}

describe("KeyOrder", () => {
  it("is empty at first", () => {
    expect(from(orderOf([]).order, "a")).toEqual([]);
  });

  it("has a prefix before what it starts, and 0xff after 0x7f", () => {
    const { order } = orderOf(["\xff", "ab", "\x7f", "a\0", "a"]);
    expect(from(order, "")).toEqual(["a", "a\0", "ab", "\x7f", "\xff"]);
  });

  it.each(["ascending", "descending", "random"])("keeps thousands of %s keys in order", (kind) => {
    const seed = randomSeed();
    const random = generator(seed);
    const keys = numbered(3000);
    if (kind === "descending") keys.reverse();
    if (kind === "random") keys.sort(() => random() - 0.5);
    const { order } = orderOf(keys);
    const sorted = [...keys].sort();
    expect(from(order, ""), `seed ${seed}`).toEqual(sorted);
    for (const key of ["", "00000", "00255", "00256", "01500x", "02999", "03000"])
      expect(from(order, key)).toEqual(sorted.filter((each) => each >= key));
  });

  it("takes keys between ranges, and lets two ranges be read at once", () => {
    const seed = randomSeed();
    const random = generator(seed);
    const draw = (): string => Math.floor(random() * 3 ** (3 + 7 * random())).toString(3);
    const keys = [...new Set(Array.from({ length: 12_000 }, draw))];
    const { order } = orderOf(keys, 0);
    for (let added = 0; added < keys.length;) {
      const end = Math.min(keys.length, added + Math.ceil(700 * random() ** 2));
      while (added < end) order.add(added++);
      const sorted = keys.slice(0, added).sort();
      const ranges = [draw(), draw()].map((key) => ({ key, rest: order.keys(key) }));
      const found = Array.from({ length: 300 }, () => ranges.map(({ rest }) => rest.next().value));
      for (const [i, { key }] of ranges.entries())
        expect(
          found.flatMap((row) => row[i] ?? []),
          `seed ${seed}`,
        ).toEqual(sorted.filter((each) => each >= key).slice(0, 300));
    }
  });

  it("makes strings of few keys for a short range", () => {
    const { order, image } = orderOf(numbered(50_000));
    const toString = vi.spyOn(image, "toString");
    expect(order.keys("31234").next().value).toBe("31234");
    expect(toString.mock.calls.length).toBeLessThan(1000);
  });

  it("throws instead of hanging when its segment was filled with zeros", () => {
    const { order, image } = orderOf(numbered(1000));
    image.fill(0);
    expect(() => from(order, "")).toThrow(InvariantError);
  });
});
