/**
 * Tells clients what changed beyond a clock: the keys of all operations that it does not cover, as
 * they are now.
 *
 * What an update superseded has left the index, and whatever superseded it is there. So the answers
 * up to one cut together tell all that the cut has, if each comes from a server that has the cut of
 * the answer before it. One answer may tell only a part.
 *
 * @see SPEC.md R-10
 */
import { type NodeId, VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply, ChangesRequest } from "@vclock/protocol";
import {
  bytesSent,
  continuesWatch,
  isReceiptKey,
  isWithin,
  patternFilter,
  prefixesOf,
  receiptPrefix,
} from "@vclock/protocol/internal";
import { StoreError } from "../errors.js";
import { bytesOfValues } from "../state/container.js";
import type { Core } from "../state/core.js";
import { indexEntries } from "../state/layout/index-entries.js";
import { PrefixDots } from "./prefix-dots.js";
import { RecentChanges } from "./recent-changes.js";
import type { RequestTable } from "./request-table.js";
import { deviceReply } from "./replies/device-reply.js";
import { pageBytes, shown } from "./replies/shown.js";
import { SharedReplies } from "./shared-replies.js";
import { type WaitingRequest, whenDone } from "./waiting-request.js";

/** The overhead of a key beside its values, used only to limit the size of a reply. */
const KEY_OVERHEAD_BYTES = 64;
/** Before the next batch: the most answers, walks for them, index entries read, and bytes. */
const ANSWERS_MAX = 1_024;
const WALKS_MAX = 64;
const ANSWER_ENTRIES_MAX = 16_000;
const ANSWER_BYTES_MAX = 16 << 20;
/**
 * How many index entries an answer reads at a time. It starts with a few, because the search for a
 * small prefix ends after these.
 */
const STRETCH = { first: 8, max: 256 };
/** The cache takes only the first keys of an answer. A long listing would push all others out. */
const CACHED_KEYS_MAX = 256;
/** Devices are far away, so one answer to them has the keys of this many pages. */
const DEVICE_PAGES = 4;
/**
 * The long waits of devices end at multiples of this time, and so a little early. Answering many
 * at once costs far less than waking up for each.
 */
const WAIT_GRAIN_MS = 1_000;
const LONG_WAIT_MS = 20 * WAIT_GRAIN_MS;
/** A follower that was woken will ask again. Changes are kept in memory for it for this long. */
const RETURN_MS = 1_000;

/**
 * The requests for changes: *due* ones wait for a moment when no batch is in flight, *idle* ones
 * for a change. One that has waited for a change keeps its place by prefix until it is done.
 */
export class Changes {
  readonly #core: Core;
  readonly #table: RequestTable;
  readonly #due = new Set<WaitingRequest>();
  /** Those that wait, or have waited, for a change, with the prefixes that each of them follows. */
  readonly #watching = new Map<WaitingRequest, readonly string[]>();
  /** The same by prefix, and the lengths of these prefixes. */
  readonly #byPrefix = new Map<string, Set<WaitingRequest>>();
  readonly #lengths = new Set<number>();
  readonly #prefixDots = new PrefixDots();
  readonly #recent = new RecentChanges();
  readonly #shared = new SharedReplies(this.#recent);
  #count = 0;
  /** A durable clock up to which nothing has changed for the idle ones. */
  #lookedAt = VersionVector.empty;
  #wokenAtMs = Number.NEGATIVE_INFINITY;
  /**
   * The keys in the answers of this step. Followers of one key get the same object, so that a
   * server can encode it once.
   */
  readonly #shown = new Map<string, ChangedKey>();
  /** The walks, index entries and size of the values of the answers since the store became idle. */
  #walks = 0;
  #answerEntries = 0;
  #answerBytes = 0;
  /**
   * Whether a client has ever asked. It may ask again at any time, and must then learn of what has
   * expired meanwhile.
   */
  hasFollowers = false;

  constructor(core: Core, table: RequestTable) {
    this.#core = core;
    this.#table = table;
  }

  get count(): number {
    return this.#count;
  }

  get waitsForIdleStore(): boolean {
    return this.#due.size > 0;
  }

  /** Queues a request. The durable clock must cover its `since` and its session. */
  add(waiting: WaitingRequest): void {
    waiting.wait = { type: "idleStore" };
    this.hasFollowers = true;
    this.#count++;
    whenDone(waiting, () => {
      this.#count--;
      this.#due.delete(waiting);
      this.#endWatch(waiting);
    });
    this.#due.add(waiting);
  }

