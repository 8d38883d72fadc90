/**
 * Keeps the replies to devices small: a _stub_ stands for a value that the device has, or that it
 * must fetch in slices, and a _digest_ for a whole page.
 *
 * @see SPEC.md R-21
 */
import type { Dot, VersionVector } from "@vclock/clock";
import { sharedLength } from "../base/key-prefix.js";
import { REPLY_FRAME_BYTES_MAX } from "../base/limits.js";
import { spaceKeyOf } from "../base/space-key.js";
import type { ChangesReply, ChangesRequest, Slice } from "../messages/client-messages.js";
import { pack } from "../msgpack/msgpack.js";
import { integer, Mismatch } from "../schema/kind.js";
import { packed } from "../schema/packed.js";
import { record } from "../schema/record.js";
import { RESERVED_MARK, RESERVED_TAG, startsWith } from "../values/marked-values.js";
import type { Value, Version } from "../messages/value.js";
import { Fingerprint } from "./fingerprint.js";
import { type Stamped, VersionHasher } from "./version-hasher.js";

const STUB = [...RESERVED_MARK, 3];
/** The maximum size of a stub. */
const STUB_BYTES = 32;
/** About what a version takes beside its value. */
const VERSION_BYTES = 48;
/** The same in columns. */
const COLUMN_VERSION_BYTES = 14;
/** The modulus of digests: small enough that the sum of two is a safe integer. */
export const DIGESTS: number = 2 ** 52;

/** Identifies a value that was left out. */
export interface Stub {
  readonly size: number;
  readonly fingerprint: number;
}

const stubFields = packed(
  record<Stub>("stub", { size: integer(0, REPLY_FRAME_BYTES_MAX), fingerprint: integer(0) }),
);

export function fingerprintOfValue({ tag, bytes }: Value): number {
  return new Fingerprint().add([tag], bytes).value;
}

/** `undefined` for any other value. */
export function stubOf(value: Value): Stub | undefined {
  if (!startsWith(value, STUB)) return undefined;
  try {
    return stubFields.decode(value.bytes.subarray(STUB.length));
  } catch (error) {
    if (error instanceof Mismatch) return undefined;
    throw error;
  }
}

function stubFor(value: Value): Value {
  const bytes = Uint8Array.of(...STUB, ...pack([value.bytes.length, fingerprintOfValue(value)]));
  return { tag: RESERVED_TAG, bytes };
}

/** For each version of a key, whether a reply leaves out its value. */
function leftOut({ known, bytesMax }: ChangesRequest, versions: readonly Version[]): boolean[] {
  const bytes = versions.reduce((sum, { value }) => sum + value.bytes.length, 0);
  const isLarge = bytesMax !== undefined && bytes > bytesMax;
  return versions.map(
    ({ dot, value }) => value.bytes.length > STUB_BYTES && (isLarge || known?.covers(dot) === true),
  );
}

/**
 * What the versions of a key count towards `bytesMax`: about their size before deflate, which may
 * gain nothing.
 *
 * @param previous the key before it in the page
 */
export function bytesSent(
  request: ChangesRequest,
  key: string,
  versions: readonly Version[],
  previous = "",
): number {
  if (request.wantsDigest === true) return 0;
  const isLeftOut = leftOut(request, versions);
  const shared = request.wantsCompression === true ? sharedInSection(previous, key) : 0;
  const overhead = shared > 0 ? COLUMN_VERSION_BYTES : VERSION_BYTES;
  return versions.reduce(
    (sum, { value }, at) => sum + overhead + (isLeftOut[at] ? STUB_BYTES : value.bytes.length),
    key.length - shared,
  );
}

/** Keys of different spaces are in different sections, and so share nothing. */
function sharedInSection(previous: string, key: string): number {
  const shared = sharedLength(previous, key);
  return shared <= key.indexOf("}") && spaceKeyOf(key) !== undefined ? 0 : shared;
}

/** Whether a dot is in the page from `since` to `next`. */
export function isInPage(dot: Dot, since: VersionVector | undefined, next: VersionVector): boolean {
  return next.covers(dot) && since?.covers(dot) !== true;
}

/** A hash of the versions in a page, in any order. */
export function digestOf(
  keys: Iterable<{ readonly key: string; readonly versions: readonly Stamped[] }>,
  since: VersionVector | undefined,
  next: VersionVector,
): number {
  const hasher = new VersionHasher();
  let digest = 0;
  for (const { key, versions } of keys) {
    for (const version of versions) {
      if (!isInPage(version.dot, since, next)) continue;
      digest = addDigests(digest, hasher.hash(key, version) % DIGESTS);
    }
  }
  return digest;
}

/** The digest of the versions of both. */
export function addDigests(a: number, b: number): number {
  return a + b < DIGESTS ? a + b : a + b - DIGESTS;
}

/**
 * The reply with stubs, or with a digest in place of its changes, as the request asks.
 * @param reply its `digest`, if any, is that of more versions than its changes
 */
export function abridged(request: ChangesRequest, reply: ChangesReply): ChangesReply {
  if (request.wantsDigest === true) {
    const digest = addDigests(
      reply.digest ?? 0,
      digestOf(reply.changes, request.since, reply.next),
    );
    return { ...reply, changes: [], merged: undefined, digest };
  }
  if ((request.known ?? request.bytesMax) === undefined) return reply;
  const changes = reply.changes.map((change) => {
    const { key, versions } = change;
    const isLeftOut = leftOut(request, versions);
    if (!isLeftOut.includes(true)) return change;
    const abridge = (version: Version, at: number): Version =>
      isLeftOut[at] ? { ...version, value: stubFor(version.value) } : version;
    return { key, versions: versions.map(abridge) };
  });
  return { ...reply, changes };
}

/**
 * A part of the value with the slice's fingerprint; nothing if the key no longer has that value.
 */
export function sliced(
  versions: readonly Version[],
  { print: fingerprint, offset, length }: Slice,
): Version[] {
  const found = versions.find(({ value }) => fingerprintOfValue(value) === fingerprint);
  if (found === undefined) return [];
  const { tag, bytes } = found.value;
  return [{ ...found, value: { tag, bytes: bytes.subarray(offset, offset + length) } }];
}
