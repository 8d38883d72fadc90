/** Single dots beyond a cut, sorted by `compareDots`, without duplicates. */
import { compareDots, dotsEqual, type Dot } from "../core/dot.js";
import type { NodeId } from "../core/node-id.js";
import { lowerBound } from "../core/lower-bound.js";
import { fromEntries, type VersionVector } from "../version-vector/version-vector.js";
import type { Seen } from "./codec.js";

/** Frozen, as all lists of dots that leave this package. */
export const NO_DOTS: readonly Dot[] = Object.freeze([]);

/** O(log n). */
export function hasDot(dots: readonly Dot[], dot: Dot): boolean {
  const found = dots[lowerBound(dots.length, (i) => compareDots(dots[i] as Dot, dot) < 0)];
  return found !== undefined && dotsEqual(found, dot);
}

/** The union of two sorted lists. O(|a| + |b|). */
export function mergeDots(a: readonly Dot[], b: readonly Dot[]): readonly Dot[] {
  if (a.length === 0) return b;
  if (b.length === 0) return a;
  const merged: Dot[] = [];
  let i = 0;
  let j = 0;
  while (i < a.length && j < b.length) {
    const order = compareDots(a[i] as Dot, b[j] as Dot);
    merged.push((order <= 0 ? a[i] : b[j]) as Dot);
    if (order <= 0) i++;
    if (order >= 0) j++;
  }
  return merged.concat(a.slice(i), b.slice(j));
}

/**
 * Removes the dots that the cut covers, and raises the cut over those that follow it without a gap.
 * O(|dots| log |cut|).
 *
 * @param dots sorted; duplicates allowed.
 */
export function absorbDots(cut: VersionVector, dots: readonly Dot[]): Seen {
  const raisedIds: NodeId[] = [];
  const raisedCounters: number[] = [];
  const beyond: Dot[] = [];
  for (let i = 0; i < dots.length;) {
    const { node } = dots[i] as Dot;
    const before = cut.get(node);
    let counter = before;
    for (; i < dots.length && (dots[i] as Dot).node === node; i++) {
      const dot = dots[i] as Dot;
      const last = beyond.at(-1);
      if (dot.counter === counter + 1) counter++;
      else if (dot.counter > counter && !(last && dotsEqual(last, dot))) beyond.push(dot);
    }
    if (counter > before) {
      raisedIds.push(node);
      raisedCounters.push(counter);
    }
  }
  const raised = cut.merge(fromEntries({ ids: raisedIds, values: raisedCounters }));
  return { cut: raised, dots: beyond.length === 0 ? NO_DOTS : Object.freeze(beyond) };
}

/** The greatest dot of each node. O(n). */
export function greatestDots(dots: readonly Dot[]): VersionVector {
  const last = dots.filter((dot, i) => dot.node !== dots[i + 1]?.node);
  return fromEntries({
    ids: last.map((dot) => dot.node),
    values: last.map((dot) => dot.counter),
  });
}
