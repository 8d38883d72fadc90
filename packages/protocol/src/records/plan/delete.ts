/**
 * Plans a delete and its undo. A delete removes the fields, and keeps their values in the head for
 * a while. An undo writes them back.
 *
 * @see SPEC.md C-3, C-5
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  type DatedValue,
  DELETED_FOREVER,
  deletedHead,
  type KeptValue,
  keptValues,
  liveValues,
  MARGIN_MS,
} from "../deletes.js";
import { among, isSameData } from "../field-values.js";
import { fieldOfKey, isWholeRecord, valueOfVersion } from "../layout.js";
import { splitRecord } from "./split.js";
import {
  contentOfNames,
  contextCovering,
  contextOfDots,
  type RecordWrite,
  type Requests,
  type Seen,
  type StoredRecord,
  planWriteBack,
  writeOf,
} from "./writes.js";

/** @param ttlMs how long the delete stays, with the content or as a conflict */
export function planDelete(
  now: StoredRecord,
  seen: Seen,
  ttlMs: number,
  keepsContent: boolean,
): Requests {
  if (now.state === "deleted" && keepsContent) return [];
  const keys = [...now.reads.keys()].filter((key) => key !== now.key);
  const isSeen = (key: string): ((value: unknown) => boolean) =>
    key === now.key
      ? among([true, contentOfNames(seen.named), ...seen.heads.map(valueOfVersion)])
      : among((seen.named.get(fieldOfKey(now.key, key)) ?? []).map(valueOfVersion));
  const kept = keepsContent && isWholeRecord(now) ? deletedHead(now) : undefined;
  if (isWholeRecord(now) && liveValues(now).some(({ key, value }) => !isSeen(key)(value))) {
    // An edit that the user has not seen keeps the record, so the delete is only a conflict.
    const context =
      now.state === "live" ? contextCovering(now, now.key, isDelete(now)) : CausalContext.empty;
    return [[{ key: now.key, value: kept ?? DELETED_FOREVER, context, ttlMs }]];
  }
  const removals = keys.flatMap((key) => {
    // The servers may have lost the rest of a broken record, and a device may send it again. The
    // context of a read would delete some of those fields unseen, and leave half a record.
    const contextOf = now.state === "broken" ? contextOfDots : contextCovering;
    return writeOf(key, undefined, contextOf(now, key, isSeen(key)));
  });
  const context = contextOfHead(now, keys[0]);
  const head: RecordWrite[] = kept
    ? [{ key: now.key, value: kept, context, ttlMs }]
    : writeOf(now.key, undefined, context);
  return splitRecord([...removals, ...head]);
}

/**
 * The delete of the head must reach as far as those of the fields. Say that the servers go back to
 * a backup before it arrives, in which the record has an older head. If the delete removed the
 * older fields but not that head, half a record would be left.
 *
 * The read of the head may not reach that far: if the device hides an expired delete there, its
 * context names only single versions. So this adds the clock at which a field was read.
 */
function contextOfHead(now: StoredRecord, field: string = now.key): CausalContext {
  const context = contextCovering(now, now.key);
  if (now.state === "broken") return context;
  return context.merge(CausalContext.of(now.reads.get(field)?.context.cut ?? VersionVector.empty));
}

/** Writes back all that the deletes have kept and the record lacks, and removes the deletes. */
export function planUndo(now: StoredRecord, nowMs: number): Requests {
  const live = liveValues(now);
  const kept = keptValues(now);
  const isMissing = ({ key, value }: DatedValue): boolean =>
    !live.some((each) => each.key === key && isSameData(each.value, value));
  const back = now.state === "live" ? kept.filter(isMissing) : [...live, ...kept];
  return withoutDeletes(now, planWriteBack(back, { nowMs }));
}

/**
 * Keeps a record as its user sees it with the conflict `$deleted`, and removes the deletes. Until
 * its rescue, it shows the deleted content with the surviving edits on top, so that is what is
 * written.
 */
export function planKeep(now: StoredRecord, nowMs: number): Requests {
  if (now.state === "live") return withoutDeletes(now, []);
  const live = liveValues(now);
  const isCovered = ({ key, wasShown }: KeptValue): boolean =>
    wasShown && live.some((each) => each.key === key);
  const back = [...live, ...keptValues(now).filter((each) => !isCovered(each))];
  return withoutDeletes(now, planWriteBack(back, { nowMs }));
}

/**
 * For a call that may mean "undo" or "keep it". If an edit has kept the record, it stays as it is
 * shown, and gets back only the values that its editor may have missed.
 *
 * @param isOwnEdit whether the user has saved a value just before their delete
 */
export function planRestore(
  now: StoredRecord,
  nowMs: number,
  isOwnEdit: (kept: DatedValue) => boolean,
): Requests {
  if (!isKeptByEdit(now)) return planUndo(now, nowMs);
  const live = liveValues(now);
  const mayBeMissed = (kept: KeptValue): boolean => {
    const survivors = live.filter(({ key }) => key === kept.key);
    if (survivors.some(({ value }) => isSameData(value, kept.value))) return false;
    // No write is older than what it has replaced.
    const isLater = survivors.length > 0 && survivors.every(({ atMs }) => atMs < kept.atMs);
    return isLater || !kept.wasShown || isOwnEdit(kept);
  };
  return withoutDeletes(now, planWriteBack(keptValues(now).filter(mayBeMissed), { nowMs }));
}

/**
 * Whether the record still has the deleted versions, or a rescue's copies of them. It has not if
 * the rescue is still to come or may have missed a delete, or if Bob has inserted the same id.
 */
function isKeptByEdit(now: StoredRecord): boolean {
  if (now.state !== "live" || now.deletes.length > 1) return false;
  // An edit of a record that is one key has all fields, and needs no rescue.
  if (now.isOneKey === true) return true;
  const isFrom = (kept: DatedValue, { key, value, atMs }: DatedValue): boolean =>
    key === kept.key &&
    isSameData(value, kept.value) &&
    (atMs === kept.atMs || Math.abs(kept.atMs - MARGIN_MS - atMs) < MARGIN_MS / 2);
  const live = liveValues(now);
  return keptValues(now).some((kept) => live.some((each) => isFrom(kept, each)));
}

/** The deletes go last, because they have the values if a request before that fails. */
function withoutDeletes(now: StoredRecord, requests: Requests): Requests {
  const context = contextCovering(now, now.key, isDelete(now));
  const removal = writeOf(now.key, undefined, context);
  const last = requests.at(-1) ?? [];
  const earlier = requests.slice(0, -1);
  const head = last.find(({ key }) => key === now.key);
  if (head === undefined) return [...earlier, [...last, ...removal]];
  // A head with content must not replace the deletes. It would get their time, and hide an
  // edit that Bob made before them.
  if (head.value !== true) return [...requests, removal];
  return [...earlier, [...last.filter((each) => each !== head), { ...head, context }]];
}

function isDelete({ deletes }: StoredRecord): (value: unknown) => boolean {
  return among(deletes.map(valueOfVersion));
}
