/**
 * One of the journal's two files. It has a fixed size and is filled with zeros in advance, so that
 * appending needs no disk space and changes only contents.
 *
 * The first page names the store. Records follow it, and zeros follow the last record. All of the
 * file is also in memory.
 */
import { join } from "node:path";
import { crc32 } from "node:zlib";

import type { Batch } from "@vclock/replica";

import { DirectoryDamagedError, DirectoryNewerError } from "../errors.js";
import { replaceFile } from "../files.js";
import { DurableFile } from "./durable-file.js";
import { Overlay } from "./overlay.js";
import {
  HEAD_BYTES,
  endOf,
  findRecords,
  findDamaged,
  writeRecord,
  type LostBatch,
  type RecordContent,
  type RecordHead,
} from "./record.js";

export const SEGMENT_FILES = ["journal-0", "journal-1"] as const;
export type SegmentIndex = 0 | 1;

/** Records begin here: the header has a page for itself. */
export const HEADER_BYTES = 4096;

const FORMAT_NAME = "vclock-journal";

/**
 * In format 1, anything may follow the last record. A segment is converted to format 2 before it is
 * written to.
 */
const FORMAT_VERSION = 2;

/** A header fits into one sector, so it is written whole or not at all. */
const HEADER_LINE_BYTES = 512;

/** Zeros are written in pieces of this size, so that batches can be written in between. */
const PIECE_BYTES = 512 * 1024;

/** The location of a journal's files, and the values that tie them to one store. */
export interface JournalFiles {
  readonly directory: string;
  /** The store's id, from its marker. */
  readonly storeId: string;
  /** The seed of the records' checksums. */
  readonly seed: number;
}

interface Header {
  readonly format: string;
  readonly version: number;
  readonly store: string;
  readonly segment: SegmentIndex;
  readonly bytes: number;
}

export class Segment {
  readonly index: SegmentIndex;
  /** The newest change of each key in its records. */
  overlay: Overlay;
  /** The number of the last batch taken in; 0 when there is none. */
  lastNumber = 0;
  readonly #file: DurableFile;
  readonly #image: Buffer;
  readonly #seed: number;
  #end = HEADER_BYTES;
  /** Where the last record begins. */
  #lastAt = HEADER_BYTES;
  /** After this offset, there are only zeros. */
  #usedEnd: number;
  #header: Header;

  private constructor(file: DurableFile, image: Buffer, header: Header, seed: number) {
    this.index = header.segment;
    this.#file = file;
    this.#image = image;
    this.#header = header;
    this.#seed = seed;
    this.#usedEnd = endOfUse(image);
    this.overlay = new Overlay(image);
  }

  /** Makes the file, whole and durable, in place of one that is there. */
  static async make(files: JournalFiles, index: SegmentIndex, bytes: number): Promise<void> {
    const { directory, storeId: store } = files;
    const header = { format: FORMAT_NAME, version: FORMAT_VERSION, store, segment: index, bytes };
    const content = Buffer.alloc(bytes);
    writeHeader(content, header);
    await replaceFile(directory, SEGMENT_FILES[index], content);
  }

  /**
   * Opens the file and reads it. `undefined` when there is none.
   *
   * @throws DirectoryDamagedError, DirectoryNewerError, and errors of the file system
   */
  static async open(files: JournalFiles, index: SegmentIndex): Promise<Segment | undefined> {
    const { directory, seed } = files;
    const name = SEGMENT_FILES[index];
    let file: DurableFile;
    try {
      file = await DurableFile.open(join(directory, name));
    } catch (error) {
      if ((error as NodeJS.ErrnoException).code === "ENOENT") return undefined;
      throw error;
    }
    try {
      const image = await file.read();
      const header = readHeader(files, image, index);
      if (typeof header === "string")
        throw new DirectoryDamagedError(directory, `${name}: ${header}`);
      return new Segment(file, image, header, seed);
    } catch (error) {
      await file.close();
      throw error;
    }
  }

  get size(): number {
    return this.#image.length;
  }

  get isEmpty(): boolean {
    return this.#end === HEADER_BYTES;
  }

