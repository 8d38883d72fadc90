/**
 * A row of a prefix index as bytes: some versions of one node, by ascending counters.
 *
 * Each version takes seven bytes, in big-endian order: 4 bits with the distance from the counter
 * before it, and its hash of 52 bits. If the distance does not fit, these bits are 0, and it
 * follows as a varint. The keys of a record have successive counters, so that is rare.
 */
import { sharedBytes } from "../../bytes/shared-bytes.js";
import { StoreDamagedError } from "../../errors.js";

export interface IndexedVersion {
  readonly counter: number;
  /** What it adds to a digest (SPEC.md R-21), or {@link UNHASHED}. */
  readonly hash: number;
}

/** The key must be read for a digest. That is also right if a hash happens to be 0. */
export const UNHASHED = 0;

const VERSION_BYTES = 7;
const VARINT_BYTES_MAX = 8;
const SHORT_DISTANCE_MAX = 15;
const TWO_TO_32 = 2 ** 32;

export function encodeRow(versions: readonly IndexedVersion[]): Uint8Array {
  const bytes = sharedBytes(versions.length * (VERSION_BYTES + VARINT_BYTES_MAX));
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  let at = 0;
  let previous = 0;
  for (const { counter, hash } of versions) {
    let distance = counter - previous;
    previous = counter;
    const short = distance <= SHORT_DISTANCE_MAX ? distance : 0;
    view.setUint32(at, (short << 28) | (Math.floor(hash / TWO_TO_32) << 8));
    view.setUint32(at + 3, hash >>> 0);
    at += VERSION_BYTES;
    if (short !== 0) continue;
    for (; distance >= 0x80; distance = Math.floor(distance / 0x80)) bytes[at++] = 0x80 | distance;
    bytes[at++] = distance;
  }
  return bytes.subarray(0, at);
}

/** @throws StoreDamagedError */
export function decodeRow(bytes: Uint8Array): IndexedVersion[] {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  const versions: IndexedVersion[] = [];
  let counter = 0;
  let at = 0;
  while (at + VERSION_BYTES <= bytes.length) {
    const first = view.getUint32(at);
    const hash = ((first >>> 8) & 0xf_ffff) * TWO_TO_32 + view.getUint32(at + 3);
    at += VERSION_BYTES;
    const short = first >>> 28;
    counter += short;
    for (let goesOn = short === 0, unit = 1; goesOn; unit *= 0x80) {
      const byte = bytes[at++] ?? 0;
      counter += (byte & 0x7f) * unit;
      goesOn = byte >= 0x80;
    }
    versions.push({ counter, hash });
  }
  if (at !== bytes.length) throw new StoreDamagedError("a row of a prefix index is cut short");
  return versions;
}
