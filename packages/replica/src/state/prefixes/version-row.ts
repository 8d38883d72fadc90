/**
 * A row of a prefix index as bytes: some versions of one node, by ascending counters.
 *
 * Each version takes seven bytes, in big-endian order: 4 bits with the distance from the counter
 * before it, and its hash of 52 bits. If the distance does not fit, these bits are 0, and it
 * follows as a varint. The keys of a record have successive counters, so that is rare.
 */
import { sharedBytes } from "../../bytes/shared-bytes.js";
import { StoreDamagedError } from "../../errors.js";

export class IndexedVersion {
  /** @param hash what it adds to a digest (SPEC.md R-21), or {@link UNHASHED} */
  constructor(
    readonly counter: number,
    readonly hash: number,
  ) {}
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

/**
 * Stands at one version of a row after the other. A restart has every device's versions read, so
 * this makes no object for each.
 */
export class RowReader implements IndexedVersion {
  counter = 0;
  hash: number = UNHASHED;
  readonly #bytes: Uint8Array;
  readonly #view: DataView;
  #at = 0;

  /** @throws StoreDamagedError */
  constructor(bytes: Uint8Array) {
    let end = 0;
    while (end < bytes.length) {
      const isLong = (bytes[end] as number) >> 4 === 0;
      end += VERSION_BYTES;
      if (isLong) while ((bytes[end++] ?? 0) >= 0x80);
    }
    if (end !== bytes.length) throw new StoreDamagedError("a row of a prefix index is cut short");
    this.#bytes = bytes;
    this.#view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  }

  /** Moves on to the first version beyond a counter, if the row has one. */
  firstAfter(counter: number): this | undefined {
    while (this.counter <= counter) {
      if (this.#at === this.#bytes.length) return undefined;
      const first = this.#view.getUint32(this.#at);
      this.hash = ((first >>> 8) & 0xf_ffff) * TWO_TO_32 + this.#view.getUint32(this.#at + 3);
      this.#at += VERSION_BYTES;
      this.counter += first >>> 28 || this.#readVarint();
    }
    return this;
  }

  /** The versions beyond the one that it stands at. */
  rest(): IndexedVersion[] {
    const versions: IndexedVersion[] = [];
    while (this.firstAfter(this.counter))
      versions.push(new IndexedVersion(this.counter, this.hash));
    return versions;
  }

  #readVarint(): number {
    let value = 0;
    for (let unit = 1; ; unit *= 0x80) {
      const byte = this.#bytes[this.#at++] as number;
      value += (byte & 0x7f) * unit;
      if (byte < 0x80) return value;
    }
  }
}

/** @throws StoreDamagedError */
export function decodeRow(bytes: Uint8Array): IndexedVersion[] {
  return new RowReader(bytes).rest();
}
