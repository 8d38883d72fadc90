/**
 * The names in a part of a counter, each with its amount, the oldest first.
 *
 * A part has hundreds of names, and an increment changes a few. To unpack them into a `Map` and
 * pack them again would cost several times as much as the rest of the increment. So they stay as
 * they are stored: a msgpack string and a number for each. A hash of each name finds it.
 *
 * @example
 * const names = Names.of(new Map([["order-1017", 3]])).copy();
 * names.set("order-1018", 1);
 * names.get("order-1017"); //=> 3
 */
import { pack, type Plain, unpack } from "@vclock/protocol";
import { assert } from "../assert.js";
import { compareBytes } from "../bytes/compare-bytes.js";
import { sharedBytes } from "../bytes/shared-bytes.js";
import { utf8 } from "../bytes/utf8.js";
import { arrayHead, arrayLength, isNumber, itemEnd, joined, textStart } from "./packed-items.js";

type Entry = [name: string, amount: number];

interface Lookup {
  readonly name: string;
  readonly packed: Uint8Array;
  readonly hash: number;
}

/** A copy has room for the names that an increment usually adds. */
const SPARE_BYTES = 256;

/** For {@link Names.repeats}: whether a name with these bits of a hash has occurred. */
const occurred = new Uint8Array(2 ** 15);

export class Names implements ReadonlyMap<string, number> {
  #bytes: Uint8Array;
  /** Where each name starts in the bytes, and then where the last amount ends. */
  readonly #starts: number[];
  readonly #hashes: number[];

  private constructor(bytes: Uint8Array, starts: number[], hashes: number[]) {
    this.#bytes = bytes;
    this.#starts = starts;
    this.#hashes = hashes;
  }

  /**
   * Reads a msgpack array of names and amounts. `undefined` if the bytes are anything else. The
   * result shares the bytes: to change it, make a {@link copy}.
   */
  static read(bytes: Uint8Array): Names | undefined {
    const length = arrayLength(bytes, 0);
    if (length === undefined) return undefined;
    const view = viewOf(bytes);
    let at = itemEnd(bytes, 0);
    const starts = [at];
    const hashes: number[] = [];
    while (2 * hashes.length < length) {
      const nameEnd = itemEnd(bytes, at);
      if (textStart(bytes, at) > nameEnd || !isNumber(bytes, nameEnd)) return undefined;
      hashes.push(hashOf(view, at, nameEnd));
      at = itemEnd(bytes, nameEnd);
      starts.push(at);
    }
    return at === bytes.length && length % 2 === 0 ? new Names(bytes, starts, hashes) : undefined;
  }

  /** Packs names. If they are packed already, returns the same object. */
  static of(entries: Iterable<readonly [string, number]>): Names {
    if (entries instanceof Names) return entries;
    // A loop, because `flat` takes ten times as long.
    const items: Plain[] = [];
    for (const [name, amount] of entries) items.push(name, amount);
    const names = Names.read(pack(items));
    assert(names !== undefined, () => "packed names cannot be read");
    return names;
  }

