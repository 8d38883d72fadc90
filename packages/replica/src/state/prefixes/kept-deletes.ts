/**
 * The deletes that a prefix index keeps, one row for each. A delete that it does not keep, or no
 * more, raises its horizon. Otherwise a device would miss it without a gap, take the missing
 * version for a loss, and could bring it back.
 */
import type { Dot, VersionVector } from "@vclock/clock";
import { pack } from "@vclock/protocol";
import type { Store } from "../../store.js";
import type { Delete } from "../delete-changes.js";
import { counterOfDotKey, rowKey, Table } from "../layout/keyspace.js";
import { count, list, read, text } from "../layout/records.js";
import type { Write } from "../raw-writes.js";
import type { Head } from "./head.js";

export interface KeptDelete extends Delete {
  /** When it came, by the wall clock. */
  readonly atMs: number;
}

/** The next deletes of a dot's node, in order. @throws StoreError */
export function readDeletes(store: Store, head: Head, after: Dot, take: number): KeptDelete[] {
  const { node } = after;
  const keyOf = (counter: number): Uint8Array =>
    rowKey(Table.prefixDeletes, head.id, { node, counter });
  const range = { from: keyOf(after.counter + 1), to: keyOf(Number.MAX_SAFE_INTEGER) };
  const deletes: KeptDelete[] = [];
  for (const [storeKey, record] of store.range(range)) {
    deletes.push(decodeDelete(head, { node, counter: counterOfDotKey(storeKey) }, record));
    if (deletes.length >= take) break;
  }
  return deletes;
}

/** @throws StoreDamagedError */
export function decodeDelete({ prefix }: Head, dot: Dot, record: Uint8Array): KeptDelete {
  const [atMs, rest] = list(read(record));
  return { dot, key: prefix + text(rest), atMs: count(atMs) };
}

/** @returns what changes in the head */
export function addDeletes(
  head: Head,
  deletes: readonly Delete[],
  atMs: number,
  write: Write,
): Partial<Head> {
  for (const { dot, key } of deletes)
    write(rowKey(Table.prefixDeletes, head.id, dot), pack([atMs, key.slice(head.prefix.length)]));
  const oldestAtMs = head.deletes === 0 ? atMs : head.oldestAtMs;
  return { deletes: head.deletes + deletes.length, oldestAtMs };
}

/** @returns what changes in the head */
export function removeDeletes(head: Head, deletes: readonly Delete[], write: Write): Partial<Head> {
  for (const { dot } of deletes) write(rowKey(Table.prefixDeletes, head.id, dot), undefined);
  return { deletes: head.deletes - deletes.length, horizon: covering(head.horizon, deletes) };
}

/** The clock, raised so that it covers these deletes. */
export function covering(clock: VersionVector, deletes: readonly Delete[]): VersionVector {
  return deletes.reduceRight(
    (all, { dot }) => (all.covers(dot) ? all : all.with(dot.node, dot.counter)),
    clock,
  );
}
