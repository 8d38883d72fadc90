/**
 * Decodes short messages in one pass: checking, then decoding them takes twice as long.
 *
 * Knows only what messages usually consist of. It leaves all others, and so all invalid ones, to
 * the scan, whose errors say what is wrong.
 */
import { SHORT_PEER_BYTES_MAX } from "./short-limits.js";
import { decodeText } from "./marked-texts.js";
import type { Plain } from "./plain.js";
import { places } from "./places.js";
import { utf8Fault } from "../base/utf8.js";

/**
 * Holds a copy of the message. It is over twice as long as any message, so that `compact` always
 * copies byte arrays out of it.
 */
const buffer = new ArrayBuffer(3 * SHORT_PEER_BYTES_MAX);
const bytes = new Uint8Array(buffer);
const view = new DataView(buffer);
/** The next byte to read. It only grows: once it is beyond the end, the message is given up. */
let at = 0;
let end = 0;
let depthMax = 0;

/**
 * Recently read texts of at most 31 bytes. Names and node ids come in every message, so most are
 * found here.
 */
const texts = Array.from({ length: 512 }, () => "");
/** The cached strings as msgpack, 32 bytes each: a header byte with the length, then the UTF-8. */
const textBytes = new Uint8Array(32 * texts.length);

/**
 * Decodes exactly one msgpack value without maps and extensions. Byte arrays in the result are
 * valid until the next call: copy them with `compact` or `compactShared`.
 *
 * @param message at most `SHORT_PEER_BYTES_MAX` bytes
 * @param arraysMax how deep arrays may be nested
 * @returns `undefined` for what only a scan can judge
 */
export function readShort(message: Uint8Array, arraysMax: number): Plain | undefined {
  bytes.set(message);
  at = 0;
  end = message.length;
  depthMax = arraysMax;
  const value = read(0);
  return at === end ? value : undefined;
}

function read(depth: number): Plain {
  const type = bytes[at++] as number;
  if (type < 0x80) return type;
  if (type >= 0xa0 && type < 0xc0) return readShortText(type & 0x1f);
  if (type >= 0x90 && type < 0xa0) return readArray(type & 0x0f, depth + 1);
  if (type >= 0xe0) return type - 256;
  switch (type) {
    case 0xc0:
      return null;
    case 0xc2:
      return false;
    case 0xc3:
      return true;
    case 0xc4:
      return readBytes(readUnsigned(1));
    case 0xc5:
      return readBytes(readUnsigned(2));
    case 0xcb:
      return view.getFloat64(skip(8));
    case 0xcc:
      return readUnsigned(1);
    case 0xcd:
      return readUnsigned(2);
    case 0xce:
      return readUnsigned(4);
    case 0xd9:
      return readText(readUnsigned(1));
    case 0xdc:
      return readArray(readUnsigned(2), depth + 1);
    default:
      return giveUp();
  }
}

function giveUp(): null {
  at = end + 1;
  return null;
}

function readArray(length: number, depth: number): Plain {
  if (length > end - at || (depth > depthMax && length > 0)) return giveUp();
  const items = places<Plain>(length);
  for (let i = 0; i < length && at <= end; i++) items[i] = read(depth);
  return items;
}

function readBytes(length: number): Plain {
  const start = skip(length);
  return at > end ? giveUp() : new Uint8Array(buffer, start, length);
}

function readUnsigned(sizeBytes: number): number {
  let value = 0;
  for (let i = 0; i < sizeBytes; i++) value = value * 256 + (bytes[at++] as number);
  return value;
}

/** @returns where the skipped bytes begin */
function skip(length: number): number {
  at += length;
  return at - length;
}

function readText(length: number): Plain {
  const start = skip(length);
  return at > end ? giveUp() : textAt(start);
}

/** Reads a text of at most 31 bytes. */
function readShortText(length: number): Plain {
  const start = at - 1;
  at += length;
  if (at > end) return giveUp();
  const place = placeOf(bytes[start + 2], bytes[at - 2], bytes[at - 1]);
  const offset = 32 * place - start;
  let same = start;
  while (same < at && textBytes[offset + same] === bytes[same]) same++;
  if (same === at) return texts[place] as string;
  const text = textAt(start + 1);
  if (typeof text === "string") {
    texts[place] = text;
    for (let i = start; i < at; i++) textBytes[offset + i] = bytes[i] as number;
  }
  return text;
}

/** Texts of the same kind usually differ in their second character or in the last ones. */
function placeOf(second = 0, last = 0, other = 0): number {
  return (second + 31 * last + 37 * other) & (texts.length - 1);
}

/** Decodes the string between `start` and the read position. */
function textAt(start: number): Plain {
  const units = places<number>(at - start);
  for (let i = 0; i < units.length; i++) {
    const byte = bytes[start + i] as number;
    if (byte >= 0x80)
      return utf8Fault(bytes, start, at) < 0 ? decodeText(bytes.subarray(start, at)) : giveUp();
    units[i] = byte;
  }
  return String.fromCharCode.apply(undefined, units);
}
