/**
 * The layout of the store. The first byte of a key names its table, and the rest orders it.
 *
 * | table | key | value |
 * | --- | --- | --- |
 * | `containers` | user's key, UTF-8 | the key's live versions |
 * | `versions` | dot | user's key: the index of live versions |
 * | `deletes` | dot | user's key: the index of remembered deletes |
 * | `expiries` | node id, time, counter | user's key: the index of values that expire |
 * | `stage` | user's key | a container in the staging area |
 * | `stageDeletes` | dot | user's key |
 * | `meta` | a name | one record |
 * | `prefixHeads` | id of a prefix index | its head |
 * | `prefixVersions` | that id, a space, dot | a row of its versions |
 * | `prefixDeletes` | that id, a space, dot | a delete that it keeps |
 *
 * A dot is its node id in UTF-8, a zero byte, and its counter in eight bytes, so that a node's dots
 * lie together in order.
 */
import type { Dot, NodeId } from "@vclock/clock";
import { fromUtf8, utf8, utf8After } from "../../bytes/utf8.js";
import { compareBytes } from "../../bytes/compare-bytes.js";
import { StoreDamagedError } from "../../errors.js";
import type { Range } from "../../store.js";
import { sharedBytes } from "../../bytes/shared-bytes.js";

export const Table = {
  containers: 0x63,
  deletes: 0x64,
  expiries: 0x65,
  meta: 0x6d,
  stage: 0x73,
  stageDeletes: 0x74,
  versions: 0x76,
  prefixHeads: 0x77,
  prefixVersions: 0x78,
  prefixDeletes: 0x79,
} as const;
export type Table = (typeof Table)[keyof typeof Table];

/**
 * The names of two records: a staging area is being installed; a bootstrap transfer is not whole
 * yet.
 */
export const INSTALL_MARK = "applying";
export const BOOTSTRAP_MARK = "filling";

const COUNTER_BYTES = 8;
const TWO_TO_32 = 2 ** 32;

/** The store's key for a user's key, in a table ordered by user's keys, or for a named record. */
export function textKey(table: Table, text: string): Uint8Array {
  const key = utf8After(text, 1);
  key[0] = table;
  return key;
}

/** The user's key in a store's key. */
export function textOfKey(storeKey: Uint8Array): string {
  return fromUtf8(storeKey.subarray(1));
}

/** The store's key for a dot, in a table ordered by dots. */
export function dotKey(table: Table, dot: Dot): Uint8Array {
  return nodeKey(table, dot.node, dot.counter);
}

/** The counter of the dot in a store's key. */
export function counterOfDotKey(storeKey: Uint8Array): number {
  const at = storeKey.length - COUNTER_BYTES;
  if (at < 2) throw new StoreDamagedError("an index entry in the store is too short");
  // A `DataView` would move the bytes of a short key out of the heap, which is slow.
  let counter = 0;
  for (let next = at; next < storeKey.length; next++)
    counter = counter * 256 + (storeKey[next] as number);
  return counter;
}

/** The node id of the dot in a store's key. */
export function nodeOfDotKey(storeKey: Uint8Array): NodeId {
  return fromUtf8(storeKey.subarray(1, storeKey.length - COUNTER_BYTES - 1)) as NodeId;
}

/** One node's dots with `after < counter <= until`. */
export function dotRange(table: Table, node: NodeId, after: number, until: number): Range {
  return { from: nodeKey(table, node, after + 1), to: nodeKey(table, node, until + 1) };
}

/**
 * The store's key for a value that expires: like that of a dot, with the time before the counter.
 */
export function expiryKey({ node, counter }: Dot, atMs: number): Uint8Array {
  const time = nodeKey(Table.expiries, node, atMs);
  const key = new Uint8Array(time.length + COUNTER_BYTES);
  key.set(time);
  key.set(nodeKey(Table.expiries, node, counter).subarray(-COUNTER_BYTES), time.length);
  return key;
}

/**
 * The values of one node that expire up to a time, by time.
 * @param after the one after which to start
 */
export function expiryRange(
  node: NodeId,
  untilMs: number,
  after?: { dot: Dot; atMs: number },
): Range {
  const lastMs = Math.max(Math.ceil(untilMs), after?.atMs ?? 0);
  const all = dotRange(Table.expiries, node, -1, Math.min(lastMs, Number.MAX_SAFE_INTEGER - 1));
  if (after === undefined) return all;
  return { ...all, from: expiryKey({ node, counter: after.dot.counter + 1 }, after.atMs) };
}

