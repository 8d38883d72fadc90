/**
 * Which pairs share a pack: the keys of one record, and the index entries of 16 consecutive dots
 * that name such keys. A key alone decides its group, so finding its pack takes one look-up.
 *
 * The group of a key is part of format 7, and never changes.
 */
import type { Range } from "@vclock/replica";
import { RECEIPTS, Table } from "@vclock/replica/internal";

import { copied } from "../copied.js";
import { KEY_BYTES_MAX } from "../environment.js";
import { BYTES_MAX } from "./pack.js";

/** The bits in which the last bytes of a group of index entries agree. */
const INDEX_GROUP_BITS = 0xf0;
const COUNTER_BYTES = 8;

const SLASH = 0x2f;
const OPENING_BRACE = 0x7b;
const CLOSING_BRACE = 0x7d;

const GROUPED_TABLES: readonly number[] = [Table.containers, Table.stage, Table.versions];

/**
 * The group of a key, as the lowest key that it can have. All of its keys start with these bytes,
 * except for the last.
 */
export function groupOf(key: Uint8Array): Uint8Array | undefined {
  if (!GROUPED_TABLES.includes(key[0] as number)) return undefined;
  if (key[0] === Table.versions) return indexGroupOf(key);
  const length = headLength(key);
  return length === undefined ? undefined : key.subarray(0, length);
}

/** Whether a pair goes into the pack of its group, if that has room. */
export function isPackable(key: Uint8Array, value: Uint8Array): boolean {
  if (value.length > BYTES_MAX || !GROUPED_TABLES.includes(key[0] as number)) return false;
  if (key[0] !== Table.versions) return isOfRecord(key, 1);
  return isOfRecord(value, 0) && dotLength(key) === key.length;
}

/** The groups below a key that can have keys from there on, ascending. */
export function groupsAround(key: Uint8Array): Uint8Array[] {
  const groups: Uint8Array[] = [];
  if (key[0] === Table.versions) {
    const group = indexGroupOf(key.subarray(0, dotLength(key) ?? 0));
    if (group !== undefined) groups.push(group);
  } else {
    for (let at = key.indexOf(CLOSING_BRACE); at >= 0; at = key.indexOf(CLOSING_BRACE, at + 1))
      groups.push(key.subarray(0, at + 1));
  }
  return groups.filter((group) => group.length <= KEY_BYTES_MAX && Buffer.compare(group, key) < 0);
}

/** False only if no key of the range has a group. */
export function mayHaveGroups({ from, to }: Range): boolean {
  return GROUPED_TABLES.some((table) => (from[0] ?? 0) <= table && table <= (to[0] ?? 0));
}

/**
 * The receipts of a site look like the heads of records, but each would be alone in its pack.
 *
 * @param start where the user's key begins
 */
function isOfRecord(bytes: Uint8Array, start: number): boolean {
  if (headLength(bytes) === undefined) return false;
  return RECEIPTS.some((byte, at) => byte !== bytes[start + at]);
}

/** The length of a key that is a dot: a node id, a zero byte and a counter. */
function dotLength(key: Uint8Array): number | undefined {
  const zeroAt = key.indexOf(0);
  const length = zeroAt + 1 + COUNTER_BYTES;
  return zeroAt > 0 && length <= key.length ? length : undefined;
}

function indexGroupOf(key: Uint8Array): Uint8Array | undefined {
  if (dotLength(key) !== key.length) return undefined;
  const group = copied(key, 0, key.length);
  group[key.length - 1] = (key.at(-1) as number) & INDEX_GROUP_BITS;
  return group;
}

/** The length of `todos/{17}` in that key, and in `todos/{17}/title`. @see SPEC.md C-1 */
function headLength(key: Uint8Array): number | undefined {
  const end = key.lastIndexOf(CLOSING_BRACE) + 1;
  if (end === 0 || key.length - end >= BYTES_MAX) return undefined;
  const isHead = key[key.lastIndexOf(OPENING_BRACE, end) - 1] === SLASH;
  return isHead && (end === key.length || key[end] === SLASH) ? end : undefined;
}
