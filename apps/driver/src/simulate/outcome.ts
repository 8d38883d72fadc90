/** The results of simulated clusters, as plain data: what every report is made of. */
import type { Statistics } from "@vclock/simulation";

/** What a seed, or a schedule, violated. */
export interface Failure {
  /** How it was found: by the model, by the history checker, or because the code threw an error. */
  readonly by: "model" | "history" | "crash";
  /** The violated invariant, promise or rule; for a crash the error's name. */
  readonly rule: string;
  readonly message: string;
  /** The action after which it was found, counted from 1. */
  readonly at: number | undefined;
}

/** The reduced schedule of a failing seed, and everything that explains it. */
export interface Evidence {
  readonly actionsBefore: number;
  readonly actionsAfter: number;
  /** How many schedules were tried. */
  readonly attempts: number;
  /** What the reduced schedule violates: the same rule. */
  readonly failure: Failure;
  /** The space-time diagram of the reduced schedule. */
  readonly diagram: string;
  /** The texts of the files to keep, by name. */
  readonly files: Readonly<Record<string, string>>;
}

/** A failing seed with its report. */
export interface FailedSeed {
  readonly seed: bigint;
  readonly failure: Failure;
  /** `undefined` when it was not reduced, because many others failed before it. */
  readonly evidence: Evidence | undefined;
  /** The folder with the files. */
  readonly folder: string | undefined;
  /** The command that runs the seed again. */
  readonly again: string;
}

export interface SimulationOutcome {
  readonly from: bigint;
  readonly totals: Totals;
  /** In the order of the seeds. */
  readonly failures: readonly FailedSeed[];
  /** Why the run ended before all seeds had run. */
  readonly endedBy: "failures" | "interrupt" | undefined;
  readonly elapsedMs: number;
}

export type Counts = Readonly<Record<string, number>>;

/** Sums over all clusters. */
export interface Totals {
  readonly clusters: number;
  readonly actions: number;
  readonly operations: number;
  readonly messages: number;
  readonly batches: number;
  /** The most rounds that a cluster needed until all servers agreed. */
  readonly healingRoundsMax: number;
  readonly faults: Counts;
  readonly events: Counts;
}

export const NO_TOTALS: Totals = {
  clusters: 0,
  actions: 0,
  operations: 0,
  messages: 0,
  batches: 0,
  healingRoundsMax: 0,
  faults: {},
  events: {},
};

/** The totals with one more cluster. @param statistics `undefined` if it crashed */
export function withCluster(totals: Totals, statistics: Statistics | undefined): Totals {
  const clusters = totals.clusters + 1;
  if (statistics === undefined) return { ...totals, clusters };
  return {
    clusters,
    actions: totals.actions + statistics.actions,
    operations: totals.operations + statistics.operations,
    messages: totals.messages + statistics.messages,
    batches: totals.batches + statistics.batches,
    healingRoundsMax: Math.max(totals.healingRoundsMax, statistics.healingRounds ?? 0),
    faults: sums(totals.faults, statistics.faults),
    events: sums(totals.events, statistics.events),
  };
}

/** Adds up counts by name. They are sorted by name, so that the same seeds give the same text. */
export function sums(...all: readonly Counts[]): Counts {
  const found = new Map<string, number>();
  for (const [name, count] of all.flatMap((counts) => Object.entries(counts))) {
    found.set(name, (found.get(name) ?? 0) + count);
  }
  return Object.fromEntries([...found].toSorted(([a], [b]) => (a < b ? -1 : 1)));
}
