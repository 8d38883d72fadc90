import { TooManyLivesError } from "../errors.js";

/** More incarnations than this within {@link WINDOW_MS} mean that the disk is faulty, and the server gives up. */
const BIRTHS_MAX = 3;
const WINDOW_MS = 60_000;

/** The new incarnations of a server. */
export class Births {
  #times: number[] = [];

  /** @throws TooManyLivesError if they follow each other too quickly */
  count(reason: string): void {
    const now = performance.now();
    this.#times = [...this.#times.filter((at) => now - at < WINDOW_MS), now];
    if (this.#times.length <= BIRTHS_MAX) return;
    throw new TooManyLivesError(`${BIRTHS_MAX + 1} new incarnations within a minute: ${reason}`, {
      hint: "check the disk, and that no other program writes to the data directory",
    });
  }
}
