/**
 * The seam between the device and the rules of records and spaces.
 *
 * The device knows keys, atomic groups, cuts and an outbox. It does not know that some keys form a
 * record, or hold the members of a space. So it asks these hooks, which `../rules/` implements.
 * Every state has them, even in a tab that imports neither records nor spaces: any tab may be the
 * one that syncs.
 *
 * All hooks are pure. `delta` is the state with the changes of the current step. What a hook writes
 * there is stored together with that step. The `classify…` hooks and `findHolds` must only read,
 * because the device also asks them between steps.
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
   * Says which unsent groups build on which earlier ones, by adding to their `buildsOn`. The edit
   * of a card builds on its insert, for example. An ordinary push does not ask this hook.
   *
   * It may link only keys that are equal up to their first `}`, as those of one record or space
   * are. For a discard, the device passes only the groups that are related in that way.
   *
   * @param groups those that go first, and then the others, oldest first
   * @param purpose `send` if the quota is full, and the device looks for groups that may pass
   *   others; `discard` if one group is to leave the outbox, and the device needs its dependents
   */
  linkGroups(delta: StateChanges, groups: readonly Group[], purpose: "send" | "discard"): void;
  /**
   * Says what must not be sent yet, such as Cat's edits while the servers have lost Bob's removal.
   * The device asks before pushes, uploads and housekeeping, and for its status.
   *
   * @returns `undefined` if nothing is held. That must be so unless an access key has a pending or
   *   rejected change, or a lost version: without one, the device may not ask.
   */
  findHolds(delta: StateChanges): Holds | undefined;

  // What happens to the cut.
  /** Runs in the step that installs a pull, when the rows have its versions and receipts. */
  afterPull(delta: StateChanges, pulled: Pulled): void;
  /**
   * Runs at the start of a reset (SPEC.md D-10), while the rows still have the old cut. It must add
   * to `lost` of each row what the servers no longer have, or those values are gone.
   *
   * @returns how many lost versions to report to the app
   */
  keepLost(delta: StateChanges, restored: Restored): number;
  /**
   * Runs at the end of a reset. The rows still have the old cut: `afterPull` sees the new one.
   *
   * @param requeued changes that the servers had confirmed and have lost. They are unsent again.
   */
  afterReset(delta: StateChanges, requeued: readonly Change[]): void;
  /** The copy is about to remove the data of prefixes that it no longer follows. */
  beforeUnfollow(delta: StateChanges, isDropped: (key: string) => boolean): void;
  /**
   * A damaged storage may have lost the change of a role, on which unsent changes rely.
   *
   * @param error the reason to give if it rejects those
   */
  afterDamage(delta: StateChanges, error: Failure): void;

  // What happens to changes.
  /** The first receipt for a push has come, in a reply or a pull. Its changes are still pending. */
  afterReceipt(delta: StateChanges, changes: readonly Change[]): void;
  /** The servers have confirmed this change, and it is about to leave the outbox. */
  beforeSettle(delta: StateChanges, change: Change): void;
  /**
   * The servers have refused a push of only this group, and it cannot wait for room in the quota.
   * The hook must `reject` it, or change it so that it may pass. It may reject others too. If a key
   * has too many siblings, the device has pulled them first.
   */
  rejectRefused(delta: StateChanges, group: readonly Change[], error: Failure): void;
  /**
   * Runs last in the step that handles a permanent refusal, but not one at the quota. Nothing need
   * have been rejected: a push of several groups is only halved.
   *
   * @param before the changes of that push and the unsent ones of access keys, before the step
   */
  afterRefusal(delta: StateChanges, before: readonly Change[]): void;
  /**
   * A group was rejected or discarded, and has left the outbox. It does not run for a change that a
   * later one has replaced (SPEC.md D-2).
   *
   * @param error set if it was rejected
   */
  afterDrop(delta: StateChanges, group: readonly Change[], error?: Failure): void;
  /**
   * The device itself has rejected these groups, as when their prefix is revoked. The hook rejects
   * the unsent groups that are useless without them, such as the edits of a rejected insert.
   */
  rejectDependents(
    delta: StateChanges,
    groups: readonly (readonly Change[])[],
    error: Failure,
  ): void;
  /**
   * The app has discarded a pending or rejected change, or a lost version.
   *
   * @param dropped for a pending change, its group and those that built on it; otherwise empty
   */
  afterDiscard(delta: StateChanges, dropped: readonly Change[]): void;
}

export interface KeyTraits {
  /** The prefix of the key's _scope_, such as a space: keys that have their own list of members. */
  readonly scope?: string | undefined;
  /** Whether it is an _access key_, which decides who may do what in its scope, as a role does. */
  readonly isAccessKey?: boolean;
  /** The user whose role the key holds, such as Bob for `members/app:bob` of a space. */
  readonly roleHolder?: string | undefined;
}

/** How a change differs from an ordinary one, which has none of these traits. */
export interface ChangeTraits {
  /** It is sent alone, before older changes, as a member's removal is. Only for access keys. */
  readonly goesFirst?: boolean;
  /** Its group needs a push of its own, and is never merged with others at the quota. */
  readonly goesAlone?: boolean;
  /**
   * Later writes in its scope rely on it, as Ann's secret relies on her removal of Bob. So it is
   * sent even if a later change replaces it, and housekeeping and presence wait for it.
   */
  readonly isBarrier?: boolean;
  /** It stays in the outbox when the app discards an earlier change of its keys. */
  readonly outlivesDiscards?: boolean;
  /** It lowers a permission, so the servers take it even if the user's quota is full. */
  readonly lowersAccess?: boolean;
  /**
   * It asks for a permission, as joining a space does. The user waits for that, so it is tried even
   * at the quota. The servers store nothing under its key, so the copy must not keep its value.
   */
  readonly asksForAccess?: boolean;
  /** A pull may make it needless, so it is sent only when the copy has caught up with its key. */
  readonly awaitsPull?: boolean;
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
  /** Why a key cannot be written now. Uploads, presence and housekeeping must obey that too. */
  findError(key: string): Failure | undefined;
  /** All unsent groups, oldest first, each with its hold if it has one. Lazy. */
  listGroups(): Iterable<readonly [Group["changes"], Hold | undefined]>;
}

export interface Hold {
  /** What the status tells the app. A hold that ends by itself, as with an upload, has no error. */
  readonly error?: Failure | undefined;
}

/** A pull that has just become the cut. */
export interface Pulled {
  /** All keys that it has brought. */
  readonly keys: Iterable<string>;
  /** The rows that it has changed, as they were before. A first sync has none. */
  readonly replaced: readonly Pair<Row>[];
  /** The changes that were sent, and that the previous cut lacked. Some are settled by now. */
  readonly sent: readonly Change[];
  /** Whether the servers have lost versions, and the app wants them sent again at once. */
  readonly shouldResend: boolean;
  readonly nowMs: number;
}

/** What the servers have after a restore. */
export interface Restored {
  /** The new versions of the keys that differ from the cut. */
  readonly fresh: ReadonlyMap<string, readonly StoredVersion[]>;
  /** The dots that they still have. Any other dot is lost, or may now name another version. */
  readonly safe: VersionVector;
  readonly nowMs: number;
}
