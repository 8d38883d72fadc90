/** The public interfaces of a local copy. */
import type { CausalContext } from "@vclock/clock";
import type {
  ConnectOptions,
  ContextOption,
  Data,
  Entry,
  ReadResult,
  remove,
  Resolver,
  Storable,
  StoredMap,
  StoredSet,
} from "@vclock/sdk";
import type { Progress } from "./device/network/io.js";
import type { PrefixState } from "./device/prefixes.js";
import type { Failure } from "./device/state.js";
import type { Unsaved } from "./rules/unsaved.js";
import type { DeviceStorage } from "./storage/storage.js";

type Shared = "cluster" | "tls" | "resolver" | "schema" | "omitUndefined" | "valueBytesMax";

/** Options of `openLocal`. Those shared with the SDK's `connect` have the same meaning. */
export interface LocalOptions<T = Data> extends Pick<ConnectOptions<T>, Shared> {
  /**
   * Names the database in the browser's IndexedDB. Put the user's id into it. Pass either this or
   * `storage`.
   */
  readonly name?: string | undefined;
  /** Where to keep the data, if not in IndexedDB. `close` closes it. */
  readonly storage?: DeviceStorage | undefined;
  /** In a browser, `"wss://host"` or `"ws://host:port"` of the servers' HTTP ports. */
  readonly servers: string | readonly string[];
  /** The keys to copy: 1 to 256 prefixes. The user must be allowed to read all of each. */
  readonly prefixes: readonly string[];
  /**
   * The user's token. A function is called for each new connection, before a JWT expires, after a
   * denial, and from time to time while it returns no token.
   *
   * The function returns a {@link Token} or a promise of one, which `openLocal` checks. Here its
   * result is `any`, so that code compiles whether or not it expects `null`.
   */
  // oxlint-disable-next-line typescript/no-explicit-any -- explained above
  readonly token?: string | (() => any) | undefined;
  /** How long a server may be silent while it owes a reply; default 10,000 ms. */
  readonly timeoutMs?: number | undefined;
  /** What to do with the user's versions that the servers have lost; default `"keep"`. */
  readonly afterReset?: "keep" | "resend" | undefined;
  /**
   * Moves a guest's changes and files to the user's prefixes before anything is sent, as in
   * `{ "users/guest/": "users/ann/" }`. It includes those that the servers did not allow. They
   * conflict with the account's data, and never replace it. Pass it whenever a user is signed in.
   */
  readonly move?: Readonly<Record<string, string>> | undefined;
}

/** `undefined` or `null` while the user is signed out. */
export type Token = string | null | undefined;

/** Selects a page of a listing. */
export interface EntriesOptions {
  /** Start after this key, in the direction of the listing. */
  readonly after?: string | undefined;
  readonly limit?: number | undefined;
  readonly reverse?: boolean | undefined;
}

export interface LocalWriteOptions {
  /**
   * The context of the read that the user saw when they started to edit. By default, the change
   * replaces what the local copy shows now.
   */
  readonly context?: ContextOption | undefined;
  /** Deletes the value after this TTL, unless it was replaced. */
  readonly ttlMs?: number | undefined;
}

/** The result of a change that is stored on this device. */
export interface LocalWritten {
  readonly key: string;
  /**
   * What the writer has seen, this change included. Pass it to the next change of the same edit.
   */
  readonly context: CausalContext;
}

export interface LocalStatus {
  /** Whether the copy has caught up with a server, and follows it. See `progress` until then. */
  readonly online: boolean;
  /**
   * The user's work that only this device has, from all tabs, files included. It is absent when
   * everything is saved, which is exactly when `destroy` needs no `force`.
   */
  readonly unsaved?: Unsaved | undefined;
  /** How many changes are waiting for the servers, without files. */
  readonly pending: number;
  /** How many changes `rejected()` lists. */
  readonly rejected: number;
  /** When the copy was last current; `undefined` before the first sync. */
  readonly syncedAt: Date | undefined;
  /** Why the last attempt to sync failed. The device keeps trying. */
  readonly error: Failure | undefined;
  /** Only during a long download, such as the first sync. Reads show it when it is complete. */
  readonly progress?: Progress | undefined;
  /**
   * The prefixes, spaces included, that get no changes because their worker of a site is down. It
   * is absent if there are none. The app can still read and edit what the copy has of them.
   */
  readonly unreachable?: readonly string[] | undefined;
  /**
   * The name that the servers have given the user, such as `app:ann`, as in `$author` and in the
   * members of a space. It is absent until the copy has connected once, and then known offline too.
   */
  readonly user?: string | undefined;
}

