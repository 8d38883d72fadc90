/**
 * Deletes values when they expire: with an ordinary delete, which supersedes exactly that version.
 * Notifies followers of those that have expired and cannot be deleted yet.
 *
 * @see SPEC.md R-13
 */
import { type Dot, dotsEqual, type NodeId } from "@vclock/clock";
import { fromUtf8 } from "../bytes/utf8.js";
import { hasDot, hasValue } from "../state/container.js";
import { type Core, slowestWallMs, wallMs } from "../state/core.js";
import { expiryRange, expiryOfKey } from "../state/layout/keyspace.js";
import { expiryOfParts, partsOf } from "../values/counter.js";
import { expiryOf } from "../values/stored-value.js";
import { Arrivals } from "./arrivals.js";
import { ExpiryThrottle } from "./expiry-throttle.js";

/** How often to look for the values of servers that are away. */
const LOOK_MS = 1_000;
/**
 * Replaces `LOOK_MS` while there are followers. It is also how long a value's server has to delete
 * the value before followers get a notice.
 */
const NOTICE_MS = 250;
/** How many values of a node one scan reads, if they cannot be deleted yet. */
const LOOKED_MAX = 1_024;

/** Who deletes whose values, and how. */
export interface ExpiryRules {
  /** Whether this server may issue deletes now. */
  readonly isReady: boolean;
  /** Whether the time by which values expire is certain enough to delete them for good. */
  readonly isTimeConfirmed: boolean;
  /**
   * For how long all values of this server's node have got their expiry times from a clock that has
   * not jumped.
   */
  readonly steadyMs: number;
  /**
   * For how long a node has been away, without limit for this server's own. `undefined` if its
   * values are another server's task.
   *
   * @param sinceMs since when nothing newer of the node has arrived here
   */
  awayMs(node: NodeId, sinceMs: number): number | undefined;
  /** Deletes versions of a key. @returns whether that is new */
  delete(key: string, dots: readonly Dot[]): boolean;
  /** Makes followers get the key of a version again. */
  notice(key: string, dot: Dot): void;
  /** Calls back when the deletes and notices so far are on disk. */
  afterDurable(call: () => void): void;
  /** Records in this server's part of a counter that the counter does not expire. */
  keep(key: string): void;
}

/** A value that has expired, according to the index. */
interface Due {
  readonly key: string;
  readonly dot: Dot;
  readonly atMs: number;
}

export class Expiries {
  readonly #core: Core;
  readonly #rules: ExpiryRules;
  readonly #hasFollowers: () => boolean;
  readonly #throttle: ExpiryThrottle;
  /** For each node, the last value that followers were told of. */
  readonly #noticed = new Map<NodeId, Due>();
  /**
   * For each node, the value up to which all are deleted. A store is slow to skip what it has just
   * removed, so a scan starts there.
   */
  readonly #cleared = new Map<NodeId, Due>();
  /** When to look from the start again: a worker's delete may not have reached the log. */
  #rescanAtMs = Number.NEGATIVE_INFINITY;
  #restUntilMs = Number.NEGATIVE_INFINITY;
  /** When to look next, by the clock that values expire by. */
  #nextMs = Number.NEGATIVE_INFINITY;
  readonly #arrivals = new Map<NodeId, Arrivals>();
  #waits = false;

  constructor(core: Core, rules: ExpiryRules, hasFollowers: () => boolean) {
    this.#core = core;
    this.#hasFollowers = hasFollowers;
    this.#throttle = new ExpiryThrottle(core);
    this.#rules = rules;
  }

  /** Whether there are values to delete, and this server may not do so yet. */
  get waits(): boolean {
    return this.#waits;
  }

