import { type NodeId, VersionVector } from "@vclock/clock";
import type { Happening } from "./happening.js";

/**
 * A ring of the last `size` items, numbered from 1 in the order of arrival. The oldest item is used
 * again for the next.
 */
export class Ring<T> {
  readonly #size: number;
  readonly #make: () => T;
  readonly #items: T[] = [];
  #newest = 0;

  /** @param size how many are kept, at least 1; room is taken as they come */
  constructor(size: number, make: () => T) {
    this.#size = size;
    this.#make = make;
  }

  /** The number of the newest; 0 for none. */
  get newest(): number {
    return this.#newest;
  }

  /** The number of the oldest that is kept; one more than the newest for none. */
  get oldest(): number {
    return Math.max(1, this.#newest - this.#size + 1);
  }

  /** The item for the next number, for the caller to fill. O(1). */
  next(): T {
    this.#newest += 1;
    return (this.#items[this.#newest % this.#size] ??= this.#make());
  }

  /** The item of this number, or `undefined` when it is not kept, or never came. */
  at(number: number): T | undefined {
    if (number < this.oldest || number > this.#newest) return undefined;
    return this.#items[number % this.#size];
  }
}

/**
 * A place in the ring of events. It is used again and again.
 *
 * Each update is an event at each server. Its objects would stay in the ring just long enough to
 * reach V8's old generation, and that would be most of the garbage collector's work. So a slot
 * copies the parts of these events into its own fields.
 */
export class Slot {
  /**
   * The events of other processes that were known at this event. All events between two frames
   * share the object.
   */
  known: VersionVector = VersionVector.empty;
  atMs = 0;
  /** The happening itself, or the kind of one whose parts are in the other fields. */
  #kept: Happening | "accepted" | "applied" = "applied";
  #key = "";
  #node = "" as NodeId;
  #counter = 0;
  #isDelete = false;
  /** The dot that it supersedes, if there is one. */
  #formerNode: NodeId | undefined;
  #formerCounter = 0;

  get happening(): Happening {
    const kind = this.#kept;
    if (typeof kind === "object") return kind;
    const key = this.#key;
    const dot = { node: this.#node, counter: this.#counter };
    if (kind === "applied") return { kind, key, dot };
    const node = this.#formerNode;
    const supersedes = node === undefined ? [] : [{ node, counter: this.#formerCounter }];
    return { kind, key, dot, isDelete: this.#isDelete, supersedes };
  }

  set happening(happening: Happening) {
    if (happening.kind === "accepted" && happening.supersedes.length <= 1) {
      const [former] = happening.supersedes;
      this.#isDelete = happening.isDelete;
      this.#formerNode = former?.node;
      this.#formerCounter = former?.counter ?? 0;
    } else if (happening.kind !== "applied") {
      this.#kept = happening;
      return;
    }
    this.#kept = happening.kind;
    this.#key = happening.key;
    this.#node = happening.dot.node;
    this.#counter = happening.dot.counter;
  }
}
