/**
 * Removes the names of erased users from the prefix indexes.
 *
 * When Ann is erased, every server gets _notices_ with the texts that name her in keys, such as
 * `users/ann/`. It stores them, drops the indexes with such a prefix, and then searches the deletes
 * that all others keep. A restart starts that search over.
 *
 * @see SPEC.md R-23
 */
import { pack } from "@vclock/protocol";
import { StoreError } from "../../errors.js";
import type { Store } from "../../store.js";
import { rowOfKey, Table, tableRange, textKey } from "../layout/keyspace.js";
import { list, read, text } from "../layout/records.js";
import type { PendingBatch } from "../pending-batch.js";
import type { Write } from "../raw-writes.js";
import { soundRange } from "../salvage.js";
import type { Catalog } from "./catalog.js";
import { decodeDelete, removeDeletes } from "./kept-deletes.js";

const NAMES_KEY = textKey(Table.prefixHeads, "erasing");
const DELETES = tableRange(Table.prefixDeletes);
/** With more names waiting, dropping all indexes is cheaper than the search. */
const NAMES_MAX = 1_024;

/** What is left to do. It changes only when a batch is durable. */
interface Progress {
  /** The names of the search that runs, and its position. */
  readonly sought: readonly string[];
  readonly from: Uint8Array;
  /** The names for the next search. */
  readonly waiting: readonly string[];
}

const DONE: Progress = { sought: [], from: DELETES.from, waiting: [] };

export class Erasure {
  readonly #store: Store;
  readonly #catalog: Catalog;
  #progress = DONE;

  constructor(store: Store, catalog: Catalog) {
    this.#store = store;
    this.#catalog = catalog;
    try {
      const record = store.get(NAMES_KEY);
      if (record !== undefined) this.#progress = { ...DONE, waiting: list(read(record)).map(text) };
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      // The names are lost, and every prefix contains the empty one.
      this.#progress = { ...DONE, waiting: [""] };
    }
  }

  get hasWork(): boolean {
    return this.#progress.sought.length + this.#progress.waiting.length > 0;
  }

  /** Takes the names of a batch's notices. That batch takes no {@link step}. */
  add(names: readonly string[], batch: PendingBatch, write: Write): void {
    const waiting = [...new Set([...this.#progress.waiting, ...names])];
    if (waiting.length > NAMES_MAX) this.#catalog.dropAll();
    else this.#advance({ ...this.#progress, waiting }, batch, write);
  }

  step(rowsMax: number, batch: PendingBatch, write: Write): void {
    const next = this.#progress.sought.length === 0 ? this.#begin() : this.#search(rowsMax, write);
    this.#advance(next, batch, write);
  }

  #begin(): Progress {
    const sought = this.#progress.waiting;
    for (const {
      id,
      prefix,
      pattern = "",
      cursor = "",
      owner = "",
    } of this.#catalog.heads.values()) {
      if (hasName(`${prefix}/ ${pattern}/ ${cursor}`, sought)) this.#catalog.drop(id);
      else if (hasName(owner, sought)) this.#catalog.update(id, { owner: undefined });
    }
    return { ...DONE, sought };
  }

  #search(rowsMax: number, write: Write): Progress {
    const catalog = this.#catalog;
    const { sought, from, waiting } = this.#progress;
    let rows = 0;
    for (const [storeKey, record] of soundRange(this.#store, { ...DELETES, from })) {
      if (++rows > rowsMax) return { sought, from: Uint8Array.from(storeKey), waiting };
      const { id, dot } = rowOfKey(storeKey);
      catalog.use(id, (head) => {
        if (record === undefined) return catalog.drop(id);
        const kept = decodeDelete(head, dot, record);
        if (hasName(kept.key, sought)) catalog.update(id, removeDeletes(head, [kept], write));
      });
    }
    return { ...DONE, waiting };
  }

  #advance(progress: Progress, batch: PendingBatch, write: Write): void {
    const names = [...progress.sought, ...progress.waiting];
    write(NAMES_KEY, names.length === 0 ? undefined : pack(names));
    batch.onDurable(() => (this.#progress = progress));
  }
}

/** A user's name comes with a slash after it, so that `app:ann` does not match `app:anna`. */
function hasName(key: string, names: readonly string[]): boolean {
  const closed = `${key}/`;
  return names.some((name) => closed.includes(name));
}
