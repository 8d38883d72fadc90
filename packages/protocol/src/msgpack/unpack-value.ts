/**
 * Decodes msgpack values that any program may have written, in one pass that checks and builds.
 *
 * msgpackr's decoder would build classes and cycles from extensions, rename `__proto__`, accept
 * invalid UTF-8, and lose which integers were written with 64 bits.
 *
 * @see https://github.com/msgpack/msgpack/blob/master/spec.md
 */
import {
  ForbiddenTypeError,
  InvalidUtf8Error,
  StructureError,
  TooDeepError,
  TrailingBytesError,
  TruncatedError,
} from "../base/errors.js";
import { type Value, ValueTag } from "../messages/value.js";

/** The deepest nesting of arrays and objects in a value. */
export const VALUE_DEPTH_MAX = 128;

/** Whether a value can hold this integer: with 64 bits, signed or not. */
export function fits64Bits(integer: bigint): boolean {
  return integer >= -(2n ** 63n) && integer < 2n ** 64n;
}

/** Up to this length, checking for ASCII here is cheaper than a call into the host. */
const SHORT_TEXT_BYTES = 48;

/** Every runtime provides this, but it is not part of ECMAScript. */
declare const TextDecoder: new (
  label: string,
  options: { readonly fatal: boolean; readonly ignoreBOM: boolean },
) => { decode(bytes: Uint8Array): string };
/** Created at its first use, so that an app can load a polyfill after this module. */
let decoder: InstanceType<typeof TextDecoder> | undefined;

/**
 * Decodes a stored value with the tag `msgpack` to plain data.
 *
 * Maps become plain objects, where `__proto__` is a property like any other. Integers of 64 bits
 * become bigints, timestamps become dates, and binary data is copied. Time and memory are bounded
 * by the length of `bytes`.
 *
 * @throws {StructureError} if the bytes are not one plain value, nested at most 128 deep
 * @example
 * unpackValue(Uint8Array.of(0x81, 0xa1, 0x61, 0x01)) //=> { a: 1 }
 */
export function unpackValue(bytes: Uint8Array): unknown {
  return new ValueReader(bytes, "copies").whole();
}

/** Like {@link unpackValue}, but binary data are views of `bytes`, which must not change. */
export function unpackViews(bytes: Uint8Array): unknown {
  return new ValueReader(bytes, "views").whole();
}

/**
 * The content of a msgpack value; `undefined` for any other value, and for bytes that are no
 * msgpack.
 */
export function unpacked({ tag, bytes }: Value): unknown {
  if (tag !== ValueTag.msgpack) return undefined;
  try {
    return unpackValue(bytes);
  } catch (error) {
    if (error instanceof StructureError) return undefined;
    throw error;
  }
}

/**
 * Throws what {@link unpackValue} would throw, but builds nothing.
 * @returns how many items, names and field values it has, at all depths
 */
export function checkPacked(bytes: Uint8Array): number {
  const reader = new ValueReader(bytes, "nothing");
  reader.whole();
  return reader.parts;
}

/**
 * Calls back with the start and the end of each item of a packed array.
 * @throws {StructureError}
 */
export function forEachItem(array: Uint8Array, visit: (start: number, end: number) => void): void {
  const reader = new ValueReader(array, "nothing");
  reader.at = array[0] === 0xdd ? 5 : array[0] === 0xdc ? 3 : 1;
  while (reader.at < array.length) {
    const start = reader.at;
    reader.next(1);
    visit(start, reader.at);
  }
}

/**
 * What binary data becomes. With `nothing`, the reader only checks, and the values that it returns
 * mean nothing.
 */
type Builds = "copies" | "views" | "nothing";

class ValueReader {
  at = 0;
  parts = 0;
  readonly #bytes: Uint8Array;
  readonly #builds: Builds;
  #madeView: DataView | undefined;

  constructor(bytes: Uint8Array, builds: Builds) {
    this.#builds = builds;
    this.#bytes = bytes;
  }

