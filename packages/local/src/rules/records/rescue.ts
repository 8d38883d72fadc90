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
import {
  authorOfId,
  type DatedValue,
  keptValues,
  planRescue,
  type RecordWrite,
} from "@vclock/protocol/internal";
import { edit } from "../../device/outbox/edit.js";
import { endNeedlessRescue } from "./write-back.js";
import { isOfOwner } from "../../device/owner.js";
import { hasHead, keyFinder } from "./collections.js";
import type { StateChanges, Edit, Row, StoredVersion } from "../../device/state.js";
import { encodeValue, versionsOf } from "../../device/view.js";
import {
  isDeleteOfHead,
  type PulledRecord,
  recordBefore,
  recordNow,
  rowBefore,
  type RowsOfRecords,
} from "./removed.js";
import { wasReplaced } from "./replaced.js";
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
  const record = { head, keys: keyFinder(delta)(head), before: new Map<string, Row>() };
  if (lacksHead(delta.row(head)) && survivingKeys(delta, record, nowMs).length > 0)
    rescue(delta, record, "bystander", nowMs);
}

/** Whether an edit has survived, and it is this device's turn to rescue the record. */
function isRescuer(delta: StateChanges, record: PulledRecord, nowMs: number): boolean {
  const survivors = survivingKeys(delta, record, nowMs);
  if (survivors.length === 0) return false;
  const hasSpares = delta.row(record.head).lost.some(({ isSpare }) => isSpare);
  if (hasSpares || isEditor(delta, record, survivors)) return true;
  // While a delete keeps the values, its device leaves the rescue to the editor.
  return isDeleter(delta, record) && recordNow(delta, record, nowMs).state !== "edited";
}

function isEditor(
  delta: StateChanges,
  record: PulledRecord,
  survivors: readonly string[],
): boolean {
  const rows = survivors.map((key) => delta.row(key));
  if (rows.some(hasPendingEdit)) return true;
  const isGoneForGood = delta.row(record.head).versions.length === 0;
  if (isGoneForGood && isBeingCleared(delta, record, survivors)) return false;
  // After an admin's delete for good, only the author may rescue a record. So any of the author's
  // devices does, in case the one that made the edit is gone, or has forgotten it in a reset.
  const { owner } = delta.meta;
  const author = isGoneForGood ? authorOfId(record.head.slice(0, -1)) : undefined;
  const isOfAuthor = (version: StoredVersion): boolean =>
    author !== undefined && author === owner.user && isOfOwner(owner, version);
  return rows.some((row) =>
    row.versions.some((each) => isOwn(delta, row, each) || isOfAuthor(each)),
  );
}

function isDeleter(delta: StateChanges, record: PulledRecord): boolean {
  // After a month offline, a delete expires as it arrives, so only its change tells of it.
  const hasOwnDelete = (row: Row): boolean =>
    row.changes.some(isDeleteOfHead) ||
    row.versions.some((each) => each.expiresAtMs !== undefined && isOwn(delta, row, each));
  return (
    hasOwnDelete(rowBefore(delta, record, record.head)) || hasOwnDelete(delta.row(record.head))
  );
}

/** A head with a pending change is looked at when that change has come back in a pull. */
function lacksHead({ versions, changes }: Row): boolean {
  const isChanging = changes.some(
    ({ isCopied, value, context }) => !isCopied && (value !== undefined || !context.isEmpty),
  );
  return !isChanging && !hasHead(versions);
}

/** The keys of the fields that still show a value. */
function survivingKeys(delta: StateChanges, { head, keys }: PulledRecord, nowMs: number): string[] {
  return keys.filter(
    (key) => key !== head && versionsOf(delta.meta, delta.row(key), nowMs).length > 0,
  );
}

/**
 * Whether a program is deleting the keys one by one. A delete of the record removes the fields that
 * were written together with the head. So it would have taken a version from each such key.
 */
function isBeingCleared(
  delta: StateChanges,
  record: PulledRecord,
  survivors: readonly string[],
): boolean {
  const heads = rowBefore(delta, record, record.head).versions.filter((each) => !each.expiresAtMs);
  const hasTimeOfHead = ({ writtenAtMs }: StoredVersion): boolean =>
    writtenAtMs !== undefined && heads.some((head) => head.writtenAtMs === writtenAtMs);
  return survivors.some((key) => {
    const { versions } = rowBefore(delta, record, key);
    const isLeft = ({ dot }: StoredVersion): boolean =>
      delta.row(key).versions.some((each) => dotsEqual(each.dot, dot));
    return versions.some(hasTimeOfHead) && versions.every(isLeft);
  });
}

function hasPendingEdit({ changes }: Row): boolean {
  return changes.some(({ value, isCopied }) => value !== undefined && !isCopied);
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
  const before = recordBefore(delta, record);
  // If the value that replaced one is gone too, the record needs the old one.
  const isReplaced = (kept: DatedValue): boolean =>
    wasReplaced(rowBefore(delta, record, record.head), kept) ||
    (now.reads.has(kept.key) && wasReplaced(delta.row(kept.key), kept));
  const replaced = [...before.replaced, ...keptValues(now).filter(isReplaced)];
  for (const writes of planRescue(now, { ...before, replaced }, nowMs))
    edit(delta, writes.map(toEdit));
}
