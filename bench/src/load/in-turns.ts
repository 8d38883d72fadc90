import type { Run } from "../benchmark.js";
import { median } from "../statistics.js";
import type { Connect } from "./client.js";
import { runLoad, type LoadResult } from "./run-load.js";
import type { Load } from "./workload.js";

/** How long each case runs before it counts. A server in JavaScript compiles its code for some seconds of full load. */
const WARM_UP_MS = 5_000;

/** A load on a store. */
export interface Case {
  readonly title: string;
  readonly connect: Connect;
  readonly load: Load;
  /** Process ids of the store's servers. */
  readonly servers: readonly number[];
  /** Of operations that start whether or not earlier ones have ended; default: a closed loop. */
  readonly ratePerSecond?: number;
}

/** One measured case, with a result for each turn. */
export interface Measured<C extends Case> {
  readonly of: C;
  readonly turns: readonly LoadResult[];
}

/**
 * Measures all cases in turns, every other turn in reverse, so that a slow moment of the machine affects all of them.
 *
 * @param turnsByDefault the user may want another number
 * @param isWarm whether all cases were measured before. If not, a first turn does not count
 */
export async function measureInTurns<C extends Case>(
  { settings: { quick, repetitions }, progress }: Run,
  cases: readonly C[],
  turnsByDefault: number,
  isWarm = false,
): Promise<Measured<C>[]> {
  const count = repetitions ?? (quick ? 1 : turnsByDefault);
  const turns = cases.map((of) => ({ of, turns: [] as LoadResult[] }));
  for (let turn = quick || isWarm ? 1 : 0; turn <= count; turn++) {
    for (const { of, turns: results } of turn % 2 === 0 ? turns : turns.toReversed()) {
      progress(`${turn === 0 ? "warm-up" : `turn ${turn} of ${count}`}: ${of.title}`);
      const result = await runLoad(of.connect, loadOf(of, turn, quick), of);
      if (turn > 0) results.push(result);
    }
  }
  return turns;
}

function loadOf({ load }: Case, turn: number, quick: boolean): Load {
  if (quick) return { ...load, warmUpMs: 0, measureMs: 100 };
  return turn === 0 ? { ...load, measureMs: WARM_UP_MS } : load;
}

export const perSecond = (result: LoadResult): number => result.perSecond;
export const p50 = (result: LoadResult): number => result.latencyMs.p50;
export const p99 = (result: LoadResult): number => result.latencyMs.p99;

/** CPU time of all servers together for one operation, in microseconds. */
export function serversCpuUs({ cost, operations }: LoadResult): number | undefined {
  return cost.serversCpuMs && (1_000 * cost.serversCpuMs) / operations;
}

export function clientCpuUs({ cost, operations }: LoadResult): number {
  return (1_000 * cost.clientCpuMs) / operations;
}

/** The median over all turns; `undefined` if a turn lacks the figure. */
export function over(
  { turns }: Measured<Case>,
  figure: (result: LoadResult) => number | undefined,
): number | undefined {
  const values = turns.map(figure);
  return values.includes(undefined) ? undefined : median(values as number[]);
}

/** What a reader must know of a run that was disturbed. */
export function disturbances(measured: readonly Measured<Case>[]): string[] {
  const failed = measured.flatMap(({ of, turns }) => {
    const errors = turns.flatMap((result) => Object.entries(result.errors));
    return errors.map(([name, count]) => `${of.title}: ${count} operations failed (${name}).`);
  });
  const percent = (share: "othersShare" | "stolenShare"): number =>
    Math.round(
      100 * Math.max(...measured.map((each) => over(each, ({ cost }) => cost[share]) ?? 0)),
    );
  return [
    ...failed,
    `Other processes took up to ${percent("othersShare")} % of the CPU, and other machines on the same host up to ${percent("stolenShare")} %.`,
  ];
}
