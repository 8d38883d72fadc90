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
import { diff } from "@vclock/store-lmdb/internal";

/** No stored value starts like this. */
const START = Uint8Array.of(...RESERVED_MARK, 3);
const KEYS_MAX = 256;
const PART_BYTES_MIN = 256;
const PART_BYTES_MAX = 65_536;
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
