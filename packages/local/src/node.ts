/**
 * A durable storage for Node. It needs the package `lmdb`.
 *
 * @packageDocumentation
 */
import { rmSync, statSync, writeFileSync } from "node:fs";
import { constants } from "node:os";
import { join } from "node:path";
import { StoreFailedError } from "@vclock/sdk";
import { open } from "lmdb";
import { isWhole } from "./storage/lmdb-file.js";
import {
  type DeviceStorage,
  type OwnEntry,
  RESERVE_BYTES,
  reserveBytes,
} from "./storage/storage.js";

/** Keeps the data in a folder, which it creates. Several processes can use one folder. */
export function diskStorage(path: string): DeviceStorage {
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
  const append = async (entry: OwnEntry): Promise<boolean> => {
    try {
      if (opened && !entry.usesReserve && sizeOf(reserve) !== RESERVE_BYTES)
        writeFileSync(reserve, reserveBytes());
      return write(entry);
    } catch (error) {
      if (!isDiskFull(error)) throw error;
      if (!entry.usesReserve || sizeOf(reserve) === undefined)
        throw new DOMException((error as Error).message, "QuotaExceededError");
      rmSync(reserve, { force: true });
      return append(entry);
    }
  };
  return {
    last: async () => lastOf(checked()),
    read: async (after) =>
      Array.from(checked().getRange({ start: after + 1 }), ({ value }) => value),
    append,
    close: async () => opened?.close(),
  };
}

function sizeOf(file: string): number | undefined {
  return statSync(file, { throwIfNoEntry: false })?.size;
}

/** lmdb has the number in `code`, and Node has it, negated, in `errno`. */
function isDiskFull(error: unknown): boolean {
  const { code, errno } = error as { readonly code: unknown; readonly errno?: number };
  const { ENOSPC, EDQUOT } = constants.errno;
  return [ENOSPC, EDQUOT].some((each) => code === each || errno === -each);
}
