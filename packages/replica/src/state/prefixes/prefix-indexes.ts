/**
 * An index for each followed prefix, so that a device costs what it follows.
 *
 * The main index has the dots of all users. When Ann's phone returns, finding her 30 edits there
 * means reading all that the others have written meanwhile. The index of `users/ann/` has only the
 * dots of her versions, with their hashes for digests, and keeps her recent deletes.
 *
 * Indexes are derived, and each server has its own. Their rows change only here, when a batch is
 * sealed, so they go back in time with the data. In doubt, an index is dropped, and its next
 * follower has it built again.
 *
 * @see SPEC.md R-25
 */
import type { VersionVector } from "@vclock/clock";
import { erasedNameOf, isReceiptKey, patternFilter } from "@vclock/protocol/internal";
import type { Store } from "../../store.js";
import type { Delete } from "../delete-changes.js";
import type { PendingBatch } from "../pending-batch.js";
import type { Write } from "../raw-writes.js";
import { Catalog } from "./catalog.js";
import { Erasure } from "./erasure.js";
import { type Claim, type Head, joined, kindOf, type Scope } from "./head.js";
import { addDeletes, covering } from "./kept-deletes.js";
import {
  DAY_MS,
  deletesMax,
  FRUGAL_ROWS_MAX,
  fullness,
  type IndexTuning,
  isTooDeep,
  rowSize,
  stepSize,
} from "./limits.js";
import { Upkeep } from "./upkeep.js";
import { VersionChanges } from "./version-changes.js";

/**
 * What the indexes may do. In every mode, they follow the changes of each batch.
 *
 * - `active`: they may also cause writes of their own.
 * - `passive`: nothing more, as during an install.
 * - `frugal`: they keep no more deletes either, and give way to a clean-up. So that fits
 *   on a full disk, and frees room.
 */
export type Mode = "active" | "passive" | "frugal";

/** For a server's metrics. */
export interface IndexCounts {
  readonly ready: number;
  readonly building: number;
  readonly keptDeletes: number;
  /** How often a limit has denied a follower its index. */
  readonly refusals: number;
}

export class PrefixIndexes {
  readonly #store: Store;
  readonly #tuning: IndexTuning;
  readonly #catalog: Catalog;
  readonly #upkeep: Upkeep;
  readonly #erasure: Erasure;
  #mode: Mode = "passive";
  #wallMs = 0;
  #refusals = 0;
  /** Covers all deletes so far, once it is known. It is the horizon of a new index. */
  #deletedUntil: VersionVector | undefined;

  /** @param firstId from the cut @throws StoreReadError */
  constructor(store: Store, firstId: number | undefined, tuning: IndexTuning) {
    this.#store = store;
    this.#tuning = tuning;
    this.#catalog = new Catalog(store, firstId);
    this.#upkeep = new Upkeep(store, this.#catalog, tuning);
    this.#erasure = new Erasure(store, this.#catalog);
  }

