/** A store of records that was written below format 7 gets packs, whatever happens meanwhile. */
import { cpSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";

import { DamagedValueError, InvariantError, StoreFullError, type Batch } from "@vclock/replica";
import { expect, it, onTestFinished, vi } from "vitest";

import { verifyStore } from "../src/copy/verify.js";
import { openLmdbStore } from "../src/open.js";
import { Room } from "../src/room.js";
import { Child, childProgram } from "./support/child.js";
import { lastTransaction, usedBytes } from "./support/data-file.js";
import { freshDirectory, freshDisk } from "./support/directory.js";
import { bytes, follow, pairsIn, pairsOf, twinOf, type Model } from "./support/model.js";
import { generator, randomSeed } from "./support/random.js";
import {
  compact,
  fieldKey,
  packedRows,
  records,
  rowsOf,
  storeOfRecords,
} from "./support/records.js";

const program = childProgram();

const RECORDS = 1_500;
const SEED = Number(process.env["VC_MODEL_SEED"] ?? randomSeed());
/** Writes what the store has already. */
const FIRST_RECORD = compact(records(0, 1));

async function opened(directory: string) {
  const store = await openLmdbStore({ directory });
  onTestFinished(() => store.close());
  return store;
}

async function convert(directory: string) {
  const store = await opened(directory);
  await store.write(FIRST_RECORD);
  await store.converted;
  await store.close();
}

async function expectPairs(directory: string, model: Model) {
  const store = await opened(directory);
  expect(pairsIn(store)).toEqual(pairsOf(model));
  await store.close();
  await verifyStore(directory);
}

it("frees room for as many records again, and runs only once", { timeout: 120_000 }, async () => {
  const directory = freshDirectory();
  const path = join(directory, "data.mdb");
  const model = await storeOfRecords(directory, RECORDS, 6);
  const before = usedBytes(path);
  await convert(directory);
  expect(rowsOf(directory)).toBe(packedRows(RECORDS));

  const store = await opened(directory);
  const transaction = lastTransaction(path);
  await store.write(FIRST_RECORD);
  await store.converted;
  expect(lastTransaction(path), "only the journal has begun").toBe(transaction + 1);
  for (let n = RECORDS; n < 2 * RECORDS; n += 100) await store.write(records(n, n + 100));
  await store.close();
  follow(model, records(RECORDS, 2 * RECORDS));
  await expectPairs(directory, model);
  expect(usedBytes(path)).toBeLessThan(1.1 * before);
});

it(`survives kill -9 at any point (seed ${SEED})`, { timeout: 300_000 }, async () => {
  const random = generator(SEED);
  const directory = freshDirectory();
  const model = await storeOfRecords(directory, RECORDS, 6);
  let kills = 0;
  while (rowsOf(directory) > packedRows(RECORDS)) {
    const child = new Child(process.execPath, [program.path, "convert", directory]);
    await child.next("open");
    const rows = Math.max(rowsOf(directory) - random() * 2 * RECORDS, packedRows(RECORDS));
    await vi.waitUntil(() => rowsOf(directory) <= rows, { timeout: 60_000, interval: 1 });
    await child.kill();
    kills++;
    await expectPairs(directory, model);
  }
  expect(kills).toBeGreaterThan(1);
});

it("waits while the disk is full, and goes on when it has room", { timeout: 120_000 }, async () => {
  const disk = freshDisk("128m");
  const [source, directory] = [freshDirectory(), join(disk.path, "store")];
  const model = await storeOfRecords(source, RECORDS, 6);
  cpSync(source, directory, { recursive: true });
  const store = await opened(directory);
  await store.write(FIRST_RECORD);
  disk.fill();
  // New values take the room that the file has at its end.
  const filling = async () => {
    for (let n = 0; ; n++) {
      const batch: Batch = { puts: [[bytes(`large ${n}`), Buffer.alloc(300_000, n)]], deletes: [] };
      await store.write(batch);
      follow(model, batch);
    }
  };
  await expect(filling()).rejects.toThrow(StoreFullError);
  const make = vi.spyOn(Room.prototype, "make");
  onTestFinished(() => make.mockRestore());
  await vi.waitUntil(
    () => make.mock.settledResults.some(({ type }) => type === "rejected"),
    30_000,
  );
  expect(rowsOf(directory)).toBeGreaterThan(2 * packedRows(RECORDS));
  expect(pairsIn(store)).toEqual(pairsOf(model));
  const gone = { puts: [], deletes: [bytes(fieldKey(0, "/due")), bytes(fieldKey(9, "/due"))] };
  await store.write(gone);
  follow(model, gone);

  disk.makeRoom();
  await store.converted;
  await store.close();
  const large = [...model.keys()].filter((key) => key.startsWith("large")).length;
  expect(rowsOf(directory)).toBe(packedRows(RECORDS) + large);
  await expectPairs(directory, model);
});

it("takes batches in the old layout if the disk has no room to raise the format", async () => {
  const disk = freshDisk("64m");
  const store = await opened(join(disk.path, "store"));
  await store.write(records(0, 1));
  disk.fill();
  await store.write(compact(records(1, 2)));
  expect(store.format).toBe(1);
  disk.makeRoom();
  await store.write(compact(records(2, 3)));
  expect(store.format).toBe(7);
  expect(pairsIn(store)).toEqual(pairsOf(twinOf([records(0, 3)])));
});

it("fails a listing that pauses while pairs move, instead of leaving them out", async () => {
  const directory = freshDirectory();
  await storeOfRecords(directory, 100, 6);
  const store = await opened(directory);
  await store.write(FIRST_RECORD);
  const pairs = store.range({ from: bytes("c"), to: bytes("d") });
  pairs.next();
  await store.converted;
  expect(() => [...pairs]).toThrow(InvariantError);
});

it("leaves a damaged value damaged, and converts the others", { timeout: 60_000 }, async () => {
  const directory = freshDirectory();
  const path = join(directory, "data.mdb");
  await storeOfRecords(directory, 100, 6);
  writeFileSync(path, readFileSync(path, "latin1").replaceAll("<13/due>", "<13/duo>"), "latin1");
  await convert(directory);
  expect(rowsOf(directory)).toBe(packedRows(100) + 1);
  const store = await opened(directory);
  expect(() => store.get(bytes(fieldKey(13, "/due")))).toThrow(DamagedValueError);
});