/** What a store's key of {@link expiryKey} says. */
export function expiryOfKey(storeKey: Uint8Array): { node: NodeId; counter: number; atMs: number } {
  const time = storeKey.subarray(0, storeKey.length - COUNTER_BYTES);
  return {
    node: nodeOfDotKey(time),
    atMs: counterOfDotKey(time),
    counter: counterOfDotKey(storeKey),
  };
}

/** The keys from here on are those of prefix indexes. A store is complete without them. */
export const DERIVED_FROM: Uint8Array = Uint8Array.of(Table.prefixHeads);

export function headKey(id: number): Uint8Array {
  return textKey(Table.prefixHeads, String(id));
}

/** `undefined` for any other record of that table. */
export function idOfHeadKey(storeKey: Uint8Array): number | undefined {
  const id = Number(String.fromCharCode(...storeKey.subarray(1)));
  return Number.isSafeInteger(id) ? id : undefined;
}

/** The store's key for a row of a prefix index. */
export function rowKey(table: Table, id: number, { node, counter }: Dot): Uint8Array {
  return counterKey(table, utf8(`${id} ${node}`), counter);
}

/** What a store's key of {@link rowKey} says. */
export function rowOfKey(storeKey: Uint8Array): { id: number; dot: Dot } {
  const name = nodeOfDotKey(storeKey);
  const node = name.slice(name.indexOf(" ") + 1) as NodeId;
  return { id: Number.parseInt(name, 10), dot: { node, counter: counterOfDotKey(storeKey) } };
}

export function rowsOfIndex(table: Table, id: number): Range {
  return prefixRange(table, `${id} `, undefined);
}

/** All of a table. */
export function tableRange(table: Table): Range {
  return { from: Uint8Array.of(table), to: Uint8Array.of(table + 1) };
}

/** A table ordered by user's keys, after one of them. */
export function rangeAfter(table: Table, key: string | undefined): Range {
  const range = tableRange(table);
  return key === undefined ? range : { from: prefixed(table, utf8(key), 1), to: range.to };
}

/** The user's keys that start with `prefix`, after `after`. */
export function prefixRange(table: Table, prefix: string, after: string | undefined): Range {
  const from = textKey(table, prefix);
  const whole = rangeAfter(table, after);
  return { from: compareBytes(from, whole.from) < 0 ? whole.from : from, to: successor(from) };
}

/** Node ids in UTF-8: a few ids are part of all dots. */
const encodedIds = new Map<NodeId, Uint8Array>();
const ENCODED_IDS_MAX = 1_024;

function encodedId(node: NodeId): Uint8Array {
  let id = encodedIds.get(node);
  if (id !== undefined) return id;
  id = utf8(node);
  if (encodedIds.size >= ENCODED_IDS_MAX) encodedIds.clear();
  encodedIds.set(node, id);
  return id;
}

function nodeKey(table: Table, node: NodeId, counter: number): Uint8Array {
  return counterKey(table, encodedId(node), counter);
}

function counterKey(table: Table, id: Uint8Array, counter: number): Uint8Array {
  const { length } = id;
  const key = sharedBytes(1 + length + 1 + COUNTER_BYTES);
  key[0] = table;
  for (let i = 0; i < length; i++) key[1 + i] = id[i] as number;
  // Byte by byte: creating a DataView would cost more than everything else here.
  const high = Math.floor(counter / TWO_TO_32);
  const low = counter % TWO_TO_32;
  const at = 1 + length + 1;
  for (let i = 0; i < 4; i++) {
    key[at + i] = high >>> (24 - 8 * i);
    key[at + 4 + i] = low >>> (24 - 8 * i);
  }
  return key;
}

function prefixed(table: Table, bytes: Uint8Array, zeros: number): Uint8Array {
  const key = new Uint8Array(1 + bytes.length + zeros);
  key[0] = table;
  key.set(bytes, 1);
  return key;
}

/**
 * The smallest byte string above all that start with `bytes`. Their first byte names a table, and
 * is not 0xff.
 */
function successor(bytes: Uint8Array): Uint8Array {
  let length = bytes.length;
  while (bytes[length - 1] === 0xff) length--;
  const next = bytes.slice(0, length);
  next[length - 1] = (next[length - 1] as number) + 1;
  return next;
}
