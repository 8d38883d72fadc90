/**
 * Decides when to ask for the changes of the presence keys, and how old each change is.
 *
 * It first lists all keys, whose age only their stamps can tell. Then it follows the changes, which
 * are new when they arrive, whatever any clock says. After a failure or a gap, and on a new
 * connection, it lists again.
 */
import { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import type { Failure } from "../foundation/index.js";
import { type Now, pauseMs, type Timer, WAIT_MS } from "./timing.js";

/** A reply that comes this long after the one before it may have old changes. */
const GAP_MS = WAIT_MS + 5_000;
/** How far a stamp may be ahead of the server that replies. A later one tells no age. */
const SKEW_MS = 5_000;

export interface Read {
  readonly since: VersionVector;
  readonly session: VersionVector;
  /** Whether the reply must come at once, and have the server's time. */
  readonly isListing: boolean;
}

const FIRST_READ: Read = {
  since: VersionVector.empty,
  session: VersionVector.empty,
  isListing: true,
};

export class Follower {
  error: Failure | undefined;
  #next: Read = FIRST_READ;
  #isBusy = false;
  /** Whether the request in flight belongs to an earlier listing. */
  #isOutdated = false;
  #readAtMs = -Infinity;
  #repliedAt: Now | undefined;
  #failures = 0;

  /** Whether all keys have been listed. */
  get isFollowing(): boolean {
    return !this.#next.isListing;
  }

  /** @returns the request to make now, if any */
  advance(timer: Timer, intervalMs: number): Read | undefined {
    if (this.#isBusy || !timer.isDue(this.#readAtMs)) return undefined;
    this.#isBusy = true;
    this.#isOutdated = false;
    this.#readAtMs = timer.now.nowMs + intervalMs;
    return this.#next;
  }

  /** Whether the reply that arrives now must be dropped. If so, the follower lists again. */
  dropsReply({ nowMs, wallMs }: Now): boolean {
    const last = this.isFollowing ? this.#repliedAt : undefined;
    const gapMs = last ? Math.max(nowMs - last.nowMs, wallMs - last.wallMs) : 0;
    if (gapMs < GAP_MS && !this.#isOutdated) return false;
    this.cancelled();
    return true;
  }

  /**
   * The next server may never get what the last one had, as after a restore.
   * @returns whether to cancel the request in flight
   */
  reconnected(): boolean {
    if (this.#next === FIRST_READ) return false;
    this.#next = FIRST_READ;
    this.#isOutdated = true;
    return this.#isBusy;
  }

  cancelled(): void {
    this.#next = FIRST_READ;
    this.#isBusy = false;
  }

  /** The age of a version in the reply that arrives now; infinite if it is unknown. */
  ageMs({ timeMs }: Pick<ChangesReply, "timeMs">, writtenAtMs: number | undefined): number {
    if (this.isFollowing) return 0;
    if (timeMs === undefined || writtenAtMs === undefined) return Infinity;
    return writtenAtMs > timeMs + SKEW_MS ? Infinity : Math.max(0, timeMs - writtenAtMs);
  }

  replied(now: Now, { next, clock }: Pick<ChangesReply, "next" | "clock">): void {
    const isListing = this.#next.isListing && !next.dominates(clock);
    this.#next = { since: next, session: clock, isListing };
    this.#isBusy = false;
    this.#repliedAt = now;
    if (isListing) return;
    this.#failures = 0;
    this.error = undefined;
  }

  failed({ nowMs }: Now, failure: Failure): void {
    this.cancelled();
    this.#readAtMs = nowMs + pauseMs(++this.#failures);
    this.error = failure;
  }

  retry(): void {
    if (this.error !== undefined) this.#readAtMs = -Infinity;
  }
}
