/**
 * Sends one request at a time: whole, or in pieces that survive a disconnect.
 * @see SPEC.md D-15, R-21
 */
import { FRAME_HEADER_BYTES } from "@vclock/protocol";
import { encodePiece, type PieceReply } from "@vclock/protocol/internal";
import { failureOf } from "../failure.js";
import { excessOf } from "../outbox/check.js";
import type { Answer, Connection, Reply } from "./connection.js";
import type { Connector } from "./connector.js";
import type { Core } from "./core.js";
import { MessageSizer } from "./message-sizer.js";

/** Messages are sized up to this. A request of up to twice the current size is sent whole. */
const MESSAGE_BYTES_MAX = 256 * 1024;
/** How slow the link may be for a long request that cannot be sent in pieces. */
const BYTES_PER_MS_MIN = 4;

/** An encoded request. */
export interface Transmission<R extends Reply> {
  readonly id: number;
  readonly frame: Uint8Array;
  readonly reply: R["type"];
  /** Whether it travels in pieces. */
  readonly isLong: boolean;
  /** How long the server may wait for a change before it replies. */
  readonly waitMs?: number | undefined;
}

/** `partial`: the server needs more pieces. Call `send` again. */
export type Transmitted<R extends Reply> =
  | Answer<R>
  | { readonly type: "partial"; readonly hasAdvanced: boolean };

/** How much of a long request a server has received. */
interface Upload {
  readonly id: number;
  readonly offset: number;
  readonly connection: Connection;
}

export class Transmitter<R extends Exclude<Reply, PieceReply>> {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #sizer = new MessageSizer(MESSAGE_BYTES_MAX);
  /** A server keeps the pieces of one request for each sender. */
  readonly #sender: string;
  #upload: Upload | undefined;

  constructor(core: Core, connector: Connector) {
    this.#core = core;
    this.#connector = connector;
    this.#sender = core.randomId();
  }

  /** The size of message that suits the link. */
  get bytes(): number {
    return this.#sizer.bytes;
  }

  needsPieces(connection: Connection, frame: Uint8Array): boolean {
    return connection.hasDevices && this.#isOversized(frame);
  }

  /** Sends the request, or its next piece. `done` may be called at once. */
  send(
    connection: Connection,
    transmission: Transmission<R>,
    done: (result: Transmitted<R>) => void,
  ): void {
    if (transmission.isLong && connection.hasDevices)
      this.#sendPiece(connection, transmission, done);
    else this.#sendWhole(connection, transmission, done);
  }

  #isOversized(frame: Uint8Array): boolean {
    return frame.length > 2 * this.bytes;
  }

  #sendWhole(
    connection: Connection,
    { id, frame, reply, waitMs: watchMs }: Transmission<R>,
    done: (answer: Answer<R>) => void,
  ): void {
    // An older server would close the connection without a reply.
    const excess = connection.hasDevices
      ? undefined
      : excessOf(frame.length - FRAME_HEADER_BYTES, this.#core.config.valueBytesMax);
    if (excess !== undefined)
      return done({ type: "error", failure: failureOf(excess), isNoMember: false });
    const waitMs = this.#isOversized(frame) ? frame.length / BYTES_PER_MS_MIN : watchMs;
    this.#connector.send<R>(id, frame, { replies: [reply], waitMs, sizer: this.#sizer, done });
  }

  #sendPiece(
    connection: Connection,
    transmission: Transmission<R>,
    done: (result: Transmitted<R>) => void,
  ): void {
    const { id, frame } = transmission;
    if (this.#upload?.id !== id) this.#upload = { id, offset: 0, connection };
    const { offset } = this.#upload;
    // On a new connection, an empty piece asks how much has arrived.
    const length = this.#upload.connection === connection ? this.bytes : 0;
    const body = frame.subarray(FRAME_HEADER_BYTES);
    const bytes = body.subarray(offset, offset + length);
    const piece = { id, sender: this.#sender, size: body.length, offset, bytes };
    const answered = (answer: Answer<Reply>): void => {
      if (answer.type !== "reply" || answer.reply.type !== "pieceReply")
        return done(answer as Answer<R>);
      const received = answer.reply.offset;
      // Without an offset, the server has no room for pieces.
      if (received === undefined) return this.#sendWhole(connection, transmission, done);
      this.#upload = { id, offset: received, connection };
      done({ type: "partial", hasAdvanced: received > offset });
    };
    this.#connector.send<Reply>(id, encodePiece({ type: "piece", ...piece }), {
      replies: [transmission.reply, "pieceReply"],
      sizer: this.#sizer,
      done: answered,
    });
  }
}
