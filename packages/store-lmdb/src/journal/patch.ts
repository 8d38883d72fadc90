/**
 * A long counter in a record, as a patch of the value that its key had before. Each increment
 * changes a few of the hundreds of ids that a counter remembers.
 *
 * The first value of a key in a segment is always whole, so a segment can be read by itself. Only a
 * store of format 7 has patches.
 *
 * A patch is a series of pieces. Numbers are little-endian.
 *
 * | piece             | bytes                                 |
 * | ----------------- | ------------------------------------- |
 * | new bytes         | 0 (4), their length (4), the bytes    |
 * | a run of the base | its length (4), where it starts (4)   |
 */
import { holdsCounter } from "@vclock/replica/internal";

import { diff } from "./diff.js";

/** A shorter value costs less to write than to compare. */
const VALUE_BYTES_MIN = 2048;
/** Recovery copies a value for each of its patches. This bounds the time. */
const VALUE_BYTES_MAX = 128 * 1024;
/**
 * How much longer than the last whole value a patched one may be. This bounds the memory of patched
 * values by the size of their segment.
 */
const GROWTH_MAX = 1.25;

const PIECE_HEAD_BYTES = 8;

/** A value is put together here, because its runs can overlap their former places. */
const scratch = Buffer.alloc(GROWTH_MAX * VALUE_BYTES_MAX);

export function isPatchable(value: Uint8Array): boolean {
  const { length } = value;
  return length >= VALUE_BYTES_MIN && length <= VALUE_BYTES_MAX && holdsCounter(value);
}

/** The most bytes that patches may give a value of this length. */
export function patchedBytesMax(wholeBytes: number): number {
  return Math.floor(GROWTH_MAX * Math.min(wholeBytes, VALUE_BYTES_MAX));
}

/** `undefined` if the patch would not be shorter than the value. */
export function patchOf(base: Buffer, value: Uint8Array): Uint8Array | undefined {
  const pieces = diff(base, value);
  let bytes = PIECE_HEAD_BYTES * pieces.length;
  for (const piece of pieces) if (piece instanceof Uint8Array) bytes += piece.length;
  if (bytes >= value.length) return undefined;
  const patch = Buffer.allocUnsafe(bytes);
  let at = 0;
  for (const piece of pieces) {
    if (piece instanceof Uint8Array) {
      at = patch.writeUInt32LE(0, at);
      at = patch.writeUInt32LE(piece.length, at);
      patch.set(piece, at);
      at += piece.length;
    } else {
      const [start, end] = piece;
      at = patch.writeUInt32LE(end - start, at);
      at = patch.writeUInt32LE(start, at);
    }
  }
  return patch;
}

/** The value that a patch describes. It is overwritten by the next call. */
export function patched(base: Buffer, patch: Buffer): Buffer {
  let length = 0;
  for (let at = 0; at < patch.length;) {
    const runBytes = patch.readUInt32LE(at);
    const number = patch.readUInt32LE(at + 4);
    at += PIECE_HEAD_BYTES;
    if (runBytes > 0) length += base.copy(scratch, length, number, number + runBytes);
    else {
      length += patch.copy(scratch, length, at, at + number);
      at += number;
    }
  }
  return scratch.subarray(0, length);
}
