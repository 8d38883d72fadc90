/**
 * What becomes of the outbox when the user's deletion of a space, or leaving it, is confirmed or
 * refused. Such a change starts a _series_: it and the changes that depend on it have its key in
 * their field `series`.
 *
 * The series of a deletion has the lock and the request that empties the space. For servers that
 * cannot lock, it then removes each member and deletes each key of the copy. Last, it takes the
 * space out of the user's list.
 *
 * @see SPEC.md A-7
 */
import { isMembership, spaceKeyOf } from "@vclock/protocol/internal";
import type { FileJob } from "../../device/meta.js";
import { type Change, type StateChanges, type Failure, groupsOf } from "../../device/state.js";
import { separateUnsent } from "../../device/outbox/merged.js";
import { isDeletion, isEmptying } from "./changes.js";

/** Once a space is locked, the servers would refuse all other changes and files of it. */
export function dropAfterLock(delta: StateChanges, changes: readonly Change[]): void {
  for (const { key: lock } of changes.filter((each) => isDeletion(each) && isFirst(each))) {
    const space = spaceKeyOf(lock)?.space;
    const isInSpace = (key: string): boolean => spaceKeyOf(key)?.space === space;
    dropUnsent(delta, (change) => isInSpace(change.key) && !isDeletion(change));
    const { files, fileSweeps = [], filesUploaded = [] } = delta.meta;
    const isElsewhere = ({ file }: Pick<FileJob, "file">): boolean => !isInSpace(file.key);
    delta.setMeta({
      files: files.filter(isElsewhere),
      fileSweeps: fileSweeps.filter(isElsewhere),
      filesUploaded: filesUploaded.filter(isElsewhere),
    });
  }
}

/**
 * If the first change of a series was just rejected, drops the changes that make no sense without
 * it. If the servers are only too old to lock a space, the deletes of single keys stay.
 *
 * @param before changes that were pending when a push was refused, and may be rejected now
 */
export function endRefusedSeries(delta: StateChanges, before: readonly Change[]): void {
  for (const change of before.filter((each) => isFirst(each) && isMembership(each.key))) {
    const { key, serial } = change;
    const { rejected } = delta.row(key);
    const own = rejected.find((each) => each.serial === serial);
    if (own === undefined) continue;
    const isDenied = own.error.code === "VC_NOT_ALLOWED";
    const isInSeries = ({ series }: Change): boolean => series === key;
    if (isDeletion(change) && !isDenied) {
      dropUnsent(delta, (each) => isInSeries(each) && isDeletion(each));
      const explained = { ...own, error: cannotLock(own.error) };
      delta.setRow(key, { rejected: rejected.map((each) => (each === own ? explained : each)) });
    } else if (isDeletion(change) || !isDenied) {
      // The user is still a member, so the space must stay in their list. A leaving that is denied
      // is the exception: it shows that they were removed already.
      dropUnsent(delta, isInSeries);
    }
  }
}

function isFirst({ key, series }: Change): boolean {
  return key === series;
}

/** Drops each unsent group whose changes are all meant. The app sees no rejection. */
function dropUnsent(delta: StateChanges, isMeant: (change: Change) => boolean): void {
  separateUnsent(delta);
  for (const group of Array.from(groupsOf(delta.unsent())))
    if (group.every(isMeant)) for (const change of group) delta.setChange(change, undefined);
}

function cannotLock({ message }: Failure): Failure {
  return {
    code: "VC_OUTDATED_SERVER",
    message: `The servers cannot delete a whole space until they are upgraded. The device removes only the members and keys that it has, and no files. The servers say: ${message}`,
  };
}

/** Never deletes a space a second time: the operator may have restored the backup to undo that. */
export function dropLostDeletions(delta: StateChanges, requeued: readonly Change[]): void {
  for (const change of requeued)
    if (isDeletion(change) || isEmptying(change)) delta.setChange(change, undefined);
}
