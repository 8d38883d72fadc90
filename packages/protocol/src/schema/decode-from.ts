import { readShort } from "#msgpack";
import type { ScanLimits } from "../base/limits.js";
import { unpackScanned } from "../msgpack/msgpack.js";
import { scanMessage } from "../msgpack/scan.js";
import { SHORT_BYTES_MAX } from "../msgpack/short-limits.js";
import type { MessageSet } from "./message-set.js";

/**
 * Bodies of at least this size are checked against their message's shape before they are decoded.
 * Shorter ones cost little, and the decoder's error names the field.
 */
export const SHAPED_BYTES_MIN = 4096;

/** Checks the structure, and decodes a message of the set. */
export function decodeFrom<M extends object>(
  set: MessageSet<M>,
  body: Uint8Array,
  limits: ScanLimits,
  shortBytesMax: number = SHORT_BYTES_MAX,
): M {
  const short = body.length <= shortBytesMax ? readShort(body, limits.depthMax) : undefined;
  if (short !== undefined) {
    try {
      return set.decode(short);
    } catch {
      // Decode again below: the error keeps the bytes it found, which must not be in a shared
      // buffer.
    }
  }
  const shape = body.length < SHAPED_BYTES_MIN ? undefined : set.shape;
  return set.decode(unpackScanned(body, scanMessage(body, limits, shape)));
}

/** Whether the body of a frame has the message with this code. */
export function hasCode(body: Uint8Array, code: number): boolean {
  // The first byte is the header of a short array.
  return (body[0] ?? 0) >> 4 === 0x9 && body[1] === code;
}
