/** Plans the writes of a delete and of its undo. @see SPEC.md C-3, C-5 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  type DatedValue,
  DELETED_FOREVER,
  deletedHead,
  keptValues,
  liveValues,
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
  withWriteBack,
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
  // A restore can bring back the rest of a broken record. The context of a read would cover some of
  // its fields, but not its head.
  const cover = now.state === "broken" ? contextOfDots : contextCovering;
  const removals = keys.flatMap((key) => writeOf(key, undefined, cover(now, key, isSeen(key))));
  // Beside an expired delete, the head's own context has only dots. A restore could then bring back
  // a head that survives, although its fields do not.
  const cut = CausalContext.of(
    now.reads.get(keys[0] ?? now.key)?.context.cut ?? VersionVector.empty,
  );
  const context =
    now.state === "broken"
      ? contextCovering(now, now.key)
      : contextCovering(now, now.key).merge(cut);
  const head: RecordWrite[] = kept
    ? [{ key: now.key, value: kept, context, ttlMs }]
    : writeOf(now.key, undefined, context);
  return splitRecord([...removals, ...head]);
}

/**
 * Removes the deletes of a record, and writes back what they have kept.
 * @param isUndo `false` if the user has seen the record outlive the delete, and keeps it as it is
 */
export function planUndo(now: StoredRecord, isUndo: boolean, isOneKey: boolean): Requests {
  const record = { ...now, isOneKey: now.isOneKey ?? isOneKey };
  const live = liveValues(now);
  const isMissing = ({ key, value }: DatedValue): boolean =>
    !live.some((each) => each.key === key && isSameData(each.value, value));
  const kept = keptValues(record, isUndo);
  const back =
    now.state === "live" ? kept.filter((each) => isUndo && isMissing(each)) : [...live, ...kept];
  const context = contextCovering(now, now.key, isDelete(now));
  const groups = withWriteBack(back, []).map((group) => Array.from(group));
  const last = groups.at(-1) ?? [];
  const at = last.findIndex(({ key }) => key === now.key);
  // The deletes go last, because they have the values. Content that replaced them would get their
  // time, and hide the edits before it.
  if (last[at]?.value === true) last[at] = { ...last[at], context };
  else if (at >= 0 || groups.length === 0) groups.push(writeOf(now.key, undefined, context));
  else last.push(...writeOf(now.key, undefined, context));
  return groups;
}

function isDelete({ deletes }: StoredRecord): (value: unknown) => boolean {
  return among(deletes.map(valueOfVersion));
}
