/**
 * A whole cluster in one thread from one seed, and checkers for histories: of multi-value
 * registers, of registers, of transactions.
 *
 * @packageDocumentation
 *
 * @example
 * simulate(42n).violation //=> undefined
 */
export { SimulatedDisk } from "./cluster/disk.js";
export { diagram, type DiagramOptions } from "./diagram.js";
export { SimulationError } from "./errors.js";
export { type Exploration, explore, type SmallViolation } from "./explore/explore.js";
export type {
  ExplorationLimits,
  FaultBudget,
  SmallRequest,
  SmallWorld,
} from "./explore/small-world.js";
export { DEEP_WORLDS, type NamedWorld, SMALL_WORLDS } from "./explore/worlds.js";
export { judgeClients } from "./judge.js";
export { Random } from "./random.js";
export type { SimulationOptions, SimulationResult, Statistics } from "./result.js";
export { ACTIONS_DEFAULT, replay, simulate } from "./run.js";
export type { Action, ActionType, ContextChoice, Schedule, Setup } from "./schedule/action.js";
export { ScheduleSyntaxError } from "./schedule/syntax-error.js";
export { formatSchedule, parseSchedule } from "./schedule/text.js";
export { formatSeed, InvalidSeedError, parseSeed, SEED_MAX } from "./seed.js";
export {
  NotFailingError,
  shrink,
  type ShrinkOptions,
  type ShrinkProgress,
  type ShrinkResult,
} from "./shrink.js";
export type { SiteProcess, SiteSystem } from "./sites/system.js";
export { type Process, REPLICA, type System } from "./system.js";
export type { TraceEntry } from "./trace.js";
export { Violation } from "./violation.js";
export {
  AmbiguousHistoryError,
  type BadPattern,
  type CheckedRule,
  checkHistory,
  type CheckOptions,
  checkTransactions,
  type CheckTransactionsOptions,
  detectFormat,
  type Evidence,
  type Finding,
  formatHeader,
  formatOperation,
  type History,
  type HistoryLine,
  type HistoryOperation,
  HistoryParser,
  type HistoryProblem,
  HistorySyntaxError,
  type HistoryTransaction,
  type HistoryValue,
  isClean,
  type IsolationFinding,
  type IsolationLevel,
  isolationLevels,
  type IsolationVerdict,
  type LevelVerdict,
  type Outcome,
  type ParsedHistory,
  parseHistory,
  type ReadOperation,
  readTransactions,
  type TransactionFormat,
  transactionFormats,
  type TransactionHistory,
  TransactionHistoryTooLargeError,
  type TransactionLimits,
  type TransactionOperation,
  type TransactionSession,
  TransactionSyntaxError,
  UnsupportedHistoryError,
  type Verdict,
  type WriteOperation,
} from "@vclock/checker";
