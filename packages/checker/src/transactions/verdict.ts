/** The result of checking a history of transactions. */
import type { Finding, Verdict } from "../verdict.js";

/**
 * Isolation levels and criteria of causal consistency.
 *
 * - `read-committed`, `read-atomic`, `causal` (transactional causal consistency): Biswas and Enea
 *   2019.
 * - `cc` (causal consistency), `ccv` (causal convergence), `cm` (causal memory): Bouajjani et al.
 *   2017. They define them for single reads and writes of registers; here, whole transactions take
 *   their place.
 */
export const isolationLevels = [
  "read-committed",
  "read-atomic",
  "causal",
  "cc",
  "ccv",
  "cm",
] as const;

export type IsolationLevel = (typeof isolationLevels)[number];

/**
 * Names of bad patterns: for `cc`, `ccv` and `cm` those of Bouajjani et al. 2017, Table 3; for the
 * others those of Liu et al. 2024, Table 1. CO is the causal order, CM the commit order. CF and HB
 * are the conflict and happened-before relations.
 */
export type BadPattern =
  | "ThinAirRead"
  | "AbortedRead"
  | "FutureRead"
  | "NotMyOwnWrite"
  | "NotMyLastWrite"
  | "IntermediateRead"
  | "CyclicCO"
  | "NonMonoReadCO"
  | "NonMonoReadCM"
  | "NonRepeatableRead"
  | "FracturedReadCO"
  | "FracturedReadCM"
  | "COConflictCM"
  | "ConflictCM"
  | "WriteCOInitRead"
  | "WriteCORead"
  | "CyclicCF"
  | "WriteHBInitRead"
  | "CyclicHB";

export interface IsolationFinding extends Finding {
  readonly pattern: BadPattern;
}

/** The findings for one level, none if it holds, or why it was skipped. */
export type LevelOutcome = readonly IsolationFinding[] | { readonly skipped: string };

export interface LevelVerdict {
  readonly result: "holds" | "violated" | "skipped";
  /** The bad patterns found, the simplest first. There can be more. */
  readonly patterns: readonly BadPattern[];
}

export interface IsolationVerdict extends Verdict {
  /** How many transactions committed. The others do not count. */
  readonly transactions: number;
  /** The levels that were checked. */
  readonly levels: Readonly<Partial<Record<IsolationLevel, LevelVerdict>>>;
  readonly findings: readonly IsolationFinding[];
}
