/**
 * The background work on prefix indexes: building them, trimming their deletes, and removing those
 * that are unused or dropped. Each batch takes one bounded step of each job.
 */
import type { VersionVector } from "@vclock/clock";
import { isReceiptKey } from "@vclock/protocol/internal";
import { StoreDamagedError } from "../../errors.js";
import type { Store } from "../../store.js";
import { EMPTY_CONTAINER } from "../container.js";
import { headKey, rowsOfIndex, Table } from "../layout/keyspace.js";
import type { PendingBatch } from "../pending-batch.js";
import type { Write } from "../raw-writes.js";
import { containersWith, soundRange } from "../salvage.js";
import type { Catalog } from "./catalog.js";
import type { Head } from "./head.js";
import { readDeletes, removeDeletes } from "./kept-deletes.js";
import { deletesMax, type IndexTuning, isUnused, KEPT_MS, stepSize } from "./limits.js";
import type { VersionChanges } from "./version-changes.js";

const SWEEP_MS = 60 * 60 * 1_000;
/** Starting on an index costs about as much as reading this many rows. */
const START_ROWS = 16;
/** After this many steps, a large build lets the others go first. */
const TURN_STEPS = 32;
/** Deletes are trimmed once they exceed their limit by this share, and so not one by one. */
const SLACK = 1 / 16;

export class Upkeep {
  readonly #store: Store;
  readonly #catalog: Catalog;
  readonly #tuning: IndexTuning;
  /** The indexes that have too many deletes, or too old ones. */
  readonly #untrimmed = new Set<number>();
  #sweptAtMs = Number.NEGATIVE_INFINITY;
  /** How many steps the first build has taken in a row. */
  #turnSteps = 0;

  constructor(store: Store, catalog: Catalog, tuning: IndexTuning) {
    this.#store = store;
    this.#catalog = catalog;
    this.#tuning = tuning;
  }

  get hasWork(): boolean {
    return this.#catalog.building.size + this.#catalog.dropped.size + this.#untrimmed.size > 0;
  }

  /** Looks at all heads from time to time, for work that only the time brings. */
  sweep(wallMs: number): void {
    if (Math.abs(wallMs - this.#sweptAtMs) < SWEEP_MS) return;
    this.#sweptAtMs = wallMs;
    const catalog = this.#catalog;
    const unused = [...catalog.heads.values()].filter((head) => isUnused(catalog, head, wallMs));
    // The oldest go first, and may make enough room for the others.
    for (const head of unused.sort((a, b) => a.usedAtMs - b.usedAtMs))
      if (isUnused(catalog, head, wallMs)) catalog.drop(head.id);
    for (const id of catalog.heads.keys()) this.checkDeletes(id, wallMs);
  }

  /** Queues an index for trimming if it needs that. */
  checkDeletes(id: number, wallMs: number): void {
    const head = this.#catalog.heads.get(id);
    if (head === undefined || head.deletes === 0) return;
    const isOver = head.deletes > (1 + SLACK) * deletesMax(this.#catalog, head, this.#tuning);
    if (isOver || head.oldestAtMs < wallMs - KEPT_MS) this.#untrimmed.add(id);
  }

  /** Reads the next keys as they are on disk. The batch's own changes must come afterwards. */
  build(changes: VersionChanges): void {
    const { building } = this.#catalog;
    let left = stepSize(this.#tuning);
    for (const id of building) {
      this.#catalog.use(id, (head) => (left -= START_ROWS + this.#build(head, left, changes)));
      this.#turnSteps = building.has(id) ? (this.#turnSteps + 1) % TURN_STEPS : 0;
      if (this.#turnSteps === 0 && building.delete(id)) building.add(id);
      if (left <= 0) return;
    }
  }

  /** Removes the oldest deletes of one index. @param clock has the nodes of all deletes */
  trim(clock: VersionVector, wallMs: number, write: Write): void {
    const [id] = this.#untrimmed;
    if (id === undefined) return;
    this.#untrimmed.delete(id);
    this.#catalog.use(id, (head) => {
      const excess = head.deletes - deletesMax(this.#catalog, head, this.#tuning);
      const take = Math.min(stepSize(this.#tuning), excess > 0 ? excess : Infinity);
      const oldest = [...clock.nodes()]
        .flatMap((node) => readDeletes(this.#store, head, { node, counter: 0 }, take + 1))
        .sort((a, b) => a.atMs - b.atMs);
      if (oldest.length === 0 && head.deletes > 0)
        throw new StoreDamagedError("a prefix index lacks its deletes");
      const gone = oldest
        .slice(0, take)
        .filter(({ atMs }) => excess > 0 || atMs < wallMs - KEPT_MS);
      const oldestAtMs = oldest[gone.length]?.atMs ?? wallMs;
      this.#catalog.update(id, { ...removeDeletes(head, gone, write), oldestAtMs });
    });
    this.checkDeletes(id, wallMs);
  }

  /** Removes the rows of dropped indexes. The head goes last, so that a restart finds the rest. */
  collect(batch: PendingBatch, write: Write): void {
    const { dropped, changed } = this.#catalog;
    let left = stepSize(this.#tuning);
    for (const id of dropped) {
      if (changed.has(id)) continue;
      for (const table of [Table.prefixDeletes, Table.prefixVersions]) {
        for (const [storeKey] of soundRange(this.#store, rowsOfIndex(table, id))) {
          write(Uint8Array.from(storeKey), undefined);
          if (--left <= 0) return;
        }
      }
      write(headKey(id), undefined);
      batch.onDurable(() => dropped.delete(id));
      left -= START_ROWS;
      if (left <= 0) return;
    }
  }

  /** @returns how many rows it has read */
  #build({ id, prefix, cursor }: Head, rowsMax: number, changes: VersionChanges): number {
    let read = 0;
    for (const { key, container, rows } of containersWith(this.#store, prefix, cursor)) {
      if (!isReceiptKey(key)) changes.replace(id, key, EMPTY_CONTAINER, container);
      read += rows;
      if (read < rowsMax) continue;
      this.#catalog.update(id, { cursor: key });
      return read;
    }
    this.#catalog.update(id, { stage: "complete", cursor: undefined });
    return read;
  }
}
