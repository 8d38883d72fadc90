/**
 * Runs work on the database of files. Calls that wait together share a transaction, because each
 * transaction waits for the one before, and often for the disk.
 */
import { isQuotaError } from "./storage.js";

const STORES = ["files", "pieces"];

type Work<R> = (files: IDBObjectStore, pieces: IDBObjectStore) => IDBRequest<R>;

interface Call {
  readonly durability: IDBTransactionDurability;
  readonly work: Work<unknown>;
  readonly onlyDeletes: boolean;
  readonly resolve: (result: never) => void;
  readonly reject: (error: unknown) => void;
}

export class FileTransactions {
  readonly #database: string;
  readonly #calls: Call[] = [];
  #working: Promise<void> = Promise.resolve();

  constructor(database: string) {
    this.#database = database;
  }

  /** @param work runs again if its transaction fails, since another call may be the cause */
  run<R>(
    durability: IDBTransactionDurability,
    work: Work<R>,
    { onlyDeletes = false }: { readonly onlyDeletes?: boolean } = {},
  ): Promise<R> {
    return new Promise((resolve, reject) => {
      const call = { durability, work: work as Work<unknown>, onlyDeletes, resolve, reject };
      if (this.#calls.push(call) === 1)
        this.#working = this.#working.then(() => this.#settle(this.#calls.splice(0)));
    });
  }

  async #settle(calls: readonly Call[]): Promise<void> {
    try {
      const requests = await this.#commit(calls);
      for (const [at, { resolve }] of calls.entries()) resolve(requests[at]?.result as never);
    } catch (error) {
      if (calls.length === 1) return calls[0]?.reject(error);
      for (const call of calls) await this.#settle([call]);
    }
  }

  /** Opens the database anew, so that no tab keeps `destroy` from deleting it. */
  async #commit(calls: readonly Call[]): Promise<IDBRequest[]> {
    const opening = indexedDB.open(this.#database, 1);
    opening.addEventListener("upgradeneeded", () => {
      for (const store of STORES) opening.result.createObjectStore(store);
    });
    await ended(opening, "success", "error");
    try {
      return await transact(opening.result, calls);
    } catch (error) {
      if (!isQuotaError(error) || !calls.every((call) => call.onlyDeletes)) throw error;
      // In Firefox, a delete needs room, except right after a quota error on the same connection.
      return await transact(opening.result, calls);
    } finally {
      opening.result.close();
    }
  }
}

async function transact(database: IDBDatabase, calls: readonly Call[]): Promise<IDBRequest[]> {
  const durability = calls.some((call) => call.durability === "strict") ? "strict" : "relaxed";
  const transaction = database.transaction(STORES, "readwrite", { durability });
  const files = transaction.objectStore("files");
  const pieces = transaction.objectStore("pieces");
  const requests = calls.map(({ work }) => work(files, pieces));
  await ended(transaction, "complete", "abort");
  return requests;
}

function ended(
  target: IDBRequest | IDBTransaction,
  done: string,
  failed: string,
): Promise<unknown> {
  return new Promise((resolve, reject) => {
    target.addEventListener(done, resolve);
    target.addEventListener(failed, () => reject(target.error));
  });
}
