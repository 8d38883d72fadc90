/**
 * Many users can write the same value without seeing each other. If 70 offline users answer a poll,
 * each writes the original of its `answers` again. A key takes only 64 siblings, so the servers
 * refuse the last six. Those users then replace the equal siblings, which changes nothing that a
 * record shows, and try again.
 *
 * @see SPEC.md C-7
 */
import type { Change, StateChanges } from "../../device/state.js";
import { isSameValue, withRealDots } from "../../device/view.js";
import { headFinder } from "./collections.js";

/** @returns whether a change now replaces more than before, so that another attempt may pass */
export function replaceEqualSiblings(delta: StateChanges, group: readonly Change[]): boolean {
  const headOf = headFinder(delta.meta);
  let hasChanged = false;
  for (const change of group) {
    const { key, value, expiresAtMs } = change;
    if (value === undefined || expiresAtMs !== undefined || headOf(key) === undefined) continue;
    const row = delta.row(key);
    const seen = withRealDots(delta.meta, row, change);
    const equal = row.versions.filter(
      (each) => !seen.covers(each.dot) && isSameValue(each.value, value),
    );
    if (equal.length === 0) continue;
    const context = equal.reduce((all, { dot }) => all.add(dot), change.context);
    delta.setChange(change, { context });
    hasChanged = true;
  }
  return hasChanged;
}
