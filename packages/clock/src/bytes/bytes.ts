/**
 * Writes and reads single bytes, varints and short texts.
 *
 * A varint is an unsigned integer up to 2^53 - 1 in groups of seven bits, least significant first;
 * the high bit is set on all but the last (LEB128). Each number has exactly one accepted encoding.
 */
import {
  MalformedBytesError,
  NonCanonicalBytesError,
  TrailingBytesError,
  TruncatedBytesError,
} from "../errors.js";
import { utf8Length, utf8Read, utf8Write } from "./utf8.js";

/** Eight groups of seven bits hold 2^53 - 1. */
const VARINT_BYTES_MAX = 8;
/** The eighth byte has bits 49 to 52; more would pass 2^53 - 1. */
const VARINT_LAST_BYTE_MAX = 0x0f;
/** Up to here, shifts replace divisions. */
const INT32_MAX = 0x7fff_ffff;

/** Collects bytes; its buffer doubles when it is full, so that writing n bytes is O(n). */
export class ByteWriter {
  private buffer = new Uint8Array(64);
  private length = 0;

  /** Writes one byte, 0 to 255. */
  byte(value: number): void {
    this.reserve(1);
    this.buffer[this.length++] = value;
  }

  bytes(values: Uint8Array): void {
    this.reserve(values.length);
    this.buffer.set(values, this.length);
    this.length += values.length;
  }

  /** Writes an integer from 0 to 2^53 - 1. */
  varint(value: number): void {
    this.reserve(VARINT_BYTES_MAX);
    const { buffer } = this;
    let at = this.length;
    let rest = value;
    while (rest > INT32_MAX) {
      buffer[at++] = (rest % 0x80) | 0x80;
      rest = Math.floor(rest / 0x80);
    }
    while (rest >= 0x80) {
      buffer[at++] = (rest & 0x7f) | 0x80;
      rest >>>= 7;
    }
    buffer[at++] = rest;
    this.length = at;
  }

  /** Writes a well-formed text of at most 255 bytes, behind its length in one byte. */
  text(value: string): void {
    const { length } = value;
    this.reserve(1 + length);
    const { buffer } = this;
    const start = this.length + 1;
    // Nearly all ids are ASCII: they are written while they are checked.
    for (let i = 0; i < length; i++) {
      const unit = value.charCodeAt(i);
      if (unit >= 0x80) return this.longText(value);
      buffer[start + i] = unit;
    }
    buffer[this.length] = length;
    this.length = start + length;
  }

  private longText(value: string): void {
    const length = utf8Length(value);
    this.reserve(1 + length);
    this.buffer[this.length] = length;
    this.length = utf8Write(value, this.buffer, this.length + 1);
  }

  /** A copy of all bytes written. */
  finish(): Uint8Array {
    return this.buffer.slice(0, this.length);
  }

  private reserve(count: number): void {
    if (this.length + count <= this.buffer.length) return;
    const grown = new Uint8Array(2 * this.buffer.length + count);
    grown.set(this.buffer);
    this.buffer = grown;
  }
}

/** Reads what `ByteWriter` writes, from untrusted bytes. Borrows them. */
export class ByteReader {
  private at = 0;

  constructor(private readonly source: Uint8Array) {}

  /** Bytes read so far. */
  get offset(): number {
    return this.at;
  }

  /** Bytes not yet read. */
  get remaining(): number {
    return this.source.length - this.at;
  }

  /** @throws {TruncatedBytesError} at the end of the bytes. */
  byte(): number {
    const value = this.source[this.at];
    if (value === undefined) throw new TruncatedBytesError(this.at);
    this.at++;
    return value;
  }

  /** A copy of the next bytes, of which `count` are known to be left. */
  bytes(count: number): Uint8Array {
    const start = this.at;
    this.at += count;
    return this.source.slice(start, this.at);
  }

  /**
   * @throws {TruncatedBytesError} when the bytes end within it.
   * @throws {MalformedBytesError} above 2^53 - 1.
   * @throws {NonCanonicalBytesError} when it is padded with zeros.
   */
  varint(): number {
    const start = this.at;
    const first = this.source[start];
    if (first !== undefined && first < 0x80) {
      this.at++;
      return first;
    }
    let value = 0;
    let scale = 1;
    for (let count = 1; count <= VARINT_BYTES_MAX; count++) {
      const byte = this.byte();
      if (count === VARINT_BYTES_MAX && byte > VARINT_LAST_BYTE_MAX) break;
      value += (byte & 0x7f) * scale;
      scale *= 0x80;
      if (byte >= 0x80) continue;
      if (byte > 0 || count === 1) return value;
      throw new NonCanonicalBytesError(start, "a number is padded with zeros");
    }
    throw new MalformedBytesError(start, "A number is larger than 2^53 - 1");
  }

  /**
   * Reads the number of items that follow, of at least `itemBytesMin` bytes each: memory is
   * allocated only for items that can be there.
   *
   * @throws {TruncatedBytesError} when fewer bytes are left than so many items take.
   */
  count(itemBytesMin: number): number {
    const value = this.varint();
    if (value > this.remaining / itemBytesMin) throw new TruncatedBytesError(this.source.length);
    return value;
  }

  /**
   * @throws {TruncatedBytesError} when the bytes end within it.
   * @throws {MalformedBytesError} when it is not UTF-8.
   */
  text(): string {
    const length = this.byte();
    if (length > this.remaining) throw new TruncatedBytesError(this.source.length);
    const value = utf8Read(this.source, this.at, this.at + length);
    if (value === undefined) throw new MalformedBytesError(this.at, "A text is not UTF-8");
    this.at += length;
    return value;
  }

  /** Reads this text if it comes next; only ASCII is recognised. O(length). */
  skipsText(text: string): boolean {
    const { source, at } = this;
    const { length } = text;
    if (source[at] !== length || length >= source.length - at) return false;
    for (let i = 0; i < length; i++) {
      const byte = source[at + 1 + i] as number;
      if (byte >= 0x80 || byte !== text.charCodeAt(i)) return false;
    }
    this.at = at + 1 + length;
    return true;
  }

  /** @throws {TrailingBytesError} unless all bytes were read. */
  end(): void {
    if (this.remaining > 0) throw new TrailingBytesError(this.at, this.remaining);
  }
}
