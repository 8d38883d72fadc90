/**
 * UTF-8 in plain JavaScript: the length of a text, and the check of bytes.
 *
 * @see RFC 3629, UTF-8, a transformation format of ISO 10646, §3 and §4
 */

/**
 * Returns the text's length in bytes of UTF-8, or -1 if it has half a surrogate pair and so no
 * UTF-8. O(length), no allocation.
 *
 * @example
 * utf8Length("né") //=> 3
 */
export function utf8Length(text: string): number {
  let bytes = text.length;
  let hasSurrogates = false;
  for (let i = 0; i < text.length; i++) {
    const unit = text.charCodeAt(i);
    if (unit < 0x80) continue;
    const isSurrogate = unit >= 0xd800 && unit <= 0xdfff;
    hasSurrogates ||= isSurrogate;
    // A surrogate is half of a sequence of four bytes.
    bytes += unit < 0x800 || isSurrogate ? 1 : 2;
  }
  return hasSurrogates && LONE_SURROGATE.test(text) ? -1 : bytes;
}

/** With the `u` flag, a surrogate pair is one character, so only lone surrogates match. */
export const LONE_SURROGATE: RegExp = /\p{Surrogate}/u;

/**
 * Shortens the text to at most `bytesMax` bytes of UTF-8, and replaces lone surrogates by U+FFFD.
 * O(length).
 */
export function truncateToBytes(text: string, bytesMax: number): string {
  let bytes = 0;
  let kept = "";
  for (const character of text) {
    const wellFormed = utf8Length(character) < 0 ? "\uFFFD" : character;
    bytes += utf8Length(wellFormed);
    if (bytes > bytesMax) break;
    kept += wellFormed;
  }
  return kept;
}

/**
 * Returns the position of the first invalid UTF-8 in `bytes[start, end)`, or -1. O(end - start), no
 * allocation.
 *
 * Strict: rejects overlong forms, surrogates, and code points above U+10FFFF.
 */
export function utf8Fault(bytes: Uint8Array, start: number, end: number): number {
  let at = start;
  while (at < end) {
    const lead = bytes[at] as number;
    if (lead < 0x80) {
      at++;
      continue;
    }
    const length = sequenceLength(lead);
    if (length === 0 || at + length > end || !continues(bytes, at, length)) return at;
    at += length;
  }
  return -1;
}

/** Returns 2 to 4, or 0 for a byte that starts no sequence of several bytes. */
function sequenceLength(lead: number): number {
  if (lead < 0xc2) return 0; // a continuation, or an overlong form of ASCII
  if (lead < 0xe0) return 2;
  if (lead < 0xf0) return 3;
  return lead < 0xf5 ? 4 : 0;
}

function continues(bytes: Uint8Array, start: number, length: number): boolean {
  const lead = bytes[start] as number;
  const second = bytes[start + 1] as number;
  if ((second & 0xc0) !== 0x80) return false;
  if (lead === 0xe0 && second < 0xa0) return false; // overlong
  if (lead === 0xed && second > 0x9f) return false; // a surrogate
  if (lead === 0xf0 && second < 0x90) return false; // overlong
  if (lead === 0xf4 && second > 0x8f) return false; // above U+10FFFF
  for (let i = 2; i < length; i++) {
    if (((bytes[start + i] as number) & 0xc0) !== 0x80) return false;
  }
  return true;
}