/** A version that this copy had, and that the servers have lost. Reads do not show it. */
export interface LostVersion {
  readonly id: number;
  readonly key: string;
  readonly value: unknown;
  readonly writtenAt: Date | undefined;
  readonly user: string | undefined;
  /** Whether the user wrote it, or edited the deleted record that needs it. `resend` writes it. */
  readonly isOwn: boolean;
}

/** A change that waits for the servers. Reads show it. */
export interface PendingChange extends Omit<RejectedChange, "error"> {
  /**
   * Has the detail `quota` if the change, with its atomic group, waits for room. With
   * `lost-removal` or `lost-role`, it waits for an admin of its space, after a restore.
   */
  readonly error: Failure | undefined;
}

/** A change that the servers will not accept. Reads do not show it. */
export interface RejectedChange {
  readonly id: number;
  readonly type: "update" | "delete" | "increment";
  readonly key: string;
  /** The value, or the amount of an increment. */
  readonly value: unknown;
  readonly writtenAt: Date;
  readonly error: Failure;
}

/**
 * - `status`: `status` has changed.
 * - `rejected`: the servers rejected a change. The device keeps it until you discard it, and
 *   continues with the others.
 * - `signed-out`: the token is missing, invalid or expired. Changes wait until the `token` function
 *   returns a good one.
 * - `storage-full`: the device has no room. The change that failed has also rejected its promise.
 * - `evicted`: the storage was cleared while the copy was open. The copy has stored its changes
 *   again.
 * - `damaged`: parts of the storage were damaged, and are dropped. The copy downloads them again,
 *   but cannot bring back a pending change that was among them.
 * - `outdated`: a later release has taken over the storage. Edits and `synced` reject until the app
 *   is reloaded. This event and `damaged` also reach the listeners that are added after them.
 * - `reset`: the servers lost updates that this device had seen, as when a backup is restored. The
 *   copy now shows what they have, and the field `lost` counts the versions added to `lost()`.
 * - `lost`: the servers refused to take back a record or other lost versions. They are in `lost()`,
 *   and `resend` tries again.
 * - `revoked`: the user may no longer read a prefix. Its data is removed, and its pending changes
 *   are rejected.
 * - `destroyed`: a tab has called `destroy`. This copy is closed.
 */
export type LocalEvent =
  | { readonly type: "status"; readonly status: LocalStatus }
  | { readonly type: "rejected"; readonly change: RejectedChange }
  | { readonly type: "signed-out" | "storage-full"; readonly error: Failure }
  | { readonly type: "reset"; readonly lost: number }
  // A copy always sends `lost`, but code that builds an event may leave it out. With an optional
  // field in place of this signature, listeners would get `number | undefined`.
  | { readonly type: "reset"; readonly [field: `lost${string}`]: number }
  | { readonly type: "lost"; readonly key: string; readonly error: Failure }
  | { readonly type: "damaged"; readonly mayHaveLostChanges: boolean }
  | { readonly type: "outdated"; readonly error: Failure }
  | { readonly type: "revoked"; readonly prefix: string }
  | { readonly type: "evicted" | "destroyed" };

/** A counter that devices can increment while they are offline. Each increment counts once. */
export interface LocalCounter {
  /**
   * Adds an integer, by default 1. With `ttlMs`, the first increment decides when the counter
   * expires.
   */
  add(amount?: number, options?: Pick<LocalWriteOptions, "ttlMs">): Promise<void>;
  /** @returns 0 if the key is absent */
  value(): Promise<number>;
}

/**
 * A copy of some prefixes that works without a network. Only `synced` waits for a server. Changes
 * resolve when they are on this device's disk, and reject with a `StoreFullError` or a
 * `StoreFailedError` if they are not.
 */
