/**
 * The bytes of an entry, laid out so that damage to one section leaves the others readable.
 *
 * An entry is a msgpack map with these fields, in this order:
 *
 *     front                            the index
 *     format, origin, position, meta   the head
 *     rows, others, pages              lists of pages
 *     spare                            the head again, if the entry replaces the earlier ones
 *     back                             the index again
 *
 * The index has the location and the checksum of each head and page, so the reader never parses the
 * map. Release c9607f31 does. It ignores `front`, `spare` and `back`, and never copies them to its
 * own entries, so no checksum can become stale.
 *
 * @see SPEC.md D-17
 */
import { packValue } from "@vclock/protocol";
import { unpackViews } from "@vclock/protocol/internal";
import { join } from "@vclock/sdk/internal";
import { Loss } from "../device/damage.js";
import type { Pair } from "../device/key-order.js";
import { checksumOf, verified, viewOf } from "./checksum.js";

/** The first bytes of msgpack's types. */
export const FIXMAP = 0x80;
const PAIR = 0x92;
const BIN_32 = 0xc6;
const ARRAY_32 = 0xdd;

export const HEAD_FIELDS = 4;
/** The first byte of the map, the name `front`, and the start of its value. */
const FRONT_BYTES = 12;
/**
 * The length and the checksum of the index. They precede the front one, and follow the back one.
 */
const LABEL_BYTES = 12;

/** The index has these numbers. */
const Field = { head: 0, rows: 1, others: 2, pages: 3, spare: 4 } as const;
type Field = (typeof Field)[keyof typeof Field];

/** An item of the index, which is JSON for speed. The offset counts from the end of `front`. */
type Location = readonly [
  field: Field,
  loss: Loss,
  offset: number,
  length: number,
  sum: number,
  parity: number,
  firstKey: string,
  keyHashes: readonly number[],
];

/** What the device loses with a section. */
export interface Summary {
  readonly loss: Loss;
  /** If there are any, nothing is lost once later entries have the rows of all these keys. */
  readonly keyHashes?: readonly number[];
}

export interface Section extends Summary {
  readonly bytes: Uint8Array;
}

export interface Contents<Item> {
  /** A msgpack map of four fields. */
  readonly head: Uint8Array;
  readonly rows: readonly Item[];
  readonly others: readonly Item[] | undefined;
  readonly pages: readonly Pair<Uint8Array>[] | undefined;
}

/** The sections that are intact, or corrected. */
export interface Unwrapped extends Omit<Contents<Uint8Array>, "head"> {
  readonly head: Uint8Array | undefined;
  readonly dropped: readonly Summary[];
  /** Whether any section was damaged, even if nothing is lost. */
  readonly isWorn: boolean;
}

export function wrap({ head, rows, others, pages = [] }: Contents<Section>): Uint8Array {
  const body = new Body();
  const headFields = { bytes: head.subarray(1), loss: Loss.nothing };
  body.addSection(Field.head, headFields);
  body.addList("rows", rows);
  if (others !== undefined) {
    body.addList("others", others);
    body.add(packValue("pages"), encodeStart(ARRAY_32, pages.length));
    for (const [firstKey, bytes] of pages) {
      body.add(Uint8Array.of(PAIR), packValue(firstKey), encodeStart(BIN_32, bytes.length));
      body.addSection(Field.pages, { bytes, loss: Loss.versions }, firstKey);
    }
    body.add(packValue("spare"), encodeStart(BIN_32, headFields.bytes.length));
    body.addSection(Field.spare, headFields);
  }
  const index = packValue(JSON.stringify(body.index));
  const label = join([index.length, ...checksumOf(index)].map(bigEndian));
  const start = encodeStart(BIN_32, LABEL_BYTES + index.length);
  const map = Uint8Array.of(FIXMAP + HEAD_FIELDS + (others === undefined ? 3 : 6));
  const front = [packValue("front"), start, label, index];
  const back = [packValue("back"), start, index, label];
  return join([map, ...front, ...body.chunks, ...back]);
}

/** @returns views of `bytes`; `undefined` if they have no readable index */
export function unwrap(bytes: Uint8Array): Unwrapped | undefined {
  const front = indexAt(bytes, "front");
  const back = indexAt(bytes, "back");
  const index = front ?? back;
  if (index === undefined) return undefined;
  // A `Buffer` of Node makes its views more slowly.
  const plain = new Uint8Array(bytes.buffer, bytes.byteOffset, bytes.length);
  const body = plain.subarray(FRONT_BYTES + LABEL_BYTES + index.length);
  const locations = JSON.parse(unpackViews(index) as string) as Location[];
  const rows: Uint8Array[] = [];
  const others: Uint8Array[] = [];
  const pages: Pair<Uint8Array>[] = [];
  let head: Uint8Array | undefined;
  const dropped: Summary[] = [];
  let isWorn = front?.buffer !== bytes.buffer || back?.buffer !== bytes.buffer;
  for (const [field, loss, offset, length, sum, parity, firstKey, keyHashes] of locations) {
    const stored = body.subarray(offset, offset + length);
    const section = verified(stored, [sum, parity]);
    isWorn ||= section !== stored;
    if (section === undefined) dropped.push({ loss, keyHashes });
    else if (field === Field.pages) pages.push([firstKey, section]);
    else if (field === Field.rows) rows.push(section);
    else if (field === Field.others) others.push(section);
    else head ??= join([Uint8Array.of(FIXMAP + HEAD_FIELDS), section]);
  }
  const patch = { head, rows, others: undefined, pages: undefined, dropped, isWorn };
  return locations.at(-1)?.[0] === Field.spare ? { ...patch, others, pages } : patch;
}

function indexAt(bytes: Uint8Array, end: "front" | "back"): Uint8Array | undefined {
  const room = bytes.length - FRONT_BYTES - LABEL_BYTES;
  if (room < 0) return undefined;
  const labelAt = end === "front" ? FRONT_BYTES : bytes.length - LABEL_BYTES;
  const label = viewOf(bytes.subarray(labelAt));
  const length = label.getUint32(0);
  if (length > room) return undefined;
  const start = end === "front" ? labelAt + LABEL_BYTES : labelAt - length;
  return verified(bytes.subarray(start, start + length), [label.getInt32(4), label.getInt32(8)]);
}

/** The bytes between the two indexes. */
class Body {
  readonly chunks: Uint8Array[] = [];
  readonly index: Location[] = [];
  #length = 0;

  add(...chunks: readonly Uint8Array[]): void {
    this.chunks.push(...chunks);
    for (const { length } of chunks) this.#length += length;
  }

  addSection(field: Field, { bytes, loss, keyHashes = [] }: Section, firstKey = ""): void {
    const checksum = checksumOf(bytes);
    this.index.push([field, loss, this.#length, bytes.length, ...checksum, firstKey, keyHashes]);
    this.add(bytes);
  }

  addList(name: "rows" | "others", sections: readonly Section[]): void {
    this.add(packValue(name), encodeStart(ARRAY_32, sections.length));
    for (const section of sections) {
      this.add(encodeStart(BIN_32, section.bytes.length));
      this.addSection(Field[name], section);
    }
  }
}

function encodeStart(type: number, length: number): Uint8Array {
  return Uint8Array.of(type, length >>> 24, length >>> 16, length >>> 8, length);
}

function bigEndian(word: number): Uint8Array {
  return Uint8Array.of(word >>> 24, word >>> 16, word >>> 8, word);
}
