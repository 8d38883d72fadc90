/**
 * A durable storage for Node. It needs the package `lmdb`.
 *
 * @packageDocumentation
 */
import { mkdirSync, statfsSync, statSync, truncateSync, writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { StoreFailedError } from "@vclock/sdk";
import { open } from "lmdb";
import { saysDiskFull } from "./storage/disk-full.js";
import { fileFolder } from "./storage/file-folder.js";
import { isWhole } from "./storage/lmdb-file.js";
import {
  type DeviceStorage,
  type OwnEntry,
  type OwnStorage,
  HALF_RESERVE_BYTES,
  halvesKept,
  reserveBytes,
} from "./storage/storage.js";

type PageCounts = Record<
  "pageSize" | "treeBranchPageCount" | "treeLeafPageCount" | "overflowPages",
  number
>;

/**
 * Keeps the data in a folder, which it creates with access for its owner only. Several processes
 * can use one folder.
 *
 * Removed values stay readable in the file until their space is reused, also after `destroy`. To be
 * rid of them, close all copies and remove the folder.
 */
export function diskStorage(path: string): DeviceStorage {
  mkdirSync(path, { recursive: true, mode: 0o700 });
  const [data, reserve] = [join(path, "data.mdb"), join(path, "reserve")];
  // Without an overlapping sync, a transaction is on disk when it returns.
  const options = { path, noSubdir: false, encoding: "binary", overlappingSync: false } as const;
  const opened = isWhole(data) ? open<Uint8Array, number>(options) : undefined;
  let dataBytes = 0;
  /** LMDB maps its file, so a read beyond the end would kill the process. */
  const checked = (): NonNullable<typeof opened> => {
    const bytes = sizeOf(data) ?? dataBytes;
    if (opened === undefined || bytes < dataBytes) {
      const hint = "Restore the folder from a backup. To start with an empty copy, remove it.";
      throw new StoreFailedError(`${data} is truncated or damaged`, { hint });
    }
    dataBytes = bytes;
    opened.resetReadTxn();
    return opened;
  };
  const lastOf = (entries: NonNullable<typeof opened>): number =>
    [...entries.getKeys({ reverse: true, limit: 1 })][0] ?? 0;
  const write = ({ after, position, bytes, replaces }: OwnEntry): boolean => {
    const entries = checked();
    // If an asynchronous transaction fails, lmdb leaves rejections unhandled, which ends the
    // process.
    const isWritten = entries.transactionSync(() => {
      if (lastOf(entries) !== after) return false;
      const earlier = replaces ? [...entries.getKeys()] : [];
      entries.putSync(position, bytes);
      for (const key of earlier) entries.removeSync(key);
      return true;
    });
    dataBytes = sizeOf(data) ?? dataBytes;
    return isWritten;
  };
  /** The file never shrinks, so its free pages count as a reserve too. */
  const keepReserve = (entry: OwnEntry, lacking: number): void => {
    const stats = checked().getStats() as PageCounts;
    const pages = stats.treeBranchPageCount + stats.treeLeafPageCount + stats.overflowPages;
    if (dataBytes - pages * stats.pageSize < lacking + entry.bytes.length)
      writeFileSync(reserve, reserveBytes(halvesKept(entry)));
  };
  const append = async (entry: OwnEntry, isRetry = false): Promise<boolean> => {
    try {
      const kept = halvesKept(entry) * HALF_RESERVE_BYTES;
      const lacking = kept - (sizeOf(reserve) ?? 0);
      if (isRetry) {
        if (lacking < 0) truncateSync(reserve, kept);
        // LMDB reuses the pages that a commit has freed only two commits later.
        checked().putSync(0, new Uint8Array());
        checked().removeSync(0);
      }
      if (lacking > 0) keepReserve(entry, lacking);
      return write(entry);
    } catch (error) {
      if (!isDiskFull(error, path)) throw error;
      if (isRetry) throw new DOMException((error as Error).message, "QuotaExceededError");
      return append(entry, true);
    }
  };
  const storage: OwnStorage = {
    files: fileFolder(join(path, "files")),
    last: async () => lastOf(checked()),
    read: async (after) =>
      Array.from(checked().getRange({ start: after + 1 }), ({ value }) => value),
    append: (entry) => append(entry),
    close: async () => opened?.close(),
  };
  return storage;
}

function sizeOf(file: string): number | undefined {
  return statSync(file, { throwIfNoEntry: false })?.size;
}

function isDiskFull(error: unknown, path: string): boolean {
  if ((error as { readonly code: unknown }).code !== constants.errno.EIO)
    return saysDiskFull(error);
  // LMDB reports a write that only partly fits as an I/O error.
  const { bavail, bsize } = statfsSync(path);
  return bavail * bsize < HALF_RESERVE_BYTES;
}
