/** Runs ranges of seeds, and searches for canaries. */
import { expect, it } from "vitest";
import { simulateDevices } from "./run.js";

const IS_FULL = process.env["FULL"] !== undefined;
/** If a change has moved a canary from its seed, it must be found within so many more. */
const SEEDS_MAX = 1_500;

/** Rejects if a check fails. @returns how often each rare thing happened */
type Simulation = (seed: number) => Promise<ReadonlyMap<string, number>>;

/** @returns a line for each seed that fails, and in how many seeds each rare thing happened */
export async function runSeeds(
  first: number,
  count: number,
  simulate: Simulation = simulateDevices,
): Promise<{ readonly failures: string[]; readonly seeds: Record<string, number> }> {
  const failures: string[] = [];
  const seeds: Record<string, number> = {};
  for (let seed = first; seed < first + count; seed++) {
    try {
      for (const what of (await simulate(seed)).keys()) seeds[what] = (seeds[what] ?? 0) + 1;
    } catch (error) {
      failures.push(`seed ${seed}: ${String(error)}`);
    }
  }
  return { failures, seeds };
}

/** Each range is a text such as "1-10". */
interface Ranges {
  /** The environment variable that chooses another range. */
  readonly variable: string;
  readonly long: string;
  readonly full: string;
}

/** Declares a test that runs a range of seeds. */
export function testSeeds(title: string, ranges: Ranges, simulate: Simulation): void {
  const range = process.env[ranges.variable] ?? (IS_FULL ? ranges.full : ranges.long);
  const [first = 0, last = first] = range.split("-").map(Number);
  it(`${title} in seeds ${first} to ${last}`, { timeout: 36_000_000 }, async () => {
    const { failures, seeds } = await runSeeds(first, last - first + 1, simulate);
    console.log(`seeds ${first} to ${last}:`, seeds);
    expect(failures).toEqual([]);
  });
}

interface Search {
  /** The seed at which the canary was last found. */
  readonly first: number;
  /** The names of the checks that may find it, separated by "|". */
  readonly check: string;
  readonly withCanary: Simulation;
  readonly without: Simulation;
}

/** At a new seed and in a full run, also checks that the run passes without the canary. */
export async function expectCanary({ first, check, withCanary, without }: Search): Promise<void> {
  const expected = new RegExp(`^(?:${check}): `);
  const isFound = (seed: number): Promise<boolean> =>
    withCanary(seed).then(
      () => false,
      ({ message }: Error) => expected.test(message),
    );
  let seed = first;
  while (!(await isFound(seed))) expect(++seed, "no seed finds it").toBeLessThan(first + SEEDS_MAX);
  if (seed !== first) console.log(`"${expect.getState().currentTestName}" is now at seed ${seed}`);
  if (seed !== first || IS_FULL) await without(seed);
}
