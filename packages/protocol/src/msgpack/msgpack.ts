/**
 * Converts the data of messages to bytes and back, with settings that restrict msgpackr to standard msgpack.
 *
 * @example
 * unpack(pack(["color", 2, null])) //=> ["color", 2, null]
 */
import { addExtension, Packr, RESERVE_START_SPACE, REUSE_BUFFER_MODE, Unpackr } from "msgpackr";
import { FrameTooLargeError, UndecodableError } from "../errors.js";
import { FRAME_HEADER_BYTES, RECORD_SCAN } from "../limits.js";
import { convertMarked, hasMark } from "./marked-texts.js";
import type { Plain } from "./plain.js";
import { scanMessage } from "./scan.js";
import { writeShort } from "./write-short.js";

export type { Plain };

/** msgpackr puts results into shared buffers. A small result is copied out of a buffer larger than this. */
const SHARED_BUFFER_BYTES_MAX = 65_536;

// With these settings, msgpackr writes no extension types for plain data. Scans accept only integers that a number holds
// exactly, so reading all of them as numbers loses nothing.
const SETTINGS = {
  useRecords: false,
  moreTypes: false,
  mapsAsObjects: false,
  int64AsType: "number",
} as const;
const packr = new Packr({ ...SETTINGS });
const unpackr = new Unpackr({ ...SETTINGS });

/** Small copies share blocks of this size: one with a buffer of its own takes three times as long, and more memory. */
const BLOCK_BYTES = 2048;
const SHARED_BYTES_MAX = 256;
let block = new ArrayBuffer(BLOCK_BYTES);
let blockBytesUsed = 0;

/** msgpackr's buffer, and where in it the latest result is. */
interface Packed extends Uint8Array {
  readonly start: number;
  readonly end: number;
}

/** Makes room in msgpackr's buffer. */
type Allocate = (length: number) => { readonly target: Uint8Array; readonly position: number };

/** Data that is msgpack already. */
export class RawPlain {
  /** Too long for short messages. */
  readonly length: number = Infinity;

  constructor(readonly bytes: Uint8Array) {}
}

function packRaw({ bytes }: RawPlain, allocate: Allocate): void {
  const { target, position } = allocate(bytes.length);
  target.set(bytes, position);
}
// Before the next one, which is looked up more often: the last one comes first.
addExtension({ Class: RawPlain, type: 2, pack: packRaw as () => Uint8Array });

/** Writes bytes as msgpackr does, which looks for six other classes first. */
function packBytes(bytes: Uint8Array, allocate: Allocate): void {
  const { length } = bytes;
  const sizeBytes = length < 2 ** 8 ? 1 : length < 2 ** 16 ? 2 : 4;
  const { target, position } = allocate(1 + sizeBytes + length);
  target[position] = 0xc3 + (sizeBytes === 4 ? 3 : sizeBytes);
  for (let i = 0; i < sizeBytes; i++) target[position + sizeBytes - i] = length >>> (8 * i);
  target.set(bytes, position + 1 + sizeBytes);
}
// The type is never written.
addExtension({ Class: Uint8Array, type: 1, pack: packBytes as () => Uint8Array });

/**
 * Encodes a value as msgpack. The caller owns the bytes; they may share a buffer with other results.
 *
 * @example
 * pack([1, "a", null]) //=> Uint8Array.of(0x93, 0x01, 0xa1, 0x61, 0xc0)
 */
export function pack(value: Plain): Uint8Array {
  const packed = packWith(value, 0);
  return packed.buffer.byteLength > SHARED_BUFFER_BYTES_MAX ? compact(packed) : packed;
}

/**
 * Decodes what `pack` encoded. Byte arrays in the result are views of `bytes`: copy those that outlive it.
 *
 * @param options `scan: false` skips the check of the structure, for bytes that a checksum protects. Damage may then go
 * unnoticed and decode as other data.
 * @throws {StructureError} if the bytes are not one value.
 */
export function unpack(bytes: Uint8Array, options?: { readonly scan?: boolean }): Plain {
  const skipsScan = options?.scan === false && !hasMark(bytes);
  return unpackScanned(bytes, skipsScan ? undefined : scanMessage(bytes, RECORD_SCAN, undefined));
}

/**
 * Decodes scanned bytes. Byte arrays in the result are views, of a copy if there are marked texts.
 *
 * @param marked what the scan returned
 * @throws {UndecodableError} if the bytes were not scanned and are damaged.
 */
export function unpackScanned(bytes: Uint8Array, marked: readonly number[] | undefined): Plain {
  // msgpackr sets a property on the array that it reads, and returns Buffers for a Node Buffer: so it gets a view of its own.
  const view = marked === undefined ? viewOf(bytes) : new Uint8Array(bytes);
  if (marked !== undefined) convertMarked(view, marked);
  try {
    return unpackr.unpack(view) as Plain;
  } catch (cause) {
    throw new UndecodableError(cause);
  }
}

/**
 * Encodes a value as a frame, header and body in one piece.
 *
 * @throws {FrameTooLargeError} if the body is longer than allowed.
 */
export function packFrame(value: Plain, frameBytesMax: number): Uint8Array {
  const frame =
    writeShort(value, FRAME_HEADER_BYTES) ??
    packWith(value, RESERVE_START_SPACE + FRAME_HEADER_BYTES);
  const bodyBytes = frame.length - FRAME_HEADER_BYTES;
  if (bodyBytes > frameBytesMax) throw new FrameTooLargeError(bodyBytes, frameBytesMax);
  for (let i = 0; i < FRAME_HEADER_BYTES; i++)
    frame[i] = bodyBytes >>> (8 * (FRAME_HEADER_BYTES - 1 - i));
  return frame;
}

/** Copies bytes that are a small part of a large buffer, so that keeping them keeps at most about twice their size. */
export function compact(bytes: Uint8Array): Uint8Array {
  return 2 * bytes.byteLength < bytes.buffer.byteLength ? new Uint8Array(bytes) : bytes;
}

/** Like `compact`, but small copies share buffers of 2 KiB. */
export function compactShared(bytes: Uint8Array): Uint8Array {
  const { length } = bytes;
  if (length > SHARED_BYTES_MAX) return compact(bytes);
  if (blockBytesUsed + length > BLOCK_BYTES) {
    block = new ArrayBuffer(BLOCK_BYTES);
    blockBytesUsed = 0;
  }
  const copy = new Uint8Array(block, blockBytesUsed, length);
  copy.set(bytes);
  blockBytesUsed += length;
  return copy;
}

/** In this mode, msgpackr makes no view of its own. The next result follows this one in the buffer, and does not replace it. */
function packWith(value: Plain, options: number): Uint8Array {
  const { buffer, byteOffset, start, end } = packr.pack(
    value,
    REUSE_BUFFER_MODE + options,
  ) as Uint8Array as Packed;
  return new Uint8Array(buffer, byteOffset + start, end - start);
}

/** The same bytes as a plain `Uint8Array`, also for a Node Buffer. */
function viewOf({ buffer, byteOffset, byteLength }: Uint8Array): Uint8Array {
  return new Uint8Array(buffer, byteOffset, byteLength);
}
