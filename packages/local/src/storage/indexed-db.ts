/**
 * The storage of browsers. The key of an entry is its position. A large entry has the number of its
 * chunks there, and each chunk under `[position, index]`.
 */
import { join, pause } from "@vclock/sdk/internal";
import {
  type DeviceStorage,
  HALF_RESERVE_BYTES,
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
/**
 * The key that holds the position of an entry that replaces the earlier ones, until they are
 * deleted.
 */
const FIRST = -2;
const VACUUM_EVERY_MS = 5_000;
const VACUUM_PAUSE_MS = 100;
const VACUUM_READS = 500;
const RETRIES_MAX = 6;

/**
 * @param onRemoved called when the browser, the user or a script removes the database. The next use
 *   creates it again.
 * @returns a storage that reads an entry whose file is lost as no bytes
 */
export function indexedDbStorage(name: string, onRemoved: () => void): DeviceStorage {
  let opening: Promise<IDBDatabase> | undefined;
  let vacuumedAtMs = -Infinity;
  const close = async (): Promise<void> => {
    const former = opening;
    opening = undefined;
    // The call that opened it reports the error.
    (await former?.catch(() => undefined))?.close();
  };
  const removed = (): void => void close().then(onRemoved);
  const transact = async <R>(
    work: (store: IDBObjectStore) => Promise<R>,
    mode: IDBTransactionMode = "readwrite",
  ): Promise<R> => {
    const begin = async (): Promise<IDBObjectStore> => {
      const database = await (opening ??= openDatabase(name, removed));
      return database.transaction(ENTRIES, mode, { durability: "strict" }).objectStore(ENTRIES);
    };
    let store: IDBObjectStore | undefined;
    let end: Promise<void> | undefined;
    try {
      // A browser can close the connection without an event.
      store = await begin().catch<IDBObjectStore>(() => close().then(begin));
      if (mode === "readwrite") end = awaitTransaction(store.transaction);
      return (await Promise.all([work(store), end]))[0];
    } catch (error) {
      if (store !== undefined) abort(store);
      // A request fails before its transaction does, and `free` must come after both.
      await end?.catch(() => {});
      if (!isQuotaError(error)) await close();
      throw error;
    }
  };
  /**
   * Runs a transaction that only deletes. In Chromium, that needs no room. In Firefox, it does,
   * unless the last transaction has exceeded the quota. The next one then frees all the room that
   * it can, and throws on a `put`. So each quota error must be followed by this function.
   */
  const free = (work: (store: IDBObjectStore) => Promise<unknown>): Promise<unknown> =>
    transact(work).catch((error: unknown) => {
      if (!isQuotaError(error)) throw error;
      return transact(work);
    });
  /**
   * Chromium counts deleted data against the quota until its LevelDB compacts, and it has no call
   * for that. Deleting any database flushes the log, and reads that miss then merge the files.
   */
  const vacuum = async (): Promise<void> => {
    (await resultOf(indexedDB.open(`${name}:vacuum`))).close();
    indexedDB.deleteDatabase(`${name}:vacuum`);
    for (let round = 0; round < 3; round++) {
      await pause(VACUUM_PAUSE_MS, undefined);
      await free(async (store) => {
        const missing = Array.from({ length: VACUUM_READS }, () => resultOf(store.get(0)));
        // Only a write makes Chromium measure the files again.
        await Promise.all([...missing, resultOf(store.delete(0))]);
      });
    }
    vacuumedAtMs = performance.now();
  };
  const append = async (entry: OwnEntry, retries = 0): Promise<boolean> => {
    try {
      return await transact((store) => write(store, entry));
    } catch (error) {
      if (!isQuotaError(error)) throw error;
      // A vacuum may not free all that it could, and what fits into the reserve must not fail.
      const mustFit = entry.usesReserve && entry.bytes.length < HALF_RESERVE_BYTES;
      const isLast = retries === (mustFit ? RETRIES_MAX : 1);
      const spent = RESERVE.slice(halvesKept(entry));
      await free((store) => Promise.all(spent.map((key) => resultOf(store.delete(key)))));
      if (isLast) throw error;
      const isDue = entry.usesReserve || performance.now() >= vacuumedAtMs + VACUUM_EVERY_MS;
      if (isDue) await vacuum().catch(() => {});
      return append(entry, retries + 1);
    }
  };
  const readUnlessLost = async (after: number, last: number): Promise<Uint8Array[] | undefined> => {
    try {
      for (;;) {
        const entries = await transact((store) => read(store, after, last), "readonly");
        if (entries !== undefined) return entries;
        await free(deleteReplaced);
      }
    } catch (error) {
      if ((error as Error).name !== "NotReadableError") throw error;
      return undefined;
    }
  };
  /** A lost file aborts the transaction, so each entry is read in its own transaction. */
  const salvage = async (after: number): Promise<Uint8Array[]> => {
    const entries: Uint8Array[] = [];
    await free(deleteReplaced);
    for (const key of await transact((store) => resultOf(store.getAllKeys(positions(after)))))
      entries.push(...((await readUnlessLost(Number(key) - 1, Number(key))) ?? [new Uint8Array()]));
    return entries;
  };
  return {
    last: () => transact(readLastPosition, "readonly"),
    read: async (after) => (await readUnlessLost(after, Infinity)) ?? salvage(after),
    async append(entry) {
      const isWritten = await append(entry);
      if (isWritten && entry.replaces) {
        // If this fails, the next read deletes the replaced entries.
        await free(deleteReplaced).catch(() => {});
        vacuumedAtMs = -Infinity;
      }
      return isWritten;
    },
    close,
  };
}

async function openDatabase(name: string, onRemoved: () => void): Promise<IDBDatabase> {
  const request = indexedDB.open(name, 1);
  request.addEventListener("upgradeneeded", () => request.result.createObjectStore(ENTRIES));
  const database = await resultOf(request);
  database.addEventListener("versionchange", onRemoved);
  database.addEventListener("close", onRemoved);
  return database;
}

export function resultOf<T>(request: IDBRequest<T>): Promise<T> {
  return new Promise((resolve, reject) => {
    request.addEventListener("success", () => resolve(request.result));
    request.addEventListener("error", () => reject(request.error));
  });
}

/** A full disk shows only here: the requests succeed, and then the transaction is aborted. */
function awaitTransaction(transaction: IDBTransaction): Promise<void> {
  return new Promise((resolve, reject) => {
    transaction.addEventListener("complete", () => resolve());
    transaction.addEventListener("abort", () =>
      reject(transaction.error ?? new Error("the transaction was aborted")),
    );
  });
}

/** A failed request aborts its transaction, but an exception between two requests does not. */
function abort({ transaction }: IDBObjectStore): void {
  try {
    transaction.abort();
  } catch {
    // It has ended already.
  }
}

function positions(after: number, last = Infinity): IDBKeyRange {
  return IDBKeyRange.bound(after, last, true);
}

async function readLastPosition(store: IDBObjectStore): Promise<number> {
  return (
    ((await resultOf(store.openKeyCursor(positions(0), "prev")))?.key as number | undefined) ?? 0
  );
}

async function write(store: IDBObjectStore, entry: OwnEntry): Promise<boolean> {
  const { after, position, bytes, replaces } = entry;
  const kept = RESERVE.slice(0, halvesKept(entry));
  // Every edit waits for these requests, and a cursor is slower.
  const [end, reserve] = await Promise.all([
    resultOf(store.getAllKeys(positions(after - 1), 2)),
    resultOf(store.getAllKeys(IDBKeyRange.upperBound(-1))),
  ]);
  if ((end.at(-1) ?? 0) !== after) return false;
  const written: Promise<unknown>[] = [];
  const put = (key: IDBValidKey, value: unknown): void => {
    const request = resultOf(store.put(value, key));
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
  for (const key of kept) if (!reserve.includes(key)) put(key, reserveBytes(1));
  store.transaction.commit();
  entry.onTurn?.();
  await Promise.all(written);
  return true;
}

/**
 * Deletes the replaced entries in a transaction of its own. Chromium copies what a transaction
 * deletes, in case it fails, so deleting within a write that does not fit would fill the storage
 * further.
 */
async function deleteReplaced(store: IDBObjectStore): Promise<void> {
  const first = (await resultOf(store.get(FIRST))) as number | undefined;
  if (first === undefined) return;
  const ranges = [IDBKeyRange.bound(0, first, false, true), IDBKeyRange.bound([0], [first])];
  await Promise.all([FIRST, ...ranges].map((keys) => resultOf(store.delete(keys))));
}

/** @returns `undefined` if the storage still has entries that are replaced */
async function read(
  store: IDBObjectStore,
  after: number,
  last: number,
): Promise<Uint8Array[] | undefined> {
  const [first, values, chunks] = await Promise.all([
    resultOf(store.count(FIRST)),
    resultOf<(number | Uint8Array)[]>(store.getAll(positions(after, last))),
    resultOf<Uint8Array[]>(store.getAll(IDBKeyRange.bound([after + 1], [last, Infinity]))),
  ]);
  if (first > 0) return undefined;
  return values.map((value) => (typeof value === "number" ? join(chunks.splice(0, value)) : value));
}
