/** What the app is told about the work that only this device has. @see SPEC.md D-7, D-14 */
import { liveJobs } from "../device/files/failed.js";
import { dueChecks } from "../device/files/uploaded.js";
import { originalsOf } from "../device/outbox/merged.js";
import { bySerial, type Change, type StateChanges } from "../device/state.js";
import { listLost } from "./lost.js";
import { isWrittenBackBy } from "./reasons.js";
import { isCopy } from "./records/write-back.js";

/** The user's changes in the outbox, as they were made, oldest first. */
export function listPending(delta: StateChanges): Change[] {
  const changes = delta.list("changes").flatMap((change) => originalsOf(delta.meta, change));
  return changes.filter((change) => !change.isCleanup && !isCopy(change)).sort(bySerial);
}

/** The user's work that the servers do not have. */
export interface Unsaved {
  /** How many changes and files the device will send by itself. */
  readonly waiting: number;
  /**
   * How many need a decision or another attempt: rejected changes, failed files, the user's lost
   * versions, and texts of this tab whose last edits the device could not store.
   */
  readonly failed: number;
  /** Whether some of the waiting ones do not fit into the user's quota. */
  readonly isAtQuota: boolean;
}

/** What only a tab knows. */
export interface TabWork {
  /** How many layers have edits that are only in memory. */
  readonly unstored: number;
  readonly isOutboxAtQuota: boolean;
}

/** `undefined` if the servers have all of the user's work. */
export function findUnsaved(delta: StateChanges, tab: TabWork): Unsaved | undefined {
  const { pending, refused } = countChanges(delta);
  const jobs = liveJobs(delta);
  // After a restore, a file is not known to be saved until the device has checked it.
  const waiting = pending + jobs.length + dueChecks(delta.meta).length;
  const failed = refused + delta.meta.files.length - jobs.length + tab.unstored;
  if (waiting + failed === 0) return undefined;
  const isAtQuota =
    (pending > 0 && tab.isOutboxAtQuota) || jobs.some(({ error }) => error?.detail === "quota");
  return { waiting, failed, isAtQuota };
}

/**
 * The status asks after each step, which must not cost as much as the outbox is long. So this
 * starts from the counts of the stored state, and corrects them for the few keys that differ.
 *
 * @returns `refused` has the rejected changes, and the user's lost versions
 */
function countChanges(delta: StateChanges): { pending: number; refused: number } {
  const { base } = delta;
  const count = (changes: readonly Change[]): number =>
    changes.reduce((sum, { merged }) => sum + 1 + (merged?.others.length ?? 0), 0);
  const keys = delta.recoveringKeys();
  let pending = base.pendingCount;
  let refused = base.rejectedCount;
  for (const key of keys) {
    const [row, stored] = [delta.row(key), base.row(key)];
    // The rescue of another user's record is not this user's work.
    const own = row.changes.filter((each) => !isWrittenBackBy(each, "bystander"));
    pending += count(own) - count(stored.changes);
    refused += row.rejected.length - stored.rejected.length;
  }
  if (keys.size > 0) refused += listLost(delta).filter(({ isOwn }) => isOwn).length;
  return { pending, refused };
}
