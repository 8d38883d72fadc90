/**
 * Converts the data of messages to bytes and back, as standard msgpack.
 *
 * @example
 * unpack(pack(["color", 2, null])) //=> ["color", 2, null]
 */
import { readPlain, writeFrame, writePlain } from "#msgpack";
import { FrameTooLargeError, UndecodableError } from "../base/errors.js";
import { FRAME_HEADER_BYTES, RECORD_SCAN } from "../base/limits.js";
import { hasMark } from "./marked-texts.js";
import type { Plain } from "./plain.js";
import { scanMessage } from "./scan.js";

export type { Plain };

/**
 * msgpackr puts results into shared buffers. A small result is copied out of a buffer larger than
 * this.
 */
const SHARED_BUFFER_BYTES_MAX = 65_536;

/**
 * Small copies share blocks of this size: one with a buffer of its own takes three times as long,
 * and more memory.
 */
const BLOCK_BYTES = 2048;
const SHARED_BYTES_MAX = 256;
let block = new ArrayBuffer(BLOCK_BYTES);
let blockBytesUsed = 0;

/**
 * Encodes a value as msgpack. The caller owns the bytes; they may share a buffer with other
 * results.
 *
 * @example
 * pack([1, "a", null]) //=> Uint8Array.of(0x93, 0x01, 0xa1, 0x61, 0xc0)
 */
export function pack(value: Plain): Uint8Array {
  const packed = writePlain(value);
  return packed.buffer.byteLength > SHARED_BUFFER_BYTES_MAX ? compact(packed) : packed;
}

/**
 * Decodes what `pack` encoded. Byte arrays in the result may be views of `bytes`: copy those that
 * outlive it.
 *
 * @param options `scan: false` skips the check of the structure, for bytes that a checksum
 *   protects. Damage may then go unnoticed and decode as other data.
 * @throws {StructureError} if the bytes are not one value.
 */
export function unpack(bytes: Uint8Array, options?: { readonly scan?: boolean }): Plain {
  const skipsScan = options?.scan === false && !hasMark(bytes);
  return unpackScanned(bytes, !skipsScan && scanMessage(bytes, RECORD_SCAN, undefined));
}

/**
 * Decodes scanned bytes. Byte arrays in the result may be views of them.
 *
 * @param isMarked what the scan returned
 * @throws {UndecodableError} if the bytes were not scanned and are damaged.
 */
export function unpackScanned(bytes: Uint8Array, isMarked: boolean): Plain {
  try {
    return readPlain(bytes, isMarked);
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
  const frame = writeFrame(value, FRAME_HEADER_BYTES);
  const bodyBytes = frame.length - FRAME_HEADER_BYTES;
  if (bodyBytes > frameBytesMax) throw new FrameTooLargeError(bodyBytes, frameBytesMax);
  for (let i = 0; i < FRAME_HEADER_BYTES; i++)
    frame[i] = bodyBytes >>> (8 * (FRAME_HEADER_BYTES - 1 - i));
  return frame;
}

/**
 * Copies bytes that are a small part of a large buffer, so that keeping them keeps at most about
 * twice their size.
 */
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
