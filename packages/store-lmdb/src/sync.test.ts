/** The order of writes and syncs where a write with O_DSYNC is not durable, as on macOS. */
import { fstatSync, statSync } from "node:fs";
import { open, type FileHandle } from "node:fs/promises";
import { join } from "node:path";
import { setImmediate } from "node:timers/promises";

import { StoreWriteError, type Batch } from "@vclock/replica";
import { beforeEach, expect, it, onTestFinished, vi } from "vitest";

import { lastTransaction } from "../test/support/data-file.js";
import { abandoned, freshDirectoryInMemory } from "../test/support/directory.js";
import { bytes } from "../test/support/model.js";
import { Segment } from "./journal/segment.js";
import { openLmdbStore, openWith } from "./open.js";

beforeEach(() => {
  const platform = vi.spyOn(process, "platform", "get").mockReturnValue("darwin");
  return () => platform.mockRestore();
});

function put(n: number, size: number): Batch {
  return { puts: [[bytes(`key ${n}`), new Uint8Array(size)]], deletes: [] };
}

/** Runs `sync` in place of every sync of this file, until the test ends. */
async function onSync(path: string, sync: () => Promise<void>): Promise<void> {
  const handle = await open(path);
  await handle.close();
  const spy = vi.spyOn(Object.getPrototypeOf(handle) as FileHandle, "datasync");
  spy.mockImplementation(async function (this: FileHandle) {
    if (fstatSync(this.fd).ino === statSync(path).ino) await sync();
  });
  onTestFinished(() => spy.mockRestore());
}

/** @returns the last transaction whose header a sync has covered */
async function watch(path: string): Promise<() => number> {
  let synced = lastTransaction(path);
  await onSync(path, async () => {
    const written = lastTransaction(path);
    for (let turn = 0; turn < 10; turn++) await setImmediate();
    synced = written;
  });
  return () => synced;
}

it("acknowledges a long batch only after LMDB's header is synced", async () => {
  const store = await openLmdbStore({ directory: freshDirectoryInMemory() });
  const path = join(store.directory, "data.mdb");
  const synced = await watch(path);
  const before = synced();
  await store.write(put(1, 300_000));
  expect([synced(), lastTransaction(path)]).toEqual([before + 1, before + 1]);
  await store.close();
});

it("reuses a segment of the journal, and closes, only after the checkpoint is synced", async () => {
  const store = await openWith({ directory: freshDirectoryInMemory() }, 65_536);
  const path = join(store.directory, "data.mdb");
  const synced = await watch(path);
  const unsynced: number[] = [];
  const { clear } = Segment.prototype as { clear: (this: Segment) => void };
  const spy = vi.spyOn(Segment.prototype, "clear").mockImplementation(function (this: Segment) {
    unsynced.push(lastTransaction(path) - synced());
    clear.call(this);
  });
  onTestFinished(() => spy.mockRestore());
  for (let n = 0; n < 40; n++) await store.write(put(n, 8_000));
  await store.close();
  expect(unsynced.length).toBeGreaterThan(1);
  expect(new Set(unsynced)).toEqual(new Set([0]));
  expect(synced()).toBe(lastTransaction(path));
});

it("does not call a batch refused if that sync finds the disk full", async () => {
  const store = await openLmdbStore({ directory: freshDirectoryInMemory() });
  const full = Object.assign(new Error("full"), { code: "ENOSPC" });
  await onSync(join(store.directory, "data.mdb"), () => Promise.reject(full));
  await expect(store.write(put(1, 300_000))).rejects.toThrow(StoreWriteError);
  await store.close();
});

it("syncs the journal of a killed process before it shows its batches", async () => {
  const store = await openLmdbStore({ directory: freshDirectoryInMemory() });
  await store.write(put(1, 10));
  const directory = abandoned(store);
  await store.close();
  const sync = vi.fn(() => Promise.resolve());
  await onSync(join(directory, "journal-0"), sync);
  const again = await openLmdbStore({ directory });
  expect(sync).toHaveBeenCalled();
  await again.close();
});
