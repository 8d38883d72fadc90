/**
 * Copies bytes out of a buffer that is used again. Small copies share blocks: each with a buffer of
 * its own would take several times as long.
 */

const BLOCK_BYTES = 16_384;
const SHARED_BYTES_MAX = 2_048;
/** Fewer bytes are copied faster one by one. */
const FEW_BYTES = 64;

let block = new ArrayBuffer(BLOCK_BYTES);
let taken = 0;

export function copied(source: Uint8Array, start: number, end: number): Uint8Array {
  const length = end - start;
  const copy = arrayOf(length);
  if (length > FEW_BYTES)
    copy.set(new Uint8Array(source.buffer, source.byteOffset + start, length));
  else for (let at = 0; at < length; at++) copy[at] = source[start + at] as number;
  return copy;
}

/** An array of zeros. */
export function arrayOf(length: number): Uint8Array {
  if (length > SHARED_BYTES_MAX) return new Uint8Array(length);
  if (taken + length > BLOCK_BYTES) {
    block = new ArrayBuffer(BLOCK_BYTES);
    taken = 0;
  }
  const array = new Uint8Array(block, taken, length);
  taken += length;
  return array;
}
