/**
 * The requests that wait for a change, by their prefixes. Each batch's operations are read once,
 * and handed to the watches that they concern. So a watch costs only its own changes, even if a
 * busy server answers it several batches later.
 *
 * @see SPEC.md R-10
 */
import { VersionVector } from "@vclock/clock";
import { isReceiptKey } from "@vclock/protocol/internal";
import { StoreError } from "../../errors.js";
import type { Core } from "../../state/core.js";
import { changedBetween, type IndexEntry } from "../../state/layout/index-entries.js";
import type { WaitingRequest } from "../waiting-request.js";
import type { Followed } from "./followed.js";
import { PrefixSets } from "./prefix-sets.js";
import type { RecentChanges } from "./recent-changes.js";

/** A follower that was woken will ask again. Changes are kept in memory for it for this long. */
const RETURN_MS = 1_000;

/** The operations of one batch on one prefix. Watches with the same ones get the same object. */
export interface News {
  readonly id: number;
  readonly entries: readonly IndexEntry[];
}

export interface Watch {
  readonly waiting: WaitingRequest;
  readonly followed: Followed;
  /** All that it has not reported. `undefined` if that must be read from the store. */
  news: News[] | undefined;
}

export class Watches {
  readonly #core: Core;
  readonly #recent: RecentChanges;
  readonly #all = new Map<WaitingRequest, Watch>();
  readonly #byPrefix = new PrefixSets<Watch>();
  /** Apart, because short prefixes also match the receipts of other writers. */
  readonly #byReceipts = new PrefixSets<Watch>();
  #lookedAt = VersionVector.empty;
  #wokenAtMs = Number.NEGATIVE_INFINITY;
  #lastNews = 0;

  constructor(core: Core, recent: RecentChanges) {
    this.#core = core;
    this.#recent = recent;
  }

  /** A durable clock up to which nothing has changed for those that are not woken. */
  get lookedAt(): VersionVector {
    return this.#lookedAt;
  }

  get(waiting: WaitingRequest): Watch | undefined {
    return this.#all.get(waiting);
  }

  begin(waiting: WaitingRequest, followed: Followed): void {
    const watch = { waiting, followed, news: [] };
    this.#all.set(waiting, watch);
    this.#byPrefix.add(followed.prefixes, watch);
    this.#byReceipts.add(followed.receipts, watch);
  }

  end(waiting: WaitingRequest): void {
    const watch = this.#all.get(waiting);
    if (watch === undefined) return;
    this.#all.delete(waiting);
    this.#byPrefix.delete(watch.followed.prefixes, watch);
    this.#byReceipts.delete(watch.followed.receipts, watch);
  }

  /**
   * Looks at what has changed since the last call. Called while no batch is in flight.
   *
   * @returns the watches with a change, some of them repeatedly. All, if one step cannot tell
   */
  wake(): readonly Watch[] {
    const { state, nowMs } = this.#core;
    const since = this.#lookedAt;
    this.#lookedAt = state.durable.clock;
    const isFollowed = this.#all.size > 0 || nowMs < this.#wokenAtMs + RETURN_MS;
    if (!isFollowed || since === this.#lookedAt) return [];
    const entries = this.#read(since);
    const woken = entries === undefined ? [...this.#all.values()] : this.#handOut(entries);
    if (entries === undefined) for (const watch of woken) watch.news = undefined;
    if (woken.length > 0) this.#wokenAtMs = nowMs;
    return woken;
  }

  /** `undefined` if some may be missing. */
  #read(since: VersionVector): IndexEntry[] | undefined {
    const { state, tuning } = this.#core;
    let all: IndexEntry[] = [];
    try {
      for (const [node, until] of state.durable.clock) {
        const after = since.get(node);
        if (after >= until) continue;
        // Deletes that the store has forgotten meanwhile may still be in a prefix index.
        if (after < state.forgotten.horizon.get(node)) return undefined;
        const entries = changedBetween(this.#core, node, after, until);
        if (entries.length >= tuning.pullEntriesMax) return undefined;
        this.#recent.add(node, after, until, entries);
        all = all.concat(entries);
      }
    } catch (error) {
      if (error instanceof StoreError) return undefined;
      throw error;
    }
    return all;
  }

  #handOut(all: readonly IndexEntry[]): Watch[] {
    const byWatches = new Map<ReadonlySet<Watch>, number[]>();
    for (const [at, entry] of all.entries()) {
      const sets = isReceiptKey(entry.key) ? this.#byReceipts : this.#byPrefix;
      for (const watches of sets.around(entry.key)) {
        if (!byWatches.has(watches)) byWatches.set(watches, []);
        byWatches.get(watches)?.push(at);
      }
    }
    const woken: Watch[] = [];
    const byPositions = new Map<string, News>();
    for (const [watches, positions] of byWatches) {
      const name = positions.join();
      const news = byPositions.get(name) ?? {
        id: ++this.#lastNews,
        entries: positions.map((at) => all[at] as IndexEntry),
      };
      byPositions.set(name, news);
      for (const watch of watches) {
        watch.news?.push(news);
        woken.push(watch);
      }
    }
    return woken;
  }
}
