/**
 * How a record is stored in keys. Stored data has these forms, so they never change.
 *
 * | key                | value                                                             |
 * | ------------------ | ----------------------------------------------------------------- |
 * | `todos/{17}`       | the head: `true`, or all fields of a record that is one key       |
 * | `todos/{17}`       | after a delete: `{ $deleted: fields }`, with a TTL                |
 * | `todos/{17}/title` | one field                                                         |
 * | `todos/{17}/$…`    | a part of a field that merges. Earlier releases ignore it         |
 *
 * The braces keep the keys of a record in one part of a site.
 *
 * @see SPEC.md C-1
 */
import type { Dot } from "@vclock/clock";
import { hasPrefix } from "../base/key-prefix.js";
import { spaceKeyOf } from "../base/space-key.js";

/** The end of a head, and the start of a reserved name. */
const BEFORE_PART = "}/$";

/**
 * The time that a device gives a schema's default in an upsert. It is older than any edit, and
 * differs from the 0 of a value whose time is unknown. Servers date it back as far as they can.
 */
export const DEFAULT_WRITTEN_AT_MS = 1;

export type Fields = Readonly<Record<string, unknown>>;

/**
 * A decoded version, as the SDK returns it. One that waits on a device also has `pending`, and
 * `isWrittenBack` if it has an old time.
 */
export type RecordVersion = {
  readonly dot: Dot;
  readonly user?: string | undefined;
  readonly writtenAt?: Date | undefined;
} & (
  | { readonly type: "value"; readonly value: unknown }
  | { readonly type: "undecodable"; readonly raw: unknown; readonly reason: string }
);

/** A key with its live versions, in the order of their dots. */
export interface RecordKey {
  readonly key: string;
  readonly versions: readonly RecordVersion[];
}

/** Live versions, the latest first. */
type Versions = readonly RecordVersion[];

/** The versions of a record, by the names of its fields and parts in the keys. */
export type VersionsByField = ReadonlyMap<string, Versions>;

/** All keys of one record, from one moment. */
export interface AssembledRecord<Read extends RecordKey = RecordKey> {
  readonly id: string;
  /** The key of the head. */
  readonly key: string;
  readonly reads: ReadonlyMap<string, Read>;
  /**
   * - `live`: it has a head.
   * - `edited`: it was deleted, and a concurrent edit has survived.
   * - `broken`: it has keys, but neither a head nor deleted content.
   */
  readonly state: "absent" | "live" | "deleted" | "edited" | "broken";
  /** The versions of the head that are not deletes, and those that are. */
  readonly heads: Versions;
  readonly deletes: Versions;
  /** Whether the head holds all fields; `undefined` if the keys do not show the layout. */
  readonly isOneKey: boolean | undefined;
  readonly versions: VersionsByField;
}

export function isRecordId(id: unknown): boolean {
  return typeof id === "string" && id !== "" && !id.includes("}");
}

/** What the keys of all records of a collection start with. */
export function recordsPrefix(prefix: string): string {
  return `${prefix}{`;
}

export function headKey(prefix: string, id: string): string {
  return `${prefix}{${id}}`;
}

export function fieldKey(head: string, field: string): string {
  return `${head}/${field}`;
}

export function fieldOfKey(head: string, key: string): string {
  return key.slice(head.length + 1);
}

/** Sorts after all keys of a record, and before the next record: "0" follows "/". */
export function keyAfterRecord(prefix: string, id: string): string {
  return `${headKey(prefix, id)}0`;
}

/** Sorts after all records of a collection: "|" follows "{". */
export function keyAfterRecords(prefix: string): string {
  return `${prefix}|`;
}

/** The prefix of the collection; `undefined` unless the key has the form of a head. */
export function collectionOfHead(key: string): string | undefined {
  const start = idBraceOf(key);
  const isHead = start >= 0 && mayBeHead(key) && isRecordId(key.slice(start + 1, -1));
  return isHead ? key.slice(0, start) : undefined;
}

/** Where the id of a head opens. An id can have `{`, but no `}`. */
function idBraceOf(head: string): number {
  return head.indexOf("{", head.lastIndexOf("}", head.length - 2) + 1);
}

/**
 * Whether a key may be the head of a record. A tool that deletes keys one by one deletes these
 * last, because a device takes a field without its head for an edit that has survived a delete
 * (C-6).
 */
export function mayBeHead(key: string): boolean {
  return key.endsWith("}");
}

/**
 * The head of the record that a key belongs to, for a tool that does not know the collections.
 * `undefined` if the key does not look like one of a record.
 */
export function headOfKey(key: string): string | undefined {
  // The name of a part can have any characters.
  const end = 1 + (isPartKey(key) ? key.indexOf(BEFORE_PART) : key.lastIndexOf("}"));
  const isRecord = end > 0 && (end === key.length || key[end] === "/");
  return isRecord && end >= (spaceKeyOf(key)?.area.length ?? 0) ? key.slice(0, end) : undefined;
}

/** Whether a key looks like a part of a field that merges (C-7). */
export function isPartKey(key: string): boolean {
  return key.includes(BEFORE_PART);
}

/** Whether a name is the library's own, and not that of a field. */
export function isReserved(name: string): boolean {
  return name.startsWith("$");
}

