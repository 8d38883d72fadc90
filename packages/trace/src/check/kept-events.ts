import type { EventIndex } from "../table/event-index.js";

/** The events that contradict no other one so far. Checks drop those that do. */
export class KeptEvents {
  readonly #index: EventIndex;
  /**
   * By id: itself when it is kept, else an earlier id. Chains are shortened as they are followed.
   */
  readonly #back: Int32Array;

  constructor(index: EventIndex) {
    this.#index = index;
    this.#back = new Int32Array(index.size).map((_, id) => id);
  }

  has(id: number): boolean {
    return this.#back[id] === id;
  }

  drop(id: number): void {
    this.#back[id] = id - 1;
  }

  /** The last kept event of the same host before this one, -1 when there is none. */
  before(id: number): number {
    return this.#from(id - 1, this.#index.first(this.#index.host(id)));
  }

  /** The last kept event of a host up to a counter, -1 when there is none. */
  latest(host: number, counter: number): number {
    const id = this.#index.latest(host, counter);
    return id < 0 ? -1 : this.#from(id, this.#index.first(host));
  }

  #from(start: number, first: number): number {
    const back = this.#back;
    let id = start;
    while (id >= first && back[id] !== id) {
      const next = back[id] as number;
      // A chain that leaves the host's events is not shortened: it may end at a kept event of
      // another host.
      if (next >= first) back[id] = back[next] as number;
      id = next;
    }
    return id < first ? -1 : id;
  }
}
