/** Plans the rescue of a record whose edit has survived a delete. @see SPEC.md C-6 */
import { type DatedValue, keptValues, liveValues } from "../deletes.js";
import {
  fieldKey,
  isReserved,
  isWholeRecord,
  type RecordVersion,
  valueOfVersion,
} from "../layout.js";
import {
  contentOfNames,
  type Requests,
  type Seen,
  type StoredRecord,
  withWriteBack,
} from "./writes.js";

/**
 * Writes back a record that has lost its head while an edit survives (C-6).
 * @param earlier the record before the change that has just been stored
 */
export function planRescue(now: StoredRecord, earlier: StoredRecord, nowMs: number): Requests {
  const { state } = now;
  if (state !== "edited" && !(state === "broken" && isWholeRecord(earlier))) return [];
  return withWriteBack(wholeOf(now, { named: earlier.versions, heads: earlier.heads }, nowMs), []);
}

/** All values of a record that has no head: from its deletes, or else those that were seen. */
export function wholeOf(now: StoredRecord, seen: Seen, nowMs: number): DatedValue[] {
  const live = liveValues(now);
  const hasParts = [...seen.named.keys()].some(isReserved);
  const isOneKey = !hasParts && seen.heads.some((each) => valueOfVersion(each) !== true);
  if (now.state === "deleted" || now.state === "edited")
    return [...live, ...keptValues({ ...now, isOneKey }, false)];
  const dated = (key: string, version: RecordVersion | undefined, value: unknown): DatedValue => ({
    key,
    value,
    atMs: version?.writtenAt?.getTime() ?? (version && "pending" in version ? nowMs : 0),
  });
  const fields = [...seen.named].flatMap(([name, versions]) => {
    const key = fieldKey(now.key, name);
    if (now.reads.has(key) || isOneKey) return [];
    return versions.map((each) => dated(key, each, valueOfVersion(each)));
  });
  const [head, ...others] = seen.heads;
  const heads = [
    dated(now.key, head, isOneKey ? contentOfNames(seen.named) : true),
    ...(isOneKey ? others : []).map((each) => dated(now.key, each, valueOfVersion(each))),
  ];
  return [...live, ...fields.filter(({ value }) => value !== undefined), ...heads];
}
