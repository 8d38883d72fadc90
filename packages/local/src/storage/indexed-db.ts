import { type IDBPDatabase, openDB } from "idb";
import type { DeviceStorage } from "./storage.js";

const ENTRIES = "entries";

/**
 * @param onRemoved called when the browser, the user or a script removes the database. The next use
 *   creates it again.
 */
export function indexedDbStorage(name: string, onRemoved: () => void): DeviceStorage {
  let opening: Promise<IDBPDatabase> | undefined;
  const close = async (): Promise<void> => {
    const former = opening;
    opening = undefined;
    // The call that opened it reports the error.
    (await former?.catch(() => undefined))?.close();
  };
  const removed = (): void => void close().then(onRemoved);
  const entries = async <Mode extends IDBTransactionMode>(mode: Mode) => {
    opening ??= openDB(name, 1, {
      upgrade: (database) => database.createObjectStore(ENTRIES),
      blocking: removed,
      terminated: removed,
    });
    try {
      const { store, done } = (await opening).transaction(ENTRIES, mode, { durability: "strict" });
      // A read waits only for its request, which fails too.
      done.catch(() => {});
      return store;
    } catch (error) {
      opening = undefined;
      throw error;
    }
  };
  const lastOf = async (store: Awaited<ReturnType<typeof entries>>): Promise<number> =>
    ((await store.openKeyCursor(null, "prev"))?.key as number | undefined) ?? 0;
  return {
    last: async () => lastOf(await entries("readonly")),
    read: async (after) => (await entries("readonly")).getAll(IDBKeyRange.lowerBound(after, true)),
    async append({ after, position, bytes, replaces }) {
      const store = await entries("readwrite");
      const write = async (): Promise<boolean> => {
        if ((await lastOf(store)) !== after) return false;
        // IndexedDB would store the whole buffer behind a view.
        const written = [
          ...(replaces ? [store.clear()] : []),
          store.put(new Uint8Array(bytes), position),
        ];
        store.transaction.commit();
        await Promise.all(written);
        return true;
      };
      const [isWritten] = await Promise.all([write(), store.transaction.done]);
      return isWritten;
    },
    close,
  };
}
