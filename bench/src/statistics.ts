type Figure<T> = (measured: T) => number | undefined;

/** The value below which a `share` of all values lie, interpolated between neighbours. `NaN` without values. */
export function quantile(values: readonly number[], share: number): number {
  const sorted = values.toSorted((a, b) => a - b);
  const position = share * (sorted.length - 1);
  const low = sorted[Math.floor(position)] ?? Number.NaN;
  const high = sorted[Math.ceil(position)] ?? Number.NaN;
  return low + (high - low) * (position - Math.floor(position));
}

export function median(values: readonly number[]): number {
  return quantile(values, 0.5);
}

/**
 * Compares two lists of measurements that were taken in turns: one ratio for each turn that has both figures. A moment in which
 * the machine is slow then affects both sides of a ratio.
 */
export function ratios<T>(ours: readonly T[], theirs: readonly T[], figure: Figure<T>): number[] {
  return ours.flatMap((each, turn) => {
    const other = theirs[turn];
    const [dividend, divisor] = [figure(each), other && figure(other)];
    return dividend === undefined || !divisor ? [] : [dividend / divisor];
  });
}

/** The median of {@link ratios}; `undefined` without any. */
export function medianRatio<T>(...compared: Parameters<typeof ratios<T>>): number | undefined {
  const all = ratios(...compared);
  return all.length === 0 ? undefined : median(all);
}
