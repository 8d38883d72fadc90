/**
 * How many bytes each user stores: the sum of the versions with that user in their stamp.
 *
 * The sums are in memory, and in records that change in the same batch as the versions. Releases
 * without quotas ignore these records, and drop the cut's `hasUsage` when they write. The next
 * start then counts again, so the sums need no format number.
 *
 * @see SPEC.md R-22
 */
import { pack, type Value } from "@vclock/protocol";
import { isReceiptKey } from "@vclock/protocol/internal";
import { utf8 } from "../bytes/utf8.js";
import type { Store } from "../store.js";
import { userOf } from "../values/stamp.js";
import type { Container } from "./container.js";
import { prefixRange, Table, tableRange, textKey, textOfKey } from "./layout/keyspace.js";
import { count, decodeContainer, read } from "./layout/records.js";
import type { Write } from "./raw-writes.js";
import { soundRange, unlessDamaged } from "./salvage.js";

/** What a version costs besides its key and value: its dot, and its entry in the index. */
const VERSION_BYTES = 64;

/** What a version is charged. @param value as it is stored */
export function chargeOf(key: string, value: Value): number {
  return utf8(key).length + value.bytes.length + VERSION_BYTES;
}

export class Usage {
  readonly all: Sums = new Sums("usage/");
  /** The part of each sum that is receipts. */
  readonly receipts: Sums = new Sums("usage of receipts/");
  /**
   * False once a value was damaged: its charge is unknown, so it stays in the sum until the next
   * start counts again.
   */
  isExact = true;

  /**
   * Reads the sums, or counts them if the store has none that are current.
   *
   * @param isCurrent whether the records were written with the containers
   * @throws StoreReadError
   */
  constructor(store: Store, isCurrent: boolean) {
    const areWhole = [this.all.load(store), this.receipts.load(store)].every(Boolean);
    if (isCurrent && areWhole) return;
    for (const sums of [this.all, this.receipts]) sums.startOver();
    for (const [storeKey, record] of soundRange(store, tableRange(Table.containers))) {
      const container = unlessDamaged(record, decodeContainer);
      if (container === undefined) this.isExact = false;
      else this.replaced(textOfKey(storeKey), [], container);
    }
    for (const sums of [this.all, this.receipts]) sums.counted();
  }

  /** Updates the sums when the open batch replaces a key's container. */
  replaced(key: string, before: Container, after: Container): void {
    for (const version of before) if (!after.includes(version)) this.#add(key, version.value, -1);
    for (const version of after) if (!before.includes(version)) this.#add(key, version.value, 1);
  }

  /** Resets the sums when all containers are removed. */
  clear(): void {
    this.all.clear();
    this.receipts.clear();
  }

  seal(write: Write): void {
    this.all.seal(write);
    this.receipts.seal(write);
  }

  settle(): void {
    this.all.settle();
    this.receipts.settle();
  }

  rollBack(): void {
    this.all.rollBack();
    this.receipts.rollBack();
  }

  #add(key: string, value: Value, sign: 1 | -1): void {
    const user = userOf(value);
    if (user === undefined) return;
    const bytes = sign * chargeOf(key, value);
    this.all.add(user, bytes);
    if (isReceiptKey(key)) this.receipts.add(user, bytes);
  }
}

/** A sum for each user, in the three batch states. */
class Sums {
  /** Of the containers on disk. Users who store nothing have no entry. */
  readonly durable: Map<string, number> = new Map();
  readonly #prefix: string;
  /** What each of the two batches adds. */
  #open = new Map<string, number>();
  #sealed = new Map<string, number>();
  /** The users whose records are outdated. The next batch writes them. */
  readonly #outdated = new Set<string>();

  /** @param prefix of the names of its records */
  constructor(prefix: string) {
    this.#prefix = prefix;
  }

  /** A user's sum with every change so far. */
  of(user: string): number {
    const pending = (this.#sealed.get(user) ?? 0) + (this.#open.get(user) ?? 0);
    return (this.durable.get(user) ?? 0) + pending;
  }

  add(user: string, bytes: number): void {
    this.#open.set(user, (this.#open.get(user) ?? 0) + bytes);
  }

  clear(): void {
    for (const user of [...this.durable.keys(), ...this.#sealed.keys(), ...this.#open.keys()])
      this.add(user, -this.of(user));
  }

  /** @returns whether no record is damaged */
  load(store: Store): boolean {
    const range = prefixRange(Table.meta, this.#prefix, undefined);
    for (const [storeKey, record] of soundRange(store, range)) {
      const sum = unlessDamaged(record, (bytes) => count(read(bytes)));
      this.durable.set(textOfKey(storeKey).slice(this.#prefix.length), sum ?? Number.NaN);
    }
    return ![...this.durable.values()].includes(Number.NaN);
  }

  /** Discards what was loaded. */
  startOver(): void {
    for (const user of this.durable.keys()) this.#outdated.add(user);
    this.durable.clear();
  }

  /**
   * Ends a recount: marks the sums added since {@link startOver} as durable, and their records as
   * outdated.
   */
  counted(): void {
    for (const [user, bytes] of this.#open) {
      this.durable.set(user, bytes);
      this.#outdated.add(user);
    }
    this.#open.clear();
  }

  seal(write: Write): void {
    for (const user of this.#outdated) this.add(user, 0);
    for (const [user, bytes] of this.#open) {
      if (bytes === 0 && !this.#outdated.has(user)) continue;
      const sum = this.of(user);
      write(textKey(Table.meta, this.#prefix + user), sum > 0 ? pack(sum) : undefined);
    }
    this.#sealed = this.#open;
    this.#open = new Map();
  }

  settle(): void {
    for (const [user, bytes] of this.#sealed) {
      const sum = (this.durable.get(user) ?? 0) + bytes;
      if (sum > 0) this.durable.set(user, sum);
      else this.durable.delete(user);
      this.#outdated.delete(user);
    }
    this.#sealed.clear();
  }

  rollBack(): void {
    this.#sealed.clear();
    this.#open.clear();
  }
}
