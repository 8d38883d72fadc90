/** The part of the foundation that only files use. @see SPEC.md D-16 */
import type { PendingJob } from "../device/files/jobs.js";
import type { FileTask, TaskResult } from "../device/files/tasks.js";
import type { Pair, Range } from "../device/key-order.js";
import type { FileJob } from "../device/meta.js";
import type { FileStorage, StoredFile } from "../storage/storage.js";

export type { FileJob, FileStorage, FileTask, StoredFile, TaskResult };

type File = FileJob["file"];

/**
 * The uploads and deletes of all tabs. The queue is part of the copy's state, so it changes in
 * order with the outbox.
 */
export interface FileQueue {
  readonly hasServers: boolean;
  /** Differs for each copy that the storage has held. */
  readonly generation: string;
  /** A file whose time of use lies up to this far in the future is about to get its job. */
  readonly newFileMs: number;
  /** Whether the device is still finding out which files the servers have lost. */
  readonly isChecking: boolean;
  /** The name of a file's content in the storage: the generation, its hash and its key. */
  nameOf(file: File): string;
  /** The key that a file has after the option `move`. */
  movedKey(key: string): string;
  /** @throws {InvalidOptionError} if the copy's storage cannot keep the content of files */
  openStorage(): FileStorage;
  pending(): readonly PendingJob[];
  /** Whether the copy would download this key by itself. */
  isFollowed(key: string): boolean;
  /** Whether the device may have the content of the file with this key. */
  mayKeep(key: string): boolean;
  /** The prefixes whose files the device keeps, and whether it has their data. */
  kept(): ReadonlyMap<string, { readonly isCopied: boolean }>;
  /** Up to `limit` keys of the copy, even if only another tab has opened their prefix. */
  keys(range: Range, limit: number): string[];
  /** Saves work: runs a job when no other tab runs one of this name, or after a long wait. */
  inOneTab<R>(name: string, job: () => Promise<R>): Promise<R>;
  /** Calls the listener synchronously after each step of any tab. */
  onChange(listener: (change: QueueChange) => void): void;
  /** Reads what other tabs have stored. @throws {VclockError} if the copy cannot be used */
  refresh(): Promise<void>;

  /** Names the user who is signed in now, if the app's token function says so soon. */
  subject(): Promise<string | undefined>;
  /** Whether the user with this subject is the one whom the copy knows. */
  isOwner(subject: string | undefined): boolean;
  /** Like `retry` and `discard`, it is a transaction of its own. */
  add(type: FileJob["type"], file: File, subject: string | undefined): Promise<void>;
  retry(file: File): Promise<void>;
  /** @returns whether the job had failed, and is gone */
  discard(file: File): Promise<boolean>;
  /** @throws {InvalidKeyError | InvalidOptionError} */
  keep(prefix: string): Promise<void>;
  unkeep(prefix: string): Promise<void>;

  /** Lets this tab take turns with the others at the queue's tasks. Call it once. */
  work(perform: PerformTask): FileWorker;
}

export interface QueueChange {
  /** Whether `mayKeep` may have changed for some file. */
  readonly affectsCache: boolean;
  readonly hasNewOwner: boolean;
  /** The keys that have changed. */
  readonly rows: readonly Pair<unknown>[];
}

/** Makes the requests of a task. A `VclockError` counts as the result `error`. */
export type PerformTask = (task: FileTask, attempt: Attempt) => Promise<TaskResult>;

/** Each method stores a step, and returns whether the task may send its next request. */
export interface Attempt {
  /** How often the device had noticed a restore of the servers when the attempt began. */
  readonly resets: number;
  /** The servers have this much of an upload. */
  progressed(job: FileJob, sentBytes: number): Promise<boolean>;
  /** The chunks of an upload are about to be deleted. */
  releasing(job: FileJob): Promise<boolean>;
}

export interface FileWorker {
  /** Ends the pause after a failure of the network, or for a user who was not signed in. */
  retry(): void;
  /** Also ends the pause at the quota, although another attempt may waste a whole upload. */
  retryAll(): void;
}
