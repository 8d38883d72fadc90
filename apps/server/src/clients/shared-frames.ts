/**
 * Encodes an update once for all the devices that follow it: their replies differ only in the id.
 */
import {
  type ChangesReply,
  type ClientReply,
  encodeClientReply,
  FRAME_HEADER_BYTES,
  pack,
} from "@vclock/protocol";

/** In a frame, the id comes after the header of an array, and the reply's code. */
const ID_AT = FRAME_HEADER_BYTES + 2;

export class SharedFrames {
  /** The last reply with changes in this turn of the event loop. */
  #last: { readonly reply: ChangesReply; readonly frame: Uint8Array } | undefined;

  /** The same as `encodeClientReply`. */
  encode(reply: ClientReply): Uint8Array {
    if (reply.type !== "changesReply") return encodeClientReply(reply);
    const last = this.#last;
    if (last !== undefined && differOnlyInId(reply, last.reply))
      return withId(last.frame, last.reply.id, reply.id);
    const frame = encodeClientReply(reply);
    if (last === undefined) process.nextTick(() => (this.#last = undefined));
    this.#last = { reply, frame };
    return frame;
  }
}

/** Compares by identity, which is fast. The replica gives the same objects to all followers. */
function differOnlyInId(a: ChangesReply, b: ChangesReply): boolean {
  // Only the copies of one reply have the same lists.
  if (a.changes === b.changes && a.receipts === b.receipts && a.changes.length > 0) return true;
  const names = Object.keys(a) as (keyof ChangesReply)[];
  return (
    names.length === Object.keys(b).length &&
    names.every((name) => name === "id" || (name in b && isSame(a[name], b[name])))
  );
}

/** Whether two values, or all items of two arrays, are identical. */
export function isSame(a: unknown, b: unknown): boolean {
  if (!Array.isArray(a) || !Array.isArray(b)) return a === b;
  return a.length === b.length && a.every((item, at) => item === b[at]);
}

function withId(frame: Uint8Array, formerId: number, id: number): Uint8Array {
  const head = packedId(id);
  const rest = frame.subarray(ID_AT + packedId(formerId).length);
  const copy = Buffer.allocUnsafe(ID_AT + head.length + rest.length);
  copy.writeUInt32BE(copy.length - FRAME_HEADER_BYTES);
  copy[ID_AT - 2] = frame[ID_AT - 2] as number;
  copy[ID_AT - 1] = frame[ID_AT - 1] as number;
  copy.set(head, ID_AT);
  copy.set(rest, ID_AT + head.length);
  return copy;
}

/** Spares the encoder for the ids that devices have. */
function packedId(id: number): ArrayLike<number> {
  if (id < 0x80) return [id];
  if (id <= 0xff) return [0xcc, id];
  return id <= 0xffff ? [0xcd, id >> 8, id & 0xff] : pack(id);
}
