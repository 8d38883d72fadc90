/**
 * When a record loses its head while the user has changes in it, the device keeps the removed
 * values as _spares_. Whichever of these changes fail or survive later, it can then make the record
 * whole. A spare counts as a lost version only while the record needs it.
 *
 * @see SPEC.md C-6
 */
import { CausalContext } from "@vclock/clock";
import type { Value } from "@vclock/protocol";
import { type DatedValue, inRounds, removedValues } from "@vclock/protocol/internal";
import { groupBy } from "../../device/group-by.js";
import { localDot } from "../../device/meta.js";
import { isOfOwner, isOwnLoss } from "../../device/owner.js";
import { hasHead, headFinder, keyFinder } from "./collections.js";
import type { StateChanges, Lost, Row } from "../../device/state.js";
import { encodeValue, isSameValue, versionsOf } from "../../device/view.js";
import { type PulledRecord, recordBefore, recordNow, type RowsOfRecords } from "./removed.js";

/** Whose edit would be in an incomplete record without a lost value. */
export type Need = "own" | "other";

/** Keeps spares for the records that a pull has changed, and in which the user has changes. */
export function keepSparesAfterPull(
  delta: StateChanges,
  replaced: RowsOfRecords,
  nowMs: number,
): void {
  const keysOf = keyFinder(delta);
  const hasChanges = (row: Row): boolean =>
    isPending(row) || row.lost.some((each) => each.isSpare || isOwnLoss(delta.meta, each));
  for (const [head, before] of replaced.byHead) {
    if (isWhole(delta, head)) continue;
    const keys = keysOf(head);
    // A record that is one key cannot fall apart.
    if (keys.length > 1 && keys.some((key) => hasChanges(delta.row(key))))
      keepSpares(delta, { head, keys, before }, nowMs);
  }
}

/** Gives spares to the keys that have no value in the cut, the latest first. */
export function keepSpares(delta: StateChanges, record: PulledRecord, nowMs: number): void {
  const values = removedValues(recordNow(delta, record, nowMs), recordBefore(delta, record).values);
  const removed = inRounds(values)
    .flat()
    .filter(({ key }) => isEmpty(delta.row(key)) && !isBeingRemoved(delta, record.head, key))
    .map(({ key, value, atMs }) => ({ key, value: encodeValue(value), atMs }));
  const hasValue = (lost: Lost, { value }: DatedValue<Value>): boolean =>
    isSameValue(lost.version.value, value);
  const isLostAnyway = (dated: DatedValue<Value>): boolean =>
    withoutSpares(delta.row(dated.key)).some((each) => !each.isReplaced && hasValue(each, dated));
  // After a restore, the device would otherwise have each lost record twice.
  if (removed.every(isLostAnyway)) return;
  for (const [key, ofKey] of groupBy(removed, (each) => each.key)) {
    const row = delta.row(key);
    // The app may have the id of an earlier spare.
    const spares = ofKey.map(
      (dated) =>
        row.lost.find((each) => each.isSpare && hasValue(each, dated)) ?? newSpare(delta, dated),
    );
    delta.setRow(key, { lost: [...withoutSpares(row), ...spares] });
  }
}

/** Whether the user has removed this field, and not the whole record. */
function isBeingRemoved(delta: StateChanges, head: string, key: string): boolean {
  const last = delta.row(key).changes.at(-1);
  if (key === head || last === undefined || last.value !== undefined) return false;
  return !delta.row(head).changes.some(({ group }) => group[0] === last.group[0]);
}

function newSpare(delta: StateChanges, { value, atMs }: DatedValue<Value>): Lost {
  const serial = delta.meta.serial + 1;
  delta.setMeta({ serial });
  const version = { dot: localDot(delta.meta, { serial }), value, writtenAtMs: atMs };
  return { serial, version, context: CausalContext.empty, isSpare: true };
}

