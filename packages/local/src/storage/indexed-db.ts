/**
 * The storage of browsers. The key of an entry is its position. A large entry has the number of its
 * chunks there, and each chunk under `[position, index]`.
 */
import { type IDBPDatabase, type IDBPObjectStore, openDB } from "idb";
import { pause } from "@vclock/sdk/internal";
import {
  type DeviceStorage,
  halvesKept,
  isQuotaError,
  type OwnEntry,
  reserveBytes,
} from "./storage.js";

const ENTRIES = "entries";
/** Chromium keeps a value above 64 KiB in a file of its own, and sometimes loses that file. */
const CHUNK_BYTES = 60_000;
/** The keys of the reserve's halves. */
const RESERVE = [-1, -3];
/** Has the position of an entry that replaces the earlier ones, until they are deleted. */
const FIRST = -2;
const VACUUM = { everyMs: 5_000, pauseMs: 100, reads: 500 };

type Store = IDBPObjectStore<unknown, [typeof ENTRIES], typeof ENTRIES, "readwrite">;

/**
 * @param onRemoved called when the browser, the user or a script removes the database. The next use
 *   creates it again.
 * @returns a storage that reads an entry whose file is lost as no bytes
 */
export function indexedDbStorage(name: string, onRemoved: () => void): DeviceStorage {
  let opening: Promise<IDBPDatabase> | undefined;
  let vacuumedAtMs = -Infinity;
  const close = async (): Promise<void> => {
    const former = opening;
    opening = undefined;
    // The call that opened it reports the error.
    (await former?.catch(() => undefined))?.close();
  };
  const removed = (): void => void close().then(onRemoved);
  const begin = async (): Promise<Store> => {
    opening ??= openDB(name, 1, {
      upgrade: (database) => database.createObjectStore(ENTRIES),
      blocking: removed,
      terminated: removed,
    });
    return (await opening).transaction(ENTRIES, "readwrite", { durability: "strict" }).store;
  };
  const transact = async <R>(work: (store: Store) => Promise<R>): Promise<R> => {
    let store: Store | undefined;
    try {
      // A browser can close the connection without an event.
      store = await begin().catch<Store>(() => close().then(begin));
      return (await Promise.all([work(store), store.transaction.done]))[0];
    } catch (error) {
      if (store !== undefined) abort(store);
      if (!isQuotaError(error)) await close();
      throw error;
    }
  };
  /**
   * Chromium counts deleted data against the quota until its LevelDB compacts, and it has no call
   * for that. Deleting any database flushes the log, and reads that miss then merge the files.
   */
  const vacuum = async (): Promise<void> => {
    (await openDB(`${name}:vacuum`)).close();
    indexedDB.deleteDatabase(`${name}:vacuum`);
    for (let round = 0; round < 3; round++) {
      await pause(VACUUM.pauseMs, undefined);
      await transact(async (store) => {
        const missing = Array.from({ length: VACUUM.reads }, () => store.get(0));
        // Only a write makes it measure the files again.
        await Promise.all([...missing, store.delete(0)]);
      });
    }
    vacuumedAtMs = performance.now();
  };
  const append = async (entry: OwnEntry): Promise<boolean> => {
    const attempt = (): Promise<boolean> => transact((store) => write(store, entry));
    try {
      return await attempt();
    } catch (error) {
      if (!isQuotaError(error)) throw error;
      if (!entry.usesReserve && performance.now() < vacuumedAtMs + VACUUM.everyMs) throw error;
      // A transaction that only deletes needs no room.
      for (const key of RESERVE.slice(halvesKept(entry)))
        await transact((store) => store.delete(key));
      await vacuum().catch(() => {});
      return attempt();
    }
  };
  const readUnlessLost = (after: number, last: number): Promise<Uint8Array[] | undefined> =>
    transact((store) => read(store, after, last)).catch((error: Error) => {
      if (error.name === "NotReadableError") return undefined;
      throw error;
    });
  /** A lost file ends the transaction, so each entry has its own. */
  const salvage = async (after: number): Promise<Uint8Array[]> => {
    const entries: Uint8Array[] = [];
    for (const key of await transact((store) => store.getAllKeys(positions(after))))
      entries.push(...((await readUnlessLost(Number(key) - 1, Number(key))) ?? [new Uint8Array()]));
    return entries;
  };
  return {
    last: () => transact(lastOf),
    read: async (after) => (await readUnlessLost(after, Infinity)) ?? salvage(after),
    async append(entry) {
      const isWritten = await append(entry);
      if (isWritten && entry.replaces) {
        // If this fails, the next read does it.
        await transact(deleteReplaced).catch(() => {});
        vacuumedAtMs = -Infinity;
      }
      return isWritten;
    },
    close,
  };
}

/** A failed request aborts its transaction, but an exception between two requests does not. */
function abort({ transaction }: Store): void {
  try {
    transaction.abort();
  } catch {
    // It has ended already.
  }
}

function positions(after: number, last = Infinity): IDBKeyRange {
  return IDBKeyRange.bound(after, last, true);
}

async function lastOf(store: Store): Promise<number> {
  return ((await store.openKeyCursor(positions(0), "prev"))?.key as number | undefined) ?? 0;
}

async function write(store: Store, entry: OwnEntry): Promise<boolean> {
  const { after, position, bytes, replaces } = entry;
  const kept = RESERVE.slice(0, halvesKept(entry));
  const [last, ...counts] = await Promise.all([
    lastOf(store),
    ...kept.map((key) => store.count(key)),
  ]);
  if (last !== after) return false;
  const written: Promise<unknown>[] = [];
  const put = (key: IDBValidKey, value: unknown): void => {
    const request = store.put(value, key);
    // If a later put throws, nothing waits for this one.
    request.catch(() => {});
    written.push(request);
  };
  // IndexedDB would store the whole buffer behind a view.
  const chunk = (at: number): Uint8Array => new Uint8Array(bytes.subarray(at, at + CHUNK_BYTES));
  const count = Math.ceil(bytes.length / CHUNK_BYTES);
  put(position, count > 1 ? count : chunk(0));
  if (count > 1) for (let at = 0; at < count; at++) put([position, at], chunk(at * CHUNK_BYTES));
  if (replaces) put(FIRST, position);
  for (const [at, key] of kept.entries()) if (counts[at] === 0) put(key, reserveBytes(1));
  store.transaction.commit();
  await Promise.all(written);
  return true;
}

/**
 * Chromium copies what a transaction deletes, in case it fails. So this is not part of the write,
 * which would fill the storage further whenever it does not fit.
 */
async function deleteReplaced(store: Store): Promise<void> {
  const first = (await store.get(FIRST)) as number | undefined;
  if (first === undefined) return;
  const ranges = [IDBKeyRange.bound(0, first, false, true), IDBKeyRange.bound([0], [first])];
  await Promise.all([FIRST, ...ranges].map((keys) => store.delete(keys)));
}

async function read(store: Store, after: number, last: number): Promise<Uint8Array[]> {
  await deleteReplaced(store);
  const values: (number | Uint8Array)[] = await store.getAll(positions(after, last));
  const chunks: Uint8Array[] = await store.getAll(IDBKeyRange.bound([after + 1], [last, Infinity]));
  return values.map((value) => (typeof value === "number" ? join(chunks.splice(0, value)) : value));
}

function join(chunks: readonly Uint8Array[]): Uint8Array {
  const bytes = new Uint8Array(chunks.reduce((sum, { length }) => sum + length, 0));
  for (const [at, chunk] of chunks.entries()) bytes.set(chunk, at * CHUNK_BYTES);
  return bytes;
}