  /** When `onStoreIdle` has something to do next. */
  wakeAtMs(): number {
    const { nowMs, phase } = this.#core;
    if (phase !== "serving") return Number.POSITIVE_INFINITY;
    return Math.max(nowMs, this.#restUntilMs, this.#nextMs - wallMs(this.#core) + nowMs);
  }

  /** Called while no batch is in flight: the store shows the durable cut. */
  onStoreIdle(): void {
    const { state, phase, nowMs } = this.#core;
    const now = wallMs(this.#core);
    if (this.#waits && this.#rules.isReady) this.#nextMs = now;
    const hasFollowers = this.#hasFollowers();
    // The store does not have the values of the open batch yet.
    const { earliestMs } = state.batch.expiries;
    for (const [node, { atMs }] of this.#cleared)
      if (earliestMs <= atMs) this.#cleared.delete(node);
    const latestMs = Math.min(now + (hasFollowers ? NOTICE_MS : LOOK_MS), earliestMs);
    this.#nextMs = Math.min(this.#nextMs, latestMs);
    if (now < this.#nextMs || nowMs < this.#restUntilMs || phase !== "serving") return;
    this.#nextMs = latestMs;
    this.#waits = false;
    if (nowMs >= this.#rescanAtMs) {
      this.#cleared.clear();
      this.#rescanAtMs = nowMs + LOOK_MS;
    }
    const most = this.#throttle.begin();
    for (const [node, counter] of state.durable.clock) {
      const sinceMs = this.#arrivalsOf(node).note(counter, nowMs);
      const awayMs = this.#rules.awayMs(node, sinceMs);
      if (awayMs !== undefined) this.#expireAll(node, awayMs, most);
      const isSilent = awayMs !== Number.POSITIVE_INFINITY && nowMs - sinceMs >= NOTICE_MS;
      if (isSilent && hasFollowers) this.#noticeAll(node, most);
    }
  }

  #expireAll(node: NodeId, awayMs: number, most: number): void {
    const { batch } = this.#core.state;
    const now = wallMs(this.#core);
    let looked = 0;
    let deleted = 0;
    for (const due of this.#byTime(node, this.#cleared.get(node))) {
      if (due.atMs > now) this.#nextMs = Math.min(this.#nextMs, due.atMs);
      if (due.atMs > now || looked === LOOKED_MAX || !this.#mayIssue()) break;
      // If the batch is refused, values that it replaced are due again, so scan from the start.
      if (looked++ === 0) batch.onRefused(this.#startOver);
      if (!this.#expire(due, awayMs)) continue;
      if (++deleted === looked && due.atMs < batch.expiries.earliestMs)
        this.#cleared.set(node, due);
      if (deleted === most) break;
    }
    this.#throttle.deleted(deleted);
    if (deleted === most || (looked === LOOKED_MAX && deleted > 0))
      this.#rules.afterDurable(this.#rest);
  }

  #noticeAll(node: NodeId, most: number): void {
    const { batch } = this.#core.state;
    const untilMs = slowestWallMs(this.#core) - NOTICE_MS;
    // A clock was set back: values can expire before the last one again.
    if ((this.#noticed.get(node)?.atMs ?? 0) > untilMs + NOTICE_MS) this.#noticed.delete(node);
    let count = 0;
    for (const due of this.#byTime(node, this.#noticed.get(node))) {
      if (due.atMs > untilMs || !this.#mayIssue()) return;
      if (count++ === 0) batch.onRefused(this.#startOver);
      this.#noticed.set(node, due);
      // No notice is needed if the open batch replaces the value.
      if (hasDot(this.#core.state.container(due.key), due.dot))
        this.#rules.notice(due.key, due.dot);
      if (count === most) return this.#rules.afterDurable(this.#rest);
    }
  }

  #mayIssue(): boolean {
    this.#waits ||= !this.#rules.isReady;
    return this.#rules.isReady;
  }

  /**
   * The values of a node that expire before the next look, the first ones first. A longer range
   * would make the store skip all that it has just removed there, such as replaced receipts.
   */
  *#byTime(node: NodeId, after?: Due): Generator<Due> {
    const range = expiryRange(node, wallMs(this.#core) + LOOK_MS, after);
    for (const [storeKey, key] of this.#core.store.range(range)) {
      const { atMs, counter } = expiryOfKey(storeKey);
      yield { key: fromUtf8(key), dot: { node, counter }, atMs };
    }
  }

  /** @returns whether the value is deleted */
  #expire({ key, dot, atMs }: Due, awayMs: number): boolean {
    const { state } = this.#core;
    const container = state.container(key);
    const version = container.find((each) => dotsEqual(each.dot, dot));
    // Wait until the damaged value has been fetched from a peer.
    if (version !== undefined && !hasValue(version)) return false;
    const expiry = version && expiryOf(version.value);
    if (version === undefined || expiry === undefined) {
      // Remove a stale index entry: the value was damaged when its version was replaced.
      state.batch.expiries.remove(dot, atMs);
      return false;
    }
    if (expiry.ttlMs > awayMs) return false;
    const isOver = this.#rules.isTimeConfirmed && atMs <= slowestWallMs(this.#core);
    if (!isOver && !this.#hasLasted(dot, expiry.ttlMs)) return false;
    const parts = partsOf(container);
    const isCounter = parts.some((part) => part.version === version);
    if (isCounter && expiryOfParts(parts) === undefined) {
      // Another server has started the same counter without a TTL, so the counter does not expire.
      // This server's next part records that.
      if (dot.node !== state.identity.node) return false;
      this.#rules.keep(key);
      return true;
    }
    // The parts of a counter are deleted together.
    return this.#rules.delete(key, isCounter ? parts.map((part) => part.version.dot) : [dot]);
  }

  /**
   * Whether a value has lasted its whole TTL, judged without the wall clock's time. Used when only
   * some clocks say that it has expired, or others may not have replied yet. A clock may have been
   * right when the expiry time was set, and be fast now.
   */
  #hasLasted({ node, counter }: Dot, ttlMs: number): boolean {
    const ageMs = this.#arrivalsOf(node).ageMs(counter, this.#core.nowMs);
    return ttlMs <= Math.max(ageMs, this.#rules.steadyMs);
  }

  /** A round is on disk, and more may be due. */
  readonly #rest = (): void => {
    this.#nextMs = Number.NEGATIVE_INFINITY;
    this.#restUntilMs = this.#core.nowMs + this.#throttle.restMs();
  };

  readonly #startOver = (): void => {
    this.#nextMs = Number.NEGATIVE_INFINITY;
    this.#cleared.clear();
    this.#noticed.clear();
  };

  #arrivalsOf(node: NodeId): Arrivals {
    const arrivals = this.#arrivals.get(node) ?? new Arrivals();
    this.#arrivals.set(node, arrivals);
    return arrivals;
  }
}
