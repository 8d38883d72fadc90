/** Long counters in the journal. A copy of an open store's directory is what a crash leaves. */
import { cpSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import type { Batch } from "@vclock/replica";
import { FORMATS } from "@vclock/replica/internal";
import { expect, it, onTestFinished } from "vitest";

import { counterOf, incrementsOf, lastIncrement } from "../../test/support/counters.js";
import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { bytes, pairsIn, text } from "../../test/support/model.js";
import { DirectoryDamagedError } from "../errors.js";
import type { LmdbStore } from "../lmdb-store.js";
import { openWith } from "../open.js";
import { Segment, SEGMENT_FILES } from "./segment.js";

const SEGMENT_BYTES = 1024 * 1024;
const RECORD_START = Buffer.from("\xf1vcj", "latin1");

async function opened(directory = freshDirectoryInMemory()): Promise<LmdbStore> {
  const store = await openWith({ directory }, SEGMENT_BYTES);
  onTestFinished(() => store.close());
  return store;
}

function crashed({ directory }: LmdbStore): string {
  const copy = freshDirectoryInMemory();
  cpSync(directory, copy, { recursive: true });
  return copy;
}

/** How many bytes of the journal a batch takes. 0 if it goes straight to LMDB. */
async function journalled(store: LmdbStore, batch: Batch): Promise<number> {
  const segment = (): Buffer => readFileSync(join(store.directory, SEGMENT_FILES[0]));
  const before = segment().lastIndexOf(RECORD_START);
  await store.write(batch);
  const last = segment().lastIndexOf(RECORD_START);
  return last === before ? 0 : segment().readUInt32LE(last + 12);
}

function put(value: string, formatLimit: number = FORMATS.compact): Batch {
  return { puts: [[bytes("counter"), bytes(value)]], deletes: [], formatLimit };
}

it("writes only the id of an increment, and has the whole counter after a crash", async () => {
  const store = await opened();
  await store.write(put(counterOf(0, 256)));
  for (let n = 1; n <= 20; n++)
    expect(await journalled(store, put(counterOf(n, 256)))).toBeLessThan(150);
  expect(store.format).toBe(FORMATS.compact);
  for (const each of [store, await opened(crashed(store))])
    expect(pairsIn(each)).toEqual([["counter", counterOf(20, 256)]]);
});

it("writes whole counters while the format is held back", async () => {
  const store = await opened();
  await store.write(put(counterOf(0), FORMATS.compact - 1));
  expect(await journalled(store, put(counterOf(1), FORMATS.compact - 1))).toBeGreaterThan(3400);
  expect(store.format).toBeLessThan(FORMATS.compact);
});

it("leaves long values alone that are no counters", async () => {
  const store = await opened();
  await store.write(put("long".repeat(1000)));
  expect(store.format).toBe(1);
  await store.write(put(counterOf(0)));
  expect(await journalled(store, put(counterOf(0).slice(1)))).toBeGreaterThan(3400);
});

it("writes a counter whole after a delete, and when it has grown by a quarter", async () => {
  const store = await opened();
  await store.write(put(counterOf(0)));
  const isWhole = async (count: number): Promise<boolean> =>
    (await journalled(store, put(counterOf(0, count)))) > 3400;
  expect([await isWhole(120), await isWhole(130), await isWhole(160)]).toEqual([
    false,
    true,
    false,
  ]);
  await store.write({ puts: [], deletes: [bytes("counter")] });
  expect(pairsIn(store)).toEqual([]);
  expect([await isWhole(161), await isWhole(162)]).toEqual([true, false]);
  expect(pairsIn(await opened(crashed(store)))).toEqual([["counter", counterOf(0, 162)]]);
});

it("counts all bytes of a patched counter as waiting for room in LMDB", async () => {
  const files = { directory: freshDirectoryInMemory(), storeId: "a store", seed: 1 };
  mkdirSync(files.directory);
  await Segment.make(files, 0, SEGMENT_BYTES);
  const segment = (await Segment.open(files, 0)) as Segment;
  onTestFinished(() => segment.close());
  await segment.append(put(counterOf(0, 100)), 1);
  await segment.append(segment.withPatches(put(counterOf(0, 124))), 2);
  expect(segment.overlay.bytes).toBeGreaterThan(counterOf(0, 124).length);
});

it("takes a large batch of counters, so that the next one can be patches", async () => {
  const store = await opened();
  const many = (first: number): Batch => {
    const value = bytes(counterOf(first, 256));
    const puts = Array.from({ length: 40 }, (_, i) => [bytes(`counter ${i}`), value] as const);
    return { ...put(""), puts };
  };
  await store.write(many(0));
  expect(await journalled(store, many(1))).toSatisfy((size: number) => size > 0 && size < 6000);
});

it("does not change a value that was read before a patch", async () => {
  const store = await opened();
  for (const n of [0, 1]) await store.write(put(counterOf(n)));
  const [ranged] = store.range({ from: bytes("a"), to: bytes("z") });
  const read = [store.get(bytes("counter")), ranged?.[1]];
  await store.write(put(counterOf(2)));
  expect(read.map((value) => value && text(value))).toEqual([counterOf(1), counterOf(1)]);
});

it("loses only the last batch if its patch is damaged, and does not open if an earlier one is", async () => {
  const store = await opened();
  for (let n = 0; n <= 3; n++) await store.write(incrementsOf(n));
  const damaged = (fromEnd: number): Promise<LmdbStore> => {
    const directory = crashed(store);
    const path = join(directory, SEGMENT_FILES[0]);
    const segment = readFileSync(path);
    let at = segment.length;
    for (let i = 0; i < fromEnd; i++) at = segment.lastIndexOf("counter 1", at - 1);
    segment[at + "counter 1".length + 2]! ^= 1;
    writeFileSync(path, segment);
    return opened(directory);
  };
  const found = await damaged(1);
  expect(found.lostBatch?.keys.map(text)).toEqual(["counter 0", "counter 1", "counter 2", "last"]);
  expect(lastIncrement(found)).toBe(2);
  await found.write(incrementsOf(4));
  expect(lastIncrement(await opened(crashed(found)))).toBe(4);
  await expect(damaged(2)).rejects.toThrow(DirectoryDamagedError);
});