/** Forgets the spares of the records that a step has made whole, or has left without an edit. */
export function forgetSpares(delta: StateChanges): void {
  const headOf = headFinder(delta.meta);
  const heads = new Set<string>();
  for (const [key, { lost }] of delta.rows) {
    if (lost.length === 0 && delta.base.edited.size === 0) continue;
    const head = headOf(key);
    if (head !== undefined && (lost.length > 0 || delta.base.edited.has(head))) heads.add(head);
  }
  const keysOf = keyFinder(delta);
  const hasSpares = (key: string): boolean => delta.row(key).lost.some(({ isSpare }) => isSpare);
  for (const head of heads) {
    const keys = keysOf(head);
    if (!keys.some(hasSpares) || needOf(delta, head, keys) !== "none") continue;
    for (const key of keys.filter(hasSpares))
      delta.setRow(key, { lost: withoutSpares(delta.row(key)) });
  }
}

/** Forgets the spares of a record that the user may not write. */
export function dropSpares(delta: StateChanges, head: string): void {
  for (const key of keyFinder(delta)(head)) {
    const row = delta.row(key);
    if (row.lost.some(({ isSpare }) => isSpare)) delta.setRow(key, { lost: withoutSpares(row) });
  }
}

/** Returns a function that says who needs a spare, or another user's lost version. */
export function needFinder(delta: StateChanges): (key: string, lost: Lost) => Need | undefined {
  const headOf = headFinder(delta.meta);
  const keysOf = keyFinder(delta);
  const needs = new Map<string, ReturnType<typeof needOf>>();
  return (key, { isSpare }) => {
    const head = headOf(key);
    const row = delta.row(key);
    const isFilled = isSpare
      ? !isEmpty(row) || withoutSpares(row).length > 0
      : row.lost.some((each) => isOwnLoss(delta.meta, each));
    if (head === undefined || isFilled || isPending(row)) return undefined;
    const need = needs.get(head) ?? needOf(delta, head, keysOf(head));
    needs.set(head, need);
    return need === "none" || need === "undecided" ? undefined : need;
  };
}

/** @returns `undecided` if it depends on what becomes of pending changes */
function needOf(
  delta: StateChanges,
  head: string,
  keys: readonly string[],
): Need | "none" | "undecided" {
  const { meta } = delta;
  const headRow = delta.row(head);
  if (isWhole(delta, head)) return "none";
  if (isPending(headRow)) return "undecided";
  if (headRow.lost.length === 0) return "none";
  const fields = keys.filter((key) => key !== head).map((key) => delta.row(key));
  const hasOwnLoss = ({ lost }: Row): boolean => lost.some((each) => isOwnLoss(meta, each));
  const showsOwnEdit = (row: Row): boolean =>
    versionsOf(meta, row, 0).some((each) => isPending(row) || isOfOwner(meta.owner, each));
  if ([headRow, ...fields].some(hasOwnLoss) || fields.some(showsOwnEdit)) return "own";
  // The editor may be unable to rescue it, as an app of an earlier release is.
  const isShown = fields.some((row) => versionsOf(meta, row, 0).length > 0);
  if (isShown && headRow.lost.some(({ isSpare }) => isSpare)) return "other";
  return fields.some(isPending) ? "undecided" : "none";
}

/** Whether a record has a head that `resend` will not replace. It then has all fields (C-4). */
function isWhole(delta: StateChanges, head: string): boolean {
  const { versions, lost } = delta.row(head);
  return hasHead(versions) && !lost.some((each) => isOwnLoss(delta.meta, each));
}

/** A record's delete is no value. Only deletes have a TTL. */
function isEmpty({ versions }: Row): boolean {
  return versions.every(({ expiresAtMs }) => expiresAtMs);
}

export function withoutSpares({ lost }: Row): Lost[] {
  return lost.filter(({ isSpare }) => !isSpare);
}

function isPending({ changes }: Row): boolean {
  return changes.some(({ isCopied, writeBack }) => !isCopied && writeBack?.by !== "bystander");
}
