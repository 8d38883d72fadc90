/** The format number of a store. */
import { readFileSync, writeFileSync } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";
import { join } from "node:path";

import { StoreFullError, StoreWriteError, type Batch } from "@vclock/replica";
import { FORMAT_MAX } from "@vclock/replica/inspect";
import { expect, it, onTestFinished, vi } from "vitest";

import { abandoned, freshDirectoryInMemory } from "../test/support/directory.js";
import { bytes } from "../test/support/model.js";
import { CopyWriter } from "./copy/format.js";
import { loadCopy } from "./copy/load.js";
import { CopyError } from "./errors.js";
import type { LmdbStore } from "./lmdb-store.js";
import { MARKER_FILE, readMarker } from "./marker.js";
import { openLmdbStore } from "./open.js";

const FIRST = bytes("any key");
/** In a replica's index of values that expire. */
const SECOND = bytes("expires");

function put(key: Uint8Array, size = 1): Batch {
  return { puts: [[key, new Uint8Array(size)]], deletes: [] };
}

async function opened(directory = freshDirectoryInMemory()): Promise<LmdbStore> {
  const store = await openLmdbStore({ directory });
  onTestFinished(() => store.close());
  return store;
}

async function formatIn(directory: string): Promise<number | undefined> {
  return (await readMarker(directory))?.version;
}

it.each([1, 2 ** 21])("rises with a value of %i bytes, and never falls", async (size) => {
  const store = await opened();
  await store.write(put(FIRST, size));
  expect(await formatIn(store.directory)).toBe(1);
  await store.write(put(SECOND, size));
  const again = await opened(abandoned(store));
  expect(again.get(SECOND)).toHaveLength(size);
  await again.write({ ...put(FIRST), deletes: [SECOND] });
  expect(await formatIn(again.directory)).toBe(2);
});

it.each([
  ["ENOSPC", StoreFullError],
  ["EIO", StoreWriteError],
])("comes before the data: after %s, neither is there", async (code, error) => {
  const store = await opened();
  const handle = await open(join(store.directory, MARKER_FILE));
  await handle.close();
  const write = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "writeFile");
  onTestFinished(() => write.mockRestore());
  await store.write(put(FIRST));
  write.mockRejectedValueOnce(Object.assign(new Error(code), { code }));
  await expect(store.write(put(SECOND))).rejects.toThrow(error);
  const again = await opened(abandoned(store));
  expect([again.get(SECOND), await formatIn(again.directory)]).toEqual([undefined, 1]);
  await store.write(put(SECOND));
  expect(await formatIn(store.directory)).toBe(2);
});

it("is found for data that an earlier release wrote", async () => {
  const store = await opened();
  const first = readFileSync(join(store.directory, MARKER_FILE));
  await store.write(put(SECOND));
  const directory = abandoned(store);
  writeFileSync(join(directory, MARKER_FILE), first);
  const earlier = await opened(directory);
  expect(await formatIn(directory)).toBe(1);
  await earlier.updateFormat();
  expect(await formatIn(directory)).toBe(2);
});

it("reaches a copy, which earlier releases can still load", async () => {
  const store = await opened();
  await store.write(put(SECOND));
  for await (const header of store.copy()) {
    expect(JSON.parse(Buffer.from(header).toString())).toMatchObject({ version: 1 });
    break;
  }
  const directory = freshDirectoryInMemory();
  await loadCopy(directory, store.copy());
  expect(await formatIn(directory)).toBe(2);
});

it("keeps a copy with data of a later release from being loaded", async () => {
  const later = FORMAT_MAX + 1;
  async function* copy(formatAtStart: number): AsyncGenerator<Uint8Array, void> {
    const writer = new CopyWriter();
    yield writer.header(formatAtStart);
    yield writer.end(later);
  }
  await expect(loadCopy(freshDirectoryInMemory(), copy(later))).rejects.toThrow(
    `the copy has format ${later}`,
  );
  await expect(loadCopy(freshDirectoryInMemory(), copy(1))).rejects.toThrow(CopyError);
});
