type Figure<T> = (measured: T) => number | undefined;

/** `NaN` without values. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}

/**
 * The median of the ratios of two lists of measurements, one ratio for each round that has both
 * figures. A moment in which the machine is slow then affects both sides of a ratio. `undefined`
 * without any.
 */
export function medianRatio<T>(
  ours: readonly T[],
  theirs: readonly T[],
  figure: Figure<T>,
): number | undefined {
  const ratios = ours.flatMap((each, round) => {
    const other = theirs[round];
    const [dividend, divisor] = [figure(each), other && figure(other)];
    return dividend === undefined || !divisor ? [] : [dividend / divisor];
  });
  return ratios.length === 0 ? undefined : median(ratios);
}
