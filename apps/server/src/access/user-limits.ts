/** Each user's connections and request rate at this server, summed over all connections. */
import { costFromSavings, SAVED_MS_MAX } from "@vclock/protocol/internal";
import { ByUser } from "./by-user.js";
import { RequestCounts } from "./request-counts.js";
import type { User } from "./user.js";

/** A user may send one second's worth of requests at once. */
const BURST_MS = 1_000;

interface Usage {
  connections: number;
  /** HTTP requests that wait for their responses. */
  waiting: number;
  /**
   * When the user would have made its latest request, if it had made all of them at its permitted
   * rate.
   */
  paidMs: number;
  /** How much of its rate the user had saved up for pushes at `paidMs`. */
  savedMs: number;
}

export class UserLimits {
  readonly requests: RequestCounts;
  readonly #now: () => number;
  /** By name: a user keeps its usage when the access file changes. */
  readonly #usages = new ByUser<Usage>(
    (each) =>
      each.connections === 0 &&
      each.waiting === 0 &&
      each.paidMs <= this.#now() &&
      this.#savedMs(each) === SAVED_MS_MAX,
  );

  /** @param now in milliseconds */
  constructor(now: () => number) {
    this.#now = now;
    this.requests = new RequestCounts(now);
  }

  /** All users who have a connection, and some who have none. */
  users(): Iterable<string> {
    return this.#usages.keys();
  }

  connectionsOf(name: string): number {
    return this.#usages.get(name)?.connections ?? 0;
  }

  /** Whether the user may not open another connection. */
  isFull({ name, connections }: User): boolean {
    return connections !== undefined && this.#usageOf(name).connections >= connections;
  }

  connected({ name }: User): void {
    this.#usageOf(name).connections += 1;
  }

  disconnected({ name }: User): void {
    this.#usageOf(name).connections -= 1;
  }

  /**
   * Counts an HTTP request until {@link answered}, unless the user has `max` of them already.
   *
   * @returns whether it was counted
   */
  waits({ name }: User, max: number): boolean {
    const usage = this.#usageOf(name);
    if (usage.waiting >= max) return false;
    usage.waiting += 1;
    return true;
  }

  answered({ name }: User): void {
    this.#usageOf(name).waiting -= 1;
  }

  /** Counts requests. The next one may have to wait for them. */
  requested({ name, requestsPerSecond }: User, count = 1): void {
    this.requests.add(name, count);
    if (requestsPerSecond === undefined) return;
    const usage = this.#usageOf(name);
    usage.savedMs = this.#savedMs(usage);
    usage.paidMs = Math.max(usage.paidMs, this.#now()) + (count * 1_000) / requestsPerSecond;
  }

  /** Counts the push of a device. The user's savings pay for a part of its cost. */
  pushed(user: User, cost: number): void {
    const { name, requestsPerSecond } = user;
    this.requested(user, cost);
    if (requestsPerSecond === undefined) return;
    const refund = costFromSavings(cost, this.savedBy(user), requestsPerSecond);
    const refundMs = (refund * 1_000) / requestsPerSecond;
    const usage = this.#usageOf(name);
    usage.savedMs = Math.max(0, usage.savedMs - refundMs);
    usage.paidMs -= refundMs;
  }

  /** How many requests the user has saved up for pushes. */
  savedBy({ name, requestsPerSecond = 0 }: User): number {
    const saved = (this.#savedMs(this.#usageOf(name)) * requestsPerSecond) / 1_000;
    return Math.min(Math.floor(saved), Number.MAX_SAFE_INTEGER);
  }

  /** Returns how long the user has to wait before its next request: 0 if it need not. */
  waitMs({ name, requestsPerSecond }: User): number {
    if (requestsPerSecond === undefined) return 0;
    const aheadMs = Math.max(0, this.#usageOf(name).paidMs - this.#now());
    // Round down, so that floating-point errors do not delay a request that is within the burst.
    return Math.max(0, Math.floor(aheadMs + 1_000 / requestsPerSecond - BURST_MS));
  }

  #savedMs({ savedMs, paidMs }: Usage): number {
    return Math.min(savedMs + Math.max(0, this.#now() - paidMs), SAVED_MS_MAX);
  }

  #usageOf(name: string): Usage {
    let usage = this.#usages.get(name);
    if (usage === undefined) {
      usage = { connections: 0, waiting: 0, paidMs: 0, savedMs: SAVED_MS_MAX };
      this.#usages.set(name, usage);
    }
    return usage;
  }
}
