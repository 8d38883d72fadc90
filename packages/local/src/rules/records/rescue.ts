/**
 * Decides whether a device rescues a record after a pull, and puts what the model plans into the
 * outbox.
 *
 * That happens in the step that installs the pull. It is the last moment at which the device has
 * the values of a purged record, and knows what its own pending save has replaced.
 *
 * @see SPEC.md C-6
 */
import { dotsEqual } from "@vclock/clock";
import { authorOfId, planRescue, type RecordWrite } from "@vclock/protocol/internal";
import { edit } from "../../device/outbox/edit.js";
import { endNeedlessRescue, isCopy } from "./write-back.js";
import { isOfOwner } from "../../device/owner.js";
import { hasHead, keyFinder } from "./collections.js";
import type { StateChanges, Edit, Row, StoredVersion } from "../../device/state.js";
import { encodeValue, versionsOf } from "../../device/view.js";
import { type PulledRecord, recordBefore, recordNow, type RowsOfRecords } from "./removed.js";
import { keepSpares } from "./spares.js";

/** @param replaced the rows that the pull has changed, as they were before it */
export function rescueAfterPull(delta: StateChanges, replaced: RowsOfRecords, nowMs: number): void {
  const keysOf = keyFinder(delta);
  for (const [head, before] of replaced.byHead) {
    endNeedlessRescue(delta, head);
    if (!lacksHead(delta.row(head))) continue;
    const record = { head, keys: keysOf(head), before };
    if (!isRescuer(delta, record, nowMs)) continue;
    keepSpares(delta, record, nowMs);
    rescue(delta, record, "rescue", nowMs);
  }
}

/** For a reader who has waited in vain for the editor. */
export function rescueAsBystander(delta: StateChanges, head: string, nowMs: number): void {
  const keys = keyFinder(delta)(head);
  if (lacksHead(delta.row(head)) && keys.some((key) => key !== head && isShown(delta, key, nowMs)))
    rescue(delta, { head, keys, before: new Map() }, "bystander", nowMs);
}

/** Whether an edit has survived, and this device has made a change that meets it. */
function isRescuer(
  delta: StateChanges,
  { head, keys, before }: PulledRecord,
  nowMs: number,
): boolean {
  const fields = keys.filter((key) => key !== head && isShown(delta, key, nowMs));
  if (fields.length === 0) return false;
  const survivors = fields.map((key) => delta.row(key));
  const headNow = delta.row(head);
  const headBefore = before.get(head) ?? headNow;
  // A copy has an old time, which can be that of the head, although it was sent after the delete.
  const hasLateCopy = fields.some((key) => before.get(key)?.changes.some(isCopy));
  const isClearing =
    headNow.versions.length === 0 && !hasLateCopy && isBeingCleared(survivors, headBefore);
  // After an admin's delete for good, only the author may rescue a record. So any of the author's
  // devices does, in case the one that made the edit is gone, or has forgotten it in a reset.
  const { owner } = delta.meta;
  const isAuthor =
    headNow.versions.length === 0 &&
    owner.user !== undefined &&
    authorOfId(head.slice(0, -1)) === owner.user;
  const hasOwnVersion = (row: Row): boolean =>
    row.versions.some((each) => isOwn(delta, row, each) || (isAuthor && isOfOwner(owner, each)));
  const isEditor = survivors.some(hasPendingEdit) || (!isClearing && survivors.some(hasOwnVersion));
  const hasSpares = headNow.lost.some(({ isSpare }) => isSpare);
  if (isEditor || hasSpares) return true;
  // While a delete keeps the values, its device leaves the rescue to the editor.
  const isDeleter = [headBefore, headNow].some((row) => hasOwnDelete(delta, row));
  return isDeleter && recordNow(delta, { head, keys }, nowMs).state !== "edited";
}

/** A head with a pending change is looked at when that change has come back in a pull. */
function lacksHead({ versions, changes }: Row): boolean {
  const isChanging = changes.some(
    ({ isCopied, value, context }) => !isCopied && (value !== undefined || !context.isEmpty),
  );
  return !isChanging && !hasHead(versions);
}

function isShown(delta: StateChanges, key: string, nowMs: number): boolean {
  return versionsOf(delta.meta, delta.row(key), nowMs).length > 0;
}

/**
 * A delete removes the fields that were written together with the head. If one of them is left,
 * someone is deleting the keys one by one.
 */
function isBeingCleared(survivors: readonly Row[], head: Row): boolean {
  const heads = head.versions.filter(({ expiresAtMs }) => expiresAtMs === undefined);
  const isOriginal = ({ writtenAtMs }: StoredVersion): boolean =>
    writtenAtMs !== undefined && heads.some((each) => each.writtenAtMs === writtenAtMs);
  return survivors.some(({ versions }) => versions.some(isOriginal));
}

function hasPendingEdit({ changes }: Row): boolean {
  return changes.some(({ value, isCopied }) => value !== undefined && !isCopied);
}

function hasOwnDelete(delta: StateChanges, head: Row): boolean {
  // After a month offline, a delete expires as it arrives, and no cut ever has its version.
  const isDelete = head.changes.some(
    ({ value, expiresAtMs, isCleanup }) =>
      expiresAtMs !== undefined || (value === undefined && !isCleanup),
  );
  return isDelete || head.versions.some((each) => each.expiresAtMs && isOwn(delta, head, each));
}

/** Whether this device wrote it. Other devices of the same user would only add equal values. */
function isOwn(
  { meta, base }: StateChanges,
  { aliases, changes }: Row,
  version: StoredVersion,
): boolean {
  // A restore can bring back a version whose dot the device has forgotten.
  if (meta.resets !== base.meta.resets && isOfOwner(meta.owner, version)) return true;
  return [...aliases, ...changes].some(({ dot }) => dot && dotsEqual(dot, version.dot));
}

function rescue(
  delta: StateChanges,
  record: PulledRecord,
  by: "rescue" | "bystander",
  nowMs: number,
): void {
  const toEdit = ({ key, value, context, writtenAtMs = nowMs }: RecordWrite): Edit => {
    return { key, value: encodeValue(value), atMs: writtenAtMs, context, writeBack: { by } };
  };
  const now = recordNow(delta, record, nowMs);
  for (const writes of planRescue(now, recordBefore(delta, record), nowMs))
    edit(delta, writes.map(toEdit));
}