  /** Most values need none, and a short array allocates its buffer only when it is asked for. */
  get #view(): DataView {
    const bytes = this.#bytes;
    this.#madeView ??= new DataView(bytes.buffer, bytes.byteOffset, bytes.byteLength);
    return this.#madeView;
  }

  whole(): unknown {
    const value = this.next(0);
    const left = this.#bytes.length - this.at;
    if (left > 0) throw new TrailingBytesError(this.at, left);
    return value;
  }

  next(depth: number): unknown {
    const type = this.#bytes[this.#skip(1)] as number;
    if (type < 0x80) return type;
    if (type < 0x90) return this.#map(type & 0x0f, depth);
    if (type < 0xa0) return this.#array(type & 0x0f, depth);
    if (type < 0xc0) return this.#text(type & 0x1f);
    return type < 0xe0 ? this.#long(type, depth) : type - 0x100;
  }

  #long(type: number, depth: number): unknown {
    switch (type) {
      case 0xc0:
        return null;
      case 0xc2:
      case 0xc3:
        return type === 0xc3;
      case 0xc4:
      case 0xc5:
      case 0xc6:
        return this.#binary(this.#unsigned(type - 0xc4));
      case 0xc7:
        return this.#date(this.#unsigned(0));
      case 0xca:
        return this.#view.getFloat32(this.#skip(4));
      case 0xcb:
        return this.#view.getFloat64(this.#skip(8));
      case 0xcc:
      case 0xcd:
      case 0xce:
        return this.#unsigned(type - 0xcc);
      case 0xcf:
        return this.#view.getBigUint64(this.#skip(8));
      case 0xd0:
        return this.#view.getInt8(this.#skip(1));
      case 0xd1:
        return this.#view.getInt16(this.#skip(2));
      case 0xd2:
        return this.#view.getInt32(this.#skip(4));
      case 0xd3:
        return this.#view.getBigInt64(this.#skip(8));
      case 0xd6:
      case 0xd7:
        return this.#date(type === 0xd6 ? 4 : 8);
      case 0xd9:
      case 0xda:
      case 0xdb:
        return this.#text(this.#unsigned(type - 0xd9));
      case 0xdc:
      case 0xdd:
        return this.#array(this.#unsigned(type - 0xdb), depth);
      case 0xde:
      case 0xdf:
        return this.#map(this.#unsigned(type - 0xdd), depth);
      default:
        throw this.#forbidden(`The type 0x${type.toString(16)}`);
    }
  }

  #array(length: number, depth: number): unknown[] {
    this.#nest(length, depth);
    const array: unknown[] = [];
    for (let i = 0; i < length; i++) {
      const item = this.next(depth + 1);
      if (this.#builds !== "nothing") array.push(item);
    }
    return array;
  }

  #map(size: number, depth: number): unknown {
    this.#nest(2 * size, depth);
    const object: Record<string, unknown> = {};
    for (let i = 0; i < size; i++) {
      const key = this.next(depth + 1);
      if (typeof key !== "string") throw this.#forbidden("A map key that is not a string");
      // Both entries would be one property, and the value could not be written back unchanged.
      if (Object.hasOwn(object, key)) throw this.#forbidden("The same map key twice");
      const value = this.next(depth + 1);
      if (key !== "__proto__") object[key] = value;
      else
        Object.defineProperty(object, key, {
          value,
          enumerable: true,
          configurable: true,
          writable: true,
        });
    }
    return object;
  }

  /**
   * Each part takes at least a byte, so an impossible length is rejected before any part is read.
   */
  #nest(parts: number, depth: number): void {
    if (depth >= VALUE_DEPTH_MAX) throw new TooDeepError(this.at, VALUE_DEPTH_MAX);
    if (parts > this.#bytes.length - this.at) throw new TruncatedError(this.at);
    this.parts += parts;
  }

  #text(length: number): string {
    const start = this.#skip(length);
    if (length <= SHORT_TEXT_BYTES) {
      const ascii = this.#ascii(start);
      if (ascii !== undefined) return ascii;
    }
    decoder ??= new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
    try {
      return decoder.decode(this.#bytes.subarray(start, this.at));
    } catch {
      throw new InvalidUtf8Error(start);
    }
  }

  /** The text that was just skipped; `undefined` if it is not ASCII. */
  #ascii(start: number): string | undefined {
    const codes: number[] = [];
    for (let at = start; at < this.at; at++) {
      const byte = this.#bytes[at] as number;
      if (byte >= 0x80) return undefined;
      codes.push(byte);
    }
    return String.fromCharCode(...codes);
  }

  #binary(length: number): Uint8Array | undefined {
    const start = this.#skip(length);
    if (this.#builds === "nothing") return undefined;
    const view = new Uint8Array(this.#view.buffer, this.#view.byteOffset + start, length);
    return this.#builds === "views" ? view : view.slice();
  }

  /** A timestamp of 32, 64 or 96 bits, rounded down to milliseconds. */
  #date(length: number): Date {
    const type = this.#view.getInt8(this.#skip(1));
    const start = this.#skip(length);
    if (type !== -1) throw this.#forbidden(`The extension type ${type}`);
    let seconds = 0;
    let nanoseconds = 0;
    if (length === 4) seconds = this.#view.getUint32(start);
    else if (length === 8) {
      const high = this.#view.getUint32(start);
      nanoseconds = high >>> 2;
      seconds = (high & 3) * 2 ** 32 + this.#view.getUint32(start + 4);
    } else if (length === 12) {
      nanoseconds = this.#view.getUint32(start);
      seconds = Number(this.#view.getBigInt64(start + 4));
    } else throw this.#forbidden(`A timestamp of ${length} bytes`);
    // oxlint-disable-next-line no-restricted-globals -- a stored date, not the present time
    const date = new Date(seconds * 1000 + Math.floor(nanoseconds / 1e6));
    if (nanoseconds > 999_999_999 || Number.isNaN(date.getTime()))
      throw this.#forbidden("A timestamp out of range");
    return date;
  }

  /** An integer of 1, 2 or 4 bytes: `size` is 0, 1 or 2. */
  #unsigned(size: number): number {
    const start = this.#skip(1 << size);
    let integer = 0;
    for (let at = start; at < this.at; at++) integer = 256 * integer + (this.#bytes[at] as number);
    return integer;
  }

  /** Skips `length` bytes and returns where they start. */
  #skip(length: number): number {
    const start = this.at;
    if (length > this.#bytes.length - start) throw new TruncatedError(start);
    this.at = start + length;
    return start;
  }

  #forbidden(what: string): ForbiddenTypeError {
    return new ForbiddenTypeError(this.at, what);
  }
}
