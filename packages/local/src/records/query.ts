/** The options of a query, and which records it selects. `order.ts` has their order. */
import { copyOf, type Fields, isFields } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { checkCount } from "@vclock/sdk/internal";
import { checkOptions } from "../check-options.js";
import type { RecordQuery } from "./api.js";
import type { Entry } from "./cache/entry.js";
import { type AnyRecord, decode, type Decoded } from "./model/decode.js";
import { EditBase } from "./model/edit-base.js";
import { rescueAfterRead } from "./write/rescue.js";
import { checkId, type Span, type Stored } from "./model/stored.js";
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
    "startAfter",
    "limit",
    "reverse",
    "orderBy",
    "locale",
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
  if (query.startAfter !== undefined) checkStart(query);
  if (query.locale !== undefined) checkLocale(query);
  if (orderBy === undefined) return;
  if (typeof orderBy !== "string" && typeof orderBy !== "function")
    throw new InvalidOptionError("orderBy must be the name of a field, or a function");
  if (typeof orderBy === "string")
    warnOfPath(table, "orderBy", orderBy, "Pass a function that returns the nested value.");
  const hint = "Pass the last record of the previous page as startAfter.";
  if (after !== undefined)
    throw new InvalidOptionError("after does not work with orderBy", { hint });
}

function checkStart({ startAfter, after, orderBy }: Query): void {
  if (after !== undefined) throw new InvalidOptionError("Pass either startAfter or after");
  // With only an id, the record would sort among those that lack the value, and the page be empty.
  const isRecord =
    isFields(startAfter) &&
    (orderBy === undefined || Object.keys(startAfter).length > 1 || EditBase.of(startAfter));
  if (!isRecord)
    throw new InvalidOptionError("startAfter must be the whole last record of the previous page");
  checkId(startAfter.id);
}

function checkLocale({ locale, orderBy }: Query): void {
  if (orderBy === undefined) throw new InvalidOptionError("locale works only with orderBy");
  try {
    if (typeof locale === "string") return void new Intl.Collator(locale);
  } catch {
    // It gets the same error as a value of another type.
  }
  throw new InvalidOptionError(`locale must be a language tag such as "fr", not ${String(locale)}`);
}

/** The records that a query has to look at. With `orderBy`, any of them may come first. */
export function spanOf(query: Query): Span {
  const { id, after, startAfter, reverse, limit, where, deleted, orderBy } = query;
  if (orderBy !== undefined) return { id };
  // A filter may need any number of records to reach its limit.
  const needed = where === undefined && !deleted ? limit : undefined;
  return { id, reverse, after: after ?? startAfter?.id, limit: needed };
}

/** Decodes one record without the cache. @returns the record, if the query selects it */
export async function select(
  table: Table,
  query: Query,
  stored: Stored,
  readAt: number,
  earlier?: EditBase,
): Promise<AnyRecord | undefined> {
  const decoded = await decode(table, stored, { readAt, earlier });
  return selected(table, query, { toRescue: stored }, decoded);
}

/** @returns the record, if the query selects it. That of a shared entry is not for the app */
export function selected(
  table: Table,
  { where, includeInvalid, neverWrites = table.neverWrites }: Query,
  { toRescue }: Pick<Entry, "toRescue">,
  decoded: Decoded | undefined,
): AnyRecord | undefined {
  if (toRescue !== undefined && !neverWrites) rescueAfterRead(table, toRescue);
  if (decoded === undefined) return undefined;
  const { record, invalid } = decoded;
  if (invalid === undefined || includeInvalid)
    return matches(table, where, record) ? record : undefined;
  queueMicrotask(() => table.onInvalid(copyOf(invalid)));
  return undefined;
}

/** As in `Array.filter`, any falsy result leaves a record out, such as that of an absent field. */
function matches(table: Table, where: Query["where"], record: AnyRecord): boolean {
  const result: unknown = where ? where(record) : true;
  if (result instanceof Promise) warn(table, "where is asynchronous, so it selects every record.");
  return Boolean(result);
}
