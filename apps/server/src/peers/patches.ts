/**
 * Sends the long parts of counters as patches: an increment changes a few of the hundreds of ids in
 * its server's part.
 *
 * Both ends of a connection keep the last part that it carried for each key. A connection loses
 * nothing and keeps the order, so the receiver has the base of each patch, and its replica gets the
 * bytes that were sent.
 *
 * @see SPEC.md R-15
 */
import type { Operation, PeerMessage, Plain, Value } from "@vclock/protocol";
import { pack, PEER_FRAME_BYTES_MAX, ShapeError, unpack } from "@vclock/protocol";
import { RESERVED_MARK, RESERVED_TAG, STAMPED } from "@vclock/protocol/internal";
import { interpret } from "@vclock/replica/inspect";

/** No stored value starts like this. */
const START = Uint8Array.of(...RESERVED_MARK, 3);
const KEYS_MAX = 256;
const PART_BYTES_MIN = 256;
const PART_BYTES_MAX = 65_536;
/** A match is found by searching the base for this many bytes. */
const PROBE_BYTES = 24;
/** Each search can read the whole base. After so many, the rest is sent as it is. */
const SEARCHES_MAX = 64;
const NO_BASE = { counter: 0, bytes: Buffer.alloc(0) as Buffer };

/** One direction of one connection. The sender calls `patch`, and the receiver `restore`. */
export class Patches {
  /** By key: the last part sent, and the counter of its dot. The least recently sent come first. */
  readonly #bases = new Map<string, typeof NO_BASE>();

  /** The message with patches in place of long parts. */
  patch(message: PeerMessage): PeerMessage {
    return withValues(message, isLongPart, (operation, { tag, bytes }) => {
      const base = this.#bases.get(operation.key) ?? NO_BASE;
      this.#carried(operation, bytes);
      const patch = pack([base.counter, tag, ...diff(base.bytes, bytes)]);
      return { tag: RESERVED_TAG, bytes: Buffer.concat([START, patch]) };
    });
  }

  /**
   * The message as it was before.
   * @throws ProtocolError for a bad patch, or one whose base is not here
   */
  restore(message: PeerMessage): PeerMessage {
    let roomBytes = PEER_FRAME_BYTES_MAX;
    return withValues(message, isPatch, (operation, value) => {
      const [counter, tag, ...pieces] = itemsOf(unpack(value.bytes.subarray(START.length)));
      const base = this.#bases.get(operation.key) ?? NO_BASE;
      if (counter !== base.counter) reject(`a patch of operation ${base.counter}`, counter);
      if (tag !== RESERVED_TAG && tag !== RESERVED_TAG + STAMPED) reject("a part's tag", tag);
      const runs = pieces.map((piece) => runOf(base.bytes, piece));
      const length = runs.reduce((sum, run) => sum + run.length, 0);
      roomBytes -= length;
      if (length > PART_BYTES_MAX || roomBytes < 0) reject("fewer bytes", length);
      const bytes = new Uint8Array(length);
      let at = 0;
      for (const run of runs) {
        bytes.set(run, at);
        at += run.length;
      }
      this.#carried(operation, bytes);
      return { tag, bytes };
    });
  }

  #carried({ key, dot: { counter } }: Operation, { buffer, byteOffset, length }: Uint8Array): void {
    this.#bases.delete(key);
    this.#bases.set(key, { counter, bytes: Buffer.from(buffer, byteOffset, length) });
    if (this.#bases.size > KEYS_MAX) this.#bases.delete(this.#bases.keys().next().value as string);
  }
}

/** Replaces some values of a message's operations. Returns the same message if there are none. */
function withValues(
  message: PeerMessage,
  isReplaced: (value: Value) => boolean,
  replace: (operation: Operation, value: Value) => Value,
): PeerMessage {
  if (message.type !== "operations") return message;
  const operations = message.operations.map((each) =>
    each.value && isReplaced(each.value) ? { ...each, value: replace(each, each.value) } : each,
  );
  const isSame = operations.every((each, at) => each === message.operations[at]);
  return isSame ? message : { ...message, operations };
}

function isLongPart(value: Value): boolean {
  const { length } = value.bytes;
  return length >= PART_BYTES_MIN && length <= PART_BYTES_MAX && interpret(value)?.type === "part";
}

function isPatch({ tag, bytes }: Value): boolean {
  return tag === RESERVED_TAG && START.every((byte, at) => byte === bytes[at]);
}

/** Encodes the target as pieces: literal bytes, or the start and end of a range of the base. */
function diff(base: Buffer, target: Uint8Array): Plain[] {
  const pieces: Plain[] = [];
  let done = 0;
  for (let at = 0, left = SEARCHES_MAX; left > 0 && at + PROBE_BYTES <= target.length; left--) {
    const start = base.indexOf(target.subarray(at, at + PROBE_BYTES));
    if (start >= 0) {
      const length = sharedLength(base.subarray(start), target.subarray(at));
      pieces.push(target.subarray(done, at), [start, start + length]);
      done = at += length;
    } else at += PROBE_BYTES;
  }
  return [...pieces, target.subarray(done)];
}

/**
 * How many bytes at the start are equal. A binary search, because Node compares many times as fast
 * as a loop.
 */
function sharedLength(a: Buffer, b: Uint8Array): number {
  let equal = 0;
  let most = Math.min(a.length, b.length);
  while (equal < most) {
    const end = Math.ceil((equal + most) / 2);
    if (a.compare(b, equal, end, equal, end) === 0) equal = end;
    else most = end - 1;
  }
  return equal;
}

function runOf(base: Buffer, piece: Plain): Uint8Array {
  if (piece instanceof Uint8Array) return piece;
  const [start, end] = itemsOf(piece);
  const isPlace = (at: unknown): at is number => Number.isInteger(at) && (at as number) >= 0;
  if (isPlace(start) && isPlace(end) && start < end && end <= base.length)
    return base.subarray(start, end);
  return reject("bytes, or a run of the base", piece);
}

function itemsOf(plain: Plain): readonly Plain[] {
  return Array.isArray(plain) ? (plain as readonly Plain[]) : reject("an array", plain);
}

function reject(expected: string, found: unknown): never {
  throw new ShapeError("operations", "value", expected, found);
}
