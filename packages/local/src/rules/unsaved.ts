/** What the app is told about the work that only this device has. @see SPEC.md D-7, D-14 */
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

/** How many changes, versions and files of the user exist only on this device. */
export function countUnsaved(delta: StateChanges): number {
  const lost = listLost(delta).filter(({ isOwn }) => isOwn);
  const changes = delta.list("changes").filter((each) => !isWrittenBackBy(each, "bystander"));
  return [changes, delta.list("rejected"), lost, delta.meta.files].flat().length;
}
