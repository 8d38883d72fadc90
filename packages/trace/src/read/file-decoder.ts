import { NotUtf8Error } from "../errors.js";

/**
 * The encoding of a text file. `windows-1252`: some bytes are not UTF-8, and are read as
 * Windows-1252, a superset of Latin-1.
 */
export type FileEncoding = "utf-8" | "utf-16le" | "utf-16be" | "windows-1252";

interface Decoder {
  readonly encoding: string;
  decode(bytes: Uint8Array, options?: { readonly stream: boolean }): string;
}

/** Declared here because the types of this package have no DOM and no Node. */
declare const TextDecoder: new (
  label: string,
  options?: { readonly fatal?: boolean; readonly ignoreBOM?: boolean },
) => Decoder;

const NEWLINE = 0x0a;
const EXCERPT_LENGTH = 60;
/** Enough to detect the encoding. */
const HEAD_BYTES = 4;

const strict = new TextDecoder("utf-8", { fatal: true, ignoreBOM: true });
const loose = new TextDecoder("utf-8", { ignoreBOM: true });

/**
 * Decodes a text file that comes in chunks: UTF-8 with or without a byte order mark, UTF-16, or
 * Windows-1252.
 *
 * @example
 * const decoder = new FileDecoder();
 * decoder.decode(Uint8Array.of(0xff, 0xfe, 0x61, 0x00)) + decoder.end() //=> "a"
 * decoder.encoding //=> "utf-16le"
 */
export class FileDecoder {
  /**
   * An error to throw where the text must be exact. It names the first line that is neither UTF-8
   * nor UTF-16.
   */
  notUtf8: NotUtf8Error | undefined;
  #utf16: Decoder | undefined;
  #isBegun = false;
  /** The first bytes of the file, or of a character, until the rest comes. */
  #held: Uint8Array = new Uint8Array();
  #line = 1;

  get encoding(): FileEncoding {
    if (this.#utf16 !== undefined) return this.#utf16.encoding as FileEncoding;
    return this.notUtf8 === undefined ? "utf-8" : "windows-1252";
  }

  /** The text of the next chunk, which may end anywhere. O(length). */
  decode(chunk: Uint8Array): string {
    let bytes = this.#held.length === 0 ? chunk : joined(this.#held, chunk);
    if (!this.#isBegun) {
      if (bytes.length < HEAD_BYTES) {
        this.#held = new Uint8Array(bytes);
        return "";
      }
      bytes = this.#begin(bytes);
    }
    if (this.#utf16 !== undefined) {
      this.#held = new Uint8Array();
      return this.#utf16.decode(bytes, { stream: true });
    }
    const end = endOfCharacters(bytes);
    // A copy: the caller may reuse the chunk's memory.
    this.#held = new Uint8Array(bytes.subarray(end));
    return this.#utf8(bytes.subarray(0, end));
  }

  /** Ends the file, and returns the rest of its text. */
  end(): string {
    const bytes = this.#isBegun ? this.#held : this.#begin(this.#held);
    this.#held = new Uint8Array();
    return this.#utf16 === undefined ? this.#utf8(bytes) : this.#utf16.decode(bytes);
  }

  /** Detects the encoding. Returns the bytes without a byte order mark. */
  #begin(bytes: Uint8Array): Uint8Array {
    this.#isBegun = true;
    const [a, b, c, d] = bytes;
    if (a === 0xef && b === 0xbb && c === 0xbf) return bytes.subarray(3);
    const isMarked = (a === 0xff && b === 0xfe) || (a === 0xfe && b === 0xff);
    // Without a mark: every other byte of the first two characters is 0.
    const isLittle = isMarked ? a === 0xff : b === 0 && d === 0 && a !== 0 && c !== 0;
    const isBig = isMarked ? a === 0xfe : a === 0 && c === 0 && b !== 0 && d !== 0;
    if (isLittle || isBig) this.#utf16 = new TextDecoder(isLittle ? "utf-16le" : "utf-16be");
    return bytes;
  }

