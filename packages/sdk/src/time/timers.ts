/**
 * One timer for the deadlines of many requests: most requests end long before theirs, so a timer
 * for each would be wasted.
 */
import { onDeadline, steadyNow } from "./steady-time.js";

/** The shortest time between two checks, because each looks at all requests. */
const PAUSE_MS = 10;

export interface Expiring {
  readonly deadlineMs: number;
  /** Called once the deadline has passed. */
  expire(): void;
}

export class Deadlines {
  readonly #waiting: () => Iterable<Expiring>;
  /** When the timer fires: at the earliest deadline or before it. */
  #nextMs = Number.POSITIVE_INFINITY;
  #stopTimer: (() => void) | undefined;

  /** @param waiting returns all that may expire; those that have ended may be missing */
  constructor(waiting: () => Iterable<Expiring>) {
    this.#waiting = waiting;
  }

  add(deadlineMs: number): void {
    if (deadlineMs >= this.#nextMs) return;
    this.#stopTimer?.();
    this.#nextMs = deadlineMs;
    // The requests' socket keeps the process alive.
    this.#stopTimer = onDeadline(deadlineMs, () => this.#check(), false);
  }

  stop(): void {
    this.#stopTimer?.();
  }

  #check(): void {
    this.#nextMs = Number.POSITIVE_INFINITY;
    const nowMs = steadyNow();
    let nextMs = Number.POSITIVE_INFINITY;
    for (const each of this.#waiting()) {
      if (each.deadlineMs <= nowMs) each.expire();
      else nextMs = Math.min(nextMs, each.deadlineMs);
    }
    if (nextMs < Number.POSITIVE_INFINITY) this.add(Math.max(nextMs, nowMs + PAUSE_MS));
  }
}
