/** `NaN` without values. */
export function median(values: readonly number[]): number {
  const sorted = values.toSorted((a, b) => a - b);
  const middle = (sorted.length - 1) / 2;
  return ((sorted[Math.floor(middle)] ?? Number.NaN) + (sorted[Math.ceil(middle)] ?? 0)) / 2;
}

/** The least value that so many percent of all do not exceed. `undefined` without values. */
export function percentile(values: readonly number[], percent: number): number | undefined {
  return values.toSorted((a, b) => a - b)[Math.ceil((percent * values.length) / 100) - 1];
}

/** One figure, measured in each round. `undefined` where it could not be measured. */
export type Rounds = readonly (number | undefined)[];

/** The figure that a table shows: the median, or `undefined` if any round lacks it. */
export function medianOf(rounds: Rounds): number | undefined {
  const values = rounds.filter((value) => value !== undefined);
  return values.length === 0 || values.length < rounds.length ? undefined : median(values);
}
