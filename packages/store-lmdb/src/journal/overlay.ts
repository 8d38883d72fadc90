/**
 * The result of a segment's batches by key: its newest value, or that it was deleted. Kept until
 * LMDB has it.
 *
 * Values are not copied; a position in the segment's image refers to them. Only a value that
 * patches have changed is kept beside the image.
 */
import { InvariantError } from "@vclock/replica";

import { KeyOrder } from "./key-order.js";
import { KeyTable, PREFETCHED_MAX } from "./key-table.js";
import { isPatchable, patched, patchedBytesMax, patchOf } from "./patch.js";
import { sortEntries } from "./sort-entries.js";
import { visitRecord, type EntryVisitor, type RecordHead } from "./record.js";

/**
 * The bytes that LMDB adds to a key and a value: the node's header, a pointer to it, the key's
 * first byte, the checksum, padding.
 */
export const NODE_EXTRA_BYTES = 16;

export class Overlay implements EntryVisitor {
  readonly #image: Buffer;
  readonly #table: KeyTable;
  /**
   * Keys in order, for ranges. Most ranges lie among keys with the same first byte, and these are
   * few. So keys are put in order by their first byte, when it is asked for.
   */
  readonly #order: KeyOrder;
  /** For each first byte: how many entries of the table have been scanned for `#order`. */
  readonly #orderedEnds = new Uint32Array(256);
  /** Entries of a record that go into the table together. */
  readonly #group = {
    size: 0,
    keyAts: new Int32Array(PREFETCHED_MAX),
    keyEnds: new Int32Array(PREFETCHED_MAX),
    valueEnds: new Int32Array(PREFETCHED_MAX),
    hashes: new Int32Array(PREFETCHED_MAX),
  };
  /**
   * The values that patches have changed, by where the last whole value of their key is in the
   * image. Each is at the start of a buffer that is long enough for all later patches.
   */
  readonly #patched = new Map<number, Buffer>();
  #bytes = 0;

  /** @param image the segment's bytes. Records that were taken in must not change afterwards */
  constructor(image: Buffer) {
    this.#image = image;
    this.#table = new KeyTable(image);
    this.#order = new KeyOrder(this.#table, image);
  }

  /** The bytes that its pairs take in LMDB at most, if pages are full. */
  get bytes(): number {
    return this.#bytes;
  }

  /** Takes in a record that is durable. In the order of the records. */
  take(head: RecordHead): void {
    visitRecord(this.#image, head, this);
    this.#setGroup();
  }

  /**
   * Returns the value, `null` if the key was deleted, or `undefined` if this segment has no entry
   * for it.
   *
   * The value is a view: copy it if it is needed after the segment takes a batch or is cleared.
   */
  get(key: Uint8Array): Uint8Array | null | undefined {
    const entry = this.#table.find(key);
    return entry < 0 ? undefined : this.value(entry);
  }

  /** The value of an entry, as a view; `null` if the key was deleted. */
  value(entry: number): Uint8Array | null {
    const bytes = this.#table.valueBytes(entry);
    if (bytes < 0) return null;
    const at = this.#table.valueAt(entry);
    const changed = this.#patched.get(at);
    if (changed !== undefined) return new Uint8Array(changed.buffer, 0, changed.length);
    const { buffer, byteOffset } = this.#image;
    return new Uint8Array(buffer, byteOffset + at, bytes);
  }

  /** A patch from a key's value here to its next one. `undefined` if that must be written whole. */
  patchTo(key: Uint8Array, value: Uint8Array): Uint8Array | undefined {
    const entry = isPatchable(value) ? this.#table.find(key) : -1;
    if (entry < 0 || value.length > patchedBytesMax(this.#table.valueBytes(entry)))
      return undefined;
    return patchOf(this.#base(entry), value);
  }

  #base(entry: number): Buffer {
    const at = this.#table.valueAt(entry);
    return this.#patched.get(at) ?? this.#image.subarray(at, at + this.#table.valueBytes(entry));
  }

  /**
   * The offset in this segment of the newest whole value or delete of the key of another segment's
   * entry; `undefined` if there is none.
   */
  placeOf(other: Overlay, entry: number): number | undefined {
    const found = this.#table.findLike(other.#table, entry);
    return found < 0 ? undefined : this.#table.keyAt(found);
  }

  /** How many keys it has, those deleted too. They are numbered from 0. */
  get size(): number {
    return this.#table.size;
  }

  /** A view of the segment. */
  key(entry: number): Buffer {
    return this.#image.subarray(this.#table.keyAt(entry), this.#table.valueAt(entry));
  }

  isDeleted(entry: number): boolean {
    return this.#table.valueBytes(entry) < 0;
  }

  /** Puts numbers of entries in the order of their keys, step by step. */
  sort(entries: Uint32Array): Iterable<void> {
    return sortEntries(entries, this.#table, this.#image);
  }

  /** Its keys from `from` on, ascending. From `to` on, some may be missing. */
  keys(from: string, to: string): Iterator<string, undefined> {
    // If `to` is a single byte, no key that starts with that byte is in the range.
    const firstMax = (to.charCodeAt(0) || 0) - Number(to.length === 1);
    this.#addToOrder(from.charCodeAt(0) || 0, firstMax);
    return this.#order.keys(from);
  }

  /** Adds the entries whose keys start with one of these bytes. */
  #addToOrder(firstMin: number, firstMax: number): void {
    const { size } = this;
    const ends = this.#orderedEnds;
    for (let entry = Math.min(...ends.subarray(firstMin, firstMax + 1)); entry < size; entry++) {
      const first = this.#image[this.#table.keyAt(entry)] as number;
      if (first < firstMin || first > firstMax || entry < (ends[first] as number)) continue;
      this.#order.add(entry);
    }
    ends.fill(size, firstMin, firstMax + 1);
  }

  delete(keyAt: number, keyEnd: number): void {
    this.put(keyAt, keyEnd, 0);
  }

  patch(keyAt: number, patchAt: number, patchEnd: number): void {
    const entry = this.#table.find(this.#image.subarray(keyAt, patchAt));
    if (entry < 0 || this.isDeleted(entry))
      throw new InvariantError("the journal has a patch without the value that it changes");
    const value = patched(this.#base(entry), this.#image.subarray(patchAt, patchEnd));
    const at = this.#table.valueAt(entry);
    let buffer = this.#patched.get(at)?.buffer;
    if (buffer === undefined) {
      const wholeBytes = this.#table.valueBytes(entry);
      buffer = new ArrayBuffer(patchedBytesMax(wholeBytes));
      this.#bytes += Math.max(0, buffer.byteLength - wholeBytes);
    }
    const kept = Buffer.from(buffer, 0, value.length);
    kept.set(value);
    this.#patched.set(at, kept);
  }

  put(keyAt: number, keyEnd: number, valueEnd: number): void {
    const group = this.#group;
    const i = group.size++;
    group.keyAts[i] = keyAt;
    group.keyEnds[i] = keyEnd;
    group.valueEnds[i] = valueEnd;
    group.hashes[i] = this.#table.hashAt(keyAt, keyEnd);
    if (group.size === PREFETCHED_MAX) this.#setGroup();
  }

  #setGroup(): void {
    const { size, keyAts, keyEnds, valueEnds, hashes } = this.#group;
    this.#group.size = 0;
    this.#table.prefetch(hashes, size);
    for (let i = 0; i < size; i++) {
      const keyAt = keyAts[i] as number;
      const keyEnd = keyEnds[i] as number;
      const valueEnd = valueEnds[i] as number;
      const formerBytes = this.#table.set(keyAt, keyEnd, valueEnd, hashes[i]);
      const extraBytes = NODE_EXTRA_BYTES + keyEnd - keyAt;
      if (formerBytes >= 0) this.#bytes -= extraBytes + formerBytes;
      if (valueEnd > 0) this.#bytes += extraBytes + valueEnd - keyEnd;
    }
  }
}
