/**
 * What the workers of a site send each other: requests of clients for keys that another worker
 * serves, and the replies.
 *
 * @example
 * const bytes = encodeWorkerRequest({ type: "workerRequest", request, at: undefined });
 * decodeWorkerRequest(bytes).request //=> request
 */
import type { VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "../messages/client-messages.js";
import { namesAuthors, NO_AUTHORS } from "../messages/client-requests.js";
import { decodeFrom } from "../schema/decode-from.js";
import { replyFor } from "../legacy/older-readers.js";
import { optional } from "../schema/kind.js";
import { versionVector } from "../schema/kind-causal.js";
import { SERVER_SCAN } from "../base/limits.js";
import { message, messageSet, type MessageSet } from "../schema/message-set.js";
import { pack } from "../msgpack/msgpack.js";
import { packed } from "../schema/packed.js";
import { CLIENT_REQUESTS } from "../schema/requests.js";
import { CLIENT_REPLIES } from "../schema/all-replies.js";
import { count } from "../schema/shared.js";

/** A request for a part that the receiver serves. */
export interface WorkerRequest {
  readonly type: "workerRequest";
  readonly request: ClientRequest;
  /**
   * For a read that was answered before: the clock of that reply. It is repeated if nothing has
   * changed since.
   */
  readonly at: VersionVector | undefined;
  /** For a write: the quota of its user. A worker without quotas ignores it. */
  readonly storageBytes?: number | undefined;
  /**
   * For a wait for changes: the last part that the receiver is believed to have. If its share ends
   * before, it replies at once, so that no part goes unwatched.
   */
  readonly lastPart?: number | undefined;
}

export interface WorkerReply {
  readonly type: "workerReply";
  readonly reply: ClientReply;
  /**
   * The parts that the worker serves, from the first to the last. A listing has the keys of these.
   */
  readonly first: number;
  readonly last: number;
}

/**
 * Workers exchange no hellos, and an older one would skip a field that it does not know. So a
 * request with a field that must not be skipped goes into `instead`, and `request` asks for the
 * status. An older worker replies with that, and changes nothing.
 */
interface SentRequest extends WorkerRequest {
  readonly instead?: ClientRequest | undefined;
}

export const WORKER_REQUESTS: MessageSet<WorkerRequest> = messageSet<
  Omit<WorkerRequest, "storageBytes" | "lastPart">
>("worker request", {
  workerRequest: {
    code: 97,
    fields: { request: message(CLIENT_REQUESTS), at: optional(versionVector) },
    optional: {
      storageBytes: count,
      lastPart: count,
      instead: packed(message(CLIENT_REQUESTS), SERVER_SCAN),
    },
  },
});

export const WORKER_REPLIES: MessageSet<WorkerReply> = messageSet<WorkerReply>("worker reply", {
  workerReply: { code: 98, fields: { reply: message(CLIENT_REPLIES), first: count, last: count } },
});

/**
 * Encodes a request as the content of one message, without a frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 */
export function encodeWorkerRequest(request: WorkerRequest): Uint8Array {
  const { request: asked } = request;
  const sent: SentRequest = namesAuthors(asked)
    ? { ...request, request: { type: "status", id: asked.id }, instead: asked }
    : request;
  return pack(WORKER_REQUESTS.encode(sent));
}

/** @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a request. */
export function decodeWorkerRequest(bytes: Uint8Array): WorkerRequest {
  const sent: SentRequest = decodeFrom(WORKER_REQUESTS, bytes, SERVER_SCAN);
  if (sent.instead === undefined) return sent;
  const { instead, ...rest } = sent;
  return { ...rest, request: instead };
}

/**
 * Encodes a reply as the content of one message, without a frame.
 *
 * @throws {ShapeError} if a field breaks its limits.
 */
export function encodeWorkerReply(reply: WorkerReply): Uint8Array {
  // Workers exchange no hellos, so the reader may be of any release. But one that sent a writer, a
  // quota or authors knows details, and a site has stamps only if all its workers know them.
  const detail = reply.reply.type === "errorReply" ? reply.reply.detail : undefined;
  const isKnown = ["id-reused", "no-receipts", "quota", NO_AUTHORS].includes(detail ?? "");
  const listed = isKnown ? ["details"] : ["stamps"];
  return pack(WORKER_REPLIES.encode({ ...reply, reply: replyFor(reply.reply, listed) }));
}

/** @throws {StructureError}, {UnknownMessageError}, {ShapeError} for anything but a reply. */
export function decodeWorkerReply(bytes: Uint8Array): WorkerReply {
  return decodeFrom(WORKER_REPLIES, bytes, SERVER_SCAN);
}