/** `undefined` for a key that is not part of a record. */
export function recordIdOf(prefix: string, key: string): string | undefined {
  if (!hasPrefix(key, prefix)) return undefined;
  return /^\{([^}]+)\}(?:\/|$)/.exec(key.slice(prefix.length))?.[1];
}

/** Combines the reads of a record's keys. */
export function assembleRecord<Read extends RecordKey>(
  prefix: string,
  id: string,
  all: readonly Read[],
): AssembledRecord<Read> {
  const key = headKey(prefix, id);
  // A field's key is longer than the head's, and lengths compare much faster than keys.
  const headRead = all.find((read) => read.key.length === key.length && read.key === key);
  const ofHead = latestFirst(headRead?.versions ?? []);
  const deletes = ofHead.filter((each) => deletedContent(each) !== undefined);
  // A delete that keeps nothing cannot stand in for the head.
  const restorable = deletes.filter((each) => !(valueOfVersion(each) as Fields)["$isForever"]);
  const isHead = (each: RecordVersion): boolean =>
    each.type === "value" && (each.value === true || isFields(each.value));
  const heads = ofHead.filter((each) => isHead(each) && !deletes.includes(each));
  const fieldReads = all.filter((read) => read !== headRead);

  const versions = versionsInHead(heads, restorable);
  for (const read of fieldReads) {
    const field = fieldOfKey(key, read.key);
    // Concurrent changes can leave a record with both layouts.
    const inHead = heads.length > 0 ? versions.get(field) : undefined;
    const values = inHead?.filter((each) => valueOfVersion(each) !== undefined);
    const inKey = latestFirst(read.versions);
    versions.set(field, values?.length ? byTime([...inKey, ...values]) : inKey);
  }

  const hasContent = fieldReads.length > 0 || ofHead.length > deletes.length;
  let state: AssembledRecord["state"] = hasContent ? "broken" : "absent";
  if (restorable.length > 0) state = fieldReads.length > 0 ? "edited" : "deleted";
  if (heads.length > 0) state = "live";
  const isOneKey = fieldReads.length > 0 ? false : heads[0] && valueOfVersion(heads[0]) !== true;
  let reads: Map<string, Read> | undefined;
  return {
    id,
    key,
    state,
    heads,
    deletes,
    isOneKey,
    versions,
    // Only a change needs this map, and hashing the long keys would take a sixth of a query's time.
    get reads() {
      return (reads ??= new Map(all.map((read) => [read.key, read])));
    },
  };
}

/** The latest value of each field. */
export function contentOfRecord({ versions }: AssembledRecord): Fields {
  const shown = [...versions].map(([field, [latest]]) => [field, valueOfVersion(latest)] as const);
  return Object.fromEntries(shown.filter(([, value]) => value !== undefined));
}

/** The same for a reader that knows only the key of the head, and needs no id. */
export function assembleRecordAt(head: string, all: readonly RecordKey[]): AssembledRecord {
  const start = idBraceOf(head);
  return assembleRecord(head.slice(0, start), head.slice(start + 1, -1), all);
}

/**
 * The fields that the head holds: those of a record that is one key, or else of its last delete.
 */
function versionsInHead(heads: Versions, [deleted]: Versions): Map<string, Versions> {
  const holders =
    heads.length === 0 && deleted !== undefined
      ? [withValue(deleted, deletedContent(deleted))]
      : heads.filter((head) => valueOfVersion(head) !== true);
  if (holders.length === 0) return new Map();
  const fields = new Set(
    holders.flatMap((holder) => Object.keys(valueOfVersion(holder) as Fields)),
  );
  const versionsOf = (field: string): Versions =>
    holders.map((holder) => withValue(holder, (valueOfVersion(holder) as Fields)[field]));
  return new Map([...fields].map((field) => [field, versionsOf(field)]));
}

export function isWholeRecord({ state }: AssembledRecord): boolean {
  return state === "live" || state === "edited";
}

export function valueOfVersion(version: RecordVersion | undefined): unknown {
  return version?.type === "value" ? version.value : version?.raw;
}

export function isFields(value: unknown): value is Fields {
  return Object.prototype.toString.call(value) === "[object Object]";
}

function deletedContent(version: RecordVersion): Fields | undefined {
  const value = valueOfVersion(version);
  return isFields(value) && isFields(value["$deleted"]) ? value["$deleted"] : undefined;
}

export function withValue(version: RecordVersion, value: unknown): RecordVersion {
  return { ...version, type: "value", value };
}

/**
 * As with the resolver `latest`, the last dot wins among equal times. A pending edit comes
 * first, so that users see their own edits even if their clock is behind.
 */
export function latestFirst(versions: Versions): Versions {
  return versions.length < 2 ? versions : byTime([...versions].reverse());
}

/** The same for versions that are not in the order of their dots. Equal times keep their order. */
export function byTime(versions: Versions): Versions {
  const timeOf = (each: RecordVersion): number =>
    "pending" in each && !("isWrittenBack" in each)
      ? Number.MAX_SAFE_INTEGER
      : (each.writtenAt?.getTime() ?? -1);
  return [...versions].sort((a, b) => timeOf(b) - timeOf(a));
}
