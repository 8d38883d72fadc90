/**
 * The seam between the device and the rules of records and spaces.
 *
 * The device knows keys, atomic groups, cuts and an outbox. It does not know that some keys form a
 * record, or hold the members of a space. So it asks these hooks, which `../rules/` implements.
 * Every state has them, even in a tab that imports neither records nor spaces: any tab may be the
 * one that syncs.
 *
 * All hooks are pure. They run inside a step, and their changes are stored together with its own.
 */
import type { VersionVector } from "@vclock/clock";
import type { Pair } from "./key-order.js";
// oxlint-disable-next-line import/no-cycle -- only types: a state has rules, which take a state
import type { Change, Failure, Row, StateChanges, StoredVersion } from "./state.js";

export interface Rules {
  /** The rules' own fields in the meta of a new copy. The device stores them, and reads none. */
  readonly firstMeta: object;

  // What a key or a change means.
  classifyKey(key: string): KeyTraits;
  classifyChange(delta: StateChanges, change: Change): ChangeTraits;

  // What must wait for what.
  /**
   * Adds to the `buildsOn` of these unsent groups. It may link only keys with the same stem.
   * @param purpose `send` if the groups will all arrive, in some order; `discard` if one never will
   */
  linkGroups(delta: StateChanges, groups: readonly Group[], purpose: "send" | "discard"): void;
  /** @returns `undefined` if nothing is held, which must be so while no access key is edited */
  findHolds(delta: StateChanges): Holds | undefined;

  // What happens to the cut.
  afterPull(delta: StateChanges, pulled: Pulled): void;
  /**
   * The servers have lost dots. Notes in the rows what they have lost, before the rows change.
   * @returns how many lost versions to report to the app
   */
  keepLost(delta: StateChanges, restored: Restored): number;
  /**
   * @param requeued changes that the servers had confirmed and have lost. They are unsent again.
   */
  afterReset(delta: StateChanges, requeued: readonly Change[]): void;
  /** The copy is about to remove the data of prefixes that it no longer follows. */
  beforeUnfollow(delta: StateChanges, isDropped: (key: string) => boolean): void;
  /** A damaged storage may have lost the change of a role. */
  afterDamage(delta: StateChanges, error: Failure): void;

  // What happens to changes.
  /** A server has applied a push with these changes. */
  afterReceipt(delta: StateChanges, changes: readonly Change[]): void;
  /** A change has succeeded, and is about to leave the outbox. */
  beforeSettle(delta: StateChanges, change: Change): void;
  /** The servers have refused this group for good. Must `reject` it, and may reject others. */
  rejectRefused(delta: StateChanges, group: readonly Change[], error: Failure): void;
  /** @param before the refused push and the unsent changes of access keys, some now rejected */
  afterRefusal(delta: StateChanges, before: readonly Change[]): void;
  /** A group has left the outbox without effect. @param error set if it was rejected */
  afterDrop(delta: StateChanges, group: readonly Change[], error?: Failure): void;
  /** The app has discarded something. @param dropped the pending changes that this has cost */
  afterDiscard(delta: StateChanges, dropped: readonly Change[]): void;
}

export interface KeyTraits {
  /** The prefix of the key's _scope_: keys whose permissions are data too, as those of a space. */
  readonly scope?: string | undefined;
  /** Whether it is an _access key_, which decides who may do what in its scope. */
  readonly isAccessKey?: boolean;
  /** The user whose role the key holds. */
  readonly roleHolder?: string | undefined;
}

/** How a change differs from an ordinary one, which has none of these traits. */
export interface ChangeTraits {
  /** It is sent before older changes. Only for access keys. */
  readonly goesFirst?: boolean;
  /** Its group needs a request of its own. */
  readonly goesAlone?: boolean;
  /** Later writes in its scope rely on it, so it is sent even if a later change replaces it. */
  readonly isBarrier?: boolean;
  /** It stays in the outbox when the app discards an earlier change of its keys. */
  readonly outlivesDiscards?: boolean;
  /** It lowers a permission, so the servers take it even if the user's quota is full. */
  readonly lowersAccess?: boolean;
  /** It asks for a permission, for which the user waits. Its key never gets a value. */
  readonly asksForAccess?: boolean;
  /** It fails at the quota, instead of waiting for room in front of the user's changes. */
  readonly failsAtQuota?: boolean;
}

/** Unsent changes that are applied together. */
export interface Group {
  readonly changes: readonly [Change, ...Change[]];
  /** Earlier groups. It also builds on all that these build on. */
  readonly buildsOn: Set<Group>;
}

/** A _held_ change stays pending, and the others pass it. */
export interface Holds {
  /** Why a key cannot be written now, not even past the outbox. */
  findError(key: string): Failure | undefined;
  /** All unsent groups, oldest first, each with its hold if it has one. Lazy. */
  listGroups(): Iterable<readonly [Group["changes"], Hold | undefined]>;
}

export interface Hold {
  /** What to report. A hold that ends by itself has no error. */
  readonly error?: Failure | undefined;
}

/** A pull that has just become the cut. */
export interface Pulled {
  /** All keys that it has brought. */
  readonly keys: Iterable<string>;
  /** The rows that it has changed, as they were before. A first sync has none. */
  readonly replaced: readonly Pair<Row>[];
  /** The changes that were sent, and that the previous cut lacked. */
  readonly sent: readonly Change[];
  /** Whether the servers have lost versions, and the app wants them sent again at once. */
  readonly shouldResend: boolean;
  readonly nowMs: number;
}

/** What the servers have after a restore. */
export interface Restored {
  /** The new versions of the keys that differ from the cut. */
  readonly fresh: ReadonlyMap<string, readonly StoredVersion[]>;
  /** The dots that they still have, with the same meaning. */
  readonly safe: VersionVector;
  readonly nowMs: number;
}
