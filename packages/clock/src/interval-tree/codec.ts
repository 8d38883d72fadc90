/**
 * The bytes of interval tree clocks: 0xa1, then the bits of the paper's encoding, padded with 0
 * bits to a whole byte.
 *
 * ```
 * clock  = 0xa1 id event padding
 * id     = 00 0 | 00 1 | 01 right | 10 left | 11 left right             for 0, 1, (0, r), (l, 0), (l, r)
 * event  = 1 number                                                     for n
 *        | 0 00 right | 0 01 left | 0 10 left right                     for (0, 0, r), (0, l, 0), (0, l, r)
 *        | 0 11 0 0 1 number right | 0 11 0 1 1 number left             for (n, 0, r), (n, l, 0)
 *        | 0 11 1 1 number left right                                   for (n, l, r)
 * number = 0 and B bits when it is less than 2 ^ B, else 1 and the number less 2 ^ B with B + 1; B is 2 at first
 * ```
 *
 * Trees are in normal form and use the first alternative that fits, so that every clock has exactly
 * one encoding.
 *
 * @see Almeida, Baquero, Fonte 2008, Interval Tree Clocks, the binary encoding
 */
import { decode, encode } from "../bytes/codec.js";
import {
  ClockError,
  InvalidBytesError,
  MalformedBytesError,
  NonCanonicalBytesError,
} from "../errors.js";
import { BitReader, BitWriter } from "./bits.js";
import { readSteps, type Steps, type TreeItem } from "./steps.js";
import { eventTreeOf, idTreeOf, type EventTree, type IdTree } from "./tree.js";

const FORMAT = 0xa1;

const ZERO: TreeItem = { isLeaf: true, value: 0 };

/** O(n). The caller owns the array. */
export function writeClock(id: Steps, event: Steps): Uint8Array {
  return encode(FORMAT, (bytes) => {
    const writer = new BitWriter(bytes);
    writeId(writer, idTreeOf(id));
    writeEvent(writer, eventTreeOf(event));
    writer.end();
  });
}

/** Reads the result of `writeClock`. O(n). @throws {InvalidBytesError} for all other bytes. */
export function readClock(bytes: Uint8Array): { id: Steps; event: Steps } {
  const clock = decode(bytes, [FORMAT], (source) => {
    const reader = new BitReader(source);
    const id = readTree(reader, readIdItem);
    const event = readTree(reader, readEventItem);
    reader.end();
    return { id, event };
  });
  const canonical = writeClock(clock.id, clock.event);
  const length = Math.max(bytes.length, canonical.length);
  for (let i = 0; i < length; i++) {
    if (bytes[i] === canonical[i]) continue;
    throw new NonCanonicalBytesError(i, "a tree is not in normal form, or not encoded shortest");
  }
  return clock;
}

function writeId(writer: BitWriter, root: IdTree): void {
  const ahead: IdTree[] = [root];
  while (ahead.length > 0) {
    const next = ahead.pop() as IdTree;
    if (typeof next === "number") {
      writer.bits(next, 3);
      continue;
    }
    const [left, right] = next;
    writer.bit(left === 0 ? 0 : 1);
    writer.bit(right === 0 ? 0 : 1);
    if (right !== 0) ahead.push(right);
    if (left !== 0) ahead.push(left);
  }
}

function writeEvent(writer: BitWriter, root: EventTree): void {
  const ahead: EventTree[] = [root];
  while (ahead.length > 0) {
    const next = ahead.pop() as EventTree;
    if (typeof next === "number") {
      writer.bit(1);
      writer.number(next);
      continue;
    }
    const [base, left, right] = next;
    const hasBoth = left !== 0 && right !== 0;
    if (base === 0) {
      writer.bits(hasBoth ? 2 : left === 0 ? 0 : 1, 3);
    } else {
      writer.bits(3, 3);
      if (hasBoth) writer.bit(1);
      else writer.bits(left === 0 ? 0 : 1, 2);
      writer.bit(1);
      writer.number(base);
    }
    if (right !== 0) ahead.push(right);
    if (left !== 0) ahead.push(left);
  }
}

/** An item, and for a node which halves are encoded; the others are 0. */
type EncodedItem = TreeItem & { readonly hasLeft: boolean; readonly hasRight: boolean };

/** @throws {MalformedBytesError} when the tree is too deep or counts too many events. */
function readTree(reader: BitReader, readItem: (reader: BitReader) => EncodedItem): Steps {
  // Whether the halves ahead are encoded, the next one last.
  const ahead = [true];
  try {
    return readSteps(() => {
      if (ahead.pop() !== true) return ZERO;
      const item = readItem(reader);
      if (!item.isLeaf) ahead.push(item.hasRight, item.hasLeft);
      return item;
    });
  } catch (cause) {
    if (!(cause instanceof ClockError) || cause instanceof InvalidBytesError) throw cause;
    throw new MalformedBytesError(reader.offset, "A tree is malformed", { cause });
  }
}

function readIdItem(reader: BitReader): EncodedItem {
  const kind = reader.bits(2);
  const isLeaf = kind === 0;
  return { isLeaf, value: isLeaf ? reader.bit() : 0, hasLeft: kind !== 1, hasRight: kind !== 2 };
}

function readEventItem(reader: BitReader): EncodedItem {
  if (reader.bit() === 1) {
    return { isLeaf: true, value: reader.number(), hasLeft: false, hasRight: false };
  }
  const kind = reader.bits(2);
  if (kind < 3) return { isLeaf: false, value: 0, hasLeft: kind !== 0, hasRight: kind !== 1 };
  const hasBoth = reader.bit() === 1;
  const hasLeft = hasBoth || reader.bit() === 1;
  if (reader.bit() === 0) {
    throw new MalformedBytesError(reader.offset, "A node stands where its base was expected");
  }
  return { isLeaf: false, value: reader.number(), hasLeft, hasRight: hasBoth || !hasLeft };
}
