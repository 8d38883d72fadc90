/**
 * Many users can write the same value without seeing each other. If 70 offline users answer a poll,
 * each writes the original of its `answers` again. A key takes only 64 siblings, so the servers
 * refuse the last six. Those users then replace the equal siblings, which changes nothing that a
 * record shows, and try again. Older values of a field with the merge `latest` count as equal.
 *
 * @see SPEC.md C-7
 */
import type { Value } from "@vclock/protocol";
import { type Fields, isSameData, patched, unpacked } from "@vclock/protocol/internal";
import type { Change, StateChanges, StoredVersion } from "../../device/state.js";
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
    const unseen = row.versions.filter(({ dot }) => !seen.covers(dot));
    const equal = [
      ...unseen.filter((each) => isSameValue(each.value, value)),
      ...findOutdated(change, unseen, key === headOf(key)),
    ];
    if (equal.length === 0) continue;
    const context = equal.reduce((all, { dot }) => all.add(dot), change.context);
    delta.setChange(change, { context });
    hasChanged = true;
  }
  return hasChanged;
}

/**
 * The older half of the siblings that differ from a change only in its `latestFields`. A write is
 * never older than what it replaces, so replacing all would make this one the latest.
 */
function findOutdated(
  { value, latestFields }: Change,
  siblings: readonly StoredVersion[],
  isHead: boolean,
): StoredVersion[] {
  if (value === undefined || latestFields === undefined) return [];
  const removals = Object.fromEntries(latestFields.map((name) => [name, undefined]));
  const otherFields = (head: Value): Fields => patched(unpacked(head) as Fields, removals);
  const alike = siblings
    .filter((each) => !isHead || isSameData(otherFields(each.value), otherFields(value)))
    .sort((a, b) => (a.writtenAtMs ?? 0) - (b.writtenAtMs ?? 0));
  return alike.slice(0, Math.floor(alike.length / 2));
}
