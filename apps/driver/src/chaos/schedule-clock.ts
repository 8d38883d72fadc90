/**
 * The clock of a schedule. It stops while a server takes long to start, or while servers recover
 * from a lost disk. So the same faults happen in the same order on a slow machine, too.
 */
export class ScheduleClock {
  #startMs = performance.now();
  readonly #stoppedMsMax: number;
  #stops = 0;
  #stoppedSinceMs = 0;
  #stoppedBeforeMs = 0;

  /** @param stoppedMsMax the longest time that it can be stopped in all */
  constructor(stoppedMsMax: number) {
    this.#stoppedMsMax = stoppedMsMax;
  }

  /** Sets the clock to 0. */
  start(): void {
    this.#startMs = performance.now();
    this.#stoppedSinceMs = this.#startMs;
    this.#stoppedBeforeMs = 0;
  }

  /** Milliseconds since the start, without those in which it was stopped. */
  now(): number {
    return performance.now() - this.#startMs - this.#stoppedMs();
  }

  /** Stops the clock while `act` runs. */
  async during<T>(act: () => Promise<T>): Promise<T> {
    if (this.#stops === 0) this.#stoppedSinceMs = performance.now();
    this.#stops += 1;
    try {
      return await act();
    } finally {
      this.#stops -= 1;
      if (this.#stops === 0) this.#stoppedBeforeMs += performance.now() - this.#stoppedSinceMs;
    }
  }

  #stoppedMs(): number {
    const now = this.#stops === 0 ? 0 : performance.now() - this.#stoppedSinceMs;
    return Math.min(this.#stoppedBeforeMs + now, this.#stoppedMsMax);
  }
}
