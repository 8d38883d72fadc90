/**
 * Makes the deletes of expired values yield to requests. A request waits for the batch before it
 * and shares its own, at every server. So a backlog goes in small rounds, with a rest after each. A
 * round grows by the keys that were added meanwhile, or the backlog could grow for ever.
 *
 * @see SPEC.md R-13
 */
import type { Core } from "../state/core.js";

const ROUND_MIN = 64;
const ROUND_MAX = 1_024;
/** A rest is this many times as long as the round before it. */
const REST_FACTOR = 2;
/** One slow batch must not hold up the deletes for long. */
const REST_MS_MAX = 100;

export class ExpiryThrottle {
  readonly #core: Core;
  #beganMs = 0;
  #size = ROUND_MIN;
  /** How many keys there would be if none had been added since the last round. */
  #keys = Number.POSITIVE_INFINITY;

  constructor(core: Core) {
    this.#core = core;
  }

  /** Begins a round. @returns how many values of a node it may delete */
  begin(): number {
    const { nowMs, state } = this.#core;
    const added = Math.max(0, state.open.keys - this.#keys);
    this.#beganMs = nowMs;
    this.#keys = state.open.keys;
    this.#size = Math.min(ROUND_MAX, ROUND_MIN + added);
    return this.#size;
  }

  deleted(count: number): void {
    this.#keys -= count;
  }

  /**
   * How long to rest, now that the round is on disk. No time at all if clients add keys faster than
   * small rounds delete them.
   */
  restMs(): number {
    if (this.#size > 2 * ROUND_MIN) return 0;
    return Math.min(REST_MS_MAX, REST_FACTOR * (this.#core.nowMs - this.#beganMs));
  }
}
