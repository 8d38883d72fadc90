/**
 * The caches of one local copy, and their common limit. A component may call `collection` in each
 * render, so a cache belongs to a prefix and the options that decode it, and not to that object.
 */
import { isSameData } from "@vclock/protocol/internal";
import { onAbort } from "@vclock/sdk/internal";
import type { Foundation } from "../../foundation/index.js";
import type { Table } from "../model/table.js";
import { type Budget, RecordCache } from "./record-cache.js";

/** Above these, the caches without a subscription go, the least recently used first. */
export const LIMITS = { recordsMax: 100_000, cachesMax: 500 };

const ofCopies = new WeakMap<Foundation, Caches>();

/** @param deleted whether it has the records in the trash, in place of the others */
export function cacheOf(foundation: Foundation, table: Table, deleted: boolean): RecordCache {
  const caches = ofCopies.get(foundation) ?? new Caches(foundation);
  ofCopies.set(foundation, caches);
  return caches.use(table, deleted);
}

class Caches implements Budget {
  readonly #foundation: Foundation;
  /** In the order of their last use. */
  readonly #all = new Set<RecordCache>();

  constructor(foundation: Foundation) {
    this.#foundation = foundation;
    onAbort(foundation.closed, () => this.#all.forEach((cache) => cache.close()));
  }

  use(table: Table, deleted: boolean): RecordCache {
    const rivals = [...this.#all].filter(
      (each) => each.table.prefix === table.prefix && each.deleted === deleted,
    );
    let cache = rivals.find((each) => decodesAlike(each.table, table));
    if (cache === undefined) {
      // An app that makes a new schema for each query would fill the memory with them.
      for (const rival of rivals) if (!rival.isWatched) rival.close();
      cache = new RecordCache(this.#foundation, table, deleted, this);
    }
    this.#all.delete(cache);
    this.#all.add(cache);
    this.makeRoom(cache);
    cache.touch();
    return cache;
  }

  makeRoom(needy: RecordCache): boolean {
    let records = 0;
    for (const { size } of this.#all) records += size;
    for (const cache of this.#all) {
      if (records < LIMITS.recordsMax && this.#all.size <= LIMITS.cachesMax) break;
      if (cache === needy || cache.isWatched) continue;
      records -= cache.size;
      cache.close();
    }
    return records < LIMITS.recordsMax;
  }

  remove(cache: RecordCache): void {
    this.#all.delete(cache);
  }
}

function decodesAlike(a: Table, b: Table): boolean {
  const dataOf = ({ merge, storedAs, defaults }: Table): unknown =>
    [merge, storedAs, defaults].map((map) => Array.from<unknown>(map));
  const isSameCode = a.schema === b.schema && a.upgrade === b.upgrade;
  return isSameCode && a.hasAuthors === b.hasAuthors && isSameData(dataOf(a), dataOf(b));
}