  /** How much of it holds records: 0 to 1. */
  get fullness(): number {
    return (this.#end - HEADER_BYTES) / (this.#image.length - HEADER_BYTES);
  }

  hasRoom(bytes: number): boolean {
    return this.#end + bytes <= this.#image.length;
  }

  /**
   * Whether this segment overwrites an entry of another one. Its last batch does not count: if that
   * batch is damaged, the store still opens, and needs the key's former value.
   */
  replaces(other: Overlay, entry: number): boolean {
    const at = this.overlay.placeOf(other, entry);
    return at !== undefined && at < this.#lastAt;
  }

  /** Every whole record in the file since the journal was begun, also those that are in LMDB. */
  records(): Iterable<RecordHead> {
    return findRecords(this.#image, HEADER_BYTES, this.#seed);
  }

  /** Takes in a record that was found in the file, in order: what is appended follows it. */
  takeIn(head: RecordHead): void {
    this.overlay.take(head);
    this.#end = endOf(head);
    this.#lastAt = head.at;
    this.lastNumber = head.number;
  }

  /**
   * A damaged batch behind the last record, or where the first one would be.
   *
   * @param applied batches up to this number do not matter
   */
  lostBatch(applied: number): LostBatch | undefined {
    if (this.#header.version < 2) return undefined;
    return findDamaged(this.#image, this.#end, this.#seed, applied);
  }

  /** Whether it can take a batch without `prepare`. */
  get isReady(): boolean {
    return this.#usedEnd <= this.#end && this.#header.version === FORMAT_VERSION;
  }

  /**
   * Overwrites everything after the last record with zeros: failed batches, earlier ones, and those
   * of earlier versions.
   *
   * @throws errors of the file system; may be called again
   */
  async prepare(): Promise<void> {
    while (this.#usedEnd > this.#end) {
      const from = Math.max(this.#end, this.#usedEnd - PIECE_BYTES);
      this.#image.fill(0, from, this.#usedEnd);
      await this.#file.write(this.#image.subarray(from, this.#usedEnd), from);
      this.#usedEnd = from;
    }
    if (this.#header.version === FORMAT_VERSION) return;
    const header = { ...this.#header, version: FORMAT_VERSION };
    writeHeader(this.#image, header);
    await this.#file.write(this.#image.subarray(0, HEADER_LINE_BYTES), 0);
    this.#header = header;
  }

  /** The batch with patches in place of the values that gain from one. Append it next. */
  withPatches({ puts, deletes }: Batch): RecordContent {
    return {
      puts: puts.map((put) => {
        const patch = this.overlay.patchTo(put[0], put[1]);
        return patch === undefined ? put : [put[0], patch, true];
      }),
      deletes,
    };
  }

  /**
   * Makes a batch durable, and then visible. If that fails, the next batch overwrites it.
   *
   * @param mayBlock whether this thread may wait for the disk
   * @throws errors of the file system; it is then unknown how much is on the disk
   */
  async append(batch: RecordContent, number: number, mayBlock = false): Promise<void> {
    if (!this.isReady) await this.prepare();
    const at = this.#end;
    const bytes = writeRecord(this.#image, at, batch, number, this.#seed);
    this.#usedEnd = at + bytes;
    await this.#file.write(this.#image.subarray(at, at + bytes), at, mayBlock);
    this.takeIn({ at, bytes, number });
  }

  /**
   * Writes a recovered record again, because its process may have ended before it was on the disk.
   */
  async writeAgain({ at, bytes }: RecordHead): Promise<void> {
    await this.#file.write(this.#image.subarray(at, at + bytes), at);
  }

  /** After a batch that failed: makes sure that nothing of it is found when the file is read. */
  async wipe(): Promise<void> {
    await this.#file.write(Buffer.alloc(HEAD_BYTES), this.#end);
  }

  /** Starts over. Everything in it is in LMDB. */
  clear(): void {
    this.#end = HEADER_BYTES;
    this.overlay = new Overlay(this.#image);
  }

  async close(): Promise<void> {
    await this.#file.close();
  }
}

/** Where the zeros begin that a file ends with, or a little later. */
function endOfUse(image: Buffer): number {
  const zeros = Buffer.alloc(HEADER_BYTES);
  let end = image.length;
  while (end > HEADER_BYTES) {
    const from = Math.max(HEADER_BYTES, end - zeros.length);
    if (image.compare(zeros, 0, end - from, from, end) !== 0) return end;
    end = from;
  }
  return end;
}

function writeHeader(image: Buffer, header: Header): void {
  image.write(`${JSON.stringify({ ...header, checksum: checksumOf(header) })}\n`);
}

/** A file's header, or what is wrong with it. */
function readHeader(files: JournalFiles, image: Buffer, index: SegmentIndex): Header | string {
  const { directory, storeId } = files;
  const lineEnd = Math.max(0, image.subarray(0, HEADER_BYTES).indexOf(10));
  let header: Partial<Record<keyof Header | "checksum", unknown>> = {};
  try {
    header = Object(JSON.parse(image.toString("utf8", 0, lineEnd))) as typeof header;
  } catch {}
  const { format, version, store, segment, bytes, checksum } = header;
  if (format !== FORMAT_NAME) return "its header is not one of a journal";
  if (typeof version === "number" && version > FORMAT_VERSION)
    throw new DirectoryNewerError(directory, version, FORMAT_VERSION);
  if (checksum !== checksumOf({ format, version, store, segment, bytes } as Header))
    return "the checksum of its header is wrong";
  if (store !== storeId) return "it is of another store";
  if (segment !== index) return "it was renamed";
  if (bytes !== image.length) return "it was truncated";
  return { format, version: version as number, store: storeId, segment: index, bytes };
}

function checksumOf({ format, version, store, segment, bytes }: Header): string {
  const text = JSON.stringify([format, version, store, segment, bytes]);
  return crc32(text).toString(16).padStart(8, "0");
}