  /** Answers requests. Called while no batch is in flight: the store shows the durable cut. */
  onStoreIdle(): void {
    this.#wake();
    let answers = 0;
    this.#walks = 0;
    this.#answerEntries = 0;
    this.#answerBytes = 0;
    for (const waiting of this.#due) {
      if (++answers > ANSWERS_MAX || this.#answerBytes >= ANSWER_BYTES_MAX) break;
      const entries = this.#answerEntries + this.#shared.compared;
      if (this.#walks >= WALKS_MAX || entries >= ANSWER_ENTRIES_MAX) break;
      this.#due.delete(waiting);
      this.#table.guard(waiting, () => this.#answer(waiting));
    }
    if (this.#shown.size > 0) this.#shown.clear();
    this.#shared.clear();
  }

  /** The time to wait for a change is up. */
  expired(waiting: WaitingRequest, since: VersionVector): void {
    const next = this.#due.has(waiting) ? since : this.#lookedAt;
    this.#table.finish(waiting, this.#replyOf(waiting.request as ChangesRequest, [], next, next));
  }

  /**
   * An idle request is due when a key with its prefix has changed. All are due if one step cannot
   * check every change.
   */
  #wake(): void {
    const { clock } = this.#core.state.durable;
    const isFollowed = this.#watching.size > 0 || this.#core.nowMs < this.#wokenAtMs + RETURN_MS;
    const woken = new Set<Iterable<WaitingRequest> | undefined>();
    try {
      for (const [node, until] of isFollowed ? clock : []) {
        const after = this.#lookedAt.get(node);
        if (after >= until) continue;
        const entries = changedBetween(this.#core, node, after, until);
        if (entries.length >= this.#core.tuning.pullEntriesMax) woken.add(this.#watching.keys());
        else this.#recent.add(node, after, until, entries);
        for (const { key } of entries)
          for (const length of this.#lengths) woken.add(this.#byPrefix.get(key.slice(0, length)));
      }
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      woken.add(this.#watching.keys());
    }
    for (const same of woken) this.#makeDue(same);
    this.#lookedAt = clock;
  }

  #makeDue(woken: Iterable<WaitingRequest> = []): void {
    for (const waiting of woken) {
      if (this.#due.has(waiting)) continue;
      this.#wokenAtMs = this.#core.nowMs;
      waiting.wait = { type: "change", since: this.#lookedAt };
      this.#due.add(waiting);
    }
  }

  #endWatch(waiting: WaitingRequest): void {
    const prefixes = this.#watching.get(waiting);
    if (prefixes === undefined) return;
    this.#watching.delete(waiting);
    for (const prefix of prefixes) {
      const same = this.#byPrefix.get(prefix);
      if (same?.delete(waiting) === true && same.size === 0) this.#byPrefix.delete(prefix);
    }
    if (this.#watching.size === 0) this.#lengths.clear();
  }

  #answer(waiting: WaitingRequest): void {
    const core = this.#core;
    const request = waiting.request as ChangesRequest;
    const { clock } = core.state.durable;
    const { wait } = waiting;
    const since = wait.type === "change" ? wait.since : request.since;
    if (since === undefined) {
      this.#table.finish(waiting, this.#replyOf(request, [], clock, clock));
      return;
    }
    const prefixes = this.#watching.get(waiting) ?? followed(request);
    const untilMs = endOfWait(request, waiting.arrivedMs);
    const mayWait = untilMs > core.nowMs;
    const make = (): ChangesReply | undefined => {
      const { changes, next } = this.#walk(request, prefixes, since);
      const isIdle = mayWait && changes.length === 0 && next.dominates(clock);
      this.#walks++;
      for (const { versions } of changes) this.#answerBytes += bytesOfValues(versions);
      return isIdle ? undefined : this.#replyOf(request, changes, next, clock);
    };
    // Only requests that were woken together have the same `since`.
    const isShared = wait.type === "change" && this.#watching.size > 1;
    const reply = isShared
      ? this.#shared.replyTo(request, prefixes, { since, clock }, make)
      : make();
    if (reply !== undefined) {
      const { origin } = waiting;
      if (!(origin.type === "client" && origin.mayStand && mayWait && continuesWatch(reply)))
        return this.#table.finish(waiting, reply);
      core.outbox.standingReply(origin.client, reply);
    }
    waiting.wait = { type: "change", since: clock };
    this.#table.waitUntil(waiting, untilMs);
    if (!this.#watching.has(waiting)) this.#beginWatch(waiting, prefixes);
  }

  #beginWatch(waiting: WaitingRequest, prefixes: readonly string[]): void {
    this.#watching.set(waiting, prefixes);
    for (const prefix of prefixes) {
      const same = this.#byPrefix.get(prefix) ?? new Set();
      this.#byPrefix.set(prefix, same.add(waiting));
      this.#lengths.add(prefix.length);
    }
  }

  /** What one answer holds: node by node, in order of the dots. */
  #walk(
    request: ChangesRequest,
    prefixes: readonly string[],
    since: VersionVector,
  ): { readonly changes: readonly ChangedKey[]; readonly next: VersionVector } {
    const core = this.#core;
    const { state, tuning } = core;
    const { clock } = state.durable;
    const { limit, unmerged, device, bytesMax = Number.POSITIVE_INFINITY } = request;
    // Short prefixes also match the receipts of other writers.
    const ofReceipts = device === undefined ? [] : prefixes.slice(-1);
    const isWanted = patternFilter(request.pattern);
    const changes = new Map<string, ChangedKey>();
    const takeMax = Math.max(1, Math.min(limit, tuning.pullEntriesMax, STRETCH.max));
    let take = Math.min(STRETCH.first, takeMax);
    let looked = 0;
    let bytes = 0;
    let sent = 0;
    let lastKey = "";
    let next = since;
    const keysMax = Math.min(limit, tuning.keysPageMax * (device ? DEVICE_PAGES : 1));
    const isFull = (): boolean =>
      changes.size >= keysMax ||
      looked >= tuning.pullEntriesMax ||
      bytes >= tuning.pullBytesMax ||
      sent > bytesMax;
    for (const [node, until] of clock) {
      let after = since.get(node);
      while (after < until) {
        const { entries, reach } =
          this.#recent.between(node, after, until) ??
          this.#prefixDots.next(core, prefixes, node, after, take);
        for (const { dot, key } of entries) {
          if (isFull() && (key === undefined || !changes.has(key)))
            return { changes: [...changes.values()], next: raise(next, node, after) };
          looked++;
          this.#answerEntries++;
          after = dot.counter;
          if (key === undefined || changes.has(key)) continue;
          const isReceipt = isReceiptKey(key);
          if (!isWithin(isReceipt ? ofReceipts : prefixes, key) || !isWanted(key)) continue;
          const isKept = !request.wantsDigest && changes.size < CACHED_KEYS_MAX;
          const change = this.#show(key, isReceipt || unmerged === true, isKept);
          const { versions } = change;
          bytes += KEY_OVERHEAD_BYTES + key.length + pageBytes(core, key, versions);
          if (device !== undefined) sent += bytesSent(request, key, versions, lastKey);
          lastKey = key;
          changes.set(key, change);
        }
        after = reach;
        take = Math.min(2 * take, takeMax);
      }
      next = raise(next, node, until);
    }
    return { changes: [...changes.values()], next: next.equals(clock) ? clock : next };
  }

  #show(key: string, isUnmerged: boolean, isKept: boolean): ChangedKey {
    const core = this.#core;
    const known = isUnmerged ? undefined : this.#shown.get(key);
    const change = known ?? {
      key,
      versions: shown(core, key, core.state.durableContainer(key, isKept), isUnmerged),
    };
    if (!isUnmerged && this.#due.size > 0) this.#shown.set(key, change);
    return change;
  }

  #replyOf(
    request: ChangesRequest,
    changes: readonly ChangedKey[],
    next: VersionVector,
    clock: VersionVector,
  ): ChangesReply {
    const { state, config } = this.#core;
    const { id, unmerged, device } = request;
    const floor = state.forgotten.horizon;
    const server = config.name;
    const reply = {
      type: "changesReply",
      id,
      changes,
      next,
      clock,
      floor,
      server,
      unmerged,
    } as const;
    return device ? deviceReply(this.#core, request, device, reply) : reply;
  }
}

function endOfWait({ device, waitMs, wantsReceipts }: ChangesRequest, arrivedMs: number): number {
  if (wantsReceipts === true) return arrivedMs;
  const endMs = arrivedMs + waitMs;
  return device !== undefined && waitMs >= LONG_WAIT_MS ? endMs - (endMs % WAIT_GRAIN_MS) : endMs;
}

/** The prefixes of a request, and then that of its device's receipts. */
function followed(request: ChangesRequest): readonly string[] {
  const { device } = request;
  return [...prefixesOf(request), ...(device === undefined ? [] : [receiptPrefix(device.writer)])];
}

/**
 * A node's index entries in a range of counters: live versions, remembered deletes, and recently
 * forgotten deletes.
 */
export function changedBetween(
  core: Core,
  node: NodeId,
  after: number,
  until: number,
): ReturnType<typeof indexEntries> {
  return indexEntries(core, node, after, until, core.state.forgotten.between(node, after, until));
}

function raise(vector: VersionVector, node: NodeId, counter: number): VersionVector {
  return vector.get(node) >= counter ? vector : vector.with(node, counter);
}
