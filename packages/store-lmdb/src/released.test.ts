import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync } from "node:zlib";

import { describe, expect, it } from "vitest";

import { openLmdbStore } from "./open.js";
import { incrementsOf, lastIncrement } from "../test/support/counters.js";
import { freshDirectory } from "../test/support/directory.js";
import { bytes, pairsIn } from "../test/support/model.js";

/** A directory as an earlier version left it. Each file is kept as base64 of Brotli. */
function releasedDirectory(name: string): string {
  const path = join(import.meta.dirname, "../testdata", `released-${name}.json`);
  const files = JSON.parse(readFileSync(path, "utf8")) as Record<string, string>;
  const directory = freshDirectory();
  mkdirSync(directory);
  for (const [file, content] of Object.entries(files))
    writeFileSync(join(directory, file), brotliDecompressSync(Buffer.from(content, "base64")));
  return directory;
}

describe("a directory of the first released version", () => {
  it.each([
    ["stopped", []],
    // Both of its journal's files hold batches that are not in LMDB.
    ["killed", [["large", "\x13".repeat(250_000)]]],
  ])("opens completely when its server was %s, and goes on", async (name, more) => {
    const directory = releasedDirectory(name);
    const before = [["apple", "red"], ["cherry", "black"], ...more];
    const store = await openLmdbStore({ directory });
    expect(pairsIn(store)).toEqual(before);
    await store.write({ puts: [[bytes("plum"), bytes("blue")]], deletes: [bytes("apple")] });
    await store.close();

    const again = await openLmdbStore({ directory });
    expect(pairsIn(again)).toEqual([...before.slice(1), ["plum", "blue"]]);
    await again.close();
  });
});

it("opens a killed store of format 7 with patches of counters in both segments", async () => {
  const directory = releasedDirectory("killed-counters");
  const store = await openLmdbStore({ directory });
  expect([store.format, lastIncrement(store)]).toEqual([7, 19]);
  await store.write(incrementsOf(20));
  await store.close();

  const again = await openLmdbStore({ directory });
  expect(lastIncrement(again)).toBe(20);
  await again.close();
});
