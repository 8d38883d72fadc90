/**
 * Encodes any plain data to the same bytes as msgpackr. It is slower, but adds a twentieth as much
 * to a web page.
 */
import { isBytes, isDate } from "../base/any-realm.js";
import { RawPlain } from "./plain.js";

/** Every runtime provides this, but it is not part of ECMAScript. */
declare const TextEncoder: new () => { encode(text: string): Uint8Array };
const encoder = new TextEncoder();
/** Below this length, a loop is faster than a call into the host. */
const SHORT = 32;
const scratch = new DataView(new ArrayBuffer(8));

/**
 * The first byte of the short form and how many numbers it holds; then those of the forms for 1, 2
 * and 4 bytes, 0 if there is none.
 */
type Forms = readonly [short: number, count: number, one: number, two: number, four: number];

/**
 * Encodes a value, leaving `headerBytes` before it for the caller to fill. The result has a buffer
 * of its own.
 *
 * @param keepsMinusZero writes -0 as a float, where msgpackr writes 0
 */
export function writeAny(value: unknown, headerBytes = 0, keepsMinusZero = false): Uint8Array {
  let bytes = new Uint8Array(256);
  let at = headerBytes;

  function append(more: ArrayLike<number>): void {
    if (at + more.length > bytes.length) {
      const before = bytes;
      bytes = new Uint8Array(2 * at + more.length);
      bytes.set(before);
    }
    if (more.length >= SHORT) bytes.set(more, at);
    else
      for (let index = 0; index < more.length; index++) bytes[at + index] = more[index] as number;
    at += more.length;
  }

  function write(item: unknown): void {
    if (item === null) append([0xc0]);
    else if (item === undefined) append([0xd4, 0, 0]);
    else if (typeof item === "boolean") append([item ? 0xc3 : 0xc2]);
    else if (typeof item === "bigint") append([item < 2n ** 63n ? 0xd3 : 0xcf, ...bytesOf64(item)]);
    else if (keepsMinusZero && Object.is(item, -0)) append([0xcb, ...bytesOf64(-0)]);
    else if (typeof item === "number") append(numberOf(item));
    else if (typeof item === "string") sized(utf8Of(item), [0xa0, 32, 0xd9, 0xda, 0xdb]);
    else if (isBytes(item)) sized(item, [0, 0, 0xc4, 0xc5, 0xc6]);
    else if (item instanceof RawPlain) append(item.bytes);
    else if (isDate(item)) append(timestampOf(item.getTime()));
    else if (Array.isArray(item)) {
      append(headOf(item.length, [0x90, 16, 0, 0xdc, 0xdd]));
      for (const child of item) write(child);
    } else {
      const entries = Object.entries(item);
      append(headOf(entries.length, [0x80, 16, 0, 0xde, 0xdf]));
      for (const entry of entries) entry.forEach(write);
    }
  }

  function sized(content: ArrayLike<number>, forms: Forms): void {
    append(headOf(content.length, forms));
    append(content);
  }

  write(value);
  return bytes.slice(0, at);
}

function utf8Of(text: string): ArrayLike<number> {
  if (text.length >= SHORT) return encoder.encode(text);
  const codes: number[] = [];
  for (let at = 0; at < text.length; at++) codes.push(text.charCodeAt(at));
  return codes.every((code) => code < 0x80) ? codes : encoder.encode(text);
}

function headOf(length: number, [short, count, one, two, four]: Forms): number[] {
  if (length < count) return [short | length];
  if (one !== 0 && length < 0x100) return [one, length];
  return length < 0x1_0000 ? [two, ...bigEndian(length, 2)] : [four, ...bigEndian(length, 4)];
}

function numberOf(value: number): number[] {
  if (value >>> 0 === value) return headOf(value, [0, 0x80, 0xcc, 0xcd, 0xce]);
  if (value >> 0 !== value) return [0xcb, ...bytesOf64(value)];
  if (value >= -0x20) return [value];
  if (value >= -0x80) return [0xd0, value];
  return value >= -0x8000 ? [0xd1, ...bigEndian(value, 2)] : [0xd2, ...bigEndian(value, 4)];
}

/** A timestamp of 32, 64 or 96 bits. */
function timestampOf(ms: number): number[] {
  const seconds = Math.floor(ms / 1000);
  const nanoseconds = (ms - seconds * 1000) * 1e6;
  if (seconds >>> 0 !== seconds)
    return [0xc7, 12, 0xff, ...bigEndian(nanoseconds, 4), ...bytesOf64(BigInt(seconds))];
  const start = nanoseconds === 0 ? [0xd6, 0xff] : [0xd7, 0xff, ...bigEndian(4 * nanoseconds, 4)];
  return [...start, ...bigEndian(seconds, 4)];
}

/** The results are not masked, because storing them in a byte array drops the higher bits. */
function bigEndian(value: number, length: 2 | 4): number[] {
  return [value >> 24, value >> 16, value >> 8, value].slice(-length);
}

/** A bigint as an integer, a number as a double. */
function bytesOf64(value: bigint | number): number[] {
  if (typeof value === "bigint") scratch.setBigInt64(0, value);
  else scratch.setFloat64(0, value);
  return [...bigEndian(scratch.getInt32(0), 4), ...bigEndian(scratch.getInt32(4), 4)];
}
