/**
 * The one budget for the requests and replies of all clients, on both ports.
 *
 * A request waits if there is no room for it. Meanwhile, clients that keep memory because they send
 * or read too slowly are disconnected.
 */
import { BriefMap } from "./brief-map.js";
import { Pool } from "./pool.js";

/** A reply of up to this size never waits for memory. */
export const SMALL_BYTES = 16_384;
/** How slow a client may be while others wait. */
export const PATIENCE_MS = 2_000;
const CHECK_EVERY_MS = 250;
/** The long requests of one user can take this many times the budget. */
const UPLOAD_BUDGETS = 1.25;

/** A client that holds memory, and can be disconnected if it is too slow. */
export interface Holder {
  readonly user: string;
  /**
   * Disconnects the client if it has made no progress since `beforeMs`, a time of
   * `performance.now()`.
   */
  expelIfStalled(beforeMs: number): void;
}

export class MemoryBudget extends Pool {
  readonly holders: BriefMap<Holder, Holder> = new BriefMap();
  /** In the order of waiting. */
  readonly #queue = new Set<() => void>();
  #isResuming = false;
  #checking: NodeJS.Timeout | undefined;

  constructor(bytesMax: number) {
    super(bytesMax, 3 * bytesMax);
  }

  /**
   * @param isUrgent whether it may use as much again as the budget, so that slow readers alone
   *   never block it
   */
  override hasRoomFor(user: string, isUrgent = false): boolean {
    return (isUrgent && this.used < 2 * this.max) || super.hasRoomFor(user);
  }

  /**
   * Whether the rest of a long request may be read. Its sender decides how long that takes, so even
   * urgent ones leave most of the reserve to other users.
   */
  hasRoomForUpload(user: string, isUrgent: boolean): boolean {
    return this.hasRoomFor(user, isUrgent && this.used < UPLOAD_BUDGETS * this.max);
  }

  override take(user: string, bytes: number): void {
    if (bytes === 0) return;
    super.take(user, bytes);
    if (bytes > 0 || this.#queue.size === 0 || this.#isResuming) return;
    this.#isResuming = true;
    setImmediate(() => this.#resume());
  }

  /** Calls back once, when memory was released. If that is not enough, wait again. */
  wait(resume: () => void): void {
    this.#queue.add(resume);
    this.#checking ??= setInterval(() => this.#expel(), CHECK_EVERY_MS).unref();
  }

  /**
   * Calls back once: as soon as there is room, or after `timeoutMs` without it.
   * @returns a function that ends the wait
   */
  waitUntil(
    hasRoom: () => boolean,
    timeoutMs: number,
    done: (isInTime: boolean) => void,
  ): () => void {
    const cancel = (): void => {
      clearTimeout(timer);
      this.leave(resume);
    };
    const end = (isInTime: boolean): void => {
      cancel();
      done(isInTime);
    };
    const resume = (): void => (hasRoom() ? end(true) : this.wait(resume));
    const timer = setTimeout(end, Math.max(0, timeoutMs), false).unref();
    this.wait(resume);
    return cancel;
  }

  leave(resume: () => void): void {
    this.#queue.delete(resume);
  }

  #resume(): void {
    this.#isResuming = false;
    for (const resume of Array.from(this.#queue)) if (this.#queue.delete(resume)) resume();
  }

  #expel(): void {
    if (this.#queue.size === 0) {
      clearInterval(this.#checking);
      this.#checking = undefined;
      return;
    }
    const beforeMs = performance.now() - PATIENCE_MS;
    const beyondShare = this.holders.values().filter(({ user }) => !this.isWithinShare(user));
    for (const holder of beyondShare) holder.expelIfStalled(beforeMs);
  }
}
