/**
 * Offline, Ann's autosave stores the title "breads", and she erases the letter. Sending "bread" as
 * a new edit would make a conflict with Bob's title, although she has changed nothing. So the
 * device forgets her first edit instead, if no server can have it.
 *
 * @see SPEC.md C-9
 */
import { isSameData, type RecordWrite } from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import { localDot } from "../../device/meta.js";
import { type Change, mayHaveArrived, type StateChanges } from "../../device/state.js";

/** The unsent change that a write would replace by the value that the servers have anyway. */
export function findErasedEdit(delta: StateChanges, write: RecordWrite): Change | undefined {
  const { versions, changes, lost } = delta.row(write.key);
  const [version] = versions;
  const [change] = changes;
  if (!version || !change || versions.length + changes.length + lost.length > 2) return undefined;
  const isUnsent = change.push === undefined && !mayHaveArrived(change);
  const isPlainEdit = change.group[1] === 1 && !change.writeBack && !change.merged;
  if (!isUnsent || !isPlainEdit || !write.context.covers(localDot(delta.meta, change)))
    return undefined;
  const stored = decodeVersion({ dot: version.dot, value: version.value });
  return stored.type === "value" && isSameData(stored.value, write.value) ? change : undefined;
}

/** @returns whether it has taken the place of the write */
export function cancelEdit(delta: StateChanges, write: RecordWrite): boolean {
  const erased = findErasedEdit(delta, write);
  if (erased !== undefined) delta.setChange(erased, undefined);
  return erased !== undefined;
}
