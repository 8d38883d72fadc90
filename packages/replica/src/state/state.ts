/**
 * What a replica holds: what is on disk, and the changes of the two batches that are not there yet.
 *
 * One batch is open and takes every change; at most one is sealed, on its way to the disk (SPEC.md
 * I-9). Answers show what is durable. Whatever a batch changes is also kept here as it was before,
 * so that no read depends on how far the disk has got.
 */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import type { CarriedVersion, Pulled } from "@vclock/protocol";
import { assert } from "../assert.js";
import { utf8 } from "../bytes/utf8.js";
import { DEFAULT_TUNING } from "../config.js";
import { countConflict, withRules } from "./conflicts.js";
import { encodeContainer } from "./layout/container-record.js";
import { type Container, hasDot, isWhole, mergeContainers, sameDots } from "./container.js";
import { StoreDamagedError } from "../errors.js";
import { dotKey, Table, textKey } from "./layout/keyspace.js";
import { mergeBoots } from "./boot-ids.js";
import {
  type Cut,
  decodeCut,
  decodeIdentity,
  EMPTY_CUT,
  encodeCut,
  encodeIdentity,
  type Identity,
} from "./layout/records.js";
import { PendingBatch, raiseClocks } from "./pending-batch.js";
import type { IndexTuning } from "./prefixes/limits.js";
import { PrefixIndexes } from "./prefixes/prefix-indexes.js";
import type { StorePut } from "./raw-writes.js";
import { RecentContainers } from "./recent-containers.js";
import { RecentDeletes } from "./recent-deletes.js";
import { readContainer } from "./salvage.js";
import { Usage } from "./usage.js";
import type { Batch, Store } from "../store.js";
import type { MergeRules } from "../values/merge-rules.js";

/** With more damaged values, the whole disk counts as damaged. */
const DAMAGED_KEYS_MAX = 100;

const CUT_KEY: Uint8Array = textKey(Table.meta, "cut");
const IDENTITY_KEY: Uint8Array = textKey(Table.meta, "identity");

export interface StateParts {
  readonly store: Store;
  /** Memory for recently used containers, in bytes. */
  readonly recentBytesMax: number;
  readonly mergeRules?: MergeRules | undefined;
  readonly countsUsage?: boolean | undefined;
  readonly tuning?: IndexTuning;
}

export class State {
  /** Deletes that have left the store, for clients that follow changes. */
  readonly forgotten: RecentDeletes;
  /** Keys with damaged values. */
  readonly damaged: Set<string> = new Set();
  /** What each user stores, if that is counted. */
  readonly usage: Usage | undefined;
  readonly indexes: PrefixIndexes;
  readonly #store: Store;
  /** A cache of containers that no batch changes. */
  readonly #recent: RecentContainers;
  #batch: PendingBatch;
  #sealed: PendingBatch | undefined;
  #durable: Pick<PendingBatch, "cut" | "identity">;
  /** Whether anything at all is on disk. */
  #isOnDisk: boolean;

  private constructor(
    { store, recentBytesMax, countsUsage, tuning = DEFAULT_TUNING }: StateParts,
    cut: Cut,
    identity: Identity,
    isFresh: boolean,
  ) {
    this.#store = store;
    this.#recent = new RecentContainers(recentBytesMax);
    this.forgotten = new RecentDeletes(cut.floor);
    this.#isOnDisk = !isFresh;
    this.#durable = { cut, identity };
    this.#batch = new PendingBatch(cut, identity);
    this.usage = countsUsage === true ? new Usage(store, cut.hasUsage === true) : undefined;
    this.indexes = new PrefixIndexes(store, cut.firstIndex, tuning);
    // Sums that were just counted go to the disk with the first batch.
    this.#batch.cutChanged = isFresh || (this.usage !== undefined && cut.hasUsage !== true);
    this.#batch.identityChanged = isFresh;
  }

