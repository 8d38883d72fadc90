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
import { VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply, ChangesRequest } from "@vclock/protocol";
import { continuesWatch } from "@vclock/protocol/internal";
import { StoreError } from "../../errors.js";
import type { Core } from "../../state/core.js";
import { changedBetween } from "../../state/layout/index-entries.js";
import { deviceReply } from "../replies/device-reply.js";
import { shown } from "../replies/shown.js";
import type { RequestTable } from "../request-table.js";
import { type WaitingRequest, whenDone } from "../waiting-request.js";
import { Followed } from "./followed.js";
import { Page, type Show } from "./page.js";
import { IndexDroppedError, type Plan, Planner } from "./plan.js";
import { RecentChanges } from "./recent-changes.js";
import { SharedReplies } from "./shared-replies.js";
import { StoredDeletes } from "./stored-deletes.js";

/**
 * What each of the two queues may take before the next batch: answers, pages made for them, their
 * cost in keys and their bytes, and keys compared for shared replies. Writes wait meanwhile.
 */
const STEP_MAX = { answers: 1_024, pages: 64, cost: 1_000, bytes: 16 << 20, compared: 16_000 };
/** A device that has waited this long for its index gets a short page, and so does not time out. */
const INDEX_WAIT_MS = 2_000;
/**
 * The long waits of devices end at multiples of this time, and so a little early. Answering many
 * at once costs far less than waking up for each.
 */
const WAIT_GRAIN_MS = 1_000;
const LONG_WAIT_MS = 20 * WAIT_GRAIN_MS;
/** A follower that was woken will ask again. Changes are kept in memory for it for this long. */
const RETURN_MS = 1_000;

/**
 * The requests for changes. *Due* ones wait for a moment when no batch is in flight, *held* ones for
 * a prefix index, and *idle* ones for a change. One that has waited for a change keeps its place by
 * prefix until it is done.
 */
export class Changes {
  readonly #core: Core;
  readonly #table: RequestTable;
  /** The due ones. Those that are nearly current do not queue behind long downloads. */
  readonly #near = new Set<WaitingRequest>();
  readonly #far = new Set<WaitingRequest>();
  /** The held ones, each with the id of its index. */
  readonly #held = new Map<WaitingRequest, number>();
  /** Those that wait, or have waited, for a change. */
  readonly #watching = new Map<WaitingRequest, Followed>();
  /** The same by prefix, and the lengths of these prefixes. */
  readonly #byPrefix = new Map<string, Set<WaitingRequest>>();
  readonly #lengths = new Set<number>();
  readonly #recent = new RecentChanges();
  readonly #storedDeletes: StoredDeletes;
  readonly #planner: Planner;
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
  /** What the current queue has taken of `STEP_MAX`. */
  #spent = { answers: 0, pages: 0, cost: 0, bytes: 0 };
  /**
   * Whether a client has ever asked. It may ask again at any time, and must then learn of what has
   * expired meanwhile.
   */
  hasFollowers = false;

  constructor(core: Core, table: RequestTable) {
    this.#core = core;
    this.#table = table;
    this.#storedDeletes = new StoredDeletes(core);
    this.#planner = new Planner(core, this.#recent, this.#storedDeletes);
  }

  get count(): number {
    return this.#count;
  }

  get waitsForIdleStore(): boolean {
    return this.#near.size + this.#far.size + this.#held.size > 0;
  }

