/**
 * Encodes messages as frames, and decodes frame bodies. Each direction has its own pair of
 * functions, so that a client cannot send what only a server may.
 *
 * A decoded message has exactly its TypeScript type: node ids are checked, clocks are
 * `VersionVector`s, absent fields are `undefined`. The receiver owns its byte arrays. Keeping one
 * keeps at most about twice its size in memory, or 2 KiB: small values in requests and between
 * servers share buffers.
 *
 * @example
 * const frame = encodeClientRequest({ type: "status", id: 1 });
 * decodeClientRequest(frame.subarray(FRAME_HEADER_BYTES)) //=> { type: "status", id: 1 }
 */
import type { VectorClock } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "../messages/client-messages.js";
import { denialOf, errorOf } from "../schema/denial.js";
import { LISTING_CREDENTIALS_VERSION } from "../messages/capabilities.js";
import {
  CREDENTIALS_VERSION,
  FULL_CREDENTIALS_VERSION,
  type Challenge,
  type Credentials,
  type Proof,
} from "../messages/credentials.js";
import { decodeFrom, SHAPED_BYTES_MIN } from "../schema/decode-from.js";
import { UnsupportedVersionError } from "../base/errors.js";
import { PROTOCOL_VERSION, type Hello, type Refusal, type ServerHello } from "../messages/hello.js";
import {
  HELLO_FRAME_BYTES_MAX,
  HELLO_SCAN,
  PEER_FRAME_BYTES_MAX,
  REPLY_FRAME_BYTES_MAX,
  REQUEST_SCAN,
  SERVER_SCAN,
} from "../base/limits.js";
import type { MessageSet } from "../schema/message-set.js";
import { packFrame, unpackScanned } from "../msgpack/msgpack.js";
import type { PeerFrame, PeerMessage, Traced } from "../messages/peer-messages.js";
import { decodePulled, encodeFramed } from "../containers/pulled-frame.js";
import { scanMessage } from "../msgpack/scan.js";
import { SHORT_PEER_BYTES_MAX } from "../msgpack/short-limits.js";
import { CLIENT_REQUESTS } from "../schema/requests.js";
import { REPLIES_AND_DENIALS } from "../schema/all-replies.js";
import { CREDENTIALS, PROOFS } from "../schema/credentials.js";
import {
  GREETINGS,
  HELLO_REPLIES,
  HELLO_VERSION_INDEX,
  HELLOS,
  REFUSAL_CODE,
} from "../schema/hello.js";
import { PEER_FRAMES } from "../schema/peer.js";

const CREDENTIALS_VERSIONS: ReadonlySet<unknown> = new Set([
  CREDENTIALS_VERSION,
  FULL_CREDENTIALS_VERSION,
  LISTING_CREDENTIALS_VERSION,
]);

/**
 * Encodes a hello or a refusal as a whole frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 */
export function encodeHello(message: Hello | Refusal): Uint8Array {
  return packFrame(GREETINGS.encode(message), HELLO_FRAME_BYTES_MAX);
}

/**
 * Encodes credentials, or the proofs that follow them, as a whole frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 */
export function encodeCredentials(message: Credentials | Challenge | Proof): Uint8Array {
  const plain =
    message.type === "credentials" ? CREDENTIALS.encode(message) : PROOFS.encode(message);
  return packFrame(plain, HELLO_FRAME_BYTES_MAX);
}

/**
 * Encodes a request as a whole frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 * @throws {FrameTooLargeError} past `PEER_FRAME_BYTES_MAX`. A server may allow less: see
 *   `requestFrameBytesMax`.
 */
export function encodeClientRequest(message: ClientRequest): Uint8Array {
  return packFrame(CLIENT_REQUESTS.encode(message), PEER_FRAME_BYTES_MAX);
}

/**
 * Encodes a reply as a whole frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 * @throws {FrameTooLargeError} past `REPLY_FRAME_BYTES_MAX`.
 */
export function encodeClientReply(message: ClientReply): Uint8Array {
  const isDenial = message.type === "errorReply" && message.reason === "not-allowed";
  const sent = isDenial ? denialOf(message) : message;
  return packFrame(REPLIES_AND_DENIALS.encode(sent), REPLY_FRAME_BYTES_MAX);
}

