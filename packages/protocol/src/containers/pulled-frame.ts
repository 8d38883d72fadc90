/** Replies to pulls whose containers stay in msgpack. */
import { unpack } from "../msgpack/msgpack.js";
import { type Plain, RawPlain } from "../msgpack/plain.js";
import {
  ContainerReader,
  packedContainers,
  withPacked,
  type PackedContainers,
} from "./packed-containers.js";
import type { CarriedContainer, PeerMessage, Pulled, Traced } from "../messages/peer-messages.js";
import { SERVER_SCAN } from "../base/limits.js";
import { CONTAINER, CONTAINERS, PEER_FRAMES } from "../schema/peer.js";

const NO_ARRAY = 0x90;

const pulled = PEER_FRAMES.entries.find(({ name }) => name === "pulled");
const PULLED_CODE = pulled?.code as number;
const PULLED_FIELDS = pulled?.fields.length as number;
/** The place of the containers in the message's array, whose first item is the code. */
const CONTAINERS_AT = 1 + (pulled?.fields.findIndex(({ name }) => name === "containers") as number);
const TRACED_CODE = PEER_FRAMES.entries.find(({ name }) => name === "traced")?.code;

/** A reply with containers that are in msgpack already. */
export function packedPulled(reply: Omit<Pulled, "containers">, packed: PackedContainers): Pulled {
  return withPacked(reply, packed, decodeContainers);
}

/** The container in a part of packed containers. */
export function unpackContainer(bytes: Uint8Array): CarriedContainer {
  return CONTAINER.decode(unpack(bytes));
}

/** The plain data of a message between servers. */
export function encodeFramed(framed: PeerMessage | Traced): Plain[] {
  const message = framed.type === "traced" ? framed.message : framed;
  const packed = message.type === "pulled" ? packedContainers(message) : undefined;
  if (packed === undefined) return PEER_FRAMES.encode(framed);
  // Inherit from the message, because copying it would decode its containers.
  const rest = Object.create(message, { containers: { value: [] } }) as PeerMessage;
  const plain = PEER_FRAMES.encode(framed.type === "traced" ? { ...framed, message: rest } : rest);
  const items = (framed.type === "traced" ? plain[2] : plain) as Plain[];
  items[CONTAINERS_AT] = new RawPlain(packed.bytes) as unknown as Plain;
  return plain;
}

/**
 * Decodes a reply to a pull, but not its containers, which it checks.
 *
 * @param decode decodes any message
 * @returns `undefined` for other messages, and for those that only `decode` can judge
 */
export function decodePulled(
  body: Uint8Array,
  decode: (body: Uint8Array) => PeerMessage | Traced,
): PeerMessage | Traced | undefined {
  const start = containersAt(body);
  // Each item takes at least a byte, so a body within this length cannot exceed `itemsMax`.
  if (start === undefined || body.length > SERVER_SCAN.itemsMax) return undefined;
  const reader = new ContainerReader(body, start);
  const count = reader.left;
  let valueBytes = 0;
  while (reader.next()) while (reader.nextVersion()) valueBytes += reader.valueBytes;
  if (!reader.isWhole) return undefined;
  const end = reader.at;
  const others = new Uint8Array(start + 1 + body.length - end);
  others.set(body.subarray(0, start));
  others[start] = NO_ARRAY;
  others.set(body.subarray(end), start + 1);
  const packed = { bytes: body.subarray(start, end), count, valueBytes };
  try {
    const framed = decode(others);
    if (framed.type === "traced")
      return { ...framed, message: packedPulled(framed.message as Pulled, packed) };
    return packedPulled(framed as Pulled, packed);
  } catch {
    // Leave the error to the full decoder: the offsets in this one would be wrong.
    return undefined;
  }
}

function decodeContainers(bytes: Uint8Array): readonly CarriedContainer[] {
  return CONTAINERS.decode(unpack(bytes));
}

/** Where the containers begin, if it is a reply to a pull. */
function containersAt(body: Uint8Array): number | undefined {
  let at = body[0] === 0x93 && body[1] === TRACED_CODE ? endOfValue(body, 2) : 0;
  if (body[at] !== 0x90 + 1 + PULLED_FIELDS || body[at + 1] !== PULLED_CODE) return undefined;
  at += 2;
  for (let item = 1; item < CONTAINERS_AT; item++) at = endOfValue(body, at);
  return at < body.length ? at : undefined;
}

/**
 * Returns the end offset of the value at `start`, for the types that messages use. Returns
 * `Infinity` past the end of the bytes.
 */
function endOfValue(bytes: Uint8Array, start: number): number {
  let at = start;
  for (let values = 1; values > 0; values--) {
    const type = bytes[at++];
    if (type === undefined) return Infinity;
    if (type >= 0x90 && type < 0xa0) values += type & 0x0f;
    else if (type >= 0xa0 && type < 0xc0) at += type & 0x1f;
    else if (type === 0xca || type === 0xcb) at += type === 0xca ? 4 : 8;
    else if (type >= 0xcc && type < 0xd4) at += 1 << (type & 3);
    else if (type === 0xd9) at += 1 + (bytes[at] ?? 0);
    else if (type === 0xda) at += 2 + 256 * (bytes[at] ?? 0) + (bytes[at + 1] ?? 0);
    else if (type === 0xdc) {
      values += 256 * (bytes[at] ?? 0) + (bytes[at + 1] ?? 0);
      at += 2;
    }
  }
  return at;
}
