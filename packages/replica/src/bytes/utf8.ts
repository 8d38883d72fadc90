/** Keys and names as the store has them. */
import { StoreDamagedError } from "../errors.js";
import { sharedBytes } from "./shared-bytes.js";

declare const TextEncoder: new () => {
  encode(text: string): Uint8Array;
  encodeInto(text: string, target: Uint8Array): { read: number };
};
declare const TextDecoder: new (
  label: "utf-8",
  options: { fatal: true; ignoreBOM: true },
) => { decode(bytes: Uint8Array): string };

const encoder = new TextEncoder();
const decoder = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });

/** The bytes of a user's key, the value of the index tables. */
export function utf8(text: string): Uint8Array {
  return utf8After(text, 0);
}

/** @throws StoreDamagedError when the bytes are not UTF-8. */
export function fromUtf8(bytes: Uint8Array): string {
  try {
    return decoder.decode(bytes);
  } catch (cause) {
    throw new StoreDamagedError("a text in the store is not UTF-8", { cause });
  }
}

/**
 * The encoder is faster for longer texts only: a call costs as much as this many characters here.
 */
const SHORT_TEXT_MAX = 64;

/** A text in UTF-8, after `room` free bytes. */
export function utf8After(text: string, room: number): Uint8Array {
  const { length } = text;
  const bytes = sharedBytes(room + length);
  if (length > SHORT_TEXT_MAX) {
    const isAscii = encoder.encodeInto(text, bytes.subarray(room)).read === length;
    return isAscii ? bytes : withRoom(encoder.encode(text), room);
  }
  for (let i = 0; i < length; i++) {
    const code = text.charCodeAt(i);
    if (code > 0x7f) return withRoom(encoder.encode(text), room);
    bytes[room + i] = code;
  }
  return bytes;
}

function withRoom(bytes: Uint8Array, room: number): Uint8Array {
  if (room === 0) return bytes;
  const moved = new Uint8Array(room + bytes.length);
  moved.set(bytes, room);
  return moved;
}