  /** Queues a request. The durable clock must cover its `since` and its session. */
  add(waiting: WaitingRequest): void {
    waiting.wait = { type: "idleStore" };
    this.hasFollowers = true;
    this.#count++;
    whenDone(waiting, () => {
      this.#count--;
      this.#near.delete(waiting);
      this.#far.delete(waiting);
      this.#held.delete(waiting);
      this.#endWatch(waiting);
    });
    const { since } = waiting.request as ChangesRequest;
    const isFar = since !== undefined && !this.#planner.isNear(since);
    (isFar ? this.#far : this.#near).add(waiting);
  }

  /** Answers requests. Called while no batch is in flight: the store shows the durable cut. */
  onStoreIdle(): void {
    this.#wake();
    this.#storedDeletes.prune();
    for (const [waiting, index] of this.#held) {
      if (this.#mayHold(waiting) && this.#core.state.indexes.isBuilding(index)) continue;
      this.#held.delete(waiting);
      this.#far.add(waiting);
    }
    if (this.#near.size > 0) this.#serve(this.#near);
    if (this.#far.size > 0) this.#serve(this.#far);
  }

  /** The time to wait for a change is up. */
  expired(waiting: WaitingRequest, since: VersionVector): void {
    const next = this.#near.has(waiting) ? since : this.#lookedAt;
    this.#table.finish(waiting, this.#replyOf(this.#followedBy(waiting), next, next));
  }

  #serve(queue: Set<WaitingRequest>): void {
    const spent = (this.#spent = { answers: 0, pages: 0, cost: 0, bytes: 0 });
    for (const waiting of queue) {
      if (++spent.answers > STEP_MAX.answers || spent.pages >= STEP_MAX.pages) break;
      if (spent.cost >= STEP_MAX.cost || spent.bytes >= STEP_MAX.bytes) break;
      if (this.#shared.compared >= STEP_MAX.compared) break;
      queue.delete(waiting);
      try {
        this.#table.guard(waiting, () => this.#answer(waiting));
      } catch (error) {
        if (!(error instanceof IndexDroppedError)) throw error;
        queue.add(waiting);
      }
    }
    this.#shown.clear();
    this.#shared.clear();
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
        // Deletes that the store has forgotten meanwhile may still be in a prefix index.
        const lacksDeletes = after < this.#core.state.forgotten.horizon.get(node);
        if (lacksDeletes || entries.length >= this.#core.tuning.pullEntriesMax)
          woken.add(this.#watching.keys());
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
      if (this.#near.has(waiting)) continue;
      this.#wokenAtMs = this.#core.nowMs;
      waiting.wait = { type: "change", since: this.#lookedAt };
      this.#near.add(waiting);
    }
  }

  #endWatch(waiting: WaitingRequest): void {
    const prefixes = this.#watching.get(waiting)?.all;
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
    const followed = this.#followedBy(waiting);
    const { request } = followed;
    const { clock } = core.state.durable;
    const { wait, origin } = waiting;
    const isWoken = wait.type === "change";
    if (!isWoken) followed.register();
    const since = isWoken ? wait.since : request.since;
    if (since === undefined)
      return this.#table.finish(waiting, this.#replyOf(followed, clock, clock));
    // Most requests that are woken get a shared reply, and need no plan.
    const plan = isWoken ? undefined : this.#planner.plan(followed, since);
    if (plan?.awaited !== undefined && this.#mayHold(waiting)) {
      this.#spent.pages++;
      this.#held.set(waiting, plan.awaited);
      return;
    }
    const untilMs = endOfWait(request, waiting.arrivedMs);
    const mayWait = untilMs > core.nowMs;
    const make = (): ChangesReply | undefined =>
      this.#page(followed, plan ?? this.#planner.plan(followed, since), since, mayWait);
    // Only requests that were woken together have the same `since`. A gap is each device's own.
    const isShared = isWoken && this.#watching.size > 1 && followed.floor().floor.size === 0;
    const reply = isShared
      ? this.#shared.replyTo(request, followed.all, { since, clock }, make)
      : make();
    if (reply !== undefined) {
      if (!(origin.type === "client" && origin.mayStand && mayWait && continuesWatch(reply)))
        return this.#table.finish(waiting, reply);
      core.outbox.standingReply(origin.client, reply);
    }
    waiting.wait = { type: "change", since: clock };
    this.#table.waitUntil(waiting, untilMs);
    if (!isWoken) this.#beginWatch(waiting, followed);
  }

  #followedBy(waiting: WaitingRequest): Followed {
    return this.#watching.get(waiting) ?? new Followed(this.#core, waiting);
  }

  #mayHold({ arrivedMs, deadlineMs }: WaitingRequest): boolean {
    return this.#core.nowMs < arrivedMs + Math.min(INDEX_WAIT_MS, (deadlineMs - arrivedMs) / 2);
  }

  #beginWatch(waiting: WaitingRequest, followed: Followed): void {
    this.#watching.set(waiting, followed);
    for (const prefix of followed.all) {
      const same = this.#byPrefix.get(prefix) ?? new Set();
      this.#byPrefix.set(prefix, same.add(waiting));
      this.#lengths.add(prefix.length);
    }
  }

  /** @returns `undefined` if the request goes on waiting */
  #page(
    followed: Followed,
    plan: Plan,
    since: VersionVector,
    mayWait: boolean,
  ): ChangesReply | undefined {
    const { clock } = this.#core.state.durable;
    const page = new Page(this.#core, followed, plan, this.#show);
    const next = page.fill(since);
    this.#spent.pages++;
    this.#spent.cost += page.cost;
    this.#spent.bytes += page.bytes;
    const isComplete = next.dominates(clock);
    if (!isComplete && page.isWasteful) followed.indexVersions();
    return mayWait && isComplete && page.isEmpty
      ? undefined
      : this.#replyOf(followed, next, clock, page);
  }

  readonly #show: Show = (key, isUnmerged, isKept) => {
    const core = this.#core;
    const known = isUnmerged ? undefined : this.#shown.get(key);
    const change = known ?? {
      key,
      versions: shown(core, key, core.state.durableContainer(key, isKept), isUnmerged),
    };
    if (!isUnmerged && this.#near.size > 0) this.#shown.set(key, change);
    return change;
  };

  #replyOf(
    followed: Followed,
    next: VersionVector,
    clock: VersionVector,
    page?: Page,
  ): ChangesReply {
    const { request } = followed;
    const { id, unmerged, device } = request;
    const changes = page === undefined ? [] : [...page.changes.values()];
    const { floor, gaps } = followed.floor(page?.omitted);
    const server = this.#core.config.name;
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
    if (device === undefined) return reply;
    return deviceReply(this.#core, request, device, reply, { gaps, digest: page?.digest ?? 0 });
  }
}

function endOfWait({ device, waitMs, wantsReceipts }: ChangesRequest, arrivedMs: number): number {
  if (wantsReceipts === true) return arrivedMs;
  const endMs = arrivedMs + waitMs;
  return device !== undefined && waitMs >= LONG_WAIT_MS ? endMs - (endMs % WAIT_GRAIN_MS) : endMs;
}