  /**
   * Reads what the store has, or starts with `fresh` when it is empty.
   *
   * @throws StoreReadError, StoreDamagedError
   */
  static load(parts: StateParts, fresh: Identity): State {
    const { store, mergeRules = {} } = parts;
    const identity = store.get(IDENTITY_KEY);
    const cut = store.get(CUT_KEY);
    if (identity === undefined && cut === undefined)
      return new State(parts, { ...EMPTY_CUT, mergeRules }, fresh, true);
    if (identity === undefined || cut === undefined) {
      throw new StoreDamagedError("the store lacks one of its two main records");
    }
    const counted = withRules(store, decodeCut(cut), mergeRules);
    return new State(parts, counted, decodeIdentity(identity), false);
  }

  /** The open batch, for what is to happen when it is durable or refused. */
  get batch(): PendingBatch {
    return this.#batch;
  }

  /** The cut with every change so far. */
  get open(): Cut {
    return this.#batch.cut;
  }

  /** The cut that is on disk. */
  get durable(): Cut {
    return this.#durable.cut;
  }

  get identity(): Identity {
    return this.#batch.identity;
  }

  /** The node id on disk. Before a new incarnation is on disk, the id that it started with. */
  get nodeOnDisk(): NodeId {
    return this.#durable.identity.node;
  }

  /** Whether a batch is on its way. While none is, the store shows exactly the durable cut. */
  get batchIsOut(): boolean {
    return this.#sealed !== undefined;
  }

  /** The batches that are not durable: the one in flight, if any, and the open one. */
  get pending(): readonly PendingBatch[] {
    return this.#sealed === undefined ? [this.#batch] : [this.#sealed, this.#batch];
  }

