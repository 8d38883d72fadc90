/**
 * A pack: the pairs of one group as one value in LMDB. It has the start of their keys once, and of
 * each value only what differs from the value before it, such as the text of a field without its
 * node id, user and time.
 *
 * | part   | bytes                                                                                 |
 * | ------ | ------------------------------------------------------------------------------------- |
 * | list   | the number of members, an item for each, and a CRC-32 of the list                     |
 * | bodies | for each member, the middle of its value, and a CRC-32 of its whole key and value     |
 * | list   | again, and its length in two bytes                                                    |
 *
 * An item has the length of the name, the name, and three lengths: what the value shares with the
 * one before it at the start, the same at the end, and the middle. A name is the key from the last
 * byte of the group on.
 *
 * A damaged value can be fetched from another server only if its key is known (SPEC.md R-12). That
 * is why the list is there twice.
 */
import { checksum } from "../checksum.js";
import { arrayOf, copied } from "../copied.js";
import { SEAL_BYTES, sealOf, storedSum, writeSum } from "../seal.js";

/** A further pair of the group stays on its own. This bounds the cost of a read, and of damage. */
export const MEMBERS_MAX = 32;

/** Of a name or a value: sizes take one byte, and a longer value would gain little. */
export const BYTES_MAX = 255;

const ITEM_BYTES = 4;
const LIST_LENGTH_BYTES = 2;

export interface Member {
  readonly key: Uint8Array;
  readonly value: Uint8Array;
  /** As it was when the pair was written. So a damaged value is still one after it was repacked. */
  readonly sum: number;
}

export function memberOf(key: Uint8Array, value: Uint8Array): Member {
  return { key, value, sum: sealOf(key, value) };
}

/** The value; `undefined` if it is damaged. */
export function soundValue({ key, value, sum }: Member): Uint8Array | undefined {
  return sealOf(key, value) === sum ? value : undefined;
}

/** @param members ascending, and all of them packable */
export function encodePack(group: Uint8Array, members: readonly Member[]): Uint8Array {
  const nameAt = group.length - 1;
  let listBytes = 1 + SEAL_BYTES;
  let bodyBytesMax = 0;
  for (const { key, value } of members) {
    listBytes += ITEM_BYTES + key.length - nameAt;
    bodyBytesMax += value.length + SEAL_BYTES;
  }
  const pack = arrayOf(2 * listBytes + bodyBytesMax + LIST_LENGTH_BYTES);
  let item = 0;
  let body = listBytes;
  let before: Uint8Array = NOTHING;
  pack[item++] = members.length;
  for (const { key, value, sum } of members) {
    const start = sharedStart(before, value);
    const end = sharedEnd(before, value, start);
    pack[item++] = key.length - nameAt;
    item = copy(key, nameAt, key.length, pack, item);
    pack[item++] = start;
    pack[item++] = end;
    pack[item++] = value.length - start - end;
    body = writeSum(pack, copy(value, start, value.length - end, pack, body), sum);
    before = value;
  }
  writeSum(pack, item, checksum(pack.subarray(0, item)));
  const lengthAt = copy(pack, 0, listBytes, pack, body);
  pack[lengthAt] = listBytes >> 8;
  pack[lengthAt + 1] = listBytes;
  return pack.subarray(0, lengthAt + LIST_LENGTH_BYTES);
}

/** Each value is built here from the one before it. */
const lastValue = new Uint8Array(BYTES_MAX);

/**
 * The members, ascending. `undefined` if both lists are damaged.
 *
 * @param only a key of the group. The other members are then left out, which takes less time
 */
export function decodePack(
  group: Uint8Array,
  pack: Uint8Array,
  only?: Uint8Array,
): Member[] | undefined {
  const list = listAt(pack, 0) ?? listAt(pack, secondListAt(pack));
  if (list === undefined) return undefined;
  const members: Member[] = [];
  let body = list.length;
  let length = 0;
  for (let item = 1; item < list.length - SEAL_BYTES;) {
    const name = { from: item + 1, to: item + 1 + (list[item] as number) };
    item = name.to;
    const start = list[item++] as number;
    const end = list[item++] as number;
    const middle = list[item++] as number;
    lastValue.copyWithin(start + middle, length - end, length);
    copy(pack, body, body + middle, lastValue, start);
    length = start + middle + end;
    body += middle + SEAL_BYTES;
    if (only !== undefined && !isNamed(only, group, list, name)) continue;
    const key = only ?? keyOf(group, list, name);
    members.push({
      key,
      value: copied(lastValue, 0, length),
      sum: storedSum(pack, body - SEAL_BYTES),
    });
  }
  return members;
}

/** Where a name is in the list. */
interface Name {
  readonly from: number;
  readonly to: number;
}

function keyOf(group: Uint8Array, list: Uint8Array, { from, to }: Name): Uint8Array {
  const key = arrayOf(group.length - 1 + to - from);
  key.set(group);
  copy(list, from, to, key, group.length - 1);
  return key;
}

function isNamed(
  key: Uint8Array,
  group: Uint8Array,
  list: Uint8Array,
  { from, to }: Name,
): boolean {
  const offset = group.length - 1 - from;
  let same = from;
  while (same < to && list[same] === key[offset + same]) same++;
  return same === to && key.length === offset + to;
}

/** Whether no byte of a pack is damaged. */
export function isSound(group: Uint8Array, pack: Uint8Array): boolean {
  const members = decodePack(group, pack);
  if (members?.every(soundValue) !== true) return false;
  return Buffer.compare(encodePack(group, members), pack) === 0;
}

const NOTHING = new Uint8Array(0);

/** The list that starts here, with its checksum; `undefined` if it is damaged. */
function listAt(pack: Uint8Array, start: number): Uint8Array | undefined {
  let end = start + 1;
  for (let left = pack[start] ?? 0; left > 0; left--) end += ITEM_BYTES + (pack[end] ?? 0);
  if (start < 0 || end + SEAL_BYTES > pack.length) return undefined;
  const isWhole = checksum(pack.subarray(start, end)) === storedSum(pack, end);
  return isWhole ? pack.subarray(start, end + SEAL_BYTES) : undefined;
}

function secondListAt(pack: Uint8Array): number {
  const end = pack.length - LIST_LENGTH_BYTES;
  return end - (256 * (pack[end] ?? 0) + (pack[end + 1] ?? 0));
}

function sharedStart(a: Uint8Array, b: Uint8Array): number {
  const most = Math.min(a.length, b.length);
  let shared = 0;
  while (shared < most && a[shared] === b[shared]) shared++;
  return shared;
}

/** @param start so many bytes are shared at the start already */
function sharedEnd(a: Uint8Array, b: Uint8Array, start: number): number {
  const most = Math.min(a.length, b.length - start);
  let shared = 0;
  while (shared < most && a[a.length - 1 - shared] === b[b.length - 1 - shared]) shared++;
  return shared;
}

/** For so few bytes, a loop is faster than a view. @returns the next place in the target */
function copy(
  source: Uint8Array,
  from: number,
  to: number,
  target: Uint8Array,
  at: number,
): number {
  let next = at;
  for (let each = from; each < to; each++) target[next++] = source[each] as number;
  return next;
}