/**
 * Encodes a message to another server as a whole frame.
 *
 * @param stamp the events that the sender knows of, if it traces them
 * @throws {ShapeError} if a field breaks its limits.
 * @throws {FrameTooLargeError} past `PEER_FRAME_BYTES_MAX`.
 */
export function encodePeerMessage(message: PeerMessage, stamp?: VectorClock): Uint8Array {
  const framed = stamp === undefined ? message : ({ type: "traced", stamp, message } as const);
  return packFrame(encodeFramed(framed), PEER_FRAME_BYTES_MAX);
}

/**
 * Decodes the first frame of an accepted connection.
 *
 * @throws {UnsupportedVersionError} for a hello of another version, whatever else it holds; answer
 *   with its `refusal`.
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a hello.
 */
export function decodeHello(body: Uint8Array): Hello {
  return decodeGreeting(HELLOS, unpackGreeting(body));
}

/** Like `decodeHello`, but also accepts the credentials that may come first. */
export function decodeOpening(body: Uint8Array): Hello | Credentials {
  const plain = unpackGreeting(body);
  if (!Array.isArray(plain)) return HELLOS.decode(plain);
  const isKnown = CREDENTIALS_VERSIONS.has(plain[HELLO_VERSION_INDEX]);
  return isKnown && CREDENTIALS.isVersioned(plain[0])
    ? CREDENTIALS.decode(plain)
    : decodeGreeting(HELLOS, plain);
}

/**
 * Decodes what the servers send each other after a server's credentials. Returns a refusal instead
 * of throwing it.
 *
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything else.
 */
export function decodeProof(body: Uint8Array): Challenge | Proof | Refusal {
  const plain = unpackGreeting(body);
  const isRefusal = Array.isArray(plain) && plain[0] === REFUSAL_CODE;
  return isRefusal ? (GREETINGS.decode(plain) as Refusal) : PROOFS.decode(plain);
}

/**
 * Decodes the first frame of a dialled connection. Returns a refusal instead of throwing it;
 * `HelloRejectedError` can wrap it.
 *
 * @throws {UnsupportedVersionError} for a hello of another version.
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but an answer to a
 *   hello.
 */
export function decodeHelloReply(body: Uint8Array): ServerHello | Refusal {
  return decodeGreeting(HELLO_REPLIES, unpackGreeting(body));
}

/**
 * Decodes a client's frame after its hello.
 *
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a request.
 */
export function decodeClientRequest(body: Uint8Array): ClientRequest {
  return decodeFrom(CLIENT_REQUESTS, body, REQUEST_SCAN);
}

/**
 * Decodes a server's frame to a client after its hello.
 *
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a reply.
 */
export function decodeClientReply(body: Uint8Array): ClientReply {
  const reply = decodeFrom(REPLIES_AND_DENIALS, body, SERVER_SCAN);
  return reply.type === "denial" ? errorOf(reply) : reply;
}

/**
 * Decodes a server's frame to another server after its hello.
 *
 * @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a message between
 *   servers.
 */
export function decodePeerFrame(body: Uint8Array): PeerFrame {
  const decode = (bytes: Uint8Array): PeerMessage | Traced =>
    decodeFrom(PEER_FRAMES, bytes, SERVER_SCAN, SHORT_PEER_BYTES_MAX);
  const framed =
    (body.length < SHAPED_BYTES_MIN ? undefined : decodePulled(body, decode)) ?? decode(body);
  if (framed.type !== "traced") return { message: framed, stamp: undefined };
  return { message: framed.message, stamp: framed.stamp };
}

/** Like `decodePeerFrame`, without the stamp. */
export function decodePeerMessage(body: Uint8Array): PeerMessage {
  return decodePeerFrame(body).message;
}

function unpackGreeting(body: Uint8Array): unknown {
  return unpackScanned(body, scanMessage(body, HELLO_SCAN, undefined));
}

/**
 * Recognises a hello of another version by its code and version alone: that version may have
 * changed everything else.
 */
function decodeGreeting<M extends Hello | Refusal>(set: MessageSet<M>, plain: unknown): M {
  if (Array.isArray(plain) && set.isVersioned(plain[0])) {
    const version: unknown = plain[HELLO_VERSION_INDEX];
    if (Number.isSafeInteger(version) && version !== PROTOCOL_VERSION) {
      throw new UnsupportedVersionError(version as number, PROTOCOL_VERSION);
    }
  }
  return set.decode(plain);
}
