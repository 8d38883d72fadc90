/** The frames of a device's requests and replies. */
import {
  type ChangesRequest,
  type ClientReply,
  encodeClientRequest,
  ProtocolError,
  type ReadRequest,
  TIMEOUT_MS_MAX,
} from "@vclock/protocol";
import {
  decodeDeviceReply,
  decodePiece,
  decodeStreamMessage,
  type PieceReply,
  type StreamEnd,
  type WriteRequest,
} from "@vclock/protocol/internal";
import { inflateSync } from "fflate/browser";

export type TimedRequest = ReadRequest | WriteRequest | ChangesRequest;

/**
 * Encodes a request. Rounds up and caps its timeout: an app may pass a fraction, and adding a wait
 * may exceed the limit.
 */
export function encodeRequest(request: TimedRequest): Uint8Array {
  const timeoutMs = Math.min(Math.ceil(request.timeoutMs), TIMEOUT_MS_MAX);
  const more = request.type === "changes" && { wantsCompression: true };
  return encodeClientRequest({ ...request, timeoutMs, ...more });
}

/** @returns `undefined` if the frame is not a reply */
export function decodeReply(body: Uint8Array): ClientReply | PieceReply | StreamEnd | undefined {
  try {
    return (
      decodePiece("pieceReply", body) ??
      decodeStreamMessage("streamEnd", body) ??
      decodeDeviceReply(body, inflateSync)
    );
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
