/**
 * What else must fail when a change of the members fails. Ann removes Bob from a space, and then
 * writes a secret there. If the removal never arrives, the secret must not arrive either.
 *
 * @see SPEC.md
 */
import { lacksSpaceFeature, memberOf, MEMBERS, spaceKeyOf } from "@vclock/protocol/internal";
import { barUploads } from "../../device/files/jobs.js";
import type { FileJob } from "../../device/meta.js";
import { rejectUnsent, takeWriter } from "../../device/outbox/outcome.js";
import { inFlight } from "../../device/outbox/push.js";
import type { Change, Failure, StateChanges } from "../../device/state.js";
import { isDeletion, isRemoval, isRestriction } from "./changes.js";
import { findHeldSpaces, findHoldOnKey } from "./holds.js";

/** Says so if the servers are too old for a change. `endings.ts` explains that for a deletion. */
export function explainRefusal(change: Change, error: Failure): Failure {
  if (isDeletion(change) || !lacksSpaceFeature(error)) return error;
  const message = `The servers need an upgrade for this change. They say: ${error.message}`;
  return { code: "VC_OUTDATED_SERVER", message };
}

/** If a refused group has a removal, rejects the unsent changes of its space. */
export function rejectAfterRemovals(
  delta: StateChanges,
  group: readonly Change[],
  error: Failure,
): void {
  for (const removal of group.filter((each) => isRemoval(delta.meta, each))) {
    const space = spaceKeyOf(removal.key)?.space;
    // While a removal is listed as lost, `holds.ts` makes the later changes wait instead.
    if (isRestriction(removal) && delta.row(removal.key).lost.length > 0) continue;
    const message = `This change was not sent, because the earlier removal of ${memberOf(removal.key)} was rejected, and that user could read it. The removal failed with: ${error.message}`;
    rejectUnsent(delta, (other) => spaceKeyOf(other)?.space === space, { ...error, message });
  }
}

/** If discarded changes include a removal, stops the uploads to its space. */
export function barUploadsAfterRemovals(delta: StateChanges, dropped: readonly Change[]): void {
  for (const { key } of dropped.filter((each) => isRemoval(delta.meta, each)))
    barUploads(delta, ({ file }) => spaceKeyOf(file.key)?.space === spaceKeyOf(key)?.space);
}

/** A damaged storage may have lost a removal, in any space. So no unsent data of a space may go. */
export function rejectAfterDamage(delta: StateChanges, error: Failure): void {
  const isData = (key: string): boolean =>
    spaceKeyOf(key) !== undefined && memberOf(key) === undefined;
  rejectUnsent(delta, isData, error);
  const bar = (job: FileJob): FileJob => (job.after.length > 0 ? { ...job, isBarred: true } : job);
  delta.setMeta({ files: delta.meta.files.map(bar) });
}

/** Rejects the held changes of a space that the copy drops. It would never see their hold end. */
export function rejectHeld(delta: StateChanges, isDropped: (key: string) => boolean): void {
  const spaces = findHeldSpaces(delta);
  for (const [space, error] of spaces) {
    if (!isDropped(space + MEMBERS)) continue;
    rejectUnsent(delta, (key) => findHoldOnKey(spaces, key) === error, error);
    barUploads(delta, ({ file }) => findHoldOnKey(spaces, file.key) === error);
  }
}

/**
 * The push in flight may have Ann's secret, while a restore has undone her removal of Bob. Taking
 * the writer anew, with the same id, puts its changes back among the unsent ones. So the removal
 * can go first, or hold them.
 */
export function cancelPushAfterReset(delta: StateChanges): void {
  const isLost = (key: string): boolean => delta.row(key).lost.length > 0;
  const isOpen = delta.unsentAccessChanges().length > 0 || [...delta.accessKeys()].some(isLost);
  const isInSpace = inFlight(delta).some(({ key }) => spaceKeyOf(key));
  if (isInSpace && isOpen) takeWriter(delta, delta.meta.writer);
}
