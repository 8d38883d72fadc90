/** The time that one direction of a connection takes, however little it carries. */

interface Delayed {
  readonly atMs: number;
  readonly arrive: () => void;
}

export class DelayLine {
  readonly #delayMs: number;
  /** Nothing leaves before this time. */
  readonly #opensAtMs: number;
  readonly #travelling: Delayed[] = [];
  #timer: NodeJS.Timeout | undefined;

  /** @param setUpMs how long it takes until the first bytes can leave */
  constructor(delayMs: number, setUpMs: number) {
    this.#delayMs = delayMs;
    this.#opensAtMs = performance.now() + setUpMs;
  }

  /** Calls `arrive` after the delay, and after those of all earlier calls. */
  carry(arrive: () => void): void {
    if (this.#delayMs === 0) return arrive();
    const atMs = Math.max(performance.now(), this.#opensAtMs) + this.#delayMs;
    if (this.#travelling.push({ atMs, arrive }) === 1) this.#deliver();
  }

  /** Loses what is on its way. */
  close(): void {
    clearTimeout(this.#timer);
    this.#travelling.length = 0;
  }

  #deliver(): void {
    for (let first = this.#travelling[0]; first !== undefined; first = this.#travelling[0]) {
      const waitMs = first.atMs - performance.now();
      if (waitMs > 0) {
        this.#timer = setTimeout(() => this.#deliver(), waitMs);
        return;
      }
      first.arrive();
      this.#travelling.shift();
    }
  }
}
