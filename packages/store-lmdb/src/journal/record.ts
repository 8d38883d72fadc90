/**
 * One batch as it lies in a segment of the journal. Numbers are little-endian.
 *
 * | at  | bytes | what                                                                        |
 * | --- | ----- | --------------------------------------------------------------------------- |
 * | 0   | 4     | a magic number, by which records are found behind a damaged one              |
 * | 4   | 4     | CRC-32 of what follows up to the payload, begun with the journal's seed       |
 * | 8   | 4     | CRC-32 of the payload                                                        |
 * | 12  | 4     | the record's length in bytes                                                 |
 * | 16  | 8     | the batch's number                                                           |
 * | 24  | 2     | how many puts there are; deletes go on to the end                            |
 * | 26  | 2     | how many of the sectors that it lies in are all zeros                        |
 * | 28  | …     | puts: length of the key (2), of the value (4), key, value; then deletes: length of the key (2), key |
 *
 * In a journal, a put can have a patch in place of its value (`patch.ts`). The highest bit of the
 * value's length says so.
 *
 * The head has a checksum of its own so that a length is known to be right before that many bytes
 * are looked at: clients choose what is in a payload, and could otherwise make a search for records
 * long.
 *
 * A record is written over zeros, and a disk writes a sector whole or not at all. So a record that
 * was never finished has more sectors of zeros than it says, and one that was damaged later has
 * not. A head lies within one sector.
 */
import { crc32 } from "node:zlib";

import type { Batch } from "@vclock/replica";

const MAGIC = Buffer.from([0xf1, 0x76, 0x63, 0x6a]);
const HEAD_SUM_AT = 4;
const PAYLOAD_SUM_AT = 8;
const BYTES_AT = 12;
const NUMBER_AT = 16;
const PUTS_AT = 24;
const ZERO_SECTORS_AT = 26;
/** What comes before the payload. */
export const HEAD_BYTES = 28;

/** Records begin at multiples of this, so that no head lies in two sectors. */
const ALIGNMENT_BYTES = 32;

/** A record counts its puts in two bytes. */
export const RECORD_PUTS_MAX = 0xffff;

const ZERO_SECTOR = Buffer.alloc(512);

/** The number of its sectors fits into two bytes, wherever the record begins. */
export const RECORD_BYTES_MAX: number = (0xffff - 1) * ZERO_SECTOR.length;

const TWO_TO_32 = 2 ** 32;

/** Added to the length of a value that is a patch. */
const IS_PATCH = 2 ** 31;

/** What a record holds: a batch, in which some values may be patches. */
export interface RecordContent extends Pick<Batch, "deletes"> {
  readonly puts: readonly (readonly [key: Uint8Array, value: Uint8Array, isPatch?: boolean])[];
}

/** The parsed head of a record. */
export interface RecordHead {
  /** Where it begins in its segment. */
  readonly at: number;
  readonly bytes: number;
  /** The batch's number; they rise by one. */
  readonly number: number;
}

/** Receives the entries of a record, as offsets into the segment. */
export interface EntryVisitor {
  put(keyAt: number, valueAt: number, valueEnd: number): void;
  delete(keyAt: number, keyEnd: number): void;
  /** Left out where records have no patches. */
  patch?(keyAt: number, patchAt: number, patchEnd: number): void;
}

/** Where the next record begins. */
export function endOf({ at, bytes }: RecordHead): number {
  return Math.ceil((at + bytes) / ALIGNMENT_BYTES) * ALIGNMENT_BYTES;
}

/** How long a batch's record is. */
export function recordBytes({ puts, deletes }: Batch): number {
  let bytes = HEAD_BYTES;
  for (const [key, value] of puts) bytes += 6 + key.length + value.length;
  for (const key of deletes) bytes += 2 + key.length;
  return bytes;
}

/**
 * Writes a batch's record into a segment's image.
 *
 * @returns how long it is
 */
export function writeRecord(
  image: Buffer,
  at: number,
  batch: RecordContent,
  number: number,
  seed: number,
): number {
  let end = at + HEAD_BYTES;
  for (const [key, value, isPatch] of batch.puts) {
    end = image.writeUInt16LE(key.length, end);
    end = image.writeUInt32LE(isPatch === true ? IS_PATCH + value.length : value.length, end);
    image.set(key, end);
    end += key.length;
    image.set(value, end);
    end += value.length;
  }
  for (const key of batch.deletes) {
    end = image.writeUInt16LE(key.length, end);
    image.set(key, end);
    end += key.length;
  }
  image.set(MAGIC, at);
  image.writeUInt32LE(crc32(image.subarray(at + HEAD_BYTES, end)), at + PAYLOAD_SUM_AT);
  image.writeUInt32LE(end - at, at + BYTES_AT);
  image.writeUInt32LE(number % TWO_TO_32, at + NUMBER_AT);
  image.writeUInt32LE(Math.floor(number / TWO_TO_32), at + NUMBER_AT + 4);
  image.writeUInt16LE(batch.puts.length, at + PUTS_AT);
  image.writeUInt16LE(zeroSectors(image, at, end), at + ZERO_SECTORS_AT);
  image.writeUInt32LE(headSum(image, at, seed), at + HEAD_SUM_AT);
  return end - at;
}

