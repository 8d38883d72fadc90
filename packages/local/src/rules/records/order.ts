/**
 * Keeps the changes of a record in order, when the outbox lets some pass others. If Ann's new field
 * passed her insert of the card, Bob would see half a card.
 *
 * @see SPEC.md C-4, D-7
 */
import { mayBeHead } from "@vclock/protocol/internal";
import { listIn } from "../../device/group-by.js";
import type { Group } from "../../device/rules.js";
import type { Change, StateChanges } from "../../device/state.js";

/** A field builds on the head of its record, and a head on the fields (C-4). */
export function linkRecords(
  delta: StateChanges,
  groups: readonly Group[],
  purpose: "send" | "discard",
): void {
  // While all changes are going to arrive, only a new key could show as half a record.
  const isMeant = (change: Change): boolean => purpose === "discard" || addsKey(delta, change);
  const lastOfKey = new Map<string, Group>();
  const fieldsSince = new Map<string, Group[]>();
  for (const group of groups) {
    for (const { key } of group.changes.filter(isMeant)) {
      const heads = possibleHeads(key).flatMap((head) => lastOfKey.get(head) ?? []);
      for (const base of [...heads, ...(fieldsSince.get(key) ?? [])]) group.buildsOn.add(base);
      fieldsSince.delete(key);
    }
    for (const { key } of group.changes) {
      lastOfKey.set(key, group);
      for (const head of possibleHeads(key)) listIn(fieldsSince, head).push(group);
    }
  }
  linkUndos(groups);
}

/**
 * An undo of several groups removes the deletes in its last one, which needs no room. If that
 * passed the others at the quota, and Bob then discarded them, the record would be gone from the
 * trash too.
 */
function linkUndos(groups: readonly Group[]): void {
  const lastUndo = new Map<string, Group>();
  for (const group of groups) {
    for (const { key, value, writeBack } of group.changes) {
      const isUndo = writeBack?.by === "undo";
      if (!isUndo && value !== undefined) continue;
      for (const head of isUndo ? [key, ...possibleHeads(key)].filter(mayBeHead) : [key]) {
        const earlier = lastUndo.get(head);
        if (earlier !== undefined && earlier !== group) group.buildsOn.add(earlier);
        if (isUndo) lastUndo.set(head, group);
      }
    }
  }
}

function addsKey(delta: StateChanges, change: Change): boolean {
  const { versions, changes } = delta.row(change.key);
  return change.value !== undefined && versions.length === 0 && changes[0] === change;
}

/** The outbox does not know the prefixes of collections, so any id in braces may end a head. */
function possibleHeads(key: string): string[] {
  return Array.from(key.matchAll(/\}\//g), ({ index }) => key.slice(0, index + 1));
}
