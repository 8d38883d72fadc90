/**
 * Comparing and merging counters by node id: the inside of version vectors.
 *
 * As far as two lists hold the same ids, one index walks both: two ids are told to be the same much
 * faster than which comes first. Lists that share their array of ids are compared by counters
 * alone.
 */
import { combineMaps, type NodeMap } from "./node-map.js";
import type { NodeId } from "./node-id.js";
import { orderOf, type CausalOrder } from "./order.js";
import { commonIds } from "./shared-ids.js";

/** Counters by node id, each at least 1. */
export type Entries = NodeMap<number>;

/** O(|a| + |b|), no allocation; stops at the first proof of concurrency. */
export function compareEntries(a: Entries, b: Entries): CausalOrder {
  const idsA = a.ids;
  const idsB = b.ids;
  if (idsA === idsB) return compareCounters(a.values, b.values);
  const countersA = a.values;
  const countersB = b.values;
  const lengthA = idsA.length;
  const lengthB = idsB.length;
  let more = false;
  let less = false;
  let i = 0;
  for (; i < lengthA && i < lengthB && idsA[i] === idsB[i]; i++) {
    const counterA = countersA[i] as number;
    const counterB = countersB[i] as number;
    if (counterA > counterB) {
      if (less) return "concurrent";
      more = true;
    } else if (counterA < counterB) {
      if (more) return "concurrent";
      less = true;
    }
  }
  if (i === lengthA && i === lengthB) shareIds(a, b);
  if (i === lengthA || i === lengthB) return orderOf(more || i < lengthA, less || i < lengthB);
  return compareFrom(a, b, i, more, less);
}

/** The rest of a comparison, from the first index where the ids differ. */
function compareFrom(
  a: Entries,
  b: Entries,
  start: number,
  hadMore: boolean,
  hadLess: boolean,
): CausalOrder {
  const idsA = a.ids;
  const idsB = b.ids;
  let more = hadMore;
  let less = hadLess;
  let i = start;
  let j = start;
  while (i < idsA.length && j < idsB.length) {
    const idA = idsA[i] as NodeId;
    const idB = idsB[j] as NodeId;
    if (idA === idB) {
      const counterA = a.values[i++] as number;
      const counterB = b.values[j++] as number;
      if (counterA > counterB) more = true;
      else if (counterA < counterB) less = true;
    } else if (idA < idB) {
      more = true;
      i++;
    } else {
      less = true;
      j++;
    }
    if (more && less) return "concurrent";
  }
  return orderOf(more || i < idsA.length, less || j < idsB.length);
}

function compareCounters(a: readonly number[], b: readonly number[]): CausalOrder {
  const length = a.length;
  let i = 0;
  while (i < length && a[i] === b[i]) i++;
  if (i === length) return "equal";
  // One is ahead here: the other is behind everywhere, or they are concurrent.
  if ((a[i] as number) > (b[i] as number)) {
    return firstBehind(a, b, i + 1) === length ? "after" : "concurrent";
  }
  return firstBehind(b, a, i + 1) === length ? "before" : "concurrent";
}

/**
 * Whether `a` is at least `b` everywhere. O(|a| + |b|), no allocation; stops at the first entry
 * that is not.
 */
export function dominatesEntries(a: Entries, b: Entries): boolean {
  const idsA = a.ids;
  const idsB = b.ids;
  const countersA = a.values;
  const countersB = b.values;
  if (idsB.length > idsA.length) return false;
  if (idsA === idsB) return countersA.length === firstBehind(countersA, countersB, 0);
  let i = 0;
  for (let j = 0; j < idsB.length; j++) {
    const id = idsB[j] as NodeId;
    while (i < idsA.length && idsA[i] !== id && (idsA[i] as NodeId) < id) i++;
    if (i === idsA.length || idsA[i] !== id) return false;
    if ((countersA[i] as number) < (countersB[j] as number)) return false;
    i++;
  }
  return true;
}

/** O(n), no allocation. */
export function equalEntries(a: Entries, b: Entries): boolean {
  const length = a.ids.length;
  if (length !== b.ids.length) return false;
  for (let i = 0; i < length; i++) {
    if (a.values[i] !== b.values[i]) return false;
  }
  return commonIds(a.ids, b.ids) === length;
}

/**
 * The pointwise maximum. `a` itself when it has all of `b`, else `b` itself when it has all of `a`.
 * O(|a| + |b|).
 */
export function mergeEntries(a: Entries, b: Entries): Entries {
  const order = compareEntries(a, b);
  if (order === "equal" || order === "after") return a;
  if (order === "before") return b;
  const common = commonIds(a.ids, b.ids);
  if (common === a.ids.length && common === b.ids.length) shareIds(a, b);
  // A list that starts with all of the other has the ids of the union.
  if (common === b.ids.length) return { ids: a.ids, values: raised(a.values, b.values) };
  if (common === a.ids.length) return { ids: b.ids, values: raised(b.values, a.values) };
  return combineEntries(a, b, (x = 0, y = 0) => Math.max(x, y));
}

/**
 * The pointwise minimum, without ids that one side lacks. `a` or `b` itself when it is the result.
 * O(|a| + |b|).
 */
export function meetEntries(a: Entries, b: Entries): Entries {
  const order = compareEntries(a, b);
  if (order === "equal" || order === "before") return a;
  if (order === "after") return b;
  return combineEntries(a, b, (x = 0, y = 0) => Math.min(x, y) || undefined);
}

/** A union or an intersection with as many ids as an operand has the ids of that operand. */
function combineEntries(
  a: Entries,
  b: Entries,
  combine: (x: number | undefined, y: number | undefined) => number | undefined,
): Entries {
  const combined = combineMaps(a, b, combine);
  const same = [a, b].find(({ ids }) => ids.length === combined.ids.length);
  return same === undefined ? combined : { ids: same.ids, values: combined.values };
}

/**
 * Gives both one array of ids, which were found to hold the same: the next comparison looks at
 * counters alone. This is the only change ever made to entries, and only speed shows it.
 */
function shareIds(a: Entries, b: Entries): void {
  (b as { ids: readonly NodeId[] }).ids = a.ids;
}

/**
 * The first index from `start` on at which `a` is less than `b`; their length when there is none.
 * O(n).
 */
function firstBehind(a: readonly number[], b: readonly number[], start: number): number {
  let i = start;
  while (i < a.length && (a[i] as number) >= (b[i] as number)) i++;
  return i;
}

/** A copy of `counters`, raised to those of `other`, which are not more. */
function raised(counters: readonly number[], other: readonly number[]): number[] {
  const copy = counters.slice();
  for (let i = 0; i < other.length; i++) {
    const counter = other[i] as number;
    if (counter > (copy[i] as number)) copy[i] = counter;
  }
  return copy;
}
