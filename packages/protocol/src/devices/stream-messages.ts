/**
 * The messages that steer a stream of changes. Only for servers with the capability `streams`.
 *
 * @see SPEC.md R-24
 */
import { PEER_FRAME_BYTES_MAX, REQUEST_SCAN } from "../base/limits.js";
import { packFrame } from "../msgpack/msgpack.js";
import { decodeFrom, hasCode } from "../schema/decode-from.js";
import { type MessageSet, messageSet } from "../schema/message-set.js";
import { count } from "../schema/shared.js";

/** A server sends at most this many replies that the device has not taken. */
export const UNTAKEN_MAX = 256;

/** Lets the server send more. It has no reply, and is ignored if its stream has ended. */
export interface Credit {
  readonly type: "credit";
  /** The id of the request that opened the stream. */
  readonly id: number;
  /** How many replies of the stream the device has taken in all. */
  readonly taken: number;
  /** Replaces the request's `window`. 0 ends the stream. */
  readonly window: number;
  /** Replaces the request's `bytesMax`. */
  readonly bytesMax: number;
}

/** The last message of a stream that has not ended with an error. */
export interface StreamEnd {
  readonly type: "streamEnd";
  readonly id: number;
}

type StreamMessage = Credit | StreamEnd;

const CODES = { credit: 31, streamEnd: 50 };

export const STREAM_MESSAGES: MessageSet<StreamMessage> = messageSet<StreamMessage>("stream", {
  credit: {
    code: CODES.credit,
    fields: { id: count, taken: count, window: count, bytesMax: count },
  },
  streamEnd: { code: CODES.streamEnd, fields: { id: count } },
});

/** Encodes a message as a whole frame. */
export function encodeStreamMessage(message: StreamMessage): Uint8Array {
  return packFrame(STREAM_MESSAGES.encode(message), PEER_FRAME_BYTES_MAX);
}

/** @returns `undefined` if the frame has another message */
export function decodeStreamMessage<Type extends keyof typeof CODES>(
  type: Type,
  body: Uint8Array,
): Extract<StreamMessage, { type: Type }> | undefined {
  if (!hasCode(body, CODES[type])) return undefined;
  return decodeFrom(STREAM_MESSAGES, body, REQUEST_SCAN) as never;
}
