/**
 * Which records a query selects, and in which order. There are no indexes: for
 * `{ where: (todo) => !todo.done, limit: 20 }`, records are decoded in the order of their keys
 * until 20 have matched. With `orderBy`, all are read first.
 */
import { type Fields, own } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { checkCount } from "@vclock/sdk/internal";
import { checkOptions } from "../check-options.js";
import type { RecordQuery } from "./api.js";
import { type AnyRecord, decode } from "./model/decode.js";
import type { EditBase } from "./model/edit-base.js";
import { rescueAfterRead } from "./write/rescue.js";
import { checkId, compareIds, readRecordsWith, type Stored } from "./model/stored.js";
import { type Table, warn, warnOfPath } from "./model/table.js";

export interface Query extends RecordQuery<Fields> {
  readonly includeInvalid?: boolean | undefined;
}

/** @throws {InvalidOptionError | InvalidKeyError} */
export function checkQuery(table: Table, query: Query): void {
  const known = [
    "id",
    "where",
    "after",
    "limit",
    "reverse",
    "orderBy",
    "deleted",
    "includeInvalid",
    "stopsAt",
    "neverWrites",
  ];
  checkOptions(query, ...known);
  const { limit, id, after, orderBy, where, stopsAt, neverWrites = false } = query;
  if (typeof neverWrites !== "boolean")
    throw new InvalidOptionError("neverWrites must be true or false");
  if (stopsAt !== undefined && typeof stopsAt !== "function")
    throw new InvalidOptionError("stopsAt must be a function that gets the id of a record");
  if (where !== undefined && where !== null && typeof where !== "function")
    throw new InvalidOptionError("where must be a function, such as (todo) => !todo.done");
  if (limit !== undefined) checkCount(limit, "limit");
  for (const each of [id, after]) if (each !== undefined) checkId(each);
  if (orderBy === undefined) return;
  if (typeof orderBy !== "string" && typeof orderBy !== "function")
    throw new InvalidOptionError("orderBy must be the name of a field, or a function");
  if (typeof orderBy === "string")
    warnOfPath(table, "orderBy", orderBy, "Pass a function that returns the nested value.");
  const hint = "To get more records, raise the limit.";
  if (after !== undefined)
    throw new InvalidOptionError("after does not work with orderBy", { hint });
}

/** The next records that a query has to look at, in the order of their keys. */
export function readPage(
  { store, prefix, defaults }: Table,
  { id, reverse, limit, where, deleted }: Query,
  after: string | undefined,
): ReturnType<typeof readRecordsWith> {
  // A filter may need any number of records to reach its limit.
  const span = { id, reverse, after, limit: where === undefined && !deleted ? limit : undefined };
  return readRecordsWith(store, prefix, span, [...defaults.keys()]);
}

/** The record, if the query selects it. */
export async function select(
  table: Table,
  { where, deleted, includeInvalid, neverWrites = table.neverWrites }: Query,
  stored: Stored,
  readAt: number,
  earlier?: EditBase,
): Promise<AnyRecord | undefined> {
  if (!neverWrites) rescueAfterRead(table, stored);
  const decoded = await decode(table, stored, { readAt, earlier, deleted });
  if (decoded === undefined) return undefined;
  const { record, invalid } = decoded;
  if (invalid === undefined || includeInvalid)
    return matches(table, where, record) ? record : undefined;
  queueMicrotask(() => table.onInvalid(invalid));
  return undefined;
}

/** As in `Array.filter`, any falsy result leaves a record out, such as that of an absent field. */
function matches(table: Table, where: Query["where"], record: AnyRecord): boolean {
  const result: unknown = where ? where(record) : true;
  if (result instanceof Promise) warn(table, "where is asynchronous, so it selects every record.");
  return Boolean(result);
}

/** What a query with `orderBy` has to read. */
export function unordered(query: Query): Query {
  return { ...query, orderBy: undefined, reverse: undefined, limit: undefined };
}

export function ordered(
  records: readonly AnyRecord[],
  { orderBy, reverse, limit }: Query,
): AnyRecord[] {
  const rankOf =
    typeof orderBy === "function" ? orderBy : (each: AnyRecord) => own(each, orderBy as string);
  const sign = reverse ? -1 : 1;
  return records
    .map((record) => ({ record, rank: rankOf(record) }))
    .sort((a, b) => compare(a.rank, b.rank, sign) || sign * compareIds(a.record.id, b.record.id))
    .slice(0, limit)
    .map(({ record }) => record);
}

/** Strings are in the order of their code units, as fractional indexes need. */
function compare(a: unknown, b: unknown, sign: number): number {
  if (isMissing(a) || isMissing(b)) return Number(isMissing(a)) - Number(isMissing(b));
  if (Array.isArray(a) && Array.isArray(b)) {
    for (const at of a.keys()) {
      const order = at < b.length ? compare(a[at], b[at], sign) : 0;
      if (order !== 0) return order;
    }
    return sign * (a.length - b.length);
  }
  // Values of different types need some order too, or the sort would be inconsistent.
  const [x, y] = typeof a === typeof b ? [a as string, b as string] : [typeof a, typeof b];
  return sign * (Number(x > y) - Number(x < y));
}

function isMissing(value: unknown): boolean {
  return value === undefined || value === null || Number.isNaN(value);
}
