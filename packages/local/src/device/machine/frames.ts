/** The frames of a device's requests and replies. */
import {
  type ChangesRequest,
  type ClientReply,
  decodeClientReply,
  encodeClientRequest,
  ProtocolError,
  type ReadRequest,
  TIMEOUT_MS_MAX,
} from "@vclock/protocol";
import {
  decodePiece,
  decodeStreamMessage,
  type PieceReply,
  type StreamEnd,
  type WriteRequest,
} from "@vclock/protocol/internal";

export type TimedRequest = ReadRequest | WriteRequest | ChangesRequest;

/**
 * Encodes a request. Rounds up and caps its timeout: an app may pass a fraction, and adding a wait
 * may exceed the limit.
 */
export function encodeRequest(request: TimedRequest): Uint8Array {
  const timeoutMs = Math.min(Math.ceil(request.timeoutMs), TIMEOUT_MS_MAX);
  return encodeClientRequest({ ...request, timeoutMs });
}

/** @returns `undefined` if the frame is not a reply */
export function decodeReply(body: Uint8Array): ClientReply | PieceReply | StreamEnd | undefined {
  try {
    return (
      decodePiece("pieceReply", body) ??
      decodeStreamMessage("streamEnd", body) ??
      decodeClientReply(body)
    );
  } catch (error) {
    if (error instanceof ProtocolError) return undefined;
    throw error;
  }
}
