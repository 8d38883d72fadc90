/** A ring of the last `size` items, numbered from 1 in the order of arrival. The oldest item is used again for the next. */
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
