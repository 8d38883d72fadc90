/**
 * What transactions on single-value registers did and saw, in any database.
 *
 * A single operation is a transaction of one. No two transactions may write the same value to a
 * key, unless their writes have different `version`s.
 */
import type { HistoryValue, Outcome } from "../history/history.js";

export interface TransactionOperation {
  readonly operation: "read" | "write";
  readonly key: string;
  /**
   * What was read or written. `null`: the read saw the initial value. `undefined`: not recorded.
   */
  readonly value: HistoryValue | undefined;
  /** Identifies the write, or the write that was read, if values are not unique. */
  readonly version: string | number | undefined;
  /** The line in the file, counted from 1; 0 if the operation does not come from a file. */
  readonly line: number;
}

export interface HistoryTransaction {
  /**
   * - `ok`: committed. - `failed`: aborted or certainly without effect. - `unknown`: may have
   *   committed, perhaps later.
   */
  readonly outcome: Outcome;
  /** In their order. */
  readonly operations: readonly TransactionOperation[];
  readonly line: number;
}

export interface TransactionSession {
  readonly name: string;
  /** In session order: each ended before the next one began. */
  readonly transactions: readonly HistoryTransaction[];
}

export interface TransactionHistory {
  readonly sessions: readonly TransactionSession[];
  /**
   * The value, besides `null`, of all keys at the start; many test suites use 0. `undefined`: none.
   */
  readonly initial: HistoryValue | undefined;
}
