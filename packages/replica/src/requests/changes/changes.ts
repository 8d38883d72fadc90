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
import type { VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply, ChangesRequest } from "@vclock/protocol";
import { continuesWatch, isComplete } from "@vclock/protocol/internal";
import type { Core } from "../../state/core.js";
import { deviceReply } from "../replies/device-reply.js";
import { shown } from "../replies/shown.js";
import type { RequestTable } from "../request-table.js";
import { type WaitingRequest, whenDone } from "../waiting-request.js";
import { Followed } from "./followed.js";
import { Page, type Show } from "./page.js";
import { Pins } from "./pins.js";
import { IndexDroppedError, type Plan, Planner } from "./plan.js";
import { RecentChanges } from "./recent-changes.js";
import { SharedReplies } from "./shared-replies.js";
import { StoredDeletes } from "./stored-deletes.js";
import { type Watch, Watches } from "./watches.js";

/**
 * What a queue may take before the next batch: answers, their cost in keys read, and their bytes.
 * Writes wait meanwhile, so long downloads get little.
 */
const NEAR_MAX = { answers: 2_048, cost: 4_000, bytes: 16 << 20 };
const FAR_MAX = { answers: 64, cost: 1_000, bytes: 16 << 20 };
/**
 * A longer queue is a crowd that returns. Longer steps then let writes share their batches and
 * replies.
 */
const CROWD = 32;
const CROWD_MAX = { ...FAR_MAX, cost: 4_000 };
/** Without a crowd, downloads sit out the two steps of a write: its batch, and its reply. */
const YIELDS_MAX = 2;
/** A device that has waited this long for its index gets a short page, and so does not time out. */
const INDEX_WAIT_MS = 2_000;
/**
 * The long waits of devices end at multiples of this time, and so a little early. Answering many
 * at once costs far less than waking up for each.
 */
const WAIT_GRAIN_MS = 1_000;
const LONG_WAIT_MS = 20 * WAIT_GRAIN_MS;

/**
 * The requests for changes. *Due* ones wait for a moment when no batch is in flight, *held* ones
 * for a prefix index, and *idle* ones for a change. One that has waited for a change keeps its
 * place by prefix until it is done.
 */
export class Changes {
  readonly #core: Core;
  readonly #table: RequestTable;
  /** The due ones. Those that are nearly current do not queue behind long downloads. */
  readonly #near = new Set<WaitingRequest>();
  readonly #far = new Set<WaitingRequest>();
  /** The held ones, each with the id of its index. */
  readonly #held = new Map<WaitingRequest, number>();
  readonly #watches: Watches;
  readonly #storedDeletes: StoredDeletes;
  readonly #planner: Planner;
  readonly #pins: Pins;
  readonly #shared = new SharedReplies();
  #count = 0;
  #yieldsLeft = 0;
  /**
   * The keys in the answers of this step. Followers of one key get the same object, so that a
   * server can encode it once.
   */
  readonly #shown = new Map<string, ChangedKey>();
  /** What the current queue has taken in this step. */
  #spent = { answers: 0, cost: 0, bytes: 0 };
  /**
   * Whether a client has ever asked. It may ask again at any time, and must then learn of what has
   * expired meanwhile.
   */
  hasFollowers = false;

