/** The result of a chaos run, as plain data. */
import type { Verdict } from "@vclock/checker";
import type { FrameTally } from "../cluster/frames.js";
import type { KindTally } from "./journal.js";
import type { FaultKind } from "./schedule.js";

/** The files in a run's folder. */
export const FILES = {
  schedule: "schedule.json",
  history: "history.jsonl",
  journal: "faults.jsonl",
  outcome: "outcome.json",
} as const;

/** A problem that the history does not show. */
export interface Problem {
  /**
   * - `server-ended`: a server ended unexpectedly, or did not start.
   * - `invariant`: a server's log has a violated invariant or another error of its own.
   * - `not-quiet`: the servers did not agree after everything had healed.
   * - `not-read`: a key could not be read in the end.
   * - `intruder`: a server accepted another process in the name of a member.
   * - `unfinished`: the driver could not continue.
   */
  readonly code:
    | "server-ended"
    | "invariant"
    | "not-quiet"
    | "not-read"
    | "intruder"
    | "unfinished";
  readonly message: string;
}

export interface OperationCounts {
  readonly ok: number;
  readonly failed: number;
  readonly unknown: number;
}

export interface ChaosOutcome {
  readonly outcome: "passed" | "failed";
  /** Decimal, from 0 to 2^64 − 1. */
  readonly seed: string;
  readonly servers: number;
  readonly elapsedMs: number;
  readonly operations: OperationCounts;
  /** The number of SIGKILLs. */
  readonly kills: number;
  /** What happened to the planned faults. */
  readonly faults: Readonly<Partial<Record<FaultKind, KindTally>>>;
  /** The kinds that this machine cannot have, and why. */
  readonly unavailable: Readonly<Partial<Record<FaultKind, string>>>;
  readonly frames: FrameTally;
  /** Whether a disk was emptied, or an old copy restored. */
  readonly lostDisks: boolean;
  /** The time from the last fault until all servers agreed; `undefined` when they did not. */
  readonly quietAfterMs: number | undefined;
  readonly problems: readonly Problem[];
  /** `undefined` when the history was not checked. */
  readonly verdict: Verdict | undefined;
  /** The run's folder; `undefined` when it was removed. */
  readonly kept: string | undefined;
  /** The command that injects the same faults; `undefined` when the schedule was removed. */
  readonly again: string | undefined;
}
