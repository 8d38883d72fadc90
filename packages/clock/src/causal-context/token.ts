/**
 * Tokens carry a causal context through headers, URLs, shells and e-mails as one printable word:
 * `vc1.`, then in base64url the bytes of the context and their CRC-32, most significant byte first.
 *
 * The checksum detects mistakes, not forgery. A server rejects a context with events that never
 * happened.
 */
import { base64urlDecode, base64urlEncode } from "../bytes/base64url.js";
import { ByteReader } from "../bytes/bytes.js";
import { crc32 } from "../bytes/crc32.js";
import { show } from "../core/show.js";
import {
  ClockError,
  InvalidTokenError,
  TokenTooLongError,
  TruncatedBytesError,
} from "../errors.js";

/** Longest token, in characters, that is read or written: about 49,000 bytes of context. */
export const TOKEN_LENGTH_MAX = 65_536;

const PREFIX = "vc1.";
const CRC_BYTES = 4;

/** Writes the body as a token. @throws {TokenTooLongError} above `TOKEN_LENGTH_MAX` characters. */
export function writeToken(body: Uint8Array): string {
  const bytes = new Uint8Array(body.length + CRC_BYTES);
  bytes.set(body);
  // Not with a DataView: for `bytes.buffer`, V8 would move the bytes out of its heap.
  const crc = crc32(body);
  for (let i = 0; i < CRC_BYTES; i++) bytes[body.length + i] = crc >>> (24 - 8 * i);
  const token = PREFIX + base64urlEncode(bytes);
  if (token.length > TOKEN_LENGTH_MAX) throw new TokenTooLongError(token.length, TOKEN_LENGTH_MAX);
  return token;
}

/**
 * Reads the body of a token with `read`.
 * @throws {InvalidTokenError} for any text that `writeToken` does not give.
 */
export function readToken<T>(token: string, read: (reader: ByteReader) => T): T {
  const bytes = decodeText(token);
  const body = bytes.subarray(0, Math.max(0, bytes.length - CRC_BYTES));
  const checksum = new DataView(bytes.buffer, bytes.byteOffset);
  if (bytes.length < CRC_BYTES || checksum.getUint32(body.length) !== crc32(body)) {
    // When the content ends after the bytes do, part of the token is missing.
    throw isTruncated(bytes, read)
      ? new InvalidTokenError("truncated", "it ends before its content does, so it was cut short")
      : new InvalidTokenError("checksum", "its checksum is wrong, so it was changed or mistyped");
  }
  try {
    const reader = new ByteReader(body);
    const value = read(reader);
    reader.end();
    return value;
  } catch (cause) {
    if (!(cause instanceof ClockError)) throw cause;
    throw new InvalidTokenError("content", `its content is malformed: ${cause.message}`, { cause });
  }
}

/** Checks everything that does not depend on the content. */
function decodeText(token: string): Uint8Array {
  if (typeof token !== "string") {
    throw new InvalidTokenError("prefix", `${show(token)} is not a string`);
  }
  if (token.length > TOKEN_LENGTH_MAX) {
    const lengths = `it has ${token.length} characters, at most ${TOKEN_LENGTH_MAX} are read`;
    throw new InvalidTokenError("too-long", lengths);
  }
  if (!token.startsWith(PREFIX)) throw wrongPrefix(token);
  const decoded = base64urlDecode(token.slice(PREFIX.length));
  if (decoded.type === "bytes") return decoded.bytes;
  if (decoded.type === "incomplete") {
    const reason = "it ends in the middle of a byte, so it was cut short or mistyped";
    throw new InvalidTokenError("truncated", reason);
  }
  const at = PREFIX.length + decoded.index;
  const reason = `character ${at + 1}, ${show(token[at])}, does not belong in a token`;
  throw new InvalidTokenError("alphabet", reason);
}

function wrongPrefix(token: string): InvalidTokenError {
  const version = /^vc([0-9]{1,9})\./.exec(token)?.[1];
  return version === undefined
    ? new InvalidTokenError("prefix", `${show(token)} does not start with "${PREFIX}"`)
    : new InvalidTokenError("version", `this release reads version 1, not version ${version}`);
}

function isTruncated(bytes: Uint8Array, read: (reader: ByteReader) => unknown): boolean {
  const reader = new ByteReader(bytes);
  try {
    read(reader);
    return reader.remaining < CRC_BYTES;
  } catch (error) {
    if (error instanceof ClockError) return error instanceof TruncatedBytesError;
    throw error;
  }
}