  constructor(core: Core, table: RequestTable) {
    this.#core = core;
    this.#table = table;
    const recent = new RecentChanges();
    this.#watches = new Watches(core, recent);
    this.#pins = new Pins(core);
    this.#storedDeletes = new StoredDeletes(core);
    this.#planner = new Planner(core, recent, this.#storedDeletes);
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
      this.#watches.end(waiting);
    });
    const { since } = waiting.request as ChangesRequest;
    const isFar = since !== undefined && !this.#planner.isNear(since);
    (isFar ? this.#far : this.#near).add(waiting);
  }

  /** Answers requests. Called while no batch is in flight: the store shows the durable cut. */
  onStoreIdle(): void {
    const { state } = this.#core;
    const hasWrites = state.isChanged || state.durable.clock !== this.#watches.lookedAt;
    this.#wake();
    this.#storedDeletes.prune();
    for (const [waiting, index] of this.#held) {
      if (this.#mayHold(waiting) && state.indexes.isBuilding(index)) continue;
      this.#held.delete(waiting);
      this.#far.add(waiting);
    }
    if (this.#near.size > 0) this.#serve(this.#near, NEAR_MAX);
    if (this.#far.size > 0) this.#serveFar(hasWrites);
  }

  /** The time to wait for a change is up. */
  expired(waiting: WaitingRequest, since: VersionVector): void {
    const next = this.#near.has(waiting) ? since : this.#watches.lookedAt;
    const { followed } = this.#watches.get(waiting) as Watch;
    this.#table.finish(waiting, this.#replyOf(followed, next, next));
  }

  #serveFar(hasWrites: boolean): void {
    const isCrowd = this.#far.size > CROWD;
    if (hasWrites && !isCrowd && this.#yieldsLeft-- > 0) return;
    this.#serve(this.#far, isCrowd ? CROWD_MAX : FAR_MAX);
    this.#yieldsLeft = this.#spent.cost >= FAR_MAX.cost / 2 ? YIELDS_MAX : 0;
  }

  #serve(queue: Set<WaitingRequest>, max: typeof NEAR_MAX): void {
    const spent = (this.#spent = { answers: 0, cost: 0, bytes: 0 });
    for (const waiting of queue) {
      if (++spent.answers > max.answers || spent.cost >= max.cost || spent.bytes >= max.bytes)
        break;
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

  #wake(): void {
    const since = this.#watches.lookedAt;
    for (const { waiting } of this.#watches.wake()) {
      if (this.#near.has(waiting)) continue;
      waiting.wait = { type: "change", since };
      this.#near.add(waiting);
    }
  }

  #answer(waiting: WaitingRequest): void {
    const watch = this.#watches.get(waiting);
    const { wait } = waiting;
    if (watch === undefined || wait.type !== "change") return this.#answerFirst(waiting);
    const { followed, news } = watch;
    const reply = this.#shared.replyTo(watch, () =>
      this.#page(waiting, followed, this.#planner.plan(followed, wait.since, news), wait.since),
    );
    watch.news = [];
    this.#send(waiting, reply);
  }

  #answerFirst(waiting: WaitingRequest): void {
    const followed = new Followed(this.#core, waiting);
    followed.register();
    const { since, device, waitMs } = followed.request;
    const { clock } = this.#core.state.durable;
    if (since === undefined)
      return this.#table.finish(waiting, this.#replyOf(followed, clock, clock));
    const plan = this.#planner.plan(followed, since);
    if (plan.awaited !== undefined && this.#mayHold(waiting)) {
      this.#held.set(waiting, plan.awaited);
      return;
    }
    const reply = this.#page(waiting, followed, plan, since);
    if (device !== undefined && !followed.wantsDigest) {
      // A device compares after it has caught up, and before it watches.
      if (waitMs > 0) this.#pins.release(followed);
      else if (reply !== undefined && isComplete(reply) && !followed.isFirstListing)
        this.#pins.add(followed, reply.floor.size > 0);
    }
    this.#send(waiting, reply);
    if (!waiting.done) this.#watches.begin(waiting, followed);
  }

  /** Ends the request with its reply, or lets it wait for the next change. */
  #send(waiting: WaitingRequest, reply: ChangesReply | undefined): void {
    const { outbox, state } = this.#core;
    const { origin } = waiting;
    if (reply !== undefined) {
      if (
        !(
          origin.type === "client" &&
          origin.mayStand &&
          this.#mayWait(waiting) &&
          continuesWatch(reply)
        )
      )
        return this.#table.finish(waiting, reply);
      outbox.standingReply(origin.client, reply);
    }
    waiting.wait = { type: "change", since: state.durable.clock };
    this.#table.waitUntil(waiting, endOfWait(waiting));
  }

  #mayWait(waiting: WaitingRequest): boolean {
    return this.#core.nowMs < endOfWait(waiting);
  }

  #mayHold({ arrivedMs, deadlineMs }: WaitingRequest): boolean {
    return this.#core.nowMs < arrivedMs + Math.min(INDEX_WAIT_MS, (deadlineMs - arrivedMs) / 2);
  }

  /** @returns `undefined` if the request goes on waiting */
  #page(
    waiting: WaitingRequest,
    followed: Followed,
    plan: Plan,
    since: VersionVector,
  ): ChangesReply | undefined {
    const pin = followed.wantsDigest ? this.#pins.find(followed) : undefined;
    const page = new Page(this.#core, { followed, plan, pin, show: this.#show });
    const next = page.fill(since);
    this.#spent.cost += page.cost;
    this.#spent.bytes += page.bytes;
    const isLast = next.dominates(page.clock);
    if (!isLast && page.isWasteful) followed.indexVersions();
    if (isLast && page.isEmpty && this.#mayWait(waiting)) return undefined;
    return this.#replyOf(followed, next, page.clock, page);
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

function endOfWait({ request, arrivedMs }: WaitingRequest): number {
  const { device, waitMs, wantsReceipts } = request as ChangesRequest;
  if (wantsReceipts === true) return arrivedMs;
  const endMs = arrivedMs + waitMs;
  return device !== undefined && waitMs >= LONG_WAIT_MS ? endMs - (endMs % WAIT_GRAIN_MS) : endMs;
}
