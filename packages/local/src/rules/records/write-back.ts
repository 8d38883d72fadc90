/**
 * Changes with which the device itself writes earlier values again: after a restore, or to rescue a
 * record. They are in the outbox, so that reads show them and a restart keeps them. But they are
 * never rejected.
 *
 * @see SPEC.md D-10, C-6
 */
import { CausalContext } from "@vclock/clock";
import { authorOfId, planFragmentDelete, splitRecord } from "@vclock/protocol/internal";
import {
  type Change,
  type Edit,
  type Failure,
  isLibraryWriteBack,
  type StateChanges,
  type StoredVersion,
} from "../../device/state.js";
import { isWrittenBackBy } from "../reasons.js";
import { recordNow } from "./removed.js";
import { dropSpares, needFinder, withoutSpares } from "./spares.js";
import { localDot, timeOf } from "../../device/meta.js";
import { headFinder, keyFinder } from "./collections.js";
import { isSameValue, versionsOf } from "../../device/view.js";
import { bytesOf } from "../../device/outbox/check.js";
import { isOwnLoss } from "../../device/owner.js";
import { edit } from "../../device/outbox/edit.js";

/** Turns a change into one that does nothing. */
export const NO_EFFECT: Partial<Change> = {
  value: undefined,
  expiresAtMs: undefined,
  context: CausalContext.empty,
};

export function isRescue(change: Edit): boolean {
  return isWrittenBackBy(change, "rescue") || isWrittenBackBy(change, "bystander");
}

/**
 * Whether it only completes a record, so that the app does not see it among the pending changes.
 */
export function isCopy(change: Edit): boolean {
  return isRescue(change) || isWrittenBackBy(change, "copy");
}

/**
 * Adds the values of one record, or one other value. A group can have each key only once, so
 * further values of a key follow in further groups.
 *
 * @param edits with the latest value of each key first
 */
export function queueWriteBack(delta: StateChanges, edits: readonly Edit[]): void {
  const rounds: Edit[][] = [];
  const counts = new Map<string, number>();
  for (const each of edits) {
    const round = counts.get(each.key) ?? 0;
    counts.set(each.key, round + 1);
    (rounds[round] ??= []).push(each);
  }
  const groups = rounds.flatMap((round) =>
    splitRecord(round, { bytesOf: (each) => bytesOf([each]) }),
  );
  for (const group of groups) edit(delta, group);
}

/** After a group was refused, drops the unsent rest of its record. Their values are lost again. */
export function giveUpWriteBack(
  delta: StateChanges,
  group: readonly Change[],
  error: Failure,
): void {
  const { key, serial } = group.at(-1) as Change;
  const rest = changesOfRecord(delta, key).filter(
    (each) => isLibraryWriteBack(each) && each.push === undefined && each.serial > serial,
  );
  for (const change of rest) delta.setChange(change, undefined);
  const all = [...group, ...rest];
  const resent = all.filter((each) => isWrittenBackBy(each, "resend") && keepAsLost(delta, each));
  const head = headFinder(delta.meta)(key);
  if (head !== undefined && error.code === "VC_NOT_ALLOWED" && hasOtherAuthor(delta, head)) {
    // An admin's delete has met an edit. The author rescues the record, or else it goes.
    dropSpares(delta, head);
    if (group.some((each) => isWrittenBackBy(each, "rescue"))) deleteFragment(delta, head);
  }
  const needOf = needFinder(delta);
  const isMissed = ({ key: own }: Change): boolean =>
    delta.row(own).lost.some((each) => needOf(own, each) ?? isOwnLoss(delta.meta, each));
  const count = (delta.meta.notTakenBack?.count ?? 0) + 1;
  if (resent.length > 0 || all.some(isMissed))
    delta.setMeta({ notTakenBack: { count, key, error } });
}

function hasOtherAuthor({ meta }: StateChanges, head: string): boolean {
  const author = authorOfId(head.slice(0, -1));
  return author !== undefined && author !== meta.owner.user;
}

function deleteFragment(delta: StateChanges, head: string): void {
  const record = recordNow(delta, { head, keys: keyFinder(delta)(head) }, 0);
  const atMs = timeOf(delta.meta, delta.meta.syncedAtMs ?? 0);
  for (const writes of planFragmentDelete(record))
    edit(
      delta,
      writes.map(({ key, context }) => ({ key, context, atMs, isCleanup: true })),
    );
}

/** @returns `false` if the device still has the value */
function keepAsLost(delta: StateChanges, change: Change): boolean {
  const { key, value, context, atMs, expiresAtMs, writeBack } = change;
  if (value === undefined) return false;
  const row = delta.row(key);
  const lost = withoutSpares(row).map(({ version }) => version);
  const known = [...versionsOf(delta.meta, row, atMs), ...lost];
  if (known.some((each) => isSameValue(each.value, value))) return false;
  const serial = delta.meta.serial + 1;
  const dot = localDot(delta.meta, change);
  const version = { dot, value, writtenAtMs: atMs, user: writeBack?.user, expiresAtMs };
  delta.setMeta({ serial });
  delta.setRow(key, { lost: [...row.lost, { serial, version, context }] });
  return true;
}

/**
 * These edits were rejected or discarded, so their copies must not bring their values to the
 * servers. If no other edit has survived the delete, a rescue ends.
 */
export function takeOutOfWriteBack(delta: StateChanges, edits: readonly Change[]): void {
  for (const { key, value } of edits) {
    const isOfEdit = (each: Change): boolean =>
      isUnsentCopy(each) && Boolean(value && each.value && isSameValue(value, each.value));
    const copies = delta.row(key).changes.filter(isOfEdit);
    if (copies.length === 0) continue;
    const { lost } = delta.row(key);
    const earlier = lost.find(({ isSpare }) => isSpare) ?? lost[0];
    const instead = withoutCopies(delta, key).at(-1) ?? earlier?.version;
    const fields = instead && { value: instead.value, atMs: instead.writtenAtMs ?? 0 };
    for (const copy of copies) delta.setChange(copy, fields ?? NO_EFFECT);
    endNeedlessRescue(delta, headFinder(delta.meta)(key) ?? key);
  }
}

/**
 * Drops an unsent rescue if no edit is left, as when Ann has seen Bob's edit and deleted it too.
 */
export function endNeedlessRescue(delta: StateChanges, head: string): void {
  if (!delta.row(head).changes.some(isUnsentRescue)) return;
  const hasEdit = (key: string): boolean => key !== head && withoutCopies(delta, key).length > 0;
  if (keyFinder(delta)(head).some(hasEdit)) return;
  for (const each of changesOfRecord(delta, head).filter(isUnsentRescue))
    delta.setChange(each, undefined);
}

/** The values that a key of a record would show. A delete is none. */
function withoutCopies(delta: StateChanges, key: string): StoredVersion[] {
  const row = delta.row(key);
  const changes = row.changes.filter((each) => !isUnsentCopy(each));
  return versionsOf(delta.meta, { ...row, changes }, 0).filter(({ expiresAtMs }) => !expiresAtMs);
}

function isUnsentCopy(change: Change): boolean {
  return isCopy(change) && change.push === undefined;
}

function isUnsentRescue(change: Change): boolean {
  return isRescue(change) && change.push === undefined;
}

/** The pending changes of the record that a key belongs to. */
function changesOfRecord(delta: StateChanges, key: string): Change[] {
  const headOf = headFinder(delta.meta);
  const head = headOf(key);
  if (head === undefined) return [];
  const keys = [...delta.editedKeys()].filter((each) => each.startsWith(head));
  return keys.flatMap((each) => (headOf(each) === head ? delta.row(each).changes : []));
}
