/**
 * A long request can travel in pieces, so that a new connection continues where a broken one
 * stopped. Only for servers with the capability `devices`.
 *
 * @see SPEC.md R-21
 */
import { decodeFrom, hasCode } from "../schema/decode-from.js";
import { NAME_BYTES_MAX, PEER_FRAME_BYTES_MAX, REQUEST_SCAN } from "../base/limits.js";
import { packFrame } from "../msgpack/msgpack.js";
import { binary, optional, text } from "../schema/kind.js";
import { type MessageSet, messageSet } from "../schema/message-set.js";
import { count } from "../schema/shared.js";

/** The server answers the last piece as it would answer the whole request. */
export interface Piece {
  readonly type: "piece";
  /** The request's id. */
  readonly id: number;
  /** Random. A sender has one upload at a time. */
  readonly sender: string;
  /** The size of the request's whole frame body. */
  readonly size: number;
  readonly offset: number;
  readonly bytes: Uint8Array;
}

export interface PieceReply {
  readonly type: "pieceReply";
  readonly id: number;
  /** Where the next piece starts. `undefined`: there is no room, so send the request whole. */
  readonly offset: number | undefined;
}

const CODES = { piece: 30, pieceReply: 45 };

export const PIECES: MessageSet<Piece | PieceReply> = messageSet<Piece | PieceReply>("piece", {
  piece: {
    code: CODES.piece,
    fields: {
      id: count,
      sender: text(1, NAME_BYTES_MAX),
      size: count,
      offset: count,
      bytes: binary,
    },
  },
  pieceReply: { code: CODES.pieceReply, fields: { id: count, offset: optional(count) } },
});

/** Encodes a piece, or the reply to one, as a whole frame. */
export function encodePiece(message: Piece | PieceReply): Uint8Array {
  return packFrame(PIECES.encode(message), PEER_FRAME_BYTES_MAX);
}

/** @returns `undefined` if the frame has another message */
export function decodePiece<Type extends keyof typeof CODES>(
  type: Type,
  body: Uint8Array,
): Extract<Piece | PieceReply, { type: Type }> | undefined {
  return hasCode(body, CODES[type]) ? (decodeFrom(PIECES, body, REQUEST_SCAN) as never) : undefined;
}
