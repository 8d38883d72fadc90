/**
 * Steps over msgpack's items without unpacking them. It knows those that a part of a counter has:
 * arrays, strings, numbers and nil.
 */
import { keptBytes } from "../bytes/shared-bytes.js";

/** The first bytes of msgpack's items. A short array or string has its length in that byte. */
const SHORT_MAP = 0x80;
const SHORT_ARRAY = 0x90;
const SHORT_TEXT = 0xa0;
const NIL = 0xc0;
const FLOAT32 = 0xca;
const INT64 = 0xd3;
const TEXT8 = 0xd9;
const TEXT16 = 0xda;
const ARRAY16 = 0xdc;
const ARRAY32 = 0xdd;
const SHORT_NEGATIVE = 0xe0;

const SHORT_ARRAY_MAX = 15;

/** Where an item ends. The items of an array follow it, so this is the end of its head. */
export function itemEnd(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? NIL;
  if (first < SHORT_TEXT) return at + 1;
  if (first < NIL) return at + 1 + first - SHORT_TEXT;
  if (first === TEXT8) return at + 2 + (bytes[at + 1] ?? 0);
  if (first === TEXT16) return at + 3 + integerAt(bytes, at + 1, 2);
  if (first === ARRAY16 || first === ARRAY32) return at + (first === ARRAY16 ? 3 : 5);
  return first >= FLOAT32 && first <= INT64 ? at + 1 + 2 ** (first % 4) : at + 1;
}

/** Where the UTF-8 of a string starts. Infinite for any other item. */
export function textStart(bytes: Uint8Array, at: number): number {
  const first = bytes[at] ?? NIL;
  if (first >= SHORT_TEXT && first < NIL) return at + 1;
  if (first === TEXT8) return at + 2;
  return first === TEXT16 ? at + 3 : Infinity;
}

export function isNumber(bytes: Uint8Array, at: number): boolean {
  const first = bytes[at] ?? NIL;
  return first < SHORT_MAP || first >= SHORT_NEGATIVE || (first >= FLOAT32 && first <= INT64);
}

/** How many items an array has. `undefined` for any other item. */
export function arrayLength(bytes: Uint8Array, at: number): number | undefined {
  const first = bytes[at] ?? NIL;
  if (first >= SHORT_ARRAY && first < SHORT_TEXT) return first - SHORT_ARRAY;
  if (first === ARRAY16) return integerAt(bytes, at + 1, 2);
  return first === ARRAY32 ? integerAt(bytes, at + 1, 4) : undefined;
}

/** What comes before the items of an array. */
export function arrayHead(length: number): Uint8Array {
  if (length <= SHORT_ARRAY_MAX) return Uint8Array.of(SHORT_ARRAY + length);
  if (length <= 0xffff) return Uint8Array.of(ARRAY16, length >> 8, length);
  return Uint8Array.of(ARRAY32, length >> 24, length >> 16, length >> 8, length);
}

export function joined(pieces: readonly ArrayLike<number>[]): Uint8Array {
  const bytes = keptBytes(pieces.reduce((sum, { length }) => sum + length, 0));
  let at = 0;
  for (const piece of pieces) {
    bytes.set(piece, at);
    at += piece.length;
  }
  return bytes;
}

function integerAt(bytes: Uint8Array, at: number, size: number): number {
  let integer = 0;
  for (let i = 0; i < size; i++) integer = 256 * integer + (bytes[at + i] ?? 0);
  return integer;
}
