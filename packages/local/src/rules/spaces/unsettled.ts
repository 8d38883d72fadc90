/** What keeps a space on a device, although the app would drop it. @see SPEC.md A-7 */
import { spaceKeyOf } from "@vclock/protocol/internal";
import type { StateChanges } from "../../device/state.js";

/**
 * Whether a space has pending or rejected changes, lost versions, or files in the queue. To settle
 * them, the device or the user needs the data around them, as to rescue a deleted record.
 */
export function isUnsettled(delta: StateChanges, space: string): boolean {
  const isInSpace = (key: string): boolean => spaceKeyOf(key)?.space === space;
  const hasWork = (key: string): boolean => {
    const { changes, rejected, lost } = delta.row(key);
    return changes.length + rejected.length > 0 || lost.some(({ isSpare }) => !isSpare);
  };
  const hasFiles = delta.meta.files.some(({ file }) => isInSpace(file.key));
  return hasFiles || [...delta.editedKeys()].filter(isInSpace).some(hasWork);
}
