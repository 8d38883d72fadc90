/** Where browsers and `memoryStorage` keep the content of files. */
import { InvalidOptionError } from "@vclock/sdk";
import { FileTransactions } from "./file-transactions.js";
import type {
  DeviceStorage,
  FilesInMemory,
  FileStorage,
  OwnStorage,
  StoredFile,
} from "./storage.js";

/** Chromium keeps a `Blob`, or a value above 64 KiB, in a file that it sometimes loses. */
const PIECE_BYTES = 60_000;

/**
 * Where to keep a copy's files.
 * @param storage the copy's storage, or the name of its database in IndexedDB
 */
export function fileStorageOf(storage: DeviceStorage | string): FileStorage {
  if (typeof storage === "string") return inIndexedDb(`files:${storage}`);
  const { files } = storage as OwnStorage;
  if (files !== undefined) return files instanceof Map ? inMemory(files) : files;
  throw new InvalidOptionError("This storage cannot keep files", {
    hint: "Open the copy with `name` in a browser, or with diskStorage or memoryStorage.",
  });
}

function inMemory(files: FilesInMemory): FileStorage {
  return {
    list: async () => [...files.values()],
    async read(name, usedAtMs) {
      const file = files.get(name);
      if (file !== undefined) files.set(name, { ...file, usedAtMs });
      return file?.blob;
    },
    write: async (name, blob, usedAtMs) =>
      void files.set(name, { name, size: blob.size, usedAtMs, blob }),
    remove: async (name) => void files.delete(name),
  };
}

function inIndexedDb(database: string): FileStorage {
  const transactions = new FileTransactions(database);
  const transact: FileTransactions["run"] = (...args) => transactions.run(...args);
  const piecesOf = (name: string): IDBKeyRange => IDBKeyRange.bound([name], [name, Infinity]);
  return {
    list: () => transact<StoredFile[]>("relaxed", (files) => files.getAll()),
    async read(name, usedAtMs) {
      const all = await transact<ArrayBuffer[]>("relaxed", (_, pieces) =>
        pieces.getAll(piecesOf(name)),
      );
      if (all.length === 0) return undefined;
      const blob = new Blob(all);
      // Update the time of use. That fails if the storage is full, which must not fail the read.
      await transact("relaxed", (files) => {
        const found = files.get(name);
        const touch = (): unknown => found.result && files.put({ ...found.result, usedAtMs }, name);
        found.addEventListener("success", touch);
        return found;
      }).catch(() => {});
      return blob;
    },
    async write(name, blob, usedAtMs) {
      const bytes = await blob.arrayBuffer();
      await transact("strict", (files, pieces) => {
        for (let at = 0; at === 0 || at < blob.size; at += PIECE_BYTES)
          pieces.put(bytes.slice(at, at + PIECE_BYTES), [name, at]);
        return files.put({ name, size: blob.size, usedAtMs }, name);
      });
    },
    remove(name) {
      const work = (files: IDBObjectStore, pieces: IDBObjectStore): IDBRequest<undefined> => {
        pieces.delete(piecesOf(name));
        return files.delete(name);
      };
      return transact("strict", work, { onlyDeletes: true });
    },
  };
}
