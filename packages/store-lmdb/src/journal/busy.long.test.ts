/** The journal of a store that takes many batches, or longer ones than LMDB can keep up with. */
import { existsSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";

import { expect, it, onTestFinished, vi } from "vitest";

import { openLmdbStore, openWith } from "../open.js";
import { Tree } from "../tree.js";
import { batchOf, lastIn } from "../../test/support/batches.js";
import { lastTransaction } from "../../test/support/data-file.js";
import {
  abandoned,
  freshDirectory,
  freshDirectoryInMemory,
  freshDisk,
} from "../../test/support/directory.js";
import { bytes, follow, pairsIn, pairsOf, type Model } from "../../test/support/model.js";
import { SEGMENT_FILES } from "./segment.js";

/** Takes six of the numbered batches. */
const SEGMENT_BYTES = 128 * 1024;

it("has larger segments once they have been full, and is whole at any moment of that", async () => {
  const directory = freshDirectory();
  const store = await openWith({ directory }, SEGMENT_BYTES);
  const sizes = (): string =>
    SEGMENT_FILES.map((name) => statSync(join(directory, name)).size / SEGMENT_BYTES).join();
  const seen = new Set<string>();
  let n = 0;
  for (; !seen.has("4,4"); n++) {
    await store.write(batchOf(n));
    const now = sizes();
    if (!seen.has(now)) expect(await lastIn(abandoned(store), SEGMENT_BYTES), now).toBe(n);
    seen.add(now);
  }
  expect([...seen]).toEqual(["1,1", "4,1", "4,4"]);
  await store.close();
  expect(await lastIn(directory, SEGMENT_BYTES)).toBe(n - 1);
  const again = await openWith({ directory }, SEGMENT_BYTES);
  await again.write(batchOf(n));
  expect(sizes(), "kept").toBe("4,4");
  await again.close();
});

/** A store whose segments have grown to 16 times their first size. */
async function largeStore(directory: string) {
  const first = 16 * 1024;
  const store = await openWith({ directory }, first);
  const sizes = (): string =>
    SEGMENT_FILES.map((name) => statSync(join(directory, name)).size / first).join();
  const pair = (n: number) => [bytes(`${(n * 7919) % 10_007}`), Buffer.alloc(1000, n)] as const;
  const model: Model = new Map();
  const seen = new Set<string>();
  for (let n = 0; n < 3000; n += 5) {
    const batch = { puts: [0, 1, 2, 3, 4].map((i) => pair(n + i)), deletes: [] };
    await store.write(batch);
    follow(model, batch);
    seen.add(sizes());
  }
  expect(seen).toContain("4,4");
  expect(sizes()).toBe("16,16");
  const expectWhole = async (): Promise<void> => {
    const again = await openWith({ directory }, first);
    expect(pairsIn(again)).toEqual(pairsOf(model));
    await again.close();
  };
  return { store, sizes, expectWhole };
}

it("has still larger segments while the store is large, and gives them back when it is closed", async () => {
  const { store, sizes, expectWhole } = await largeStore(freshDirectoryInMemory());
  await store.close();
  expect(sizes()).toBe("4,4");
  await expectWhole();
});

it.each([
  ["gives large segments back on a disk that is nearly full", 80 * 1024, "4,4"],
  ["keeps large segments, and all batches, on a disk without room for new ones", 0, "16,16"],
])("%s", async (_, freeBytes, expected) => {
  const disk = freshDisk("256m");
  const { store, sizes, expectWhole } = await largeStore(join(disk.path, "store"));
  const reserve = join(disk.path, "reserve");
  writeFileSync(reserve, Buffer.alloc(freeBytes, 1));
  disk.fill();
  rmSync(reserve);
  await store.close();
  expect(sizes()).toBe(expected);
  disk.makeRoom();
  await expectWhole();
});

it("takes no batch that fits only the larger of its segments", async () => {
  const directory = freshDirectory();
  const store = await openWith({ directory }, SEGMENT_BYTES);
  const write = (key: string, length: number): Promise<void> =>
    store.write({ puts: [[bytes(key), Buffer.alloc(length, 1)]], deletes: [] });
  // The first segment has been full, and the second one has not.
  for (let n = 0; n < 40; n++) await write(`${n}`, 5000);
  const sizeOf = (segment: 0 | 1): number => statSync(join(directory, SEGMENT_FILES[segment])).size;
  await vi.waitFor(() => expect(sizeOf(0)).toBeGreaterThan(SEGMENT_BYTES), 20_000);
  expect(sizeOf(1)).toBe(SEGMENT_BYTES);
  const length = SEGMENT_BYTES - 2000;
  for (let n = 0; n < 10; n++) await write(`long ${n}`, length);
  await store.close();
  const found = await openWith({ directory }, SEGMENT_BYTES);
  expect(found.get(bytes("long 9"))).toHaveLength(length);
  await found.close();
});

it("takes long batches while more than that waits in it", async () => {
  const store = await openLmdbStore({ directory: freshDirectory() });
  const path = join(store.directory, "data.mdb");
  const put = (name: string, length: number): Promise<void> =>
    store.write({ puts: [[bytes(name), Buffer.alloc(length, name)]], deletes: [] });
  for (const name of ["a", "b"]) await put(name, 200_000);
  const transaction = lastTransaction(path);
  await put("long", 300_000);
  expect(lastTransaction(path)).toBe(transaction);
  const found = await openLmdbStore({ directory: abandoned(store) });
  expect(found.get(bytes("long"))).toHaveLength(300_000);
  await found.close();
  await put("longer", 900_000);
  expect(lastTransaction(path)).toBeGreaterThan(transaction);
  await store.close();
});

it("holds batches back when a checkpoint is late, not only once there is no room", async () => {
  const store = await openWith({ directory: freshDirectory() }, SEGMENT_BYTES);
  const write = (n: number): Promise<void> =>
    store.write({ puts: [[bytes(`${n}`), Buffer.alloc(1000)]], deletes: [] });
  await write(0);
  const { commit } = Tree.prototype;
  let goOn!: () => void;
  const isFree = new Promise<void>((resolve) => (goOn = resolve));
  const late = vi.spyOn(Tree.prototype, "commit").mockImplementation(async function (
    this: Tree,
    ...batch
  ) {
    await isFree;
    return commit.apply(this, batch);
  });
  onTestFinished(() => late.mockRestore());
  let written = 1;
  let held: Promise<void> | undefined;
  while (held === undefined) {
    const writing = write(written);
    const isWritten = writing.then(() => true);
    if (await Promise.race([isWritten, delay(500, false)])) written++;
    else held = writing;
  }
  expect(late).toHaveBeenCalledTimes(1);
  expect((written * 1000) / SEGMENT_BYTES).toBeLessThan(1.7);
  goOn();
  await held;
  await store.close();
});

it("deletes the file that a crash has left while a segment was resized", async () => {
  const directory = freshDirectory();
  await (await openLmdbStore({ directory })).close();
  const left = join(directory, `${SEGMENT_FILES[0]}.0123456789ab.tmp`);
  writeFileSync(left, "half a segment");
  await (await openLmdbStore({ directory })).close();
  expect(existsSync(left)).toBe(false);
});

it("takes a batch with more sectors of zeros than a record can count", async () => {
  const MIB = 1024 * 1024;
  const store = await openWith({ directory: freshDirectory() }, 40 * MIB);
  onTestFinished(() => store.close());
  const zeros = (name: string, count: number, size: number) => ({
    puts: Array.from({ length: count }, (_, i) => [bytes(name + i), new Uint8Array(size)] as const),
    deletes: [],
  });
  // More than the batch waits in the journal, so the batch would go there too.
  await store.write(zeros("first", 1, MIB / 8));
  for (let n = 0; n < 9; n++) await store.write(zeros(`doubled ${n}`, 2 ** n, MIB / 16));
  await store.write(zeros("rest", 48, MIB / 16));
  await store.write(zeros("large", 33, MIB));
  expect(store.get(bytes("large32"))).toHaveLength(MIB);
});
