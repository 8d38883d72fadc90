/** What a check may cost. */
export interface TransactionLimits {
  /** Operations of a history. */
  readonly operationsMax: number;
  /** Entries of the vector clocks, 4 bytes each. Levels that need more are skipped. */
  readonly clockEntriesMax: number;
  /**
   * Steps for causal memory, each over one entry of a clock. The level is skipped if it needs more.
   * 10^9 steps take some seconds.
   */
  readonly causalMemoryStepsMax: number;
  /**
   * Edges visited in the search for the shortest cycle. After that, the shortest one so far is
   * reported.
   */
  readonly searchStepsMax: number;
  /** Findings reported for each rule; at least 1. */
  readonly findingsMax: number;
}

export const defaultTransactionLimits: TransactionLimits = {
  operationsMax: 20_000_000,
  clockEntriesMax: 2 ** 28,
  causalMemoryStepsMax: 4_000_000_000,
  searchStepsMax: 3_000_000,
  findingsMax: 3,
};

/**
 * Operations of one transaction: the places of transaction and operation are packed into one
 * number.
 */
export const TRANSACTION_OPERATIONS_MAX: number = 2 ** 20;
