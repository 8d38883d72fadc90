/**
 * A copy of a store as a stream: a line of JSON, then records as in the journal, numbered from 1. A
 * later record replaces what earlier ones say of its keys. An empty record is the end: without it,
 * the copy was cut off.
 *
 * This framing is the same for all formats, so that an older release can save a newer copy.
 */
import type { Batch } from "@vclock/replica";
import { FORMAT_MAX } from "@vclock/replica/inspect";
import { FORMATS } from "@vclock/replica/internal";

import { CopyError } from "../errors.js";
import {
  HEAD_BYTES,
  announcedBytes,
  readRecord,
  recordBytes,
  visitRecord,
  writeRecord,
  type RecordHead,
} from "../journal/record.js";
import { newSeed } from "../journal/state.js";

const FORMAT_NAME = "vclock-copy";
const HEADER_BYTES_MAX = 512;
const LINE_BREAK = 10;

/** A record is at most somewhat longer than the largest value. */
const RECORD_BYTES_MAX = 256 * 2 ** 20;

const NOTHING: Batch = { puts: [], deletes: [] };

/**
 * A copy has the format number of its store, but 1 in place of 2: every release that reads copies
 * knows the data of format 2. And it has 6 in place of 7, which only changes how pairs lie on disk.
 */
function versionFor(storeFormat: number): number {
  if (storeFormat === FORMATS.compact) return FORMATS.spaceStates;
  return storeFormat === 2 ? 1 : storeFormat;
}

export class CopyWriter {
  readonly #seed = newSeed();
  #number = 0;
  #version = 0;

  header(storeFormat: number): Uint8Array {
    this.#version = versionFor(storeFormat);
    const header = {
      format: FORMAT_NAME,
      version: this.#version,
      seed: this.#seed,
      ...(storeFormat >= FORMATS.compact && { compact: true }),
    };
    return Buffer.from(`${JSON.stringify(header)}\n`);
  }

  /** An empty batch yields no bytes, because an empty record marks the end. */
  record(batch: Batch): Uint8Array {
    return batch.puts.length + batch.deletes.length === 0 ? Buffer.alloc(0) : this.#write(batch);
  }

  /** @throws CopyError if the header has become wrong */
  end(storeFormat: number): Uint8Array {
    if (versionFor(storeFormat) !== this.#version)
      throw new CopyError("the format of the store changed while it was copied; try again");
    return this.#write(NOTHING);
  }

  #write(batch: Batch): Uint8Array {
    const record = Buffer.alloc(recordBytes(batch));
    writeRecord(record, 0, batch, ++this.#number, this.#seed);
    return record;
  }
}

/**
 * Reads a copy, one record at a time. A store that takes these batches gets the layout of the store
 * that was copied.
 *
 * @param onNewer if given, a copy of a newer version is read too, and this receives its number
 * @throws CopyError if it is not complete, damaged, or of a newer version
 */
export async function* readCopy(
  source: AsyncIterable<Uint8Array>,
  onNewer?: (format: number) => void,
): AsyncGenerator<Batch, void> {
  const input = new Input(source);
  yield* recordsOf(input, parseHeader(await input.takeLine(), onNewer));
}

/**
 * A copy with other records, which must fit its format.
 *
 * @throws CopyError as {@link readCopy} does. The new copy then has no end
 */
export async function* rewriteCopy(
  source: AsyncIterable<Uint8Array>,
  rewrite: (records: AsyncIterable<Batch>) => AsyncIterable<Batch>,
): AsyncGenerator<Uint8Array, void> {
  const input = new Input(source);
  const header = parseHeader(await input.takeLine());
  const writer = new CopyWriter();
  yield writer.header(header.storeFormat);
  for await (const record of rewrite(recordsOf(input, header))) yield writer.record(record);
  yield writer.end(header.storeFormat);
}

interface Header {
  readonly seed: number;
  readonly storeFormat: number;
}

async function* recordsOf(input: Input, header: Header): AsyncGenerator<Batch, void> {
  const { seed, storeFormat } = header;
  for (let number = 1; ; number++) {
    const head = await input.peek(HEAD_BYTES);
    const bytes = announcedBytes(head, 0, seed);
    if (bytes === undefined || bytes > RECORD_BYTES_MAX) throw damaged(number);
    const image = await input.take(bytes);
    const record = readRecord(image, 0, seed);
    if (record?.number !== number) throw damaged(number);
    if (bytes === HEAD_BYTES) return;
    yield { ...batchOf(image, record), formatLimit: storeFormat };
  }
}

function parseHeader(line: string, onNewer?: (format: number) => void): Header {
  let header: { format?: unknown; version?: unknown; seed?: unknown; compact?: unknown } = {};
  try {
    header = Object(JSON.parse(line)) as typeof header;
  } catch {}
  const { format, version, seed, compact } = header;
  if (format !== FORMAT_NAME) throw new CopyError("this is not a copy of a store");
  if (onNewer && Number.isSafeInteger(version) && Number(version) > FORMAT_MAX)
    onNewer(Number(version));
  else if (typeof version !== "number" || version < 1 || version > FORMAT_MAX)
    throw new CopyError(
      `the copy has format ${String(version)}, but this version reads only up to ${FORMAT_MAX}`,
    );
  if (!Number.isSafeInteger(seed)) throw new CopyError("the header of the copy is damaged");
  const storeFormat = Math.max(version as number, compact === true ? FORMATS.compact : 1);
  return { seed: seed as number, storeFormat };
}

function batchOf(image: Buffer, record: RecordHead): Batch {
  const puts: Batch["puts"][number][] = [];
  const deletes: Uint8Array[] = [];
  const { buffer, byteOffset } = image;
  const view = (from: number, to: number) => new Uint8Array(buffer, byteOffset + from, to - from);
  visitRecord(image, record, {
    put: (keyAt, valueAt, end) => void puts.push([view(keyAt, valueAt), view(valueAt, end)]),
    delete: (keyAt, end) => void deletes.push(view(keyAt, end)),
  });
  return { puts, deletes };
}

function damaged(number: number): CopyError {
  return new CopyError(`the copy is damaged at record ${number}`);
}

/** Cuts a stream into pieces of a wanted length. */
class Input {
  readonly #source: AsyncIterator<Uint8Array>;
  #pieces: Uint8Array[] = [];
  #bytes = 0;

  constructor(source: AsyncIterable<Uint8Array>) {
    this.#source = source[Symbol.asyncIterator]();
  }

  async takeLine(): Promise<string> {
    for (let bytes = 1; bytes <= HEADER_BYTES_MAX; bytes++) {
      const start = await this.peek(bytes);
      if (start[bytes - 1] === LINE_BREAK) return (await this.take(bytes)).toString();
    }
    return "";
  }

  async take(bytes: number): Promise<Buffer> {
    const all = await this.peek(bytes);
    this.#pieces = [all.subarray(bytes)];
    this.#bytes -= bytes;
    return all.subarray(0, bytes);
  }

  /** Waits for at least `bytes` bytes, and returns all that have arrived. */
  async peek(bytes: number): Promise<Buffer> {
    while (this.#bytes < bytes) {
      const next = await this.#source.next();
      if (next.done === true) throw new CopyError("the copy was cut off: its end is missing");
      this.#pieces.push(next.value);
      this.#bytes += next.value.length;
    }
    const [first] = this.#pieces;
    const all =
      this.#pieces.length === 1 && first !== undefined
        ? Buffer.from(first.buffer, first.byteOffset, first.length)
        : Buffer.concat(this.#pieces);
    this.#pieces = [all];
    return all;
  }
}
