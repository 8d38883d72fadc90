/**
 * The heads of all prefix indexes, in memory. Their changes go to the disk with the next batch.
 *
 * If that batch is refused, the heads go back to what the disk has. Only a drop is never undone: it
 * is always safe, and its reason may be damage.
 */
import { StoreError } from "../../errors.js";
import type { Store } from "../../store.js";
import { headKey, idOfHeadKey, Table, tableRange } from "../layout/keyspace.js";
import type { Write } from "../raw-writes.js";
import { soundRange } from "../salvage.js";
import {
  type Claim,
  decodeHead,
  DROPPED,
  encodeHead,
  type Head,
  kindOf,
  type Scope,
} from "./head.js";
import { PrefixMap } from "./prefix-map.js";

/** The heads that a batch changes, as they were before it. */
type Undo = Map<number, Head | undefined>;
type ByPattern = Map<string | undefined, Head>;

interface Share {
  readonly indexes: number;
  readonly deletes: number;
}

export class Catalog {
  /** The dropped indexes whose rows may still be on disk. */
  readonly dropped: Set<number> = new Set();
  /** The indexes that are being built, in the order of their turns. */
  readonly building: Set<number> = new Set();
  readonly #heads = new Map<number, Head>();
  #byPrefix = new PrefixMap<ByPattern>();
  readonly #shares = new Map<string, Share>();
  #deletes = 0;
  #open: Undo = new Map();
  #sealed: Undo = new Map();
  #firstId: number;
  #nextId: number;

  /**
   * @param firstId of the valid indexes. `undefined` if none is valid
   * @throws StoreReadError
   */
  constructor(store: Store, firstId: number | undefined) {
    this.#nextId = firstId ?? 0;
    const heads: Head[] = [];
    for (const [storeKey, record] of soundRange(store, tableRange(Table.prefixHeads))) {
      const id = idOfHeadKey(storeKey);
      if (id === undefined) continue;
      const head = decodeHead(id, record);
      if (id < (firstId ?? Infinity)) this.dropped.add(id);
      else if (head === undefined) this.drop(id);
      else heads.push(head);
      this.#nextId = Math.max(this.#nextId, id + 1);
    }
    for (const head of heads.sort((a, b) => (a.prefix < b.prefix ? -1 : 1))) this.#put(head);
    this.#firstId = firstId ?? this.#nextId;
  }

  get heads(): ReadonlyMap<number, Head> {
    return this.#heads;
  }

  /** For the cut: the lowest id that is valid, if any is. */
  get firstId(): number | undefined {
    return this.#heads.size === 0 ? undefined : this.#firstId;
  }

  /** How many deletes all indexes keep. */
  get deletes(): number {
    return this.#deletes;
  }

  /** The ids of the heads that the next batch writes. */
  get changed(): Pick<ReadonlySet<number>, "has" | "size"> {
    return this.#open;
  }

  find({ prefix, pattern }: Scope): Head | undefined {
    return this.#byPrefix.get(prefix)?.get(pattern);
  }

  /** The indexes whose prefix a key starts with. */
  around(key: string): Head[] {
    return headsIn(this.#byPrefix.around(key));
  }

  /** The indexes of the longer prefixes that start with this one. */
  within(prefix: string): Head[] {
    return headsIn(this.#byPrefix.within(prefix));
  }

  /** What the owner has of this kind of index. */
  shareOf(claim: Claim): Share {
    return this.#shares.get(shareName(claim)) ?? { indexes: 0, deletes: 0 };
  }

  add(head: Omit<Head, "id">): void {
    const id = this.#nextId++;
    this.#open.set(id, undefined);
    this.#put({ id, ...head });
  }

  update(id: number, change: Partial<Omit<Head, "id" | keyof Scope>>): void {
    const head = this.#heads.get(id);
    if (head === undefined) return;
    if (!this.#open.has(id)) this.#open.set(id, head);
    this.#put({ ...head, ...change });
  }

  drop(id: number): void {
    this.#remove(id);
    this.dropped.add(id);
    this.#open.set(id, undefined);
  }

  /** Writes nothing but the cut, so it also fits on a full disk. */
  dropAll(): void {
    for (const id of this.#heads.keys()) this.dropped.add(id);
    for (const each of [this.#heads, this.#shares, this.building, this.#open]) each.clear();
    this.#byPrefix = new PrefixMap();
    this.#deletes = 0;
    this.#firstId = this.#nextId;
  }

  /** Works on an index, unless it is dropped. Drops it if its rows cannot be read. */
  use(id: number, work: (head: Head) => void): void {
    const head = this.#heads.get(id);
    try {
      if (head !== undefined) work(head);
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      this.drop(id);
    }
  }

  seal(write: Write): void {
    if (this.#open.size === 0) return;
    for (const id of this.#open.keys()) {
      const head = this.#heads.get(id);
      write(headKey(id), head === undefined ? DROPPED : encodeHead(head));
    }
    this.#sealed = this.#open;
    this.#open = new Map();
  }

  settle(): void {
    if (this.#sealed.size > 0) this.#sealed.clear();
  }

  rollBack(): void {
    const onDisk = new Map([...this.#open, ...this.#sealed]);
    this.#open.clear();
    this.#sealed.clear();
    for (const [id, head] of onDisk) {
      if (this.dropped.has(id)) this.#open.set(id, undefined);
      else if (head === undefined) this.#remove(id);
      else this.#put(head);
    }
  }

  #put(head: Head): void {
    const { id, prefix, pattern } = head;
    const before = this.#heads.get(id);
    if (before !== undefined) this.#count(before, -1);
    this.#count(head, 1);
    this.#heads.set(id, head);
    const same = this.#byPrefix.get(prefix);
    if (same === undefined) this.#byPrefix.add(prefix, new Map([[pattern, head]]));
    else same.set(pattern, head);
    if (head.stage === "building") this.building.add(id);
    else this.building.delete(id);
  }

  #remove(id: number): void {
    const head = this.#heads.get(id);
    if (head === undefined) return;
    this.#count(head, -1);
    this.#heads.delete(id);
    this.building.delete(id);
    const same = this.#byPrefix.get(head.prefix);
    same?.delete(head.pattern);
    if (same?.size === 0) this.#byPrefix.delete(head.prefix);
  }

  #count(head: Head, sign: 1 | -1): void {
    this.#deletes += sign * head.deletes;
    const before = this.shareOf(head);
    const share = { indexes: before.indexes + sign, deletes: before.deletes + sign * head.deletes };
    if (share.indexes === 0) this.#shares.delete(shareName(head));
    else this.#shares.set(shareName(head), share);
  }
}

function shareName(claim: Claim): string {
  return `${kindOf(claim)} ${claim.owner ?? ""}`;
}

function headsIn(found: readonly ByPattern[]): Head[] {
  const heads: Head[] = [];
  for (const same of found) for (const head of same.values()) heads.push(head);
  return heads;
}
