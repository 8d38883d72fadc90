/**
 * What a delete keeps of a record, and which of it an undo or a rescue writes back. Stored data has
 * these forms, so they never change.
 *
 * A delete replaces the head by `{ $deleted: fields }`, with the values that were shown. Format 2
 * adds `$values`, with all versions and their times. Earlier releases ignore that.
 *
 * @see SPEC.md C-3, C-5
 */
import { isSameData } from "./field-values.js";
import {
  type AssembledRecord,
  contentOfRecord,
  fieldKey,
  fieldOfKey,
  type Fields,
  isFields,
  mayBeHead,
  type RecordVersion,
  valueOfVersion,
} from "./layout.js";

const FORMAT = 2;
/**
 * Servers date a write by its age, so its time is only as exact as the writer's clock and link
 * (D-13). A value that is written back is dated this much earlier, so that it hides no later edit.
 */
export const MARGIN_MS = 5_000;

/** One version in `$values`. */
interface KeptEntry {
  /** Absent for the head of a record that is one key. */
  readonly field?: string;
  readonly atMs: number;
  /** Absent if it is the one in `$deleted`. */
  readonly value?: unknown;
  /** Whether it had not left the device, so that no other user can have replaced it. */
  readonly isPending?: true;
}

/** A value of one key, with its time; 0 if that is unknown. */
export interface DatedValue<V = unknown> {
  readonly key: string;
  readonly value: V;
  readonly atMs: number;
}

export interface KeptValue extends DatedValue {
  /** Whether it was the value that all users saw in its field: not in conflict, and not pending. */
  readonly wasShown: boolean;
}

/** Marks the conflict between an edit and a delete that keeps nothing. */
export const DELETED_FOREVER: Fields = { $deleted: {}, $format: FORMAT, $isForever: true };

/** The value of the head after a delete that can be undone. */
export function deletedHead(record: AssembledRecord): Fields {
  const head = record.key;
  const content = contentOfRecord(record);
  const pending = [...record.reads.values()].flatMap(({ key, versions }) =>
    versions.filter((each) => "pending" in each).map((each) => dated(key, each)),
  );
  const entryOf = ({ key, value, atMs }: DatedValue): KeptEntry => {
    const field = key === head ? undefined : fieldOfKey(head, key);
    const isPending = pending.some((each) => each.key === key && each.value === value);
    return {
      atMs,
      ...(field !== undefined && { field }),
      ...(!isSameData(value, shownIn(content, field)) && { value }),
      ...(isPending && { isPending }),
    };
  };
  const kept = record.heads.length > 0 ? [] : keptValues(record);
  const values = [...distinct([...liveValues(record), ...kept], isSameData).values()].flat();
  const $values = values.filter(({ key, value }) => key !== head || value !== true).map(entryOf);
  return { $deleted: content, $format: FORMAT, $values };
}

/** The versions that a record's keys have, without its deletes. Those of a key are latest first. */
export function liveValues({ key: head, heads, reads, versions }: AssembledRecord): DatedValue[] {
  const ofFields = [...versions].flatMap(([field, siblings]) => {
    const key = fieldKey(head, field);
    const decodable = siblings.filter(({ type }) => type === "value");
    return reads.has(key) ? decodable.map((each) => dated(key, each)) : [];
  });
  return [...heads.map((each) => dated(head, each)), ...ofFields];
}

/** All values that the deletes of a record have kept, with a head. */
export function keptValues({ key, deletes, isOneKey }: AssembledRecord): KeptValue[] {
  return deletes.flatMap((each) => keptIn(key, each, isOneKey));
}

/**
 * Dates values for writing them back, and drops repeated ones. A request has each key only once, so
 * they come in rounds. The first has the latest value of each key, in case a later one is refused.
 */
export function inRounds<V>(
  values: readonly DatedValue<V>[],
  isEqual: (a: V, b: V) => boolean = isSameData,
): DatedValue<V>[][] {
  const rounds: DatedValue<V>[][] = [];
  const latestFirst = [...values].sort((a, b) => b.atMs - a.atMs);
  for (const siblings of distinct(latestFirst, isEqual).values()) {
    let laterMs = Infinity;
    for (const [round, { key, value, atMs }] of siblings.entries()) {
      laterMs = Math.max(0, Math.min(atMs, laterMs) - MARGIN_MS);
      (rounds[round] ??= []).push({ key, value, atMs: laterMs });
    }
  }
  return rounds;
}

/** Whether a key and its value are the head of a deleted record. */
export function isDeletedHead(key: string, value: unknown): boolean {
  return mayBeHead(key) && isFields(value) && isFields(value["$deleted"]);
}

/** @param isOneKey the layout to assume for a delete of format 1, which does not record it */
function keptIn(head: string, version: RecordVersion, isOneKey: boolean | undefined): KeptValue[] {
  const { $deleted, $values, $isForever } = valueOfVersion(version) as Fields & {
    $deleted: Fields;
  };
  if ($isForever === true) return [];
  const entries = Array.isArray($values) ? $values.filter(isEntry) : entriesOf($deleted, isOneKey);
  const kept = entries.flatMap((entry): KeptValue[] => {
    const { field, atMs, isPending = false } = entry;
    const key = field === undefined ? head : fieldKey(head, field);
    const value = "value" in entry ? entry.value : shownIn($deleted, field);
    const wasShown = !("value" in entry) && !isPending;
    return value === undefined ? [] : [{ key, value, atMs, wasShown }];
  });
  if (kept.some(({ key }) => key === head)) return kept;
  return [{ ...dated(head, version), value: true, wasShown: true }, ...kept];
}

function entriesOf(content: Fields, isOneKey: boolean | undefined): KeptEntry[] {
  return isOneKey ? [{ atMs: 0 }] : Object.keys(content).map((field) => ({ field, atMs: 0 }));
}

/** Another user may have stored anything. */
function isEntry(entry: unknown): entry is KeptEntry {
  if (!isFields(entry) || !Number.isSafeInteger(entry["atMs"])) return false;
  return typeof entry["field"] === "string" || isFields(entry["value"] ?? {});
}

function shownIn(content: Fields, field: string | undefined): unknown {
  if (field === undefined) return content;
  return Object.hasOwn(content, field) ? content[field] : undefined;
}

export function dated(key: string, version: RecordVersion): DatedValue {
  return { key, value: valueOfVersion(version), atMs: version.writtenAt?.getTime() ?? 0 };
}

/** Groups values by their keys, and keeps the first of equal ones. */
function distinct<V>(
  values: readonly DatedValue<V>[],
  isEqual: (a: V, b: V) => boolean,
): Map<string, DatedValue<V>[]> {
  const groups = new Map<string, DatedValue<V>[]>();
  for (const each of values) {
    const siblings = groups.get(each.key) ?? [];
    if (!siblings.some(({ value }) => isEqual(value, each.value))) siblings.push(each);
    groups.set(each.key, siblings);
  }
  return groups;
}
