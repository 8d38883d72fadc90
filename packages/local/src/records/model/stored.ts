/**
 * Reads the keys of records, from a local copy or from the servers. Keys come in pages, and a page
 * can end inside a record. That record is read again with the next page, or it could show Ann's new
 * start together with her old end.
 */
import { KEY_BYTES_MAX } from "@vclock/protocol";
import {
  type AssembledRecord,
  assembleRecord,
  fieldKey,
  hasPrefix,
  headKey,
  isRecordId,
  keyAfterRecord,
  recordIdOf,
  recordsPrefix,
  utf8Length,
} from "@vclock/protocol/internal";
import { InvalidKeyError, type ReadResult } from "@vclock/sdk";
import {
  compareKeys,
  type KeyVersions,
  type Lack,
  type Page,
  type Range,
} from "../../foundation/index.js";

const PAGE_KEYS = 1_000;
/** A guess, for the size of a page. */
const KEYS_PER_RECORD = 8;

export type Stored = AssembledRecord<ReadResult<unknown>> & {
  /** Set for a change, if the record may be absent or broken only on this device. */
  readonly lack?: Lack | undefined;
};
/** A record without the contexts of its keys. It can be shown, but no change can be planned. */
export type Readable = AssembledRecord<KeyVersions>;

/** A store, or a transaction. */
export interface Source<Read = ReadResult<unknown>> {
  page(range: Range, limit: number): Promise<Page<Read>>;
}

/** Which records to read. */
export interface Span {
  readonly id?: string | undefined;
  readonly after?: string | undefined;
  readonly reverse?: boolean | undefined;
  /** How many records are needed, if that is known. More or fewer may come. */
  readonly limit?: number | undefined;
}

interface RecordPage<Read extends KeyVersions> {
  readonly records: readonly AssembledRecord<Read>[];
  readonly isLast: boolean;
}

/** The next records of a span. All keys of one record are read from the same state. */
export async function readRecords<Read extends KeyVersions>(
  source: Source<Read>,
  prefix: string,
  span: Span,
): Promise<RecordPage<Read>> {
  const { id, after, reverse, limit = Infinity } = span;
  const keysMax = Math.min(KEYS_PER_RECORD * (limit + 1), PAGE_KEYS);
  const range = { prefix: id === undefined ? recordsPrefix(prefix) : headKey(prefix, id), reverse };
  let from = after === undefined ? after : (reverse ? headKey : endOfRecord)(prefix, after);
  const groups: { readonly id: string; readonly stem: string; readonly reads: Read[] }[] = [];
  do {
    const page = await source.page({ ...range, after: from }, keysMax);
    for (const read of page.reads) {
      if (read.versions.length === 0) continue;
      // The keys of a record follow each other.
      const last = groups.at(-1);
      const own = last && hasPrefix(read.key, last.stem) ? last.id : recordIdOf(prefix, read.key);
      if (own === undefined) continue;
      if (last?.id === own) last.reads.push(read);
      else groups.push({ id: own, stem: fieldKey(headKey(prefix, own), ""), reads: [read] });
    }
    from = page.after;
    // The record may not fit into a short page, and two pages are from different moments.
    if (from !== undefined && groups.length < 2 && keysMax < PAGE_KEYS)
      return readRecords(source, prefix, { id, after, reverse });
  } while (from !== undefined && groups.length < 2);
  const records = groups.map((group) => assembleRecord(prefix, group.id, group.reads));
  // The page may end in the middle of its last record, so the next one starts with that record.
  return { records: from === undefined ? records : records.slice(0, -1), isLast: !from };
}

/** Servers take no position that is longer than a key. A head of that length has no fields. */
function endOfRecord(prefix: string, id: string): string {
  const end = keyAfterRecord(prefix, id);
  return utf8Length(end) > KEY_BYTES_MAX ? headKey(prefix, id) : end;
}

export async function readRecord(source: Source, prefix: string, id: string): Promise<Stored> {
  const { records } = await readRecords(source, prefix, { id });
  return records[0] ?? assembleRecord(prefix, id, []);
}

/** The same, with the records of these ids even if they have no keys. */
export async function readRecordsWith<Read extends KeyVersions>(
  source: Source<Read>,
  prefix: string,
  span: Span,
  ids: readonly string[],
): Promise<RecordPage<Read>> {
  const page = await readRecords(source, prefix, span);
  const { records, isLast } = page;
  const compare = (a: string, b: string): number => compareIds(a, b) * (span.reverse ? -1 : 1);
  const isMissing = (id: string): boolean =>
    (span.id ?? id) === id &&
    (span.after === undefined || compare(id, span.after) > 0) &&
    (isLast || compare(id, (records.at(-1) as Readable).id) < 0) &&
    !records.some((each) => each.id === id);
  const missing = ids.filter(isMissing).map((id) => assembleRecord<Read>(prefix, id, []));
  if (missing.length === 0) return page;
  return { records: [...records, ...missing].sort((a, b) => compare(a.id, b.id)), isLast };
}

/** The order of the keys of two records. */
export function compareIds(a: string, b: string): number {
  // The closing brace matters only if one id is the start of the other.
  if (a.length === b.length) return compareKeys(a, b);
  return compareKeys(headKey("", a), headKey("", b));
}

/** @throws {InvalidKeyError} */
export function checkId(id: string): string {
  if (isRecordId(id)) return id;
  throw new InvalidKeyError(`An id must be a non-empty string without "}", not ${id}`);
}
