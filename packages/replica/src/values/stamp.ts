/**
 * The stamp of a stored value: when it was written, and by which user. It is part of the value, so
 * it replicates with it.
 *
 * A stamped value has `STAMPED` added to its tag. After its bytes come the user's name in UTF-8,
 * one byte with the length of that name, and six with the time.
 *
 * @see SPEC.md R-18
 */
import type { Value, Version } from "@vclock/protocol";
import { STAMPED } from "@vclock/protocol/internal";
import { keptBytes } from "../bytes/shared-bytes.js";
import { fromUtf8, utf8 } from "../bytes/utf8.js";

const TIME_BYTES = 6;
const NO_USER = new Uint8Array(0);

/** @param user at most 255 bytes, like every name */
export function stamped({ tag, bytes }: Value, atMs: number, user: string | undefined): Value {
  const name = user === undefined ? NO_USER : utf8(user);
  const timeAt = bytes.length + name.length + 1;
  const all = keptBytes(timeAt + TIME_BYTES);
  all.set(bytes);
  all.set(name, bytes.length);
  all[timeAt - 1] = name.length;
  for (let at = all.length - 1, rest = atMs; at >= timeAt; at--, rest = Math.floor(rest / 256))
    all[at] = rest;
  return { tag: tag + STAMPED, bytes: all };
}

/** When a stored value was written; `undefined` if it has no stamp. */
export function timeOf(value: Value): number | undefined {
  if (value.tag < STAMPED) return undefined;
  const { bytes } = value;
  let atMs = 0;
  for (let at = bytes.length - TIME_BYTES; at < bytes.length; at++)
    atMs = 256 * atMs + (bytes[at] as number);
  return atMs;
}

/** Who wrote a stored value; `undefined` if it has no stamp, or no user in it. */
export function userOf({ tag, bytes }: Value): string | undefined {
  if (tag < STAMPED || userBytes(bytes) === 0) return undefined;
  const end = bytes.length - TIME_BYTES - 1;
  const start = end - userBytes(bytes);
  if (!isLastUser(bytes, start, end)) {
    const name = new Uint8Array(bytes.subarray(start, end));
    lastUser = { name: fromUtf8(name), bytes: name };
  }
  return lastUser.name;
}

/** The versions of a page mostly have one author, and comparing is faster than decoding. */
let lastUser = { name: "", bytes: NO_USER };

function isLastUser(bytes: Uint8Array, start: number, end: number): boolean {
  const known = lastUser.bytes;
  let same = 0;
  while (same < known.length && known[same] === bytes[start + same]) same++;
  return same === known.length && same === end - start;
}

/** How many bytes a stamp adds to a value. */
export function stampBytes(user: string): number {
  return utf8(user).length + 1 + TIME_BYTES;
}

/** A stored value without its stamp. Copies nothing. */
export function bare(value: Value): Value {
  if (value.tag < STAMPED) return value;
  const { tag, bytes } = value;
  const end = bytes.length - TIME_BYTES - 1 - userBytes(bytes);
  return { tag: tag - STAMPED, bytes: new Uint8Array(bytes.buffer, bytes.byteOffset, end) };
}

/** A stored version with its stamp as fields. */
export function unstamped(version: Version): Version {
  const { dot, value } = version;
  const writtenAtMs = timeOf(value);
  if (writtenAtMs === undefined) return version;
  const plain = bare(value);
  const user = userOf(value);
  if (user === undefined) return { dot, value: plain, writtenAtMs };
  return { dot, value: plain, writtenAtMs, user };
}

/**
 * Of unstamped versions in the order of their dots, the one that was written last. One without a
 * time is older than any with one.
 */
export function latestOf(versions: readonly Version[]): Version {
  return versions.reduce((a, b) => ((a.writtenAtMs ?? -1) > (b.writtenAtMs ?? -1) ? a : b));
}

/**
 * Gives a value that a server has derived from stored versions the stamp of the latest of them. So
 * the value never beats a version that is newer than all of its sources.
 */
export function stampedLike(value: Value, sources: readonly Version[]): Value {
  const last = sources.length === 0 ? undefined : latestOf(sources.map(unstamped));
  return last?.writtenAtMs === undefined ? value : stamped(value, last.writtenAtMs, last.user);
}

function userBytes(bytes: Uint8Array): number {
  return bytes[bytes.length - TIME_BYTES - 1] as number;
}
