import type { EventIndex } from "../table/event-index.js";
import type { KeptEvents } from "./kept-events.js";

/**
 * Entries of clocks that count more events of a host than there are. Each is reported once, at the
 * event where it first appears. Other checks ask here which of two contradicting events is to
 * blame.
 */
export class Overcounts {
  readonly #index: EventIndex;
  readonly #isPartial: boolean;
  /** `id host` of each reported entry. */
  readonly #reported = new Set<string>();

  /**
   * @param isPartial whether events may be missing at the ends of the log. Then nothing is
   *   reported, and entries count in full.
   */
  constructor(index: EventIndex, isPartial: boolean) {
    this.#index = index;
    this.#isPartial = isPartial;
  }

  /** An entry without the events that do not exist. */
  limit(host: number, count: number): number {
    return this.#isPartial ? count : Math.min(count, this.#index.last(host));
  }

  add(id: number, host: number): void {
    this.#reported.add(`${id} ${host}`);
  }

  has(id: number, host: number): boolean {
    return this.#reported.size > 0 && this.#reported.has(`${id} ${host}`);
  }

  /**
   * Whether the entry was reported, and no later event of the same host repeats it. Then the entry
   * itself is wrong.
   */
  isAlone(id: number, host: number, kept: KeptEvents): boolean {
    if (!this.has(id, host)) return false;
    const own = this.#index.host(id);
    return kept.latest(own, this.#index.last(own)) <= id;
  }
}
