/**
 * Receipts as they are stored: ordinary replicated versions, under keys that clients can neither
 * read nor write. Servers of all releases must agree, so these forms never change.
 *
 * @see SPEC.md R-17
 */
import { StructureError } from "../base/errors.js";
import type { ClientRequest, Receipt, Writer } from "../messages/client-messages.js";
import { FEW_PREFIXES_MAX, WRITER_ID_BYTES_MAX } from "../base/limits.js";
import { pack, unpack } from "../msgpack/msgpack.js";
import { unsplit } from "../base/key-prefix.js";
import { partOf } from "../base/part-of.js";
import { arrayOf, integer, list, Mismatch } from "../schema/kind.js";
import { type Value, ValueTag, type Version } from "../messages/value.js";

/**
 * Starts the key of every receipt. Only keys that also start with two U+10FFFF, the last code
 * point, can sort after these.
 */
export const RECEIPTS_PREFIX = "\u{10FFFF}\u{10FFFF}receipt/";

/** Whether a key, or every key with this prefix, is in the range of receipts. */
export function isReceiptKey(key: string): boolean {
  return key.startsWith(RECEIPTS_PREFIX);
}

/**
 * The prefix of a writer's receipts, and of no other's. In a cluster, it is also their only key. It
 * has no tag.
 */
export function receiptPrefix(writerId: string): string {
  return `${RECEIPTS_PREFIX}${encodeURIComponent(writerId)}/`;
}

/** No writer's prefix starts with this, because `encodeURIComponent` leaves no space. */
const LISTING_PREFIX = `${RECEIPTS_PREFIX} of `;

/**
 * In a listing, this prefix stands for the keys with receipts of a user. Only servers may use it.
 */
export function receiptsListing(user: string): string {
  return LISTING_PREFIX + encodeURIComponent(user);
}

export function isReceiptsListing(prefix: string): boolean {
  return prefix.startsWith(LISTING_PREFIX);
}

/**
 * The key of a writer's receipts in a part of a site. Its tag is the first integer that is in that
 * part.
 */
export function receiptKeyIn(writerId: string, part: number, parts: number): string {
  return receiptPrefix(writerId) + tagIn(part, parts);
}

function tagIn(part: number, parts: number): string {
  let tag = 0;
  while (partOf(String(tag), parts) !== part) tag++;
  return `{${tag}}`;
}

/** Among the receipts, so that no client can see or write such a key. */
const ERASED_PREFIX = `${RECEIPTS_PREFIX} erased `;
/** So many characters always fit into a key. The start of a name matches all that the name does. */
const ERASED_LENGTH_MAX = 300;

/**
 * The delete of this key makes the servers of a part remove a name from their prefix indexes
 * (SPEC.md R-23).
 */
export function erasureNotice(name: string, part: number, parts: number): string {
  return ERASED_PREFIX + tagIn(part, parts) + name.slice(0, unsplit(name, ERASED_LENGTH_MAX));
}

/** The name in an {@link erasureNotice}; `undefined` for any other key. */
export function erasedNameOf(key: string): string | undefined {
  return key.startsWith(ERASED_PREFIX) ? key.slice(key.indexOf("}") + 1) : undefined;
}

/**
 * The value of a receipt. A site gives out dots only after the value is in its log, so the value
 * has their distances.
 *
 * @param distances for each change, how many dots it comes before the receipt; 0 for one without a
 *   dot
 */
export function receiptValue(
  number: number,
  fingerprint: number,
  distances: readonly number[],
): Value {
  return { tag: ValueTag.msgpack, bytes: pack([number, fingerprint, distances]) };
}

function receiptOf({ dot, value }: Pick<Version, "dot" | "value">): Receipt {
  const items = arrayOf(unpack(value.bytes), 3);
  const distances = list(integer(0, dot.counter - 1)).decode(items[2]);
  const dots = distances.map((distance) =>
    distance === 0 ? undefined : { node: dot.node, counter: dot.counter - distance },
  );
  return { dot, number: integer(1).decode(items[0]), print: integer(0).decode(items[1]), dots };
}

/**
 * Decodes the versions of a receipt key, as a read shows them. It skips values that
 * {@link receiptValue} did not make: a release without receipts lets clients write under any key.
 */
export function receiptsOf(versions: readonly Pick<Version, "dot" | "value">[]): Receipt[] {
  return versions.flatMap((version) => {
    try {
      return [receiptOf(version)];
    } catch (error) {
      if (error instanceof StructureError || error instanceof Mismatch) return [];
      throw error;
    }
  });
}

/**
 * The writer of one write that a user has given an id; `undefined` unless the id has 1 to 255
 * printable ASCII characters.
 */
export function singleWriter(id: unknown): Writer | undefined {
  if (typeof id !== "string" || id.length > WRITER_ID_BYTES_MAX || !/^[ -~]+$/.test(id))
    return undefined;
  return { id, number: 1, isRepeat: true, handled: undefined, agesMs: undefined };
}

/** Whether only servers with the capability `devices` understand a request. */
export function needsDevices(request: ClientRequest): boolean {
  return request.type === "changes" && (request.device?.prefixes.length ?? 0) > FEW_PREFIXES_MAX;
}
