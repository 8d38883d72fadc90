/** The order of keys, and lists of pairs in that order. */
import { sharedLength } from "@vclock/protocol/internal";

export type Pair<Value> = readonly [key: string, value: Value];

export interface Range {
  readonly prefix: string;
  /** Start after this key, in the direction of the range. */
  readonly after?: string | undefined;
  readonly reverse?: boolean | undefined;
}

const HIGH = /[\uD800-\uFFFF]/;

/**
 * The order of UTF-8 bytes, which is that of code points. JavaScript's own order is faster, and
 * differs only if both keys have a character after U+D7FF.
 */
export function compareKeys(a: string, b: string): number {
  if (!HIGH.test(a)) return a < b ? -1 : Number(a !== b);
  const at = sharedLength(a, b);
  return (a.codePointAt(at) ?? -1) - (b.codePointAt(at) ?? -1);
}

/**
 * Tests whether other keys come before this one. It is faster than {@link compareKeys} for each.
 */
export function beforeTest(key: string): (other: string) => boolean {
  return HIGH.test(key) ? (other) => compareKeys(other, key) < 0 : (other) => other < key;
}

export function byKey(a: Pair<unknown>, b: Pair<unknown>): number {
  return compareKeys(a[0], b[0]);
}

/** Like {@link byKey}, but faster, for a list whose keys are distinct. */
export function orderFor(pairs: readonly Pair<unknown>[]): typeof byKey {
  return pairs.some(([key]) => HIGH.test(key)) ? byKey : (a, b) => (a[0] < b[0] ? -1 : 1);
}

/** The position of the first item that passes a test, which all later ones pass too. */
export function firstWhere<T>(sorted: readonly T[], passes: (item: T) => boolean): number {
  let [low, high] = [0, sorted.length];
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (passes(sorted[middle] as T)) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Where a range starts and ends in a sorted list. */
export function boundsOf(sorted: readonly Pair<unknown>[], range: Range): [number, number] {
  const { prefix, after, reverse = false } = range;
  const order = (key: string): number => (after === undefined ? NaN : compareKeys(key, after));
  const isReached = ([key]: Pair<unknown>): boolean =>
    compareKeys(key, prefix) >= 0 && (reverse || !(order(key) <= 0));
  const isBeyond = ([key]: Pair<unknown>): boolean =>
    (compareKeys(key, prefix) > 0 && !key.startsWith(prefix)) || (reverse && order(key) >= 0);
  return [firstWhere(sorted, isReached), firstWhere(sorted, isBeyond)];
}

/** The pairs of a range, in its direction. */
export function within<Value>(sorted: readonly Pair<Value>[], range: Range): Pair<Value>[] {
  const pairs = sorted.slice(...boundsOf(sorted, range));
  return range.reverse ? pairs.reverse() : pairs;
}

/** Merges two sorted sequences. Of two pairs with the same key, only the newer one stays. */
export function* merged<Value>(
  older: Iterable<Pair<Value>>,
  newer: readonly Pair<Value>[],
  reverse: boolean = false,
): Generator<Pair<Value>, void, undefined> {
  let at = 0;
  for (const pair of older) {
    for (let next; (next = newer[at]) && byKey(next, pair) * (reverse ? -1 : 1) < 0; at++)
      yield next;
    if (newer[at]?.[0] !== pair[0]) yield pair;
  }
  yield* newer.slice(at);
}
