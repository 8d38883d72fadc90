/** Undoes a delete that is still in the outbox, so that no server ever sees it. @see SPEC.md C-5 */
import { type Change, groupsOf, mayHaveArrived, type StateChanges } from "../../device/state.js";
import { NO_EFFECT } from "./write-back.js";

/**
 * Takes back the delete of a record, if no server can have it and no change builds on it.
 * @returns whether it did
 */
export function cancelDelete(delta: StateChanges, head: string): boolean {
  const last = delta.row(head).changes.at(-1);
  if (last?.value === undefined || !last.isExpendable || last.push !== undefined) return false;
  const [group = []] = groupsOf(delta.unsent(last.group[0]));
  const own = group.filter(({ key }) => key === head || key.startsWith(`${head}/`));
  const mayGo = (change: Change): boolean =>
    !mayHaveArrived(change) &&
    change.merged === undefined &&
    change.replaces?.length === 0 &&
    delta.row(change.key).changes.at(-1) === change;
  if (!own.includes(last) || !own.every(mayGo)) return false;
  // The rest of a transaction stays, and a group must keep its size.
  for (const change of own)
    delta.setChange(change, own.length < group.length ? NO_EFFECT : undefined);
  return true;
}
