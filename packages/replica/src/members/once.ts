/**
 * Notes which numbers of a growing sequence have arrived, in any order. Bounded: a number far
 * behind the newest counts as arrived.
 */
const WINDOW = 4_096;

export class Once {
  #newest = 0;
  #arrived = new Set<number>();

  /** @returns whether the number arrives for the first time. */
  take(number: number): boolean {
    if (number <= this.#newest - WINDOW || this.#arrived.has(number)) return false;
    this.#arrived.add(number);
    this.#newest = Math.max(this.#newest, number);
    if (this.#arrived.size > 2 * WINDOW)
      this.#arrived = new Set([...this.#arrived].filter((each) => each > this.#newest - WINDOW));
    return true;
  }
}
