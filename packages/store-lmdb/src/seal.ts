/**
 * Stores a value in LMDB with a CRC-32 of key and value.
 *
 * LMDB has no checksums. Without these, a flipped bit would be another value, and would spread to
 * the other servers.
 */
import { checksum } from "./checksum.js";

export const SEAL_BYTES = 4;

/**
 * Seals the values of a batch, one after the other, in one buffer.
 *
 * lmdb writes the bytes from `start` to `end` of an array that has these properties. So one array
 * serves for all values.
 */
export class Sealer {
  readonly #sealed: Uint8Array & { start: number; end: number };

  constructor(pairs: readonly (readonly [key: Uint8Array, value: Uint8Array])[]) {
    let bytes = 0;
    for (const [, value] of pairs) bytes += value.length + SEAL_BYTES;
    this.#sealed = Object.assign(new Uint8Array(bytes), { start: 0, end: 0 });
  }

  /**
   * Seals the next value. Pass the result only to lmdb's `put`, which reads from `start` to `end`.
   */
  seal(key: Uint8Array, value: Uint8Array): Uint8Array {
    const sealed = this.#sealed;
    const start = sealed.end;
    sealed.set(value, start);
    sealed.start = start;
    sealed.end = writeSum(sealed, start + value.length, sealOf(key, value));
    return sealed;
  }
}

/** The value that was sealed, not copied; `undefined` when it is not that key's or was changed. */
export function unseal(key: Uint8Array, sealed: Uint8Array): Uint8Array | undefined {
  const length = sealed.byteLength - SEAL_BYTES;
  if (length < 0) return undefined;
  const value = new Uint8Array(sealed.buffer, sealed.byteOffset, length);
  return storedSum(sealed, length) === sealOf(key, value) ? value : undefined;
}

export function sealOf(key: Uint8Array, value: Uint8Array): number {
  return checksum(value, checksum(key));
}

/** @returns the next place */
export function writeSum(target: Uint8Array, at: number, sum: number): number {
  for (let i = 0; i < SEAL_BYTES; i++) target[at + i] = sum >>> (8 * i);
  return at + SEAL_BYTES;
}

export function storedSum(sealed: Uint8Array, at: number): number {
  let sum = 0;
  for (let i = 3; i >= 0; i--) sum = (sum << 8) | (sealed[at + i] as number);
  return sum >>> 0;
}
