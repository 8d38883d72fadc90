/**
 * Something limited that all users share: waiting requests, watches, streams, connections, memory.
 */
import { ByUser } from "../access/by-user.js";
import { isEndUser } from "../access/subject.js";

/** A user who holds less than this part of a pool may use its reserve. */
const SHARES = 16;

/**
 * One user can fill the pool, but cannot lock out the others: behind it is a reserve for users who
 * hold less than their share. End users get only half of the reserve: there can be any number of
 * them. Without an access file there is only one user, and so no reserve.
 */
export class Pool {
  readonly max: number;
  readonly #reserveEnd: number;
  readonly #held = new ByUser<number>((amount) => amount === 0);
  #used = 0;

  /** @param reserveEnd the size of the pool with its reserve */
  constructor(max: number, reserveEnd: number = 2 * max) {
    this.max = max;
    this.#reserveEnd = reserveEnd;
  }

  get used(): number {
    return this.#used;
  }

  get share(): number {
    return this.max / SHARES;
  }

  isWithinShare(user: string): boolean {
    return (this.#held.get(user) ?? 0) < this.share;
  }

  hasRoomFor(user: string): boolean {
    if (this.#used < this.max) return true;
    const end = isEndUser(user) ? (this.max + this.#reserveEnd) / 2 : this.#reserveEnd;
    return this.#used < end && this.isWithinShare(user);
  }

  /** A negative amount is given back. */
  take(user: string, amount: number): void {
    this.#used += amount;
    this.#held.set(user, (this.#held.get(user) ?? 0) + amount);
  }
}