  /** Whether they need a batch, even if nothing else has changed. */
  get hasWork(): boolean {
    if (this.#mode !== "active") return false;
    return this.#catalog.changed.size > 0 || this.#upkeep.hasWork || this.#erasure.hasWork;
  }

  get counts(): IndexCounts {
    const { heads, building, deletes } = this.#catalog;
    return {
      ready: heads.size - building.size,
      building: building.size,
      keptDeletes: deletes,
      refusals: this.#refusals,
    };
  }

  /** Called while no batch is in flight, before the next is sealed. */
  tick(mode: Mode, wallMs: number): void {
    this.#mode = mode;
    this.#wallMs = Math.max(0, Math.floor(wallMs));
    if (mode === "active") this.#upkeep.sweep(this.#wallMs);
  }

  find(scope: Scope): Head | undefined {
    return this.#catalog.find(scope);
  }

  /** Whether an index is worth waiting for. */
  isBuilding(id: number): boolean {
    return this.#mode === "active" && this.#catalog.building.has(id);
  }

  /**
   * Notes that a user follows some keys, and starts their index if the limits allow it. Called
   * while no batch is in flight, and the server serves.
   *
   * @param asked with the stage `building` if the follower needs the versions
   * @param clock the durable one
   */
  follow(asked: Claim, clock: VersionVector): void {
    if (this.#mode !== "active") return;
    const catalog = this.#catalog;
    const head = this.touch(asked);
    const claim = head === undefined ? asked : joined(head, asked);
    if (head !== undefined && kindOf(claim) === kindOf(head)) {
      const { stage, isWatched } = claim;
      if (stage !== head.stage || isWatched !== head.isWatched)
        catalog.update(head.id, { stage, isWatched });
      return;
    }
    if (fullness(catalog, claim) >= 1 || isTooDeep(catalog, claim)) {
      // A poll may be an export, which never returns.
      if (kindOf(claim) !== "poll") this.#refusals++;
      return;
    }
    if (head === undefined) this.#add(claim, clock);
    else catalog.update(head.id, claim);
    for (const inner of catalog.within(claim.prefix))
      if (isTooDeep(catalog, inner)) catalog.drop(inner.id);
  }

  /** Finds an index, and notes that it is in use. */
  touch(scope: Scope): Head | undefined {
    const head = this.#catalog.find(scope);
    if (
      head !== undefined &&
      this.#mode === "active" &&
      Math.abs(this.#wallMs - head.usedAtMs) > DAY_MS
    )
      this.#catalog.update(head.id, { usedAtMs: this.#wallMs });
    return head;
  }

  /** Gives up an index whose rows cannot be read. */
  drop(id: number): void {
    this.#catalog.drop(id);
  }

  /** Adds the rows that follow from a batch's changes, and a step of upkeep. */
  seal(batch: PendingBatch, write: Write): void {
    const catalog = this.#catalog;
    if (batch.skipsDeletes || batch.raw.changesContainers) {
      catalog.dropAll();
      this.#deletedUntil = undefined;
    }
    if (this.#mode === "frugal") this.#giveWay(batch);
    if (catalog.heads.size > 0 || this.hasWork) this.#sealRows(batch, write);
    else this.#deletedUntil = undefined;
    catalog.seal(write);
    batch.cutChanged ||= batch.cut.firstIndex !== catalog.firstId;
    batch.cut.firstIndex = catalog.firstId;
  }

  settle(): void {
    this.#catalog.settle();
  }

  rollBack(): void {
    this.#catalog.rollBack();
  }

  #add(claim: Claim, clock: VersionVector): void {
    this.#deletedUntil ??= clock;
    this.#catalog.add({
      ...claim,
      cursor: undefined,
      horizon: this.#deletedUntil.meet(clock),
      versions: 0,
      deletes: 0,
      oldestAtMs: 0,
      usedAtMs: this.#wallMs,
    });
  }

  #sealRows(batch: PendingBatch, write: Write): void {
    const deletes = batch.deletes.remembered();
    const erased = deletes.flatMap(({ key }) => erasedNameOf(key) ?? []);
    const versions = new VersionChanges();
    if (erased.length > 0) this.#erasure.add(erased, batch, write);
    else if (this.hasWork) this.#stepUpkeep(batch, versions, write);
    for (const { key, before, after } of batch.containers.values())
      for (const { id, stage } of this.#around(key))
        if (stage !== "deletes") versions.replace(id, key, before, after);
    versions.seal(this.#store, this.#catalog, rowSize(this.#tuning), write);
    if (deletes.length > 0) this.#keep(deletes, write);
  }

  /** Each deleted key may rewrite a row, which takes far more room than the delete itself. */
  #giveWay({ containers }: PendingBatch): void {
    const catalog = this.#catalog;
    const rewritten = [...containers.values()]
      .flatMap(({ key, after }) => (after.length === 0 ? this.#around(key) : []))
      .filter(({ stage }) => stage !== "deletes");
    if (rewritten.length > FRUGAL_ROWS_MAX) for (const { id } of rewritten) catalog.drop(id);
    // Each drop writes a row too, in every batch until one fits.
    if (catalog.changed.size > FRUGAL_ROWS_MAX) catalog.dropAll();
  }

  #stepUpkeep(batch: PendingBatch, versions: VersionChanges, write: Write): void {
    this.#upkeep.collect(batch, write);
    // Both could remove the same row.
    if (this.#erasure.hasWork) this.#erasure.step(stepSize(this.#tuning), batch, write);
    else this.#upkeep.trim(batch.cut.clock, this.#wallMs, write);
    this.#upkeep.build(versions);
  }

  #keep(deletes: readonly Delete[], write: Write): void {
    const catalog = this.#catalog;
    this.#deletedUntil &&= covering(this.#deletedUntil, deletes);
    const byIndex = new Map<Head, Delete[]>();
    for (const each of deletes)
      for (const head of this.#around(each.key)) {
        if (!byIndex.has(head)) byIndex.set(head, []);
        byIndex.get(head)?.push(each);
      }
    for (const [head, within] of byIndex) {
      const matches = patternFilter(head.pattern);
      const own = within.filter(({ key }) => matches(key));
      if (own.length === 0) continue;
      // Trimming may have fallen behind.
      const isFull =
        this.#mode === "frugal" || head.deletes > 2 * deletesMax(catalog, head, this.#tuning);
      if (isFull) catalog.update(head.id, { horizon: covering(head.horizon, own) });
      else catalog.update(head.id, addDeletes(head, own, this.#wallMs, write));
      this.#upkeep.checkDeletes(head.id, this.#wallMs);
    }
  }

  /** Receipts are in no index: each device reads its own directly. */
  #around(key: string): readonly Head[] {
    return isReceiptKey(key) ? [] : this.#catalog.around(key);
  }
}
