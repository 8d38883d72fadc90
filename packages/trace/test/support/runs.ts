/**
 * How often a property is tested, each time with other values. With `FULL=1` it is tested twenty
 * times as often.
 */
export function runs(everyday: number): { readonly numRuns: number } {
  return { numRuns: process.env["FULL"] === undefined ? everyday : 20 * everyday };
}
