/**
 * One server's part of the store, as a pure state machine: it takes inputs and the time, and
 * returns a batch for the disk, messages and replies.
 *
 * @packageDocumentation
 */
export { DEFAULT_TUNING, nameOfNode, type ReplicaConfig, type Tuning } from "./config.js";
export {
  DamagedValueError,
  InvalidConfigError,
  InvariantError,
  ReplicaError,
  StoreDamagedError,
  StoreError,
  StoreFullError,
  StoreReadError,
  StoreWriteError,
} from "./errors.js";
export type {
  ClientHandle,
  Effects,
  End,
  Envelope,
  Input,
  Note,
  ReplicaEvent,
  Reply,
  RequestInput,
} from "./io.js";
export { MemoryStore } from "./memory-store.js";
export { Replica } from "./cluster/replica.js";
export {
  MERGE_RULES,
  type MergeRule,
  type MergeRules,
  mergeSiblings,
} from "./values/merge-rules.js";
export type { CounterVersion } from "./values/view.js";
export type { Batch, Range, Store } from "./store.js";
