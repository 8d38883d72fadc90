/** Timers that run in their order, without waiting. The same seed gives the same run. */
import { Budget } from "../../src/time/deadline.js";

export class VirtualTime {
  nowMs = 0;
  #state: number;
  readonly #timers: { readonly atMs: number; readonly run: () => void }[] = [];

  constructor(seed: number) {
    this.#state = seed;
  }

  /** From 0 to 1, as `Math.random`. */
  readonly random = (): number => {
    this.#state = (Math.imul(this.#state, 1_664_525) + 1_013_904_223) >>> 0;
    return this.#state / 2 ** 32;
  };

  sleep(milliseconds: number): Promise<void> {
    return new Promise((run) => {
      this.#timers.push({ atMs: this.nowMs + milliseconds, run });
    });
  }

  /** Runs until no timer is left. */
  async run(): Promise<void> {
    for (;;) {
      // Whatever can continue without a timer continues first.
      await new Promise((resolve) => setImmediate(resolve));
      this.#timers.sort((a, b) => a.atMs - b.atMs);
      const next = this.#timers.shift();
      if (next === undefined) return;
      this.nowMs = next.atMs;
      next.run();
    }
  }
}

export class VirtualBudget extends Budget {
  readonly #time: VirtualTime;
  readonly #endMs: number;

  constructor(time: VirtualTime, timeoutMs: number) {
    super(timeoutMs, undefined);
    this.#time = time;
    this.#endMs = time.nowMs + timeoutMs;
  }

  override remainingMs(): number {
    return Math.max(0, this.#endMs - this.#time.nowMs);
  }

  override sleep(milliseconds: number): Promise<void> {
    return this.#time.sleep(milliseconds);
  }
}