/** The record at a place, or `undefined` when there is no whole one. */
export function readRecord(image: Buffer, at: number, seed: number): RecordHead | undefined {
  const head = readHead(image, at, seed);
  if (head === undefined) return undefined;
  const payload = image.subarray(at + HEAD_BYTES, at + head.bytes);
  return image.readUInt32LE(at + PAYLOAD_SUM_AT) === crc32(payload) ? head : undefined;
}

/** A batch that was written and is damaged. */
export interface LostBatch {
  /** The keys that it put or deleted, as far as they can still be read. */
  readonly keys: readonly Uint8Array[];
}

/**
 * Detects a record that was completely written and damaged later. The place must have held zeros
 * before the record was written.
 *
 * @param applied records up to this number do not matter
 */
export function findDamaged(
  image: Buffer,
  at: number,
  seed: number,
  applied: number,
): LostBatch | undefined {
  if (image.subarray(at, at + HEAD_BYTES).every((byte) => byte === 0)) return undefined;
  const head = readHead(image, at, seed);
  if (head === undefined) return { keys: [] };
  if (head.number <= applied) return undefined;
  const expected = image.readUInt16LE(at + ZERO_SECTORS_AT);
  const isUnfinished = zeroSectors(image, at, at + head.bytes) > expected;
  return isUnfinished ? undefined : { keys: keysOf(image, head) };
}

function keysOf(image: Buffer, head: RecordHead): readonly Uint8Array[] {
  const keys: Uint8Array[] = [];
  const add = (from: number, to: number): void => {
    if (to > head.at + head.bytes) throw new RangeError("a length is damaged");
    keys.push(new Uint8Array(image.subarray(from, to)));
  };
  try {
    visitRecord(image, head, { put: add, delete: add, patch: add });
  } catch (error) {
    if (!(error instanceof RangeError)) throw error;
  }
  return keys;
}

/** How long the record is that begins at a place, or `undefined` if its head is not sound. */
export function announcedBytes(image: Buffer, at: number, seed: number): number | undefined {
  if (at + HEAD_BYTES > image.length || image.compare(MAGIC, 0, 4, at, at + 4) !== 0)
    return undefined;
  if (image.readUInt32LE(at + HEAD_SUM_AT) !== headSum(image, at, seed)) return undefined;
  const bytes = image.readUInt32LE(at + BYTES_AT);
  return bytes < HEAD_BYTES ? undefined : bytes;
}

/** Parses a head if its checksum is right, without checking the payload. */
function readHead(image: Buffer, at: number, seed: number): RecordHead | undefined {
  const bytes = announcedBytes(image, at, seed);
  if (bytes === undefined || at + bytes > image.length) return undefined;
  const high = image.readUInt32LE(at + NUMBER_AT + 4);
  return { at, bytes, number: high * TWO_TO_32 + image.readUInt32LE(at + NUMBER_AT) };
}

/** Every whole record from a place on, in order, whatever lies between them. */
export function* findRecords(image: Buffer, from: number, seed: number): Generator<RecordHead> {
  for (let at = image.indexOf(MAGIC, from); at >= 0;) {
    const head = readRecord(image, at, seed);
    if (head !== undefined) yield head;
    at = image.indexOf(MAGIC, at + (head?.bytes ?? 1));
  }
}

/** Tells what is in a record, in its order. */
export function visitRecord(image: Buffer, { at, bytes }: RecordHead, visitor: EntryVisitor): void {
  const end = at + bytes;
  let entryAt = at + HEAD_BYTES;
  for (let puts = image.readUInt16LE(at + PUTS_AT); puts > 0; puts--) {
    const keyAt = entryAt + 6;
    const valueAt = keyAt + image.readUInt16LE(entryAt);
    const length = image.readUInt32LE(entryAt + 2);
    if (length >= IS_PATCH && visitor.patch !== undefined) {
      entryAt = valueAt + length - IS_PATCH;
      visitor.patch(keyAt, valueAt, entryAt);
    } else {
      entryAt = valueAt + length;
      visitor.put(keyAt, valueAt, entryAt);
    }
  }
  while (entryAt < end) {
    const keyAt = entryAt + 2;
    entryAt = keyAt + image.readUInt16LE(entryAt);
    visitor.delete(keyAt, entryAt);
  }
}

/** Counts the sectors that are all zeros, among those that a range of the segment touches. */
function zeroSectors(image: Buffer, from: number, to: number): number {
  const bytes = ZERO_SECTOR.length;
  let count = 0;
  for (let at = from - (from % bytes); at < to; at += bytes) {
    // One byte is enough to rule out most sectors.
    if (image[Math.max(at, from)] !== 0) continue;
    const sectorBytes = Math.min(bytes, image.length - at);
    if (image.compare(ZERO_SECTOR, 0, sectorBytes, at, at + sectorBytes) === 0) count++;
  }
  return count;
}

function headSum(image: Buffer, at: number, seed: number): number {
  return crc32(image.subarray(at + PAYLOAD_SUM_AT, at + HEAD_BYTES), seed);
}