export interface Local {
  /** A new object after each change. */
  readonly status: LocalStatus;
  /** The state of each prefix. The event `status` also reports a change of these. */
  readonly prefixes: ReadonlyMap<string, PrefixState>;
  /** As in the SDK. A version that the servers have not confirmed yet has `pending: true`. */
  read<T = Data>(key: string): Promise<ReadResult<T>>;
  /**
   * The value, or `undefined`.
   * @throws {ConflictError} for siblings that differ, without a resolver
   */
  get<T = Data>(
    key: string,
    options?: { readonly resolver?: Resolver<T> | false | undefined },
  ): Promise<T | undefined>;
  /**
   * The keys that start with `prefix`, in the order of their UTF-8 bytes, as they were at one
   * moment.
   */
  entries<T = Data>(prefix?: string, options?: EntriesOptions): AsyncIterableIterator<Entry<T>>;
  update(key: string, value: Storable, options?: LocalWriteOptions): Promise<LocalWritten>;
  delete(key: string, options?: Pick<LocalWriteOptions, "context">): Promise<LocalWritten>;
  /**
   * Changes up to 999 keys and 1.25 MiB atomically. `remove` deletes a key. In a site, the keys
   * must be in one part.
   */
  updateMany(
    updates: Iterable<readonly [string, Storable | typeof remove, LocalWriteOptions?]>,
  ): Promise<readonly LocalWritten[]>;
  counter(key: string): LocalCounter;
  /** As in the SDK. Of its options, only `ttlMs` applies here. */
  set(name: string): StoredSet;
  /** As in the SDK. Of its options, only `ttlMs` and `resolver` apply here. */
  map<T = Data>(name: string): StoredMap<T>;
  /**
   * Calls the listener with all entries of a prefix, and then with the keys that change: here, in
   * another tab, or at a server. A deleted key is `absent`. Atomic changes arrive in one call.
   * Each call has its keys in order.
   *
   * @returns ends the subscription
   */
  subscribe<T = Data>(
    prefix: string,
    listener: (changed: readonly ReadResult<T>[]) => void,
  ): () => void;
  /** @returns removes the listener */
  onEvent(listener: (event: LocalEvent) => void): () => void;
  /** The changes that wait for the servers, oldest first. */
  pending(): Promise<readonly PendingChange[]>;
  /** The changes that the servers have rejected, oldest first. To try one again, make it again. */
  rejected(): Promise<readonly RejectedChange[]>;
  /**
   * The versions that the servers have lost. One leaves the list when they have its value again.
   */
  lost(): Promise<readonly LostVersion[]>;
  /**
   * Writes the user's lost versions again, with their times, and those of other users that they
   * need. While `status.error` has the detail `other-cluster`, it first moves the copy to that
   * cluster. The user's lost files are uploaded again in the background, if this device has them.
   *
   * @returns how many versions
   */
  resend(): Promise<number>;
  /**
   * Forgets a rejected change, a lost version, or a pending change with its atomic group. Pending
   * changes that build on that group are rejected. If it is in flight, this waits for the reply.
   *
   * @throws {BadRequestError} with the detail `maybe-applied`, if a server may have applied it
   */
  discard(id: number): Promise<void>;
  /**
   * Copies one more prefix, in all tabs and after a reload too. It resolves without waiting for a
   * server; `prefixes` tells when the data is there.
   */
  follow(prefix: string): Promise<void>;
  /**
   * Removes the data of a prefix, unless another tab has opened it. Pending changes are still sent.
   */
  unfollow(prefix: string): Promise<void>;
  /**
   * Resolves when no change is pending, and the copy has everything that servers acknowledged at
   * `quorum` before the call. It makes the device try at once, and then waits for as long as it is
   * offline. It rejects if a prefix of `openLocal` is denied or too large. A followed prefix that
   * was too large is tried again. It does not wait for files: `status.unsaved` says whether
   * everything is saved.
   */
  synced(options?: { readonly signal?: AbortSignal | undefined }): Promise<void>;
  /** Pending changes stay in the storage. */
  close(): Promise<void>;
  /**
   * Removes the copy from the device, and closes it in all tabs, as for a sign-out.
   *
   * @throws {BadRequestError} with the detail `changes-pending`, if the status has `unsaved` work,
   *   unless `force` is set
   */
  destroy(options?: { readonly force?: boolean | undefined }): Promise<void>;
}
