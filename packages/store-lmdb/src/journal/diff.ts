/**
 * Describes a value by an earlier one, its base. It is made for counters: an increment removes a
 * few names from a part and adds others, and what stays keeps its order. So the search in the base
 * only moves forward.
 *
 * For any two values, the pieces joined are the target. Only their size depends on how alike the
 * values are.
 */

/** New bytes, or the start and the end of a run of the base. */
export type Piece = Uint8Array | readonly [start: number, end: number];

/** A match is found by searching the base for this many bytes of the target. */
const PROBE_BYTES = 24;
/** A search reads this many bytes of the base for each byte of the target that has no match yet. */
const REACH = 32;
/** After so many searches, the rest of the target is one piece. */
const SEARCHES_MAX = 128;

export function diff(base: Buffer, target: Uint8Array): Piece[] {
  const pieces: Piece[] = [];
  let done = 0;
  let baseDone = 0;
  let at = 0;
  for (let left = SEARCHES_MAX; left > 0 && at + PROBE_BYTES <= target.length; left--) {
    const probeEnd = at + PROBE_BYTES;
    const near = base.subarray(baseDone, baseDone + REACH * (probeEnd - done));
    const found = near.indexOf(target.subarray(at, probeEnd));
    if (found < 0) {
      // The steps double, so that new bytes take few searches. A match then extends backwards.
      at += Math.max(PROBE_BYTES, at - done);
      continue;
    }
    let start = baseDone + found;
    const end = start + sharedLength(base, start, target, at);
    while (at > done && start > 0 && base[start - 1] === target[at - 1]) {
      at--;
      start--;
    }
    if (at > done) pieces.push(target.subarray(done, at));
    pieces.push([start, end]);
    at += end - start;
    done = at;
    baseDone = end;
  }
  if (done < target.length) pieces.push(target.subarray(done));
  return pieces;
}

/**
 * How many bytes are equal from these places on. A binary search, because Node compares many times
 * as fast as a loop.
 */
function sharedLength(base: Buffer, start: number, target: Uint8Array, at: number): number {
  let equal = 0;
  let most = Math.min(base.length - start, target.length - at);
  while (equal < most) {
    const end = Math.ceil((equal + most) / 2);
    if (base.compare(target, at + equal, at + end, start + equal, start + end) === 0) equal = end;
    else most = end - 1;
  }
  return equal;
}