  #utf8(bytes: Uint8Array): string {
    const exact = exactly(bytes);
    if (exact !== undefined) {
      if (this.notUtf8 === undefined) this.#line += newlinesIn(bytes);
      return exact;
    }
    let text = "";
    for (let start = 0; start < bytes.length;) {
      const newline = bytes.indexOf(NEWLINE, start);
      const end = newline < 0 ? bytes.length : newline + 1;
      text += this.#lineOf(bytes.subarray(start, end));
      if (newline >= 0) this.#line++;
      start = end;
    }
    return text;
  }

  /** Decodes one line of a chunk that is not all UTF-8. */
  #lineOf(line: Uint8Array): string {
    const text = loose.decode(line);
    if (!text.includes("\uFFFD")) return text;
    const read = mixed(line);
    // Up to the first byte that is not UTF-8, both texts are the same.
    const start = Math.max(0, text.indexOf("\uFFFD") - EXCERPT_LENGTH / 2);
    const excerpt = read.slice(start, start + EXCERPT_LENGTH).trim();
    this.notUtf8 ??= new NotUtf8Error(this.#line, excerpt);
    return read;
  }
}

/**
 * Decodes a whole text file in UTF-8 or UTF-16.
 *
 * @throws {NotUtf8Error} for other encodings.
 * @example
 * decodeFile(new TextEncoder().encode("\uFEFF{}")) //=> "{}"
 */
export function decodeFile(bytes: Uint8Array): string {
  const decoder = new FileDecoder();
  const text = decoder.decode(bytes) + decoder.end();
  if (decoder.notUtf8 !== undefined) throw decoder.notUtf8;
  return text;
}

/** Where the last complete character of UTF-8 ends. */
function endOfCharacters(bytes: Uint8Array): number {
  for (let at = bytes.length - 1; at >= Math.max(0, bytes.length - 3); at--) {
    const byte = bytes[at] as number;
    if (byte < 0x80) break;
    if (byte < 0xc0) continue;
    const length = byte >= 0xf0 ? 4 : byte >= 0xe0 ? 3 : 2;
    return at + length > bytes.length ? at : bytes.length;
  }
  return bytes.length;
}

function joined(a: Uint8Array, b: Uint8Array): Uint8Array {
  const both = new Uint8Array(a.length + b.length);
  both.set(a);
  both.set(b, a.length);
  return both;
}

function exactly(bytes: Uint8Array): string | undefined {
  try {
    return strict.decode(bytes);
  } catch {
    return undefined;
  }
}

function newlinesIn(bytes: Uint8Array): number {
  let count = 0;
  for (let at = bytes.indexOf(NEWLINE); at >= 0; at = bytes.indexOf(NEWLINE, at + 1)) count++;
  return count;
}

/** Windows-1252 from 0x80 on, where Latin-1 has controls. */
const PUNCTUATION = "€\x81‚ƒ„…†‡ˆ‰Š‹Œ\x8dŽ\x8f\x90‘’“”•–—˜™š›œ\x9džŸ";
/**
 * Matches characters in UTF-8, and other bytes from 0x80 on, in a text with one character for each
 * byte.
 */
const BEYOND_ASCII =
  /[\xc2-\xdf][\x80-\xbf]|[\xe0-\xef][\x80-\xbf]{2}|[\xf0-\xf4][\x80-\xbf]{3}|[\x80-\xff]/g;

/**
 * Decodes a line that mixes UTF-8 and Windows-1252. For the latter, the `TextDecoder` of some
 * versions of Node decodes Latin-1.
 */
function mixed(line: Uint8Array): string {
  let bytes = "";
  for (const byte of line) bytes += String.fromCharCode(byte);
  return bytes.replaceAll(BEYOND_ASCII, (found) =>
    found.length === 1
      ? (PUNCTUATION[found.charCodeAt(0) - 0x80] ?? found)
      : loose.decode(Uint8Array.from(found, (unit) => unit.charCodeAt(0))),
  );
}
