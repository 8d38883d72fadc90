/**
 * Makes equal lists of node ids one array.
 *
 * The nodes of a cluster change rarely, while version vectors over them are made and read all the
 * time. Two vectors that share their array of ids are compared and merged by counters alone,
 * several times faster, and a decoder that reads a known list makes no strings. Only time and
 * memory show it: lists never change, and a known list is compared id by id before it is used.
 *
 * The table has a fixed size, and each place holds the latest list: at most 16 lists of at most
 * 1,024 ids stay in memory. A peer that sends ever new lists only takes this speed away.
 */
import type { NodeId } from "./node-id.js";

/** A power of two. */
const PLACES = 16;
/** Longer lists are not kept. */
const IDS_MAX = 1_024;

const places: (readonly NodeId[] | undefined)[] = [];

/** A known array with the same ids; without one, the given array, which is then known. O(n). */
export function sharedIds(ids: readonly NodeId[]): readonly NodeId[] {
  const first = ids[0];
  if (first === undefined || ids.length > IDS_MAX) return ids;
  const place = placeOf(ids.length, first);
  const known = places[place];
  if (known !== undefined && known.length === ids.length && commonIds(known, ids) === ids.length) {
    return known;
  }
  places[place] = ids;
  return ids;
}

/**
 * A known list of this length that starts with this id: likely the one that a decoder reads.
 * O(length of the id).
 */
export function likelyIds(count: number, first: NodeId): readonly NodeId[] | undefined {
  const known = places[placeOf(count, first)];
  return known !== undefined && known.length === count && known[0] === first ? known : undefined;
}

/** How many ids two lists have in common from the first on. O(n). */
export function commonIds(a: readonly NodeId[], b: readonly NodeId[]): number {
  const length = Math.min(a.length, b.length);
  if (a === b) return length;
  let i = 0;
  while (i < length && a[i] === b[i]) i++;
  return i;
}

function placeOf(count: number, first: NodeId): number {
  let hash = count;
  for (let i = 0; i < first.length; i++) hash = (Math.imul(hash, 31) + first.charCodeAt(i)) | 0;
  return (hash ^ (hash >>> 8)) & (PLACES - 1);
}
