/**
 * A sorted map: pages that never change, and the values that were set since. Only the pages that
 * are read get decoded.
 */
import {
  beforeTest,
  boundsOf,
  byKey,
  firstWhere,
  merged,
  type Pair,
  type Range,
  within,
} from "./key-order.js";
import { isSameBytes } from "./same-bytes.js";

/** With more new keys, one sort is faster than inserting each. */
const INSERTS_MAX = 64;

/** Consecutive keys. */
export interface Page<Value> {
  /** How it is stored. */
  readonly bytes: Uint8Array;
  readonly pairs: readonly Pair<Value>[];
}

/** Pages in order, each under its first key. */
export type Pages<Value> = readonly Pair<Page<Value>>[];

export class PagedMap<Value> {
  /** The same pairs twice: by key, and in a list. */
  readonly #recent = new Map<string, [string, Value]>();
  readonly #sorted: Pair<Value>[] = [];
  readonly #unsorted: Pair<Value>[] = [];

  /** @param none the value of a key that the map does not have */
  constructor(
    readonly pages: Pages<Value>,
    readonly none: Value,
  ) {}

  get(key: string): Value {
    const recent = this.#recent.get(key);
    if (recent !== undefined) return recent[1];
    if (this.pages.length === 0) return this.none;
    const isBefore = beforeTest(key);
    const at = firstWhere(this.pages, ([first]) => !isBefore(first) && first !== key);
    const pairs = this.pages[at - 1]?.[1].pairs ?? [];
    const pair = pairs[firstWhere(pairs, ([each]) => !isBefore(each))];
    return pair?.[0] === key ? pair[1] : this.none;
  }

  set(key: string, value: Value): void {
    let pair = this.#recent.get(key);
    if (pair === undefined) {
      this.#recent.set(key, (pair = [key, value]));
      this.#unsorted.push(pair);
    }
    pair[1] = value;
  }

  /** The values that were set, including `none`, as they are now. */
  recent(range: Range = { prefix: "" }): Pair<Value>[] {
    const sorted = this.#sorted;
    const isFew = this.#unsorted.length <= INSERTS_MAX;
    for (const pair of this.#unsorted.splice(0)) {
      const at = isFew ? firstWhere(sorted, (each) => byKey(each, pair) > 0) : sorted.length;
      sorted.splice(at, 0, pair);
    }
    if (!isFew) sorted.sort(byKey);
    return within(sorted, range).map(([key, value]) => [key, value]);
  }

  /** The pairs of a range as they are at the call, whatever is set while it is read. */
  range(range: Range): Iterable<Pair<Value>> {
    const [paged, recent] = [this.#paged(range), this.recent(range)];
    return recent.length === 0 ? paged : this.#present(merged(paged, recent, range.reverse));
  }

  /** The keys whose values may differ in an earlier map, with their values in this one. */
  changesSince(earlier: PagedMap<Value>): Pair<Value>[] {
    const before = earlier.#apartFrom(this).map(([key]): Pair<Value> => [key, this.get(key)]);
    return [...merged(before, this.#apartFrom(earlier))];
  }

  [Symbol.iterator](): Iterator<Pair<Value>> {
    return this.range({ prefix: "" })[Symbol.iterator]();
  }

  /** All pairs, except those of the pages that another map has too. */
  #apartFrom({ pages }: PagedMap<Value>): Pair<Value>[] {
    const theirs = new Map(pages);
    const own = this.pages.filter(
      ([first, { bytes }]) => !isSameBytes(bytes, theirs.get(first)?.bytes),
    );
    return [
      ...merged(
        own.flatMap(([, { pairs }]) => pairs),
        this.recent(),
      ),
    ];
  }

  *#paged(range: Range): Generator<Pair<Value>, void, undefined> {
    const [start, end] = boundsOf(this.pages, range);
    // The page before those that start in the range may reach into it.
    const pages = this.pages.slice(Math.max(0, start - 1), end);
    for (const [at, [, { pairs }]] of (range.reverse ? pages.reverse() : pages).entries()) {
      const isWhole = at > 0 && at < pages.length - 1 && !range.reverse;
      yield* isWhole ? pairs : within(pairs, range);
    }
  }

  *#present(pairs: Iterable<Pair<Value>>): Generator<Pair<Value>, void, undefined> {
    for (const pair of pairs) if (pair[1] !== this.none) yield pair;
  }
}
