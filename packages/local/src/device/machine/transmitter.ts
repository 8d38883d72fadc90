/**
 * Sends requests within a window: whole, or one at a time in pieces that survive a disconnect.
 * @see SPEC.md D-15, R-21
 */
import { FRAME_HEADER_BYTES } from "@vclock/protocol";
import { encodePiece, type PieceReply } from "@vclock/protocol/internal";
import { failureOf } from "../failure.js";
import { findSizeError } from "../outbox/check.js";
import type { Answer, Asked, Connection, Reply } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import type { Core } from "../network/core.js";
import { MessageSizer } from "../network/message-sizer.js";
import { SendWindow } from "./send-window.js";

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
  /** The size of the reply, if it is known to be long. */
  readonly replyBytes?: number | undefined;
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

/** The pieces of a long request that are in flight together. */
interface Flight<R extends Reply> {
  readonly connection: Connection;
  readonly transmission: Transmission<R>;
  readonly body: Uint8Array;
  readonly done: (result: Transmitted<R>) => void;
  /** The offset of its first piece. */
  readonly first: number;
  /** The offset of its next piece. */
  sent: number;
  /** How many have no reply yet. */
  pieces: number;
  /** Whether the server is known to take the next piece. If not, the flight gets no more. */
  isInStep: boolean;
  /** The first answer that was not an offset. */
  ending?: Answer<R> | "no-room";
}

/**
 * A short request is sent whole, and needs no state. A long one is in one of these:
 *
 * - **Probing:** on a new connection, an empty piece asks how much the server has. `#flight` is
 *   set, and is not `isInStep`.
 * - **Sending:** pieces leave while the window has room. `#flight` is set, and `isInStep`.
 * - **Draining:** a reply had an unexpected offset, or none. No more pieces leave, and the flight
 *   ends when all have their answer.
 * - **Paused:** `#flight` has ended with `partial` or a disconnect. `#upload` has the offset at
 *   which the next `send` continues.
 *
 * The reply to the last piece ends the request. If the server has no room for pieces, the request
 * is sent whole instead.
 */
export class Transmitter<R extends Exclude<Reply, PieceReply>> {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #sizer = new MessageSizer(MESSAGE_BYTES_MAX);
  readonly #window = new SendWindow();
  /** A server keeps the pieces of one request for each sender. */
  readonly #sender: string;
  #connection: Connection | undefined;
  #upload: Upload | undefined;
  #flight: Flight<R> | undefined;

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

  /** Whether the window lets a message of this size pass, in the direction that has the bytes. */
  hasRoomFor(bytes: number): boolean {
    return this.#window.hasRoomFor(bytes);
  }

  /** Whether the long request in flight has no more pieces to send. */
  get hasSentLastPiece(): boolean {
    return this.#flight?.sent === this.#flight?.body.length;
  }

  /**
   * Sends the request, or its next pieces. `done` is called once, when nothing of it is in flight.
   * That may be at once. Until then, no other long request may be sent.
   */
  send(
    connection: Connection,
    transmission: Transmission<R>,
    done: (result: Transmitted<R>) => void,
  ): void {
    if (connection !== this.#connection) this.#window.restart();
    this.#connection = connection;
    if (!transmission.isLong || !connection.hasDevices)
      return this.#sendWhole(connection, transmission, done);
    const { id, frame } = transmission;
    const upload = this.#upload?.id === id ? this.#upload : { id, offset: 0, connection };
    const { offset } = upload;
    const body = frame.subarray(FRAME_HEADER_BYTES);
    const start = { first: offset, sent: offset, pieces: 0 };
    // On a new connection, an empty piece asks how much has arrived.
    const isInStep = upload.connection === connection;
    this.#upload = upload;
    this.#flight = { connection, transmission, body, done, isInStep, ...start };
    this.#sendPiece(this.#flight, isInStep ? this.bytes : 0);
    this.advance();
  }

  /** Adds pieces to those in flight, while the window has room. */
  advance(): void {
    const flight = this.#flight;
    if (flight === undefined) return;
    while (flight.isInStep && !this.hasSentLastPiece && this.hasRoomFor(this.bytes))
      this.#sendPiece(flight, this.bytes);
  }

  #isOversized(frame: Uint8Array): boolean {
    return frame.length > 2 * this.bytes;
  }

  #sendWhole(
    connection: Connection,
    { id, frame, reply, waitMs: watchMs, replyBytes = 0 }: Transmission<R>,
    done: (answer: Answer<R>) => void,
  ): void {
    // An older server would close the connection without a reply.
    const excess = connection.hasDevices
      ? undefined
      : findSizeError(frame.length - FRAME_HEADER_BYTES, this.#core.config.valueBytesMax);
    if (excess !== undefined)
      return done({ type: "error", failure: failureOf(excess), isNoMember: false });
    const waitMs = this.#isOversized(frame) ? frame.length / BYTES_PER_MS_MIN : watchMs;
    this.#sendFrame<R>(id, frame, replyBytes, { replies: [reply], waitMs, done });
  }

  #sendPiece(flight: Flight<R>, length: number): void {
    const { body, sent: offset } = flight;
    const { id, reply } = flight.transmission;
    const bytes = body.subarray(offset, offset + length);
    const piece = { id, sender: this.#sender, size: body.length, offset, bytes };
    flight.sent += bytes.length;
    flight.pieces++;
    this.#sendFrame<Reply>(id, encodePiece({ type: "piece", ...piece }), 0, {
      replies: [reply, "pieceReply"],
      done: (answer) => this.#pieceAnswered(flight, offset + bytes.length, answer),
    });
  }

  #pieceAnswered(flight: Flight<R>, end: number, answer: Answer<Reply>): void {
    const { connection, transmission } = flight;
    const reply = answer.type === "reply" ? answer.reply : undefined;
    const offset = reply?.type === "pieceReply" ? reply.offset : undefined;
    if (offset !== undefined) this.#upload = { id: transmission.id, offset, connection };
    // Without an offset, the server has no room for pieces.
    else flight.ending ??= reply?.type === "pieceReply" ? "no-room" : (answer as Answer<R>);
    flight.isInStep &&= offset === end;
    flight.pieces--;
    if (flight.pieces === 0) this.#endFlight(flight);
  }

  #endFlight({ connection, transmission, first, ending, done }: Flight<R>): void {
    const hasAdvanced = (this.#upload?.offset ?? 0) > first;
    this.#flight = undefined;
    if (ending === "no-room") {
      // A later piece may have found the connection closed.
      if (this.#connector.ready === connection) this.#sendWhole(connection, transmission, done);
      else done({ type: "disconnected" });
    } else if (ending === undefined || (ending.type === "disconnected" && hasAdvanced)) {
      done({ type: "partial", hasAdvanced });
    } else done(ending);
  }

  #sendFrame<A extends Reply>(
    id: number,
    frame: Uint8Array,
    replyBytes: number,
    asked: Asked<A>,
  ): void {
    const arrived = this.#window.add(Math.max(frame.length, replyBytes));
    const done = (answer: Answer<A>): void => {
      arrived(answer.type === "reply" ? answer.tookMs : undefined);
      if (answer.type === "disconnected") this.#window.shrink();
      asked.done(answer);
    };
    this.#connector.send<A>(id, frame, { ...asked, sizer: this.#sizer, done });
  }
}