  /** Whether all changes of a batch, and those before it, are on disk. */
  isDurable(batch: PendingBatch): boolean {
    if (batch === this.#batch) return !this.batchIsOut && !this.isChanged;
    return batch !== this.#sealed;
  }

  /** Whether this incarnation serves, by what is on disk. */
  get hasServed(): boolean {
    return this.#isOnDisk && this.#durable.identity.everServed;
  }

  /** Whether the open batch has anything to write. */
  get isChanged(): boolean {
    return this.#batch.isChanged;
  }

  /** Whether the identity on disk is the one in use. */
  get identityIsDurable(): boolean {
    return this.#isOnDisk && this.#durable.identity === this.#batch.identity;
  }

  /** Whether the key has changes that are not on disk yet. */
  isUnsettled(key: string): boolean {
    return this.#batch.containers.has(key) || this.#sealed?.containers.has(key) === true;
  }

  /**
   * The container on disk.
   *
   * @param isKept false in a walk through many keys, which would only push others out of the cache
   * @throws StoreReadError, StoreDamagedError
   */
  durableContainer(key: string, isKept: boolean = true): Container {
    const changed = this.#sealed?.containers.get(key) ?? this.#batch.containers.get(key);
    return changed?.before ?? this.#recent.get(key) ?? this.#load(key, isKept);
  }

  /** The container with every change so far. @throws StoreReadError, StoreDamagedError */
  container(key: string): Container {
    const changed = this.#batch.containers.get(key) ?? this.#sealed?.containers.get(key);
    return changed?.after ?? this.#recent.get(key) ?? this.#load(key, false);
  }

  /**
   * Replaces a container, and updates the counts.
   *
   * @param before the container now, as {@link container} returns it
   */
  setContainer(key: string, before: Container, container: Container): void {
    const changed = this.#batch.containers.get(key);
    if (changed === undefined) this.#batch.containers.set(key, { key, before, after: container });
    else changed.after = container;
    if (this.damaged.size > 0 && isWhole(container)) this.damaged.delete(key);
    this.#batch.expiries.replaced(key, before, container);
    this.usage?.replaced(key, before, container);
    const { cut } = this.#batch;
    cut.keys += Number(container.length > 0) - Number(before.length > 0);
    countConflict(cut, key, before, container);
    this.#cutChanged();
  }

  /** The next operation of a node was applied, which it issued under the boot id `run`. */
  advance(node: NodeId, run: string): void {
    const { cut } = this.#batch;
    cut.clock = cut.clock.increment(node);
    if (cut.runs.get(node) !== run) cut.runs = new Map(cut.runs).set(node, run);
    this.#cutChanged();
  }

  /**
   * Advances the clock over dots that have no effect here. That needs no batch: after a restart,
   * the caller skips them again.
   */
  skipTo(node: NodeId, counter: number): void {
    raiseClocks([this.#durable, ...this.pending], node, counter);
  }

  /**
   * Merges another server's container. {@link join} its clock when all its containers are merged.
   *
   * @returns the container before and after
   */
  mergeContainer(
    key: string,
    remote: readonly CarriedVersion[],
    remoteClock: VersionVector,
  ): readonly [before: Container, after: Container] {
    const local = this.container(key);
    const merged = mergeContainers(local, this.open.clock, remote, remoteClock);
    if (!sameDots(local, merged) || !isWhole(local)) this.setContainer(key, local, merged);
    return [local, merged];
  }

  /** Writes new entries of containers and index that nothing reads before they are on disk. */
  putNew(entries: readonly StorePut[]): void {
    this.#batch.raw.fill(entries);
  }

  /**
   * Removes entries of containers and index by the store's keys. The caller updates clock and
   * counts.
   */
  wipe(storeKeys: readonly Uint8Array[]): void {
    this.#batch.raw.wipe(storeKeys);
  }

  /** Joins the clock of another server whose containers are all merged. */
  join({ clock, runs, floor }: Pick<Pulled, "clock" | "runs" | "floor">): void {
    if (this.forgotten.joined(floor, this.open.clock)) this.#batch.skipsDeletes = true;
    const joined = this.open.clock.merge(clock);
    assert(joined.dominates(floor), () => "the delete horizon is beyond the clock (SPEC.md R-5)");
    this.updateCut({
      clock: joined,
      runs: mergeBoots(this.open, clock, runs),
      floor: this.open.floor.merge(floor),
    });
    const { awaited } = this.open;
    if (awaited !== undefined && joined.dominates(awaited)) this.updateCut({ awaited: undefined });
  }

  /** Remembers a delete, until {@link forgetDelete}. */
  rememberDelete(dot: Dot, key: string): void {
    this.#batch.deletes.set(dot, key);
    this.updateCut({ deletes: this.open.deletes + 1 });
  }

  forgetDelete(dot: Dot, key: string): void {
    this.forgotten.add(dot, key);
    this.#batch.deletes.set(dot, undefined);
    const { clock, floor, deletes } = this.open;
    assert(clock.covers(dot), () => `forgot a delete that is not here, ${dot.node}:${dot.counter}`);
    this.updateCut({
      deletes: deletes - 1,
      floor: floor.merge(VersionVector.of([[dot.node, dot.counter]])),
    });
  }

  updateCut(change: Partial<Cut>): void {
    const { cut } = this.#batch;
    if (change.clock !== undefined)
      assert(change.clock.dominates(cut.clock), () => "the clock went back (SPEC.md I-10)");
    Object.assign(cut, change);
    this.#cutChanged();
  }

  updateIdentity(change: Partial<Identity>): void {
    this.#batch.identity = { ...this.#batch.identity, ...change };
    this.#batch.identityChanged = true;
  }

  /** Writes to the staging area, or a mark. Each of the store's keys has a `name` of its own. */
  putRaw(name: string, storeKey: Uint8Array, value: Uint8Array | undefined): void {
    this.#batch.raw.set(name, storeKey, value);
  }

  /** Seals the open batch, and gives it to be written; `undefined` when nothing changed. */
  seal(formatLimit?: number): Batch | undefined {
    assert(!this.batchIsOut, () => "sealed a batch while one is out (SPEC.md I-9)");
    const batch = this.#batch;
    batch.cutChanged ||= this.indexes.hasWork;
    if (!batch.isChanged) return undefined;
    const puts: (readonly [Uint8Array, Uint8Array])[] = [];
    const deletes: Uint8Array[] = [];
    const write = (storeKey: Uint8Array, value: Uint8Array | undefined): void => {
      if (value === undefined) deletes.push(storeKey);
      else puts.push([storeKey, value]);
    };
    for (const { key, before, after } of batch.containers.values()) {
      const record = after.length === 0 ? undefined : encodeContainer(after);
      write(textKey(Table.containers, key), record);
      for (const { dot } of before)
        if (!hasDot(after, dot)) deletes.push(dotKey(Table.versions, dot));
      for (const { dot } of after)
        if (!hasDot(before, dot)) puts.push([dotKey(Table.versions, dot), utf8(key)]);
    }
    batch.deletes.forEach((storeKey, key) => {
      write(storeKey, key === undefined ? undefined : utf8(key));
    });
    batch.expiries.forEach(write);
    batch.raw.forEach(write);
    this.indexes.seal(batch, write);
    this.usage?.seal(write);
    batch.cut.hasUsage = this.usage?.isExact;
    if (batch.cutChanged) puts.push([CUT_KEY, encodeCut(batch.cut)]);
    if (batch.identityChanged) puts.push([IDENTITY_KEY, encodeIdentity(batch.identity)]);
    this.#sealed = batch;
    this.#batch = new PendingBatch(batch.cut, batch.identity);
    return { puts, deletes, formatLimit };
  }

  /**
   * A batch that changes nothing, which the store takes if it has room; `undefined` while nothing
   * at all is on disk.
   *
   * @param taken called when the store has taken it
   */
  probe(taken: () => void): Batch | undefined {
    assert(!this.batchIsOut, () => "a probe was sent while a batch is out (SPEC.md I-9)");
    if (!this.#isOnDisk) return undefined;
    this.#sealed = new PendingBatch(this.#durable.cut, this.#durable.identity);
    this.#sealed.onDurable(taken);
    return { puts: [[CUT_KEY, encodeCut(this.durable)]], deletes: [] };
  }

  /** The batch that was in flight is on disk. Calls back whatever waited for it. */
  settle(): void {
    const sealed = this.#sealed;
    assert(sealed !== undefined, () => "a batch became durable that was not out");
    const { cut, identity } = sealed;
    assert(
      cut.clock.dominates(this.durable.clock),
      () => "the clock on disk went back (SPEC.md I-10)",
    );
    this.#durable = { cut, identity };
    this.#isOnDisk = true;
    this.#sealed = undefined;
    // An earlier read may have cached these containers as they were before the batch.
    if (sealed.raw.changesContainers) this.#recent.clear();
    for (const { key, after } of sealed.containers.values()) this.#recent.replace(key, after);
    this.usage?.settle();
    this.indexes.settle();
    sealed.durable();
  }

  /**
   * The batch that was in flight was refused: it and what was built on it never happened. What is
   * known of members stays known.
   *
   * @returns false for a probe, with which nothing is lost.
   */
  rollBack(): boolean {
    const sealed = this.#sealed;
    assert(sealed !== undefined, () => "a batch was refused that was not out");
    this.#sealed = undefined;
    if (!sealed.isChanged) return false;
    const open = this.#batch;
    const { cut, identity } = this.#durable;
    this.#batch = new PendingBatch(cut, { ...open.identity, everServed: identity.everServed });
    this.#batch.identityChanged = true;
    this.#batch.cutChanged = !this.#isOnDisk;
    this.#recent.clear();
    this.usage?.rollBack();
    this.indexes.rollBack();
    sealed.refused(open);
    return true;
  }

  #cutChanged(): void {
    this.#batch.cutChanged = true;
    const { keys, conflicts, deletes } = this.#batch.cut;
    assert(
      keys >= conflicts && deletes >= 0,
      () => `${keys} keys, ${conflicts} conflicts, ${deletes} deletes (SPEC.md I-4)`,
    );
  }

  /** @param isKept whether the cache takes it */
  #load(key: string, isKept: boolean): Container {
    const container = readContainer(this.#store, key);
    if (!isWhole(container)) this.#noteDamage(key, container);
    else if (isKept) this.#recent.set(key, container);
    return container;
  }

  /**
   * Writes what is left of the container with the next batch, so that the search for it is not
   * repeated.
   */
  #noteDamage(key: string, container: Container): void {
    if (this.damaged.size >= DAMAGED_KEYS_MAX)
      throw new StoreDamagedError(`more than ${DAMAGED_KEYS_MAX} values are damaged`);
    this.damaged.add(key);
    if (this.usage !== undefined) this.usage.isExact = false;
    this.setContainer(key, container, container);
  }
}
