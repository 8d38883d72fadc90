import { expect, it } from "vitest";

import { generator, randomSeed } from "../../test/support/random.js";
import { KeyTable } from "./key-table.js";
import { sortEntries } from "./sort-entries.js";

/** Keys of a table, in the order of {@link sortEntries}. */
function sorted(keys: readonly Buffer[]): string[] {
  const image = Buffer.concat(keys);
  const table = new KeyTable(image);
  let at = 0;
  for (const key of keys) table.set(at, (at += key.length), at);
  const entries = Uint32Array.from(keys, (_, i) => i);
  Array.from(sortEntries(entries, table, image));
  return Array.from(entries, (entry) => (keys[entry] as Buffer).toString("latin1"));
}

it("sorts entries as their keys' bytes are, whatever they have in common", () => {
  const seed = randomSeed();
  const random = generator(seed);
  const below = (n: number): number => Math.floor(random() * n);
  for (const [letters, length, count] of [
    [256, 3, 40_000],
    [2, 14, 3000],
    [10, 40, 300],
    [1, 900, 900],
  ] as const) {
    const keys = new Set<string>();
    for (let i = 0; i < count; i++) {
      const key = Buffer.from(Array.from({ length: 1 + below(length) }, () => below(letters)));
      keys.add(`${i % 3 === 0 ? "the same " : ""}${key.toString("latin1")}`);
    }
    const found = sorted([...keys].map((key) => Buffer.from(key, "latin1")));
    expect(found, `seed ${seed}`).toEqual([...keys].sort());
  }
  expect(sorted([])).toEqual([]);
});
