/**
 * Since when the operations of a node have been here. This shows the age of a value without any
 * wall clock.
 *
 * @see SPEC.md R-13
 */

interface Mark {
  /** All operations up to this one were here. */
  readonly counter: number;
  readonly sinceMs: number;
}

/** An age may be too low by this share. So the marks grow only with the logarithm of the time. */
const PRECISION = 1 / 16;

export class Arrivals {
  /** The oldest first. */
  #marks: Mark[] = [];

  /** @returns since when nothing newer has arrived */
  note(counter: number, nowMs: number): number {
    const newest = this.#marks.at(-1);
    if (newest?.counter === counter) return newest.sinceMs;
    const all = [...this.#marks, { counter, sinceMs: nowMs }];
    this.#marks = [];
    for (const [at, mark] of all.entries()) {
      const before = this.#marks.at(-1);
      const next = all[at + 1];
      const isSpare =
        before && next && next.sinceMs - before.sinceMs < (nowMs - next.sinceMs) * PRECISION;
      if (!isSpare) this.#marks.push(mark);
    }
    return nowMs;
  }

  /** For how long an operation has certainly been here. */
  ageMs(counter: number, nowMs: number): number {
    return nowMs - (this.#marks.find((mark) => mark.counter >= counter)?.sinceMs ?? nowMs);
  }
}
