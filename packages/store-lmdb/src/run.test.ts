import { expect, it } from "vitest";

import { Environment } from "./environment.js";
import { openLmdbStore } from "./open.js";
import { freshDirectoryInMemory } from "../test/support/directory.js";
import { bytes, follow, pairsIn, pairsOf, type Model } from "../test/support/model.js";

const KEYS = 3_000;

/** The keys of a batch, in order, before all that start with "m". */
function keysOf(batch: number): string[] {
  return Array.from({ length: KEYS }, (_, i) => `c${String(batch * KEYS + i).padStart(8, "0")}`);
}

it("fills pages with new keys that come in order before others, and keeps those", async () => {
  const directory = freshDirectoryInMemory();
  const store = await openLmdbStore({ directory });
  const model: Model = new Map();
  const write = async (
    puts: readonly (readonly [string, string])[],
    deleted: readonly string[],
  ) => {
    const batch = {
      puts: puts.map(([key, value]) => [bytes(key), bytes(value)] as const),
      deletes: deleted.map(bytes),
    };
    await store.write(batch);
    follow(model, batch);
  };
  const value = "v".repeat(120);
  await write(
    Array.from("abcdefgh").map((name) => [`m${name}`, `${name} before`]),
    [],
  );
  for (let batch = 0; batch < 10; batch++) {
    const puts = keysOf(batch).map((key) => [key, value] as const);
    // The pairs behind the new keys change in the same batch: one is replaced, one deleted, and one
    // is new.
    const others = [["mb", `after ${batch}`] as const, [`m${batch}`, "new"] as const];
    await write([...puts, ...others], [`m${"cdefgh".charAt(batch) ?? "x"}`]);
  }
  expect(pairsIn(store)).toEqual(pairsOf(model));
  await store.close();
  const environment = new Environment(directory, 2 ** 30);
  const { treeLeafPageCount, root } = environment.database().getStats();
  const entryBytes = 9 + 9 + 1 + 120 + 4;
  expect(treeLeafPageCount * root.pageSize).toBeLessThan(1.2 * 10 * KEYS * entryBytes);
  await environment.close();
});
