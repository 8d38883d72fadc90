/**
 * Rejects the changes that build on a rejected insert. Offline, Ann inserts a card in a transaction
 * that a rule forbids, and then edits its title. The servers would accept that edit. But a title
 * without a card is shown nowhere, so Ann would lose it without a word.
 *
 * Other rejections take nothing with them: the edits of a record that exists do not need each
 * other.
 *
 * @see SPEC.md C-4, D-7
 */
import { reject } from "../../device/outbox/outcome.js";
import {
  type Change,
  type Failure,
  groupsOf,
  isLibraryWriteBack,
  type StateChanges,
} from "../../device/state.js";
import { versionsOf } from "../../device/view.js";
import { hasHead, headFinder, keyFinder } from "./collections.js";

type Changes = readonly Change[];

/**
 * @param rejected groups that have just left the outbox
 * @returns the groups that it has rejected in turn
 */
export function rejectAfterInserts(
  delta: StateChanges,
  rejected: readonly Changes[],
  error: Failure,
): Changes[] {
  const headOf = headFinder(delta.meta);
  const keysOf = keyFinder(delta);
  // The code stays that of the insert. By that code, a guest's changes are sent again together.
  const message = `This change was not sent, because it builds on an insert that was rejected: ${error.message}`;
  // The list grows, because a dependent transaction may insert a further record.
  const all = [...rejected];
  for (const group of all) {
    for (const change of group) {
      if (headOf(change.key) !== change.key || !createsRecord(delta, change)) continue;
      const isAlone = group.every(({ key }) => headOf(key) === change.key);
      const later = listLaterGroups(delta, keysOf(change.key), change.serial);
      for (const dependent of selectDependents(later, change.key, isAlone)) {
        reject(delta, dependent, { ...error, message });
        all.push(dependent);
      }
    }
  }
  return all.slice(rejected.length);
}

/** Whether the record does not exist without this change of its head. */
function createsRecord(delta: StateChanges, change: Change): boolean {
  if (!writesHead(change) || isLibraryWriteBack(change)) return false;
  const row = delta.row(change.key);
  const changes = row.changes.filter(
    (each) => each.serial < change.serial || isLibraryWriteBack(each),
  );
  const versions = versionsOf(delta.meta, { ...row, changes }, 0);
  // After a rejected undo, the delete still has the values, and an edit keeps them alive (C-6).
  return change.writeBack ? versions.length === 0 : !hasHead(versions);
}

/** Only a delete has a TTL. */
function writesHead({ value, expiresAtMs }: Change): boolean {
  return value !== undefined && expiresAtMs === undefined;
}

/** The user's unsent groups with these keys, oldest first. It does not search the whole outbox. */
function listLaterGroups(delta: StateChanges, keys: readonly string[], serial: number): Changes[] {
  const starts = keys
    .flatMap((key) => delta.row(key).changes)
    .filter((each) => each.serial > serial && each.push === undefined)
    .filter((each) => !each.isCleanup && !isLibraryWriteBack(each))
    .map(({ group: [first] }) => first);
  return [...new Set(starts)]
    .sort((a, b) => a - b)
    .map((start) => {
      const [group = []] = groupsOf(delta.unsent(start));
      return group;
    });
}

/**
 * The groups before the first that inserts the record anew.
 *
 * @param isAlone whether the insert had no other record in its group. An edit of a record that is
 *   one key has all fields, and can then take the insert's place. Otherwise it would apply half of
 *   a rejected transaction.
 */
function selectDependents(later: readonly Changes[], head: string, isAlone: boolean): Changes[] {
  const dependents: Changes[] = [];
  let mayInsert = isAlone;
  for (const group of later) {
    const ofHead = group.find(({ key }) => key === head);
    if (ofHead && !writesHead(ofHead)) mayInsert = true;
    else if (ofHead && mayInsert && !ofHead.writeBack) break;
    // A delete for good leaves nothing behind, and its transaction may delete other records too.
    const isPurge = ofHead !== undefined && group.every(({ value }) => value === undefined);
    if (!isPurge) dependents.push(group);
  }
  return dependents;
}