  /** The entries whose name is also in an earlier one of the lists, in order. */
  static repeats(lists: readonly Names[]): Entry[] {
    const repeats: Entry[] = [];
    occurred.fill(0);
    for (const [count, list] of lists.entries()) {
      const hashes = list.#hashes;
      for (let at = 0; at < hashes.length; at++) {
        const bits = (hashes[at] as number) & (occurred.length - 1);
        if (occurred[bits] === 1 && list.#isInAny(at, lists.slice(0, count)))
          repeats.push([list.nameAt(at), list.#amountAt(at)]);
        occurred[bits] = 1;
      }
    }
    return repeats;
  }

  get size(): number {
    return this.#hashes.length;
  }

  has(name: string): boolean {
    return this.#positionOf(name) >= 0;
  }

  get(name: string): number | undefined {
    const at = this.#positionOf(name);
    return at < 0 ? undefined : this.#amountAt(at);
  }

  nameAt(at: number): string {
    return unpack(this.#packedName(at)) as string;
  }

  /** The names that start with a prefix, by their positions. */
  startingWith(prefix: string): Map<number, string> {
    const wanted = utf8(prefix);
    const bytes = this.#bytes;
    const found = new Map<number, string>();
    for (let at = 0; at < this.size; at++) {
      const start = textStart(bytes, this.#start(at));
      let same = 0;
      while (same < wanted.length && wanted[same] === bytes[start + same]) same++;
      const name = same === wanted.length ? this.nameAt(at) : undefined;
      if (name?.startsWith(prefix) === true) found.set(at, name);
    }
    return found;
  }

  /** Names that may be changed. */
  copy(): Names {
    const bytes = resized(this.#bytes, this.#start(this.size) + SPARE_BYTES);
    return new Names(bytes, this.#starts.slice(), this.#hashes.slice());
  }

  /** Like in a `Map`, a new name comes last, and a known name keeps its position. */
  set(name: string, amount: number): void {
    let at = this.#positionOf(name);
    if (at < 0) {
      at = this.size;
      this.#starts.push(this.#start(at));
      this.#hashes.push(lookupOf(name).hash);
    }
    this.#replace(at, pack([name, amount]).subarray(1));
  }

  delete(name: string): void {
    const at = this.#positionOf(name);
    if (at < 0) return;
    this.#replace(at, NO_BYTES);
    this.#starts.splice(at, 1);
    this.#hashes.splice(at, 1);
  }

  /** The msgpack array of the names and amounts, in two pieces. */
  packed(): Uint8Array[] {
    return [arrayHead(2 * this.size), this.#bytes.subarray(this.#start(0), this.#start(this.size))];
  }

  entries(): MapIterator<Entry> {
    return this.#unpacked().entries();
  }

  keys(): MapIterator<string> {
    return this.#unpacked().keys();
  }

  values(): MapIterator<number> {
    return this.#unpacked().values();
  }

  forEach(visit: (amount: number, name: string, names: this) => void, self?: unknown): void {
    for (const [name, amount] of this) visit.call(self, amount, name, this);
  }

  [Symbol.iterator](): MapIterator<Entry> {
    return this.entries();
  }

  #unpacked(): Map<string, number> {
    const items = unpack(joined(this.packed())) as readonly Plain[];
    const map = new Map<string, number>();
    for (let i = 0; i < items.length; i += 2) map.set(items[i] as string, items[i + 1] as number);
    return map;
  }

  #start(at: number): number {
    return this.#starts[at] as number;
  }

  #packedName(at: number): Uint8Array {
    return this.#bytes.subarray(this.#start(at), itemEnd(this.#bytes, this.#start(at)));
  }

  #amountAt(at: number): number {
    const start = itemEnd(this.#bytes, this.#start(at));
    return unpack(this.#bytes.subarray(start, this.#start(at + 1))) as number;
  }

  /** -1 if the name is not here. */
  #positionOf(name: string): number {
    const { packed, hash } = lookupOf(name);
    return this.#find(packed, hash);
  }

  #isInAny(at: number, lists: readonly Names[]): boolean {
    const packed = this.#packedName(at);
    return lists.some((list) => list.#find(packed, this.#hashes[at] as number) >= 0);
  }

  #find(packedName: Uint8Array, hash: number): number {
    let at = this.#hashes.indexOf(hash);
    while (at >= 0 && compareBytes(this.#packedName(at), packedName) !== 0)
      at = this.#hashes.indexOf(hash, at + 1);
    return at;
  }

  /** Puts other bytes in place of a name and its amount. */
  #replace(at: number, packed: Uint8Array): void {
    const starts = this.#starts;
    const next = this.#start(at + 1);
    const end = this.#start(this.size);
    const growth = this.#start(at) + packed.length - next;
    if (end + growth > this.#bytes.length)
      this.#bytes = resized(this.#bytes, end + growth + SPARE_BYTES);
    this.#bytes.copyWithin(next + growth, next, end);
    this.#bytes.set(packed, this.#start(at));
    for (let later = at + 1; later < starts.length; later++) (starts[later] as number) += growth;
  }
}

const NO_BYTES = new Uint8Array(0);

/** An increment looks up the same name several times in a row. */
let lastLookup: Lookup | undefined;

function lookupOf(name: string): Lookup {
  if (lastLookup?.name === name) return lastLookup;
  const packed = pack(name);
  lastLookup = { name, packed, hash: hashOf(viewOf(packed), 0, packed.length) };
  return lastLookup;
}

function viewOf({ buffer, byteOffset, length }: Uint8Array): DataView {
  return new DataView(buffer, byteOffset, length);
}

/** Has 30 bits, so that it is a small integer for the JavaScript engine. */
function hashOf(view: DataView, start: number, end: number): number {
  const mix = (hash: number, word: number): number =>
    Math.imul(hash ^ (hash >>> 15) ^ word, 0x2c1b3c6d);
  let hash = 0;
  let at = start;
  for (; at + 4 <= end; at += 4) hash = mix(hash, view.getInt32(at, true));
  for (; at < end; at++) hash = mix(hash, view.getUint8(at));
  return mix(hash, 0) >> 2;
}

function resized(bytes: Uint8Array, length: number): Uint8Array {
  const copy = sharedBytes(length);
  copy.set(bytes.subarray(0, length));
  return copy;
}
