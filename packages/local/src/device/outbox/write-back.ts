/**
 * Changes with which the device itself writes earlier values again: after a restore, or to rescue a
 * record. They are in the outbox, so that reads show them and a restart keeps them. But they are
 * never rejected.
 *
 * @see SPEC.md D-10, C-6
 */
import { CausalContext } from "@vclock/clock";
import { authorOfId } from "@vclock/protocol/internal";
import { dropSpares, needFinder, withoutSpares } from "../cut/spares.js";
import { localDot } from "../meta.js";
import { headFinder } from "../records.js";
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

/**
 * Whether it only completes a record, so that the app does not see it among the pending changes.
 */
export function isCopy(change: Edit): boolean {
  return isRescue(change) || change.writeBack?.by === "copy";
}

export function isLibraryWriteBack({ writeBack }: Edit): boolean {
  return writeBack !== undefined && writeBack.by !== "undo";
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

/** Drops a refused group, with the unsent rest of its record. Their values are lost again. */
export function giveUpWriteBack(draft: Draft, group: readonly Change[], error: Failure): void {
  const { key, serial } = group.at(-1) as Change;
  const rest = changesOfRecord(draft, key).filter(
    (each) => isLibraryWriteBack(each) && each.push === undefined && each.serial > serial,
  );
  const all = [...group, ...rest];
  for (const change of all) draft.setChange(change, undefined);
  const resent = all.filter((each) => each.writeBack?.by === "resend" && keepAsLost(draft, each));
  const head = headFinder(draft.meta)(key);
  // An admin's delete has met an edit. The author rescues the record, so nothing is missing.
  if (head !== undefined && error.code === "VC_NOT_ALLOWED" && hasOtherAuthor(draft, head))
    dropSpares(draft, head);
  const needOf = needFinder(draft);
  const isMissed = (change: Change): boolean =>
    draft.row(change.key).lost.some((each) => needOf(change.key, each));
  const count = (draft.meta.notTakenBack?.count ?? 0) + 1;
  if (resent.length > 0 || all.some(isMissed))
    draft.setMeta({ notTakenBack: { count, key, error } });
}

function hasOtherAuthor({ meta }: Draft, head: string): boolean {
  const author = authorOfId(head.slice(0, -1));
  return author !== undefined && author !== meta.owner.user;
}

/** @returns `false` if the device still has the value */
function keepAsLost(draft: Draft, change: Change): boolean {
  const { key, value, context, atMs, expiresAtMs, writeBack } = change;
  if (value === undefined) return false;
  const row = draft.row(key);
  const lost = withoutSpares(row).map(({ version }) => version);
  const known = [...versionsOf(draft.meta, row, atMs), ...lost];
  if (known.some((each) => isSameValue(each.value, value))) return false;
  const serial = draft.meta.serial + 1;
  const dot = localDot(draft.meta, change);
  const version = { dot, value, writtenAtMs: atMs, user: writeBack?.user, expiresAtMs };
  draft.setMeta({ serial });
  draft.setRow(key, { lost: [...row.lost, { serial, version, context }] });
  return true;
}

/**
 * These edits were rejected or discarded, so their copies must not bring their values to the
 * servers. If no other edit has survived the delete, a rescue ends.
 */
export function takeOutOfWriteBack(draft: Draft, edits: readonly Change[]): void {
  for (const { key, value } of edits) {
    const isOfEdit = (each: Change): boolean =>
      isUnsentCopy(each) && Boolean(value && each.value && isSameValue(value, each.value));
    const copies = draft.row(key).changes.filter(isOfEdit);
    if (copies.length === 0) continue;
    const { lost } = draft.row(key);
    const earlier = lost.find(({ isSpare }) => isSpare) ?? lost[0];
    const instead = withoutCopies(draft, key).at(-1) ?? earlier?.version;
    const fields = instead && { value: instead.value, atMs: instead.writtenAtMs ?? 0 };
    for (const copy of copies) draft.setChange(copy, fields ?? NO_EFFECT);
    const changes = changesOfRecord(draft, key);
    const head = headFinder(draft.meta)(key);
    if (changes.some((each) => each.key !== head && withoutCopies(draft, each.key).length > 0))
      continue;
    for (const each of changes.filter(isUnsentRescue)) draft.setChange(each, undefined);
  }
}

/** The values that a key of a record would show. A delete is none. */
function withoutCopies(draft: Draft, key: string): StoredVersion[] {
  const row = draft.row(key);
  const changes = row.changes.filter((each) => !isUnsentCopy(each));
  return versionsOf(draft.meta, { ...row, changes }, 0).filter(({ expiresAtMs }) => !expiresAtMs);
}

function isUnsentCopy(change: Change): boolean {
  return isCopy(change) && change.push === undefined;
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
