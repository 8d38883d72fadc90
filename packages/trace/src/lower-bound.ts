/**
 * The first integer from `low` on for which `test` returns true, `high` when there is none before.
 * False comes before true. O(log n).
 */
export function firstWhere(low: number, high: number, test: (at: number) => boolean): number {
  let from = low;
  let to = high;
  while (from < to) {
    const middle = (from + to) >>> 1;
    if (test(middle)) to = middle;
    else from = middle + 1;
  }
  return from;
}
