/**
 * A long reply with changes, for a device that has set `wantsCompression`. Its keys travel in
 * _sections_, each as columns that are deflated alone. No state remains between frames. The caller
 * supplies deflate (RFC 1951), which differs by platform.
 *
 * @see SPEC.md R-21
 */
import { ShapeError } from "../base/errors.js";
import { hasPrefix } from "../base/key-prefix.js";
import {
  COMPRESSED_KEYS_MAX,
  INFLATED_BYTES_MAX,
  REPLY_FRAME_BYTES_MAX,
  SERVER_SCAN,
} from "../base/limits.js";
import { spaceKeyOf } from "../base/space-key.js";
import type { ChangedKey, ChangesReply, ClientReply } from "../messages/client-messages.js";
import { pack, packFrame, unpackScanned } from "../msgpack/msgpack.js";
import { scanMessage } from "../msgpack/scan.js";
import { decodeFrom, hasCode } from "../schema/decode-from.js";
import { type Denial, errorOf } from "../schema/denial.js";
import { binary, list, Mismatch, pair } from "../schema/kind.js";
import { message, type MessageSet, messageSet } from "../schema/message-set.js";
import { DEVICE_REPLIES } from "../schema/replies.js";
import { count } from "../schema/shared.js";
import { changesOf, columns, type Section, toColumns } from "./columns.js";

export type { Section };

/** The size of a section's msgpack, and its bytes: deflated, unless they have that size. */
export type PackedSection = readonly [size: number, bytes: Uint8Array];

export interface CompressedReply {
  readonly type: "compressedReply";
  /** Without `changes` and `merged`. */
  readonly reply: ClientReply | Denial;
  readonly sections: readonly PackedSection[];
}

/** @returns `undefined` if the bytes are to be sent as they are */
export type Deflate = (bytes: Uint8Array) => Uint8Array | undefined;

/** Writes no more than `out` holds. @returns the part of `out` that it has filled */
export type Inflate = (bytes: Uint8Array, options: { readonly out: Uint8Array }) => Uint8Array;

const CODE = 48;

export const COMPRESSED: MessageSet<CompressedReply> = messageSet<CompressedReply>("reply", {
  compressedReply: {
    code: CODE,
    fields: { reply: message(DEVICE_REPLIES), sections: list(pair(count, binary)) },
  },
});

/**
 * Groups the keys of a reply by their space, and other keys by the prefix that the device follows.
 * Otherwise a user who writes to one of these could tell from the size of a frame whether another
 * has the same text.
 */
export function sectionsOf(reply: ChangesReply, prefixes: readonly string[]): Section[] {
  const sections = new Map<unknown, { changes: ChangedKey[]; merged: Section["merged"][0][] }>();
  const longestFirst = [...prefixes].sort((a, b) => b.length - a.length);
  let space: string | undefined;
  const sectionOf = (key: string) => {
    if (space === undefined || !hasPrefix(key, space)) space = spaceKeyOf(key)?.space;
    const scope = space ?? longestFirst.find((prefix) => hasPrefix(key, prefix));
    const section = sections.get(scope) ?? { changes: [], merged: [] };
    if (section.changes.length === 0) sections.set(scope, section);
    return section;
  };
  for (const change of reply.changes) sectionOf(change.key).changes.push(change);
  for (const entry of reply.merged ?? []) sectionOf(entry[0]).merged.push(entry);
  return [...sections.values()];
}

/** @returns `undefined` if they exceed the limits of a compressed reply */
export function packSections(
  sections: readonly Section[],
  deflate: Deflate,
): PackedSection[] | undefined {
  if (sumOf(sections, ({ changes }) => changes.length) > COMPRESSED_KEYS_MAX) return undefined;
  const packed = sections.map((section) => pack(columns.encode(toColumns(section))));
  if (sumOf(packed, ({ length }) => length) > INFLATED_BYTES_MAX) return undefined;
  return packed.map((bytes) => {
    const deflated = deflate(bytes) ?? bytes;
    return [bytes.length, deflated.length < bytes.length ? deflated : bytes];
  });
}

/** Encodes a reply as a whole frame, with these sections in place of its keys. */
export function encodeCompressed(
  whole: ChangesReply,
  sections: readonly PackedSection[],
): Uint8Array {
  const reply = { ...whole, changes: [], merged: undefined };
  const plain = COMPRESSED.encode({ type: "compressedReply", reply, sections });
  return packFrame(plain, REPLY_FRAME_BYTES_MAX);
}

/** Whether a frame's body is a compressed reply. */
export function isCompressed(body: Uint8Array): boolean {
  return hasCode(body, CODE);
}

/**
 * Like `decodeClientReply`, for the replies that a device gets. They may be compressed.
 * @throws {ProtocolError} for anything else
 */
export function decodeDeviceReply(body: Uint8Array, inflate: Inflate): ClientReply {
  if (isCompressed(body)) return decodeCompressed(body, inflate);
  const reply = decodeFrom(DEVICE_REPLIES, body, SERVER_SCAN);
  return reply.type === "denial" ? errorOf(reply) : reply;
}

/** Checks each limit before it allocates the memory. */
function decodeCompressed(body: Uint8Array, inflate: Inflate): ChangesReply {
  const { type, reply, sections } = decodeFrom(COMPRESSED, body, SERVER_SCAN);
  if (reply.type !== "changesReply") throw new ShapeError(type, "reply", "changes", reply.type);
  try {
    checkSum(sections, ([size]) => size, INFLATED_BYTES_MAX);
    const all = sections.map((section) => {
      const bytes = inflated(section, inflate);
      return columns.decode(unpackScanned(bytes, scanMessage(bytes, SERVER_SCAN, columns.shape)));
    });
    checkSum(all, ({ suffixes }) => suffixes.length, COMPRESSED_KEYS_MAX);
    const merged = all.flatMap((each) => each.merged);
    return { ...reply, changes: all.flatMap(changesOf), ...(merged.length > 0 && { merged }) };
  } catch (cause) {
    // Inflate has errors of its own.
    throw new ShapeError(type, "sections", "deflated columns", sections, { cause });
  }
}

function inflated([size, bytes]: PackedSection, inflate: Inflate): Uint8Array {
  if (bytes.length === size) return bytes;
  // The extra byte reveals a section that is longer than announced.
  const filled = inflate(bytes, { out: new Uint8Array(size + 1) });
  if (filled.length !== size) throw new Mismatch(`${size} bytes`, filled.length);
  return filled;
}

function checkSum<T>(items: readonly T[], sizeOf: (item: T) => number, max: number): void {
  const sum = sumOf(items, sizeOf);
  if (sum > max) throw new Mismatch(`at most ${max}`, sum);
}

function sumOf<T>(items: readonly T[], sizeOf: (item: T) => number): number {
  return items.reduce((sum, item) => sum + sizeOf(item), 0);
}
