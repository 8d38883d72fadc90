import { existsSync, readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";

import type { Batch } from "@vclock/replica";
import { describe, expect, it, onTestFinished } from "vitest";

import { CopyError, DirectoryForeignError } from "../errors.js";
import type { LmdbStore } from "../lmdb-store.js";
import { openLmdbStore, openWith } from "../open.js";
import { usedBytes } from "../../test/support/data-file.js";
import { freshDirectoryInMemory } from "../../test/support/directory.js";
import { generator, randomSeed } from "../../test/support/random.js";
import { bytes, pairsIn, pairsOf, text, twinOf } from "../../test/support/model.js";
import { Copying } from "./copying.js";
import { loadCopy } from "./load.js";

const SEED = Number(process.env["VC_COPY_SEED"] ?? randomSeed());
const ROUNDS = process.env["FULL"] === undefined ? 3 : 30;

async function storeWith(segmentBytes: number, batches: readonly Batch[]): Promise<LmdbStore> {
  const store = await openWith({ directory: freshDirectoryInMemory() }, segmentBytes);
  onTestFinished(() => store.close());
  for (const batch of batches) await store.write(batch);
  return store;
}

/**
 * Batch `n` says its number, and changes keys all over the store. Some are so long that they go
 * directly to LMDB.
 */
function batchOf(n: number, random: () => number): Batch {
  const puts = new Map([["m", `${n}`]]);
  const deletes = new Set<string>();
  const count = random() < 0.02 ? 2000 : Math.floor(random() * 20);
  for (let i = 0; i < count; i++) {
    const key = `${Math.floor(random() * 5000)}`;
    if (puts.has(key) || deletes.has(key)) continue;
    if (random() < 0.3) deletes.add(key);
    else puts.set(key, `${n}.`.repeat(random() * 60));
  }
  return {
    puts: [...puts].map(([key, value]) => [bytes(key), bytes(value)]),
    deletes: [...deletes].map(bytes),
  };
}

async function collect(copy: AsyncIterable<Uint8Array>): Promise<Buffer> {
  const pieces: Uint8Array[] = [];
  for await (const piece of copy) pieces.push(piece);
  return Buffer.concat(pieces);
}

async function* piecesOf(all: Buffer, bytesEach = 65_536): AsyncGenerator<Uint8Array, void> {
  for (let at = 0; at < all.length; at += bytesEach) yield all.subarray(at, at + bytesEach);
}

async function loaded(copy: AsyncIterable<Uint8Array>): Promise<[string, string][]> {
  const directory = freshDirectoryInMemory();
  await loadCopy(directory, copy);
  expect(readdirSync(directory).toSorted()).toEqual(["data.mdb", "vclock-store.json"]);
  const path = join(directory, "data.mdb");
  expect(statSync(path).size, "no zeros at the end").toBe(usedBytes(path));
  const store = await openLmdbStore({ directory });
  const pairs = pairsIn(store);
  await store.close();
  return pairs;
}

describe("a copy of a store in use", { timeout: 60_000 }, () => {
  it.each([8, 64, 4096])(
    `has exactly the batches of one moment, with segments of %i KiB (seed ${SEED})`,
    async (kib) => {
      const random = generator(SEED + kib);
      const batches = Array.from({ length: 300 }, (_, n) => batchOf(n, random));
      const store = await storeWith(kib * 1024, batches);
      for (let round = 0; round < ROUNDS; round++) {
        const before = batches.length;
        const copying = new AbortController();
        const writing = (async () => {
          while (!copying.signal.aborted) {
            const batch = batchOf(batches.length, random);
            // Recorded first: the copy may end with a batch whose writer has not continued yet.
            batches.push(batch);
            await store.write(batch);
            if (random() < 0.3) await setImmediate();
          }
        })();
        const copy = await collect(store.copy());
        copying.abort();
        await writing;
        const pairs = await loaded(piecesOf(copy));
        const last = Number(new Map(pairs).get("m"));
        // The first batch written meanwhile has this number.
        expect(last, "it was written to meanwhile").toBeGreaterThanOrEqual(before);
        expect(pairs).toEqual(pairsOf(twinOf(batches, last + 1)));
      }
    },
  );

  it("ends though its reader is slow and the store is busy", async () => {
    const random = generator(SEED);
    const batches = Array.from({ length: 300 }, (_, n) => batchOf(n, random));
    const store = await storeWith(65_536, batches);
    const pieces: Uint8Array[] = [];
    for await (const piece of store.copy()) {
      pieces.push(piece);
      for (let i = 0; i < 10; i++) {
        const batch = batchOf(batches.length, random);
        batches.push(batch);
        await store.write(batch);
      }
    }
    const pairs = await loaded(piecesOf(Buffer.concat(pieces)));
    const last = Number(new Map(pairs).get("m"));
    expect(pairs).toEqual(pairsOf(twinOf(batches, last + 1)));
  });

  it("fails if the store changes much faster than the copy is read", async () => {
    const nothing = new Uint8Array(0);
    const keys = Array.from({ length: 1000 }, (_, i) => bytes(`z${i}`));
    const range = () => keys.map((key) => [key, nothing] as const);
    const copying = new Copying({ get: () => nothing, range, isWriting: false, format: () => 1 });
    const copy = copying.stream();
    // The header, and the first keys.
    for (let i = 0; i < 2; i++) await expect(copy.next()).resolves.toMatchObject({ done: false });
    for (let n = 0; n < 100_000; n++)
      copying.written({ puts: [[bytes(`${n}`.padStart(1800)), nothing]], deletes: [] });
    await expect(copy.next()).rejects.toThrow(CopyError);
  });

  it("waits for a batch that is in flight, and ends before the next one", async () => {
    const values = new Map([["a", "before"]]);
    let isWaiting = false;
    const source = {
      format: () => 1,
      get: (key: Uint8Array) => bytes(values.get(text(key)) as string),
      range: () => [...values].map(([key, value]) => [bytes(key), bytes(value)] as const),
      get isWriting() {
        isWaiting = true;
        return true;
      },
    };
    const copying = new Copying(source);
    const copy = collect(copying.stream());
    let isOver = false;
    void copy.then(() => (isOver = true));
    await expect.poll(() => isWaiting).toBe(true);
    for (let turn = 0; turn < 20; turn++) await setImmediate();
    expect(isOver).toBe(false);

    values.set("a", "this batch");
    copying.written({ puts: [[bytes("a"), bytes("this batch")]], deletes: [] });
    copying.idle();
    values.set("a", "the next batch");
    expect(await loaded(piecesOf(await copy))).toEqual([["a", "this batch"]]);
  });

  it("has large values, and keys at the limits of their length", async () => {
    const pairs: [string, string][] = [
      ["\0", "first"],
      ["large", "x".repeat(3 * 2 ** 20)],
      ["\xff".repeat(1900), "last"],
    ];
    const puts = pairs.map(([key, value]) => [bytes(key), bytes(value)] as const);
    const store = await storeWith(65_536, [{ puts, deletes: [] }]);
    expect(await loaded(store.copy())).toEqual(pairs);
    expect(await loaded((await storeWith(65_536, [])).copy())).toEqual([]);
  });

  it("fails when the store is closed", async () => {
    const store = await storeWith(65_536, [batchOf(0, generator(1))]);
    const copy = store.copy();
    await copy.next();
    await store.close();
    await expect(copy.next()).rejects.toThrow("the store is closed");
  });
});

describe("loadCopy", { timeout: 60_000 }, () => {
  it("rejects every copy that is cut off or damaged, and leaves nothing", async () => {
    const random = generator(SEED);
    const store = await storeWith(65_536, [batchOf(0, random), batchOf(1, random)]);
    const copy = await collect(store.copy());
    const bad = [0, 1, 40, copy.length >> 1, copy.length - 1].map((length) =>
      copy.subarray(0, length),
    );
    for (let at = 0; at < copy.length; at += Math.ceil(copy.length / 40)) {
      const damaged = Buffer.from(copy);
      damaged[at] = (damaged[at] as number) ^ 1;
      bad.push(damaged);
    }
    for (const each of bad) {
      const directory = freshDirectoryInMemory();
      await expect(loadCopy(directory, piecesOf(each, 1000))).rejects.toThrow(CopyError);
      expect(existsSync(directory)).toBe(false);
      expect(existsSync(`${directory}.incomplete`)).toBe(false);
    }
  });

  it("never replaces what is there", async () => {
    const store = await storeWith(65_536, []);
    await expect(loadCopy(store.directory, store.copy())).rejects.toThrow(DirectoryForeignError);
  });
});
