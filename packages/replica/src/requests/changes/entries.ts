/** Sources of one node's operations, in order of their counters, and the merge of several. */
import type { Dot, NodeId } from "@vclock/clock";

export interface Entry {
  readonly counter: number;
  /** A prefix index has a version's hash instead. Its key is in the main index. */
  readonly key?: string;
  readonly hash?: number;
  readonly isDelete?: boolean;
}

export type KeyedEntry = Entry & { readonly key: string };

export interface Operation {
  readonly dot: Dot;
  readonly key: string;
  readonly isDelete?: boolean;
}

export function entryOf({ dot, key, isDelete = false }: Operation): KeyedEntry {
  return { counter: dot.counter, key, isDelete };
}

/** The source of those operations in memory that are of one node. */
export function sourceOf(operations: readonly Operation[], node: NodeId): Source {
  const entries = operations.filter(({ dot }) => dot.node === node).map(entryOf);
  return [entries.sort((a, b) => a.counter - b.counter)];
}

export interface Stretch {
  /** The entry is valid until a call with a greater counter. */
  firstAfter(counter: number): Entry | undefined;
}

/** Gives its entries a few at a time, and keeps no range of the store open in between. */
export type Source = Iterable<Stretch | readonly Entry[]>;

/**
 * How many entries a source reads at a time. It starts with a few, because most pages are short.
 */
const STRETCH = { first: 8, max: 256 };

/** @param read returns the next entries after a counter. Fewer than `take` are the last */
export function* inStretches(
  after: number,
  read: (after: number, take: number) => readonly Entry[],
): Source {
  let next: number | undefined = after;
  for (let take = STRETCH.first; next !== undefined; take = Math.min(2 * take, STRETCH.max)) {
    const entries = read(next, take);
    yield entries;
    next = entries[take - 1]?.counter;
  }
}

/**
 * The entries of several sources in order, each counter once: from the first source that has it.
 */
export class MergedEntries {
  readonly #cursors: Cursor[];
  #after: number;
  /** The one that gave the last entry, and the next counter of all others. */
  #leader: Cursor | undefined;
  #runnerUp = 0;

  constructor(sources: readonly Source[], after: number) {
    const cursors = sources.map((source) => new Cursor(source));
    this.#cursors = cursors.filter((cursor) => cursor.firstAfter(after) !== undefined);
    this.#after = after;
  }

  next(): Entry | undefined {
    let first = this.#leader?.firstAfter(this.#after);
    if (first === undefined || first.counter >= this.#runnerUp) first = this.#findLeader();
    if (first !== undefined) this.#after = first.counter;
    return first;
  }

  #findLeader(): Entry | undefined {
    let first: Entry | undefined;
    this.#runnerUp = Infinity;
    for (const cursor of this.#cursors) {
      const entry = cursor.firstAfter(this.#after);
      if (entry === undefined) continue;
      const lowest = first?.counter ?? Infinity;
      this.#runnerUp = Math.min(this.#runnerUp, Math.max(lowest, entry.counter));
      if (entry.counter >= lowest) continue;
      first = entry;
      this.#leader = cursor;
    }
    return first;
  }
}

class Cursor implements Stretch {
  readonly #source: Iterator<Stretch | readonly Entry[], undefined>;
  /** `undefined` at the end. */
  #stretch: Stretch | undefined = new ListStretch([]);

  constructor(source: Source) {
    this.#source = source[Symbol.iterator]();
  }

  firstAfter(counter: number): Entry | undefined {
    while (this.#stretch !== undefined) {
      const entry = this.#stretch.firstAfter(counter);
      if (entry !== undefined) return entry;
      const next = this.#source.next().value;
      this.#stretch = next === undefined || "firstAfter" in next ? next : new ListStretch(next);
    }
    return undefined;
  }
}

class ListStretch implements Stretch {
  #at = 0;

  constructor(private readonly entries: readonly Entry[]) {}

  firstAfter(counter: number): Entry | undefined {
    for (; this.#at < this.entries.length; this.#at++) {
      const entry = this.entries[this.#at] as Entry;
      if (entry.counter > counter) return entry;
    }
    return undefined;
  }
}
