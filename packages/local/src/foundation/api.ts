/**
 * What a local copy offers to its layers: records, text, files, spaces and presence. They use this
 * interface, `parts.ts` and the public `Local`, and know nothing of the storage, the outbox or the
 * connections.
 *
 * @see SPEC.md F-1 to F-4
 */
import type { Dot, VersionVector } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import type { Partitioning } from "@vclock/protocol/internal";
import type { RecordWrite } from "@vclock/protocol/internal";
import type { LocalStatus, LocalWriteOptions, LocalWritten } from "../api.js";
import type { Range } from "../device/key-order.js";
import type { LostRole } from "../rules/spaces/review.js";
import type { Undone } from "../device/outbox/traces.js";
import type { Outcome } from "../device/outbox/tracking.js";
import type { KeyVersions, Page } from "../query/reader.js";
import type { UnloadNotes } from "../storage/unload-notes.js";

export interface Foundation extends Transactional {
  /** Whether the copy syncs at all. */
  readonly hasServers: boolean;
  /** Whether it is connected to a server from before profiles and step-downs. */
  readonly hasOlderServer: boolean;
  /** How the servers divide the keys; `undefined` without a connection. */
  readonly parts: Partitioning | undefined;
  /** Whether the device knows that the worker of a key is down (D-21). */
  isUnreachable(key: string): boolean;
  /** Whether the storage has just refused a write of this tab for lack of room. */
  readonly isStorageFull: boolean;
  /** Fires when the copy closes. */
  readonly closed: AbortSignal;
  /** Covers the cut and the confirmed changes, for a request through the channel. */
  readonly session: VersionVector;
  /** Only for a copy in the browser's IndexedDB. `destroy` removes them. */
  readonly unloadNotes: UnloadNotes | undefined;
  /**
   * Whether a write of this key through the channel would overtake the removal of a member, which
   * an earlier transaction has made, or the servers have lost.
   */
  awaitsRemoval(key: string): Promise<boolean>;
  /**
   * Runs a job when the app closes the copy, while the channel still works. The copy waits for it,
   * so it must be short, and must not reject.
   *
   * @returns removes the job
   */
  beforeClose(job: () => Promise<void>): () => void;
  /** Whether a layer has edits that the device could not store. They count as unsaved. */
  setUnstored(layer: object, hasEdits: boolean): void;
  /** Like `page`, but faster: without the contexts, which only a change needs. */
  pageOfVersions(range: Range, limit: number): Promise<Page<KeyVersions>>;
  /** Waits until reads and the feed show the transactions so far, as `page` does. */
  stored(): Promise<void>;
  /**
   * Lets `synced` wait for a job that may follow more prefixes after a pull, and then for these.
   * The job must not reject.
   *
   * @returns removes the job
   */
  beforeSynced(job: () => Promise<unknown>): () => void;
  /** The values that a key shows now, without the app's schema. */
  peek(key: string): readonly ShownVersion[];
  /** The pending changes of a key that no majority has confirmed yet, oldest first. */
  unconfirmed(key: string): readonly UnconfirmedChange[];
  /** Whether the copy has any version from the servers under a prefix. */
  hasVersions(prefix: string): boolean;
  /** Why the copy may lack a key that the servers have; `undefined` if it has the key's prefix. */
  findLack(key: string): Lack | undefined;
  /** Says that the user waits for this key or prefix. If it is still loading, it goes first. */
  prefer(key: string): void;
  /** Follows prefixes in one step. @returns `false`, and follows none, if they are too many */
  follow(prefixes: readonly string[]): Promise<boolean>;
  /**
   * Unfollows a space after all transactions so far, unless it has work that only this device has.
   * @returns whether it did
   */
  unfollowSettled(space: string): Promise<boolean>;
  /** Whether the app keeps files of this space for use offline (D-16). */
  keepsFiles(space: string): boolean;
  /** Like the copy's `synced`, but prefixes that are too large stay set aside. */
  synced(signal: AbortSignal | undefined): Promise<void>;
  /**
   * The feed of changes. After each step of any tab, the listener gets the keys under the prefix
   * that have changed, in order. It is called synchronously, and must not throw.
   *
   * @returns removes the listener
   */
  watch(prefix: string, listener: (keys: readonly string[]) => void): () => void;
  /**
   * Discards pending changes that a later write has made redundant, without waiting for a server.
   * One that other changes build on stays. One in flight goes if the servers refuse it.
   *
   * @returns whether all are gone now
   */
  withdraw(ids: readonly number[]): Promise<boolean>;
  /**
   * Puts lost versions of any user into the outbox, with their times. If the servers refuse them,
   * they are lost again.
   */
  resend(ids: readonly number[]): Promise<void>;
  /** The roles in a space that the servers have lost, and about which no change is pending. */
  lostRoles(space: string): Promise<readonly LostRole[]>;
  /**
   * Notes that a prefix has records, so that the device rescues them even while it is not open.
   * @param isEdited if not, it is noted only while there are few collections
   */
  declareCollection(prefix: string, isEdited: boolean): void;
  /** Rescues a record whose editor and deleter have not. A refusal is not reported. */
  rescue(head: string): Promise<void>;
  /** Finds a rejected or discarded change by the dot of its version, or else any one of the key. */
  undone(key: string, dot?: Dot): Undone | undefined;
  /** How often the servers have lost what the copy had. */
  readonly resets: number;
  /** The keys that are absent after a recent discard or withdrawal, in any tab. */
  discardedKeys(): readonly string[];
  /** Whether these writes are few and small enough to be atomic. */
  fitsOneRequest(writes: readonly Write[]): boolean;
  /**
   * Fails as a write of so many keys would now, so that a layer need not prepare them first.
   * @throws {StoreFullError}
   */
  checkRoom(keys: number, areDeletes: boolean): void;
  /** Stores nothing, but fails as a write of these keys and values would. */
  checkWrites(writes: readonly Write[]): Promise<void>;
  /** Whether `checkRoom` would pass. */
  hasRoom(keys: number, areDeletes: boolean): boolean;
  /** Resolves with the status as soon as that passes a test, or else after the timeout. */
  awaitStatus(passes: (status: LocalStatus) => boolean, timeoutMs: number): Promise<LocalStatus>;
  /** Ends the backoff after a failure, so that the device tries to sync at once. */
  retry(): void;
  /** The device's own clock, which can jump, and a monotonic one, which a suspend may stop. */
  now(): { readonly wallMs: number; readonly nowMs: number };
  /** A timer, which the simulator can replace. @returns cancels it */
  after(ms: number, call: () => void): () => void;
  /** From 0 to 1. */
  random(): number;
}

