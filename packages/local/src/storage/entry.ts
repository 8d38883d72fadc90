/**
 * The entries of a storage: msgpack, with the fields of `device/state.ts`. A change of those fields
 * needs a new format.
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { packValue, unpackValue } from "@vclock/protocol";
import { omitUndefined } from "@vclock/sdk/internal";
import type { Meta, Patch, Row } from "../device/state.js";

const FORMAT = 1;

export interface Entry extends Patch {
  /**
   * The position of the storage's first entry. It is random, so a storage that was evicted and
   * recreated has a different one.
   */
  readonly origin: number;
  readonly position: number;
  /** All rows that this entry does not change, if it replaces the earlier entries. */
  readonly others: ReadonlyMap<string, Row> | undefined;
}

/** @param _before the meta that is stored before the entry */
export function encodeEntry(entry: Entry, _before: Meta): Uint8Array {
  const meta = { ...entry.meta, clock: entry.meta.clock.toBytes() };
  const list = (rows: ReadonlyMap<string, Row>): unknown[] =>
    Array.from(rows, ([key, row]) => [key, withContexts(row, (context) => context.toBytes())]);
  const rows = { rows: list(entry.rows), others: entry.others && list(entry.others) };
  return packValue(omitUndefined({ format: FORMAT, ...entry, meta, ...rows }));
}

/** @throws if the bytes are damaged, or of a later release */
export function decodeEntry(bytes: Uint8Array, _before: Meta): Entry {
  const entry = unpackValue(bytes) as Entry & { readonly format: unknown };
  if (entry.format !== FORMAT)
    throw new Error(`its data has format ${String(entry.format)}, which needs a later release`);
  const clock = VersionVector.fromBytes(entry.meta.clock as never);
  const read = (context: unknown): CausalContext => CausalContext.fromBytes(context as Uint8Array);
  const map = (rows: Iterable<[string, Row]>): Map<string, Row> =>
    new Map(Array.from(rows, ([key, row]) => [key, withContexts(row, read)]));
  const meta: Meta = { ...entry.meta, clock };
  return { ...entry, meta, rows: map(entry.rows), others: entry.others && map(entry.others) };
}

function withContexts(row: Row, convert: (context: CausalContext) => unknown): Row {
  const each = <C extends Row["changes"][number]>(change: C): C => ({
    ...change,
    context: convert(change.context),
  });
  return { ...row, changes: row.changes.map(each), rejected: row.rejected.map(each) };
}
