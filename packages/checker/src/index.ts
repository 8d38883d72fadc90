/**
 * Checks histories, recorded from any store: of multi-value registers, of registers, of
 * transactions.
 *
 * @packageDocumentation
 */
export { CheckerError } from "./errors.js";
export { formatHeader, formatOperation } from "./history/format.js";
export type {
  Consistency,
  History,
  HistoryOperation,
  HistoryValue,
  Outcome,
  ReadOperation,
  WriteOperation,
} from "./history/history.js";
export {
  type HistoryLine,
  HistoryParser,
  type ParsedHistory,
  parseHistory,
} from "./history/parse.js";
export { type HistoryProblem, HistorySyntaxError } from "./history/syntax-error.js";
export { checkHistory } from "./multi-value/check.js";
export type { CheckOptions } from "./multi-value/options.js";
export { checkTransactions, type CheckTransactionsOptions } from "./transactions/check.js";
export {
  AmbiguousHistoryError,
  TransactionHistoryTooLargeError,
  TransactionSyntaxError,
  UnsupportedHistoryError,
} from "./transactions/errors.js";
export type {
  HistoryTransaction,
  TransactionHistory,
  TransactionOperation,
  TransactionSession,
} from "./transactions/history.js";
export type { TransactionLimits } from "./transactions/limits.js";
export {
  detectFormat,
  readTransactions,
  type TransactionFormat,
  transactionFormats,
} from "./transactions/readers/read.js";
export {
  type BadPattern,
  type IsolationFinding,
  type IsolationLevel,
  isolationLevels,
  type IsolationVerdict,
  type LevelVerdict,
} from "./transactions/verdict.js";
export { type CheckedRule, type Evidence, type Finding, isClean, type Verdict } from "./verdict.js";
