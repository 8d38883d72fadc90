/**
 * A checksum that finds damage, and corrects one flipped bit. It takes four bytes at a time,
 * because a copy checks all its bytes when it opens. It does not find forgery.
 *
 * It has two numbers of 32 bits: the sum of a hash of each word and its offset, and the XOR of all
 * words. The XOR tells which bit of a word has flipped, and the sum tells in which word.
 */
export type Checksum = readonly [sum: number, parity: number];

const WORD_BYTES = 4;

export function checksumOf(bytes: Uint8Array): Checksum {
  const view = viewOf(bytes);
  const end = bytes.length - (bytes.length % WORD_BYTES);
  let parity = wordAt(bytes, end);
  let sum = (bytes.length + hashWord(parity, end)) | 0;
  for (let at = 0; at < end; at += WORD_BYTES) {
    const word = view.getInt32(at, true);
    sum = (sum + hashWord(word, at)) | 0;
    parity ^= word;
  }
  return [sum, parity];
}

/** @returns `bytes` if they are intact, a corrected copy if one bit has flipped, or `undefined` */
export function verified(bytes: Uint8Array, [sum, parity]: Checksum): Uint8Array | undefined {
  const [actualSum, actualParity] = checksumOf(bytes);
  const flipped = parity ^ actualParity;
  if (flipped === 0) return sum === actualSum ? bytes : undefined;
  const bit = 31 - Math.clz32(flipped);
  if (flipped !== 1 << bit) return undefined;

  const candidates: number[] = [];
  for (let at = 0; at < bytes.length; at += WORD_BYTES) {
    const word = wordAt(bytes, at);
    const sumIfFlipped = (actualSum - hashWord(word, at) + hashWord(word ^ flipped, at)) | 0;
    if (sumIfFlipped === sum) candidates.push(at + Math.floor(bit / 8));
  }
  const [at = Infinity] = candidates;
  if (candidates.length > 1 || at >= bytes.length) return undefined;
  const corrected = new Uint8Array(bytes);
  corrected[at] = (bytes[at] as number) ^ (1 << (bit % 8));
  return corrected;
}

export function viewOf(bytes: Uint8Array): DataView {
  return new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
}

/** Little-endian, with zeros beyond the end. */
function wordAt(bytes: Uint8Array, at: number): number {
  let word = 0;
  for (let byte = 0; byte < WORD_BYTES; byte++) word |= (bytes[at + byte] ?? 0) << (8 * byte);
  return word;
}

/** Each step can be undone, so two words at one offset never have the same hash. */
function hashWord(word: number, offset: number): number {
  let hash = word ^ Math.imul(offset + 1, 0x9e3779b1);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return hash ^ (hash >>> 16);
}