/**
 * - `loading`: the first download of the prefix has not ended.
 * - `dropped`: this tab has had the prefix, and the copy no longer follows it.
 * - `reloading`: this tab has had it, and it downloads again.
 */
export type Lack = "loading" | "dropped" | "reloading";

export interface ShownVersion {
  readonly dot: Dot;
  readonly value: Value;
  readonly writtenAtMs?: number | undefined;
}

export interface UnconfirmedChange {
  readonly id: number;
  readonly value: Value | undefined;
  /** Whether its group alone has exceeded the user's quota. */
  readonly isAtQuota: boolean;
}

/** The part that a client of the SDK can offer too. */
export interface Transactional {
  /** The name that the servers have given the user. */
  readonly user: string | undefined;
  /**
   * Calls `body` at once. Its write is stored after those of earlier transactions, and before those
   * of later ones. The copy's `synced`, `close` and `destroy` wait until it has ended.
   *
   * Until it writes or steps aside, the body must not await the copy except through its
   * transaction, because the copy waits for the body.
   *
   * @param scope names what it reads, such as a record by the key of its head
   */
  transact<R>(
    body: (transaction: Transaction) => Promise<R>,
    scope?: readonly string[],
  ): Promise<R>;
  /** Waits for the transactions so far whose scope has a name with this prefix. Never rejects. */
  settled(prefix: string): Promise<unknown>;
  /** Up to `limit` keys from one moment, with all siblings, even equal ones. */
  page(range: Range, limit: number): Promise<Page>;
}

export interface Transaction {
  /** Resolves when the earlier transactions that share a name of its scope have ended. */
  readonly ready: Promise<unknown>;
  /** Whether no later transaction has begun. */
  readonly isLast: boolean;
  /** Sees the writes of the earlier transactions with its scope, and of those without a scope. */
  page(range: Range, limit: number): Promise<Page>;
  /**
   * Changes keys atomically, here and at the servers. Resolves when that is stored.
   *
   * @throws {VclockError} as `Local.updateMany` does. The body may then try another write
   */
  write(writes: readonly Write[], options?: WriteOptions): Promise<readonly LocalWritten[]>;
  /**
   * Like `write`, for several atomic groups. Those of a sequence keep their order. A device stores
   * all or none; a client that fails may have applied some.
   */
  writeAll(
    sequences: readonly Sequence[],
    options?: WriteOptions,
  ): Promise<readonly LocalWritten[]>;
  /** Takes back the delete of a record, if it was never sent. @returns whether it did */
  cancelDelete(head: string): Promise<boolean>;
  /**
   * Takes back an edit that was never sent, if this write would only undo it.
   * @returns whether it did, so that the write is needless
   */
  cancelEdit(write: RecordWrite): Promise<boolean>;
  /**
   * Lets reads, and transactions of other scopes, go first. Call it before you await the app's
   * code, which may be slow or read the copy.
   */
  readonly stepAside: () => void;
}

export interface Housekeeping {
  /**
   * Changes keys atomically at the servers, after the job's earlier writes. Reads show it when a
   * pull has brought it back. A write without a context replaces all that the server has.
   *
   * @returns whether the servers have confirmed it. If not, it may still have been applied
   */
  write(writes: readonly Write[]): Promise<boolean>;
}

/** The value `remove` deletes the key. */
export type Write = readonly [key: string, value: unknown, options?: KeyOptions | undefined];

/** Atomic groups of writes. */
export type Sequence = readonly (readonly Write[])[];

export interface KeyOptions extends LocalWriteOptions {
  /** Whether a device deletes the key instead, if the user's quota has no room for the outbox. */
  readonly isExpendable?: boolean | undefined;
  /** If the app discards a pending change, the later ones of the same series are rejected. */
  readonly series?: string | undefined;
  /** The fields in this key of which only the latest value counts. */
  readonly latestFields?: readonly string[] | undefined;
  /** The old time of a value that is written back. It then hides no later one. */
  readonly writtenAtMs?: number | undefined;
}

export interface WriteOptions {
  /** The keys are the layer's own: they skip the app's schema, and may be outside the prefixes. */
  readonly isInternal?: boolean;
  /** Whether it may use the reserve of a full storage. By default, only deletes may. */
  readonly usesReserve?: boolean;
  /**
   * Gets `stored`, and later `confirmed`, `rejected` or `lost`, unless the copy closes first. It is
   * called synchronously, and must not throw.
   */
  readonly onOutcome?: ((outcome: Outcome) => void) | undefined;
  /** A client calls it with the position of the first sequence that fails. A device stores none. */
  readonly onFailure?: (error: unknown, at: number) => void;
  /** Ends the calls of `onOutcome`. */
  readonly signal?: AbortSignal;
}
