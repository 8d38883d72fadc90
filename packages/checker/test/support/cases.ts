/** How many random cases a test tries: ten times as many with `FULL=1`. */
export const cases = (count: number): number =>
  process.env["FULL"] === undefined ? count : 10 * count;
