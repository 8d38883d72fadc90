/** Makes a store from a copy. */
import { open, rm } from "node:fs/promises";
import { join } from "node:path";

import type { Batch } from "@vclock/replica";

import { LOCK_FILE } from "../hold.js";
import { keyText } from "../journal/key-order.js";
import { SEGMENT_FILES } from "../journal/segment.js";
import type { LmdbStore } from "../lmdb-store.js";
import { readMarker, withVersion, writeMarker } from "../marker.js";
import { openLmdbStore } from "../open.js";
import { readMetas } from "../pages.js";
import { DATA_FILE } from "../survey.js";
import { readCopy } from "./format.js";
import { buildDirectory } from "./incomplete.js";
import { verifyStore } from "./verify.js";

/** What is written at once. Every write waits for the disk. */
const WRITE_BYTES = 4 * 2 ** 20;

/** The store reserves up to three pages of the disk for each entry of a write. */
const WRITE_ENTRIES = 4096;

/**
 * Makes a store from a copy that `LmdbStore.copy` has made.
 *
 * The store is built in `DIRECTORY.incomplete`, which is renamed when it is complete, on the
 * disk and verified, and deleted after an error.
 *
 * @param directory must not exist yet
 * @throws CopyError if the copy is cut off or damaged
 * @throws StoreFullError if there is no room
 * @throws StoreDirectoryError if there is such a directory, or it cannot be made
 */
export async function loadCopy(directory: string, copy: AsyncIterable<Uint8Array>): Promise<void> {
  await build(directory, readCopy(copy));
}

/**
 * Like {@link loadCopy}, but also takes a copy whose format this release does not know. The store
 * gets that number, so only a release that knows the format opens it.
 *
 * @returns the number of an unknown format
 */
export async function loadAnyCopy(
  directory: string,
  copy: AsyncIterable<Uint8Array>,
): Promise<number | undefined> {
  let newer: number | undefined;
  const records = readCopy(copy, (format) => (newer = format));
  await build(directory, records, async (building) => {
    const marker = await readMarker(building);
    if (marker && newer !== undefined) await writeMarker(building, withVersion(marker, newer));
  });
  return newer;
}

/** @param finish is called when the store is closed, before it gets its name */
function build(
  directory: string,
  records: AsyncIterable<Batch>,
  finish?: (building: string) => Promise<void>,
): Promise<void> {
  return buildDirectory(directory, async (building) => {
    const store = await openLmdbStore({ directory: building });
    try {
      await fill(store, records);
    } finally {
      await store.close();
    }
    // After an orderly end, all data is in the data file.
    for (const name of [...SEGMENT_FILES, LOCK_FILE])
      await rm(join(building, name), { force: true });
    await trim(join(building, DATA_FILE));
    await verifyStore(building);
    await finish?.(building);
  });
}

/** Cuts off the room that the store has reserved for further batches. */
async function trim(path: string): Promise<void> {
  const file = await open(path, "r+");
  try {
    const [{ lastPage, pageBytes }] = readMetas(file.fd, (await file.stat()).size);
    await file.truncate((lastPage + 1) * pageBytes);
    await file.sync();
  } finally {
    await file.close();
  }
}

async function fill(store: LmdbStore, records: AsyncIterable<Batch>): Promise<void> {
  const entries = new Map<string, Uint8Array | undefined>();
  let bytes = 0;
  let formatLimit: number | undefined;
  const write = async (): Promise<void> => {
    const all = [...entries].map(([key, value]) => [Buffer.from(key, "latin1"), value] as const);
    await store.write({
      puts: all.flatMap(([key, value]) => (value === undefined ? [] : [[key, value] as const])),
      deletes: all.flatMap(([key, value]) => (value === undefined ? [key] : [])),
      formatLimit,
    });
    entries.clear();
    bytes = 0;
  };
  for await (const record of records) {
    ({ formatLimit } = record);
    for (const [key, value] of [...record.puts, ...record.deletes.map((key) => [key] as const)]) {
      entries.set(keyText(key), value);
      bytes += key.length + (value?.length ?? 0);
    }
    if (bytes >= WRITE_BYTES || entries.size >= WRITE_ENTRIES) await write();
  }
  await write();
}
