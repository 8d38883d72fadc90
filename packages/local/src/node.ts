/**
 * A durable storage for Node. It needs the package `lmdb`.
 *
 * @packageDocumentation
 */
import { constants } from "node:os";
import { open } from "lmdb";
import type { DeviceStorage } from "./storage/storage.js";

/** Keeps the data in a folder, which it creates. Several processes can use one folder. */
export function diskStorage(path: string): DeviceStorage {
  // Without an overlapping sync, a transaction is on disk when it returns.
  const options = { path, noSubdir: false, encoding: "binary", overlappingSync: false } as const;
  const entries = open<Uint8Array, number>(options);
  const last = (): number => [...entries.getKeys({ reverse: true, limit: 1 })][0] ?? 0;
  return {
    async last() {
      entries.resetReadTxn();
      return last();
    },
    async read(after) {
      entries.resetReadTxn();
      return Array.from(entries.getRange({ start: after + 1 }), ({ value }) => value);
    },
    async append({ after, position, bytes, replaces }) {
      try {
        // If an asynchronous transaction fails, lmdb leaves rejections unhandled, which ends the
        // process.
        return entries.transactionSync(() => {
          if (last() !== after) return false;
          const earlier = replaces ? [...entries.getKeys()] : [];
          entries.putSync(position, bytes);
          for (const key of earlier) entries.removeSync(key);
          return true;
        });
      } catch (error) {
        const { ENOSPC, EDQUOT } = constants.errno;
        const isFull = [ENOSPC, EDQUOT].includes((error as { code: number }).code);
        throw isFull ? new DOMException((error as Error).message, "QuotaExceededError") : error;
      }
    },
    close: () => entries.close(),
  };
}
