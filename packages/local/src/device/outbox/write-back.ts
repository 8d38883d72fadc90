/**
 * Changes with which the device itself writes earlier values again: after a restore, or to rescue a
 * record. They are in the outbox, so that reads show them and a restart keeps them. But they are
 * never rejected.
 *
 * @see SPEC.md D-10, C-6
 */
import { CausalContext } from "@vclock/clock";
import { localDot } from "../meta.js";
import { hasHead, headFinder } from "../records.js";
import type { Change, Draft, Edit, Failure, StoredVersion } from "../state.js";
import { isSameValue, versionsOf } from "../view.js";
import { bytesOf } from "./check.js";
import { edit } from "./edit.js";

/** Any request can take a group of this size. Few records need more than one. */
const GROUP_KEYS_MAX = 900;
const GROUP_BYTES_MAX = 512 * 1024;

/** Turns a change into one that does nothing. */
export const NO_EFFECT: Partial<Change> = {
  value: undefined,
  expiresAtMs: undefined,
  context: CausalContext.empty,
};

export function isRescue({ writeBack }: Edit): boolean {
  return writeBack?.by === "rescue" || writeBack?.by === "bystander";
}

export function isLibraryWriteBack(change: Edit): boolean {
  return isRescue(change) || change.writeBack?.by === "resend";
}

/**
 * Adds the values of one record, or one other value. The first value of each key is in the first
 * round. A round that needs several groups has the head in its last one.
 */
export function queueWriteBack(draft: Draft, edits: readonly Edit[]): void {
  const rounds: Edit[][] = [];
  const counts = new Map<string, number>();
  for (const each of edits) {
    const round = counts.get(each.key) ?? 0;
    counts.set(each.key, round + 1);
    (rounds[round] ??= []).push(each);
  }
  for (const round of rounds) {
    const group: Edit[] = [];
    let bytes = 0;
    for (const each of round.sort((a, b) => b.key.length - a.key.length)) {
      bytes += bytesOf([each]);
      if (group.length === GROUP_KEYS_MAX || (group.length > 0 && bytes > GROUP_BYTES_MAX)) {
        edit(draft, group.splice(0));
        bytes = bytesOf([each]);
      }
      group.push(each);
    }
    edit(draft, group);
  }
}

/** Moves a refused group to the lost versions, with the unsent rest of its record. */
export function giveUpWriteBack(draft: Draft, group: readonly Change[], error: Failure): void {
  const { key, serial } = group.at(-1) as Change;
  const rest = changesOfRecord(draft, key).filter(
    (each) => isLibraryWriteBack(each) && each.push === undefined && each.serial > serial,
  );
  for (const change of [...group, ...rest]) draft.setChange(change, undefined);
  const kept = [...group, ...rest].filter((change) => keepAsLost(draft, change));
  const count = (draft.meta.notTakenBack?.count ?? 0) + 1;
  if (kept.length > 0) draft.setMeta({ notTakenBack: { count, key, error } });
}

/** @returns whether the value is lost, and the user's concern */
function keepAsLost(draft: Draft, change: Change): boolean {
  const { key, value, context, atMs, expiresAtMs, writeBack } = change;
  if (value === undefined || writeBack?.by === "bystander") return false;
  const row = draft.row(key);
  const isSame = (each: StoredVersion): boolean => isSameValue(each.value, value);
  if (row.lost.some(({ version }) => isSame(version))) return false;
  const isShown = versionsOf(draft.meta, row, atMs).some(isSame);
  const head = headFinder(draft.meta)(key);
  const isSurvivor = isShown && isRescue(change) && head !== undefined && head !== key;
  if (isShown && !(isSurvivor && !hasHead(draft.row(head).versions))) return false;
  const serial = draft.meta.serial + 1;
  const dot = localDot(draft.meta, change);
  const version = { dot, value, writtenAtMs: atMs, user: writeBack?.user, expiresAtMs };
  draft.setMeta({ serial });
  const lost = { serial, version, context, wasRefused: true, isOfRescue: isRescue(change) };
  draft.setRow(key, { lost: [...row.lost, isSurvivor ? { ...lost, survivorOf: head } : lost] });
  return !isSurvivor;
}

/**
 * These edits were rejected or discarded, so a rescue must not bring their values to the servers.
 * If no other edit has survived the delete, the rescue ends.
 */
export function takeOutOfRescue(draft: Draft, edits: readonly Change[]): void {
  for (const { key, value } of edits) {
    const isCopy = (each: Change): boolean =>
      isUnsentRescue(each) && Boolean(value && each.value && isSameValue(value, each.value));
    const copy = draft.row(key).changes.find(isCopy);
    if (copy === undefined) continue;
    draft.setChange(copy, copy.writeBack?.instead ?? NO_EFFECT);
    const changes = changesOfRecord(draft, key);
    const head = headFinder(draft.meta)(key);
    const hasSurvivor = (each: Change): boolean => {
      const row = draft.row(each.key);
      const without = { ...row, changes: row.changes.filter((other) => !isUnsentRescue(other)) };
      return each.key !== head && versionsOf(draft.meta, without, each.atMs).length > 0;
    };
    if (changes.some(hasSurvivor)) continue;
    for (const each of changes.filter(isUnsentRescue)) draft.setChange(each, undefined);
  }
}

function isUnsentRescue(change: Change): boolean {
  return isRescue(change) && change.push === undefined;
}

/** The pending changes of the record that a key belongs to. */
function changesOfRecord(draft: Draft, key: string): Change[] {
  const headOf = headFinder(draft.meta);
  const head = headOf(key);
  if (head === undefined) return [];
  const keys = [...draft.editedKeys()].filter((each) => each.startsWith(head));
  return keys.flatMap((each) => (headOf(each) === head ? draft.row(each).changes : []));
}
