/**
 * Reads of a key at equal clocks. A read that lacks a version proves the most if it ended first,
 * and a read that shows the version if it began last. These two stand for all the others, so a
 * further read costs only what the reads show.
 */
import type { Item } from "./chains.js";

/** Two reads at equal clocks, of which one shows a version and the other does not. */
export interface Difference {
  /** The number of the version. */
  readonly version: number;
  /** Of the reads that show the version, the one that began last. */
  shows: Item;
  /** Of the reads that do not show it, the one that ended first; `undefined` if all show it. */
  hides: Item | undefined;
  /** Set by the caller: a version is reported once for each clock. */
  isReported: boolean;
}

export class EqualReads {
  readonly first: Item;
  #endedFirst: Item;
  readonly #differences = new Map<number, Difference>();

  constructor(first: Item, shown: ReadonlySet<number>) {
    this.first = first;
    this.#endedFirst = first;
    for (const version of shown) this.#show(version, first, undefined);
  }

  has(item: Item): boolean {
    return this.first.sum === item.sum && this.first.clock.equals(item.clock);
  }

  /** Adds a read that began after those before. @returns the differences in all reads so far */
  add(item: Item, shown: ReadonlySet<number>): readonly Difference[] {
    for (const version of shown) {
      const known = this.#differences.get(version);
      if (known === undefined) this.#show(version, item, this.#endedFirst);
      else known.shows = item;
    }
    for (const difference of this.#differences.values()) {
      if (!shown.has(difference.version)) difference.hides = endedFirst(difference.hides, item);
    }
    this.#endedFirst = endedFirst(this.#endedFirst, item);
    return [...this.#differences.values()].filter(({ hides }) => hides !== undefined);
  }

  #show(version: number, shows: Item, hides: Item | undefined): void {
    this.#differences.set(version, { version, shows, hides, isReported: false });
  }
}

function endedFirst(a: Item | undefined, b: Item): Item {
  return a !== undefined && (a.operation.end as number) <= (b.operation.end as number) ? a : b;
}
