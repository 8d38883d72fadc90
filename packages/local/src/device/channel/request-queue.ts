/**
 * Sends as many requests as the link takes, the shortest first, and decides when to repeat one and
 * when to give up.
 * @see SPEC.md D-15
 */
import { ProtocolError } from "@vclock/protocol";
import { isFinal, needsOtherWorker } from "../failure.js";
import type { Connection } from "../network/connection.js";
import { type Connector, OTHER_USER, SIGNED_OUT } from "../network/connector.js";
import { Backoff, type Core } from "../network/core.js";
import { encodeRequest } from "../network/frames.js";
import type { RateShare } from "../machine/rate-share.js";
import { type Transmission, type Transmitted, Transmitter } from "../machine/transmitter.js";
import { mayActFor } from "../owner.js";
import type { Failure } from "../state.js";
import type { ChannelReply, ChannelRequest, Settled, Submitted } from "./io.js";

const REQUESTS_MAX = 1_000;
/** A server stops reading from a connection with 128 requests. */
const IN_FLIGHT_MAX = 40;
/** The bursts of several tabs can exceed the rate limit. A request is repeated this often then. */
const OVERLOADS_MAX = 4;

const TOO_MANY: Failure = {
  code: "VC_OVERLOADED",
  message: `${REQUESTS_MAX} requests of this device are waiting`,
};

export interface QueueListener {
  /** All of a request is on its way, for the first time. */
  sent(id: number): void;
  settled(settled: Settled): void;
}

interface Waiting extends Submitted {
  readonly bytes: number;
  /** How many connections have failed since the queue last made progress. */
  faults: number;
  /** How many servers have replied with an error. */
  errors: number;
  /** Whether it has had a connection, even if it only waited for room there. */
  wasConnected: boolean;
  /** Whether the listener knows that all of it was sent. */
  hasLeft: boolean;
  /** Whether the token function was called again for it. */
  hasFreshToken: boolean;
}

/** A long write, of which a server may have some pieces. */
interface Unfinished {
  /** Its `resumeAs`, or else its id. */
  readonly name: string | number;
  readonly transmission: Transmission<ChannelReply>;
}

/**
 * Each request is in one of these states:
 *
 * - **Waiting:** it is only in `#waiting`, until there is a connection with room for it. It returns
 *   here after a disconnect, or an error that another server or a new token may not have.
 * - **In flight:** it is in `#inFlight` too.
 * - **Unfinished:** it waits again, and a server has some of its pieces (`#unfinished`). No other
 *   long write starts meanwhile.
 * - **Cancelled:** it is only in `#inFlight`. Its reply is ignored, but writes of its key wait.
 * - **Settled:** it has its reply or its final error, and is in neither.
 */
export class RequestQueue {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #listener: QueueListener;
  readonly #transmitter: Transmitter<ChannelReply>;
  readonly #rate: RateShare;
  readonly #backoff: Backoff;
  /** By id, the oldest first. */
  readonly #waiting = new Map<number, Waiting>();
  /** The requests to which a reply is owed, even cancelled ones. */
  readonly #inFlight = new Map<Waiting, Transmission<ChannelReply>>();
  #unfinished: Unfinished | undefined;
  /** The connection whose server has failed the last request. */
  #failedOn: Connection | undefined;

  constructor(core: Core, connector: Connector, rate: RateShare, listener: QueueListener) {
    this.#core = core;
    this.#connector = connector;
    this.#listener = listener;
    this.#transmitter = new Transmitter(core, connector);
    this.#rate = rate;
    this.#backoff = new Backoff(core);
  }

  get isIdle(): boolean {
    return this.#waiting.size === 0 && this.#inFlight.size === 0;
  }

  add(submitted: Submitted): void {
    const { id } = submitted;
    const flags = { wasConnected: false, hasLeft: false, hasFreshToken: false };
    const waiting = {
      ...submitted,
      ...flags,
      faults: 0,
      errors: 0,
      bytes: countValueBytes(submitted.request),
    };
    if (this.#waiting.size < REQUESTS_MAX) this.#waiting.set(id, waiting);
    else this.#listener.settled({ id, outcome: { failure: TOO_MANY } });
  }

  cancel(id: number): void {
    this.#waiting.delete(id);
  }

  retry(): void {
    this.#backoff.reset();
  }

  /** A connection has failed. A request fails once each server has had its chance. */
  faulted(failure: Failure): void {
    for (const waiting of this.#waiting.values()) {
      // After a disconnect, the connector tries the same server again, with shorter messages.
      const faultsMax = this.#core.config.servers + (waiting.wasConnected ? 1 : 0);
      waiting.faults++;
      if (waiting.faults >= faultsMax) this.#settle(waiting, { failure });
    }
  }

  advance(): void {
    const inOrder = [...this.#waiting.values()].sort((a, b) => a.bytes - b.bytes);
    for (const waiting of inOrder) {
      const connection = this.#connector.ready;
      if (connection === undefined || !this.#backoff.isOver) return;
      if (connection === this.#failedOn) {
        // Requests that are left behind may be applied twice.
        if (this.#inFlight.size === 0) this.#connector.leave();
        return;
      }
      waiting.wasConnected = true;
      if (!this.#inFlight.has(waiting) && this.#maySend(waiting)) {
        if (mayActFor(waiting.owner, connection.user)) this.#send(connection, waiting);
        else this.#deny(waiting, connection.isSignedIn ? OTHER_USER : SIGNED_OUT);
      }
      const transmission = this.#inFlight.get(waiting);
      if (transmission?.isLong) this.#transmitter.advance();
      if (transmission && !waiting.hasLeft && this.#hasLeft(transmission)) {
        waiting.hasLeft = true;
        this.#listener.sent(waiting.id);
      }
    }
  }

  #hasLeft({ isLong }: Transmission<ChannelReply>): boolean {
    return !isLong || this.#transmitter.hasSentLastPiece;
  }

  #maySend({ request, bytes, isUrgent }: Waiting): boolean {
    if (isUrgent) return true;
    if (this.#inFlight.size >= IN_FLIGHT_MAX || !this.#transmitter.hasRoomFor(bytes)) return false;
    // A write must not overtake a cancelled one of its key.
    const key = writtenKey(request);
    const isBehind =
      key !== undefined &&
      [...this.#inFlight.keys()].some((each) => writtenKey(each.request) === key);
    return !isBehind && this.#rate.isDue;
  }

  #send(connection: Connection, waiting: Waiting): void {
    const name = waiting.resumeAs ?? waiting.id;
    const resumed = this.#unfinished?.name === name ? this.#unfinished.transmission : undefined;
    const transmission = resumed ?? this.#encode(connection, waiting);
    if (transmission === undefined) return;
    if (transmission.isLong) {
      if (!this.#mayUpload(name)) return;
      this.#unfinished = { name, transmission };
    }
    const { request } = waiting;
    const others = writtenKey(request) !== undefined && "others" in request ? request.others : [];
    if (resumed === undefined) this.#rate.spendOnWrite(connection, 1 + (others?.length ?? 0));
    this.#inFlight.set(waiting, transmission);
    this.#transmitter.send(connection, transmission, (result) =>
      this.#answered(connection, waiting, result),
    );
  }

  /** A server drops the pieces of one write when it gets those of the next. */
  #mayUpload(name: Unfinished["name"]): boolean {
    const begun = this.#unfinished?.name;
    const isBegun = ({ resumeAs, id }: Waiting): boolean => (resumeAs ?? id) === begun;
    const isTaken = name !== begun && [...this.#waiting.values()].some(isBegun);
    return !isTaken && ![...this.#inFlight.values()].some(({ isLong }) => isLong);
  }

  /** A request that cannot be encoded fails, and must not hold up the others. */
  #encode(connection: Connection, waiting: Waiting): Transmission<ChannelReply> | undefined {
    try {
      return this.#transmissionOf(connection, fitted(waiting.request, this.#transmitter.bytes));
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      this.#settle(waiting, { failure: { code: "VC_BAD_REQUEST", message: error.message } });
      return undefined;
    }
  }

  #transmissionOf(connection: Connection, request: ChannelRequest): Transmission<ChannelReply> {
    const id = this.#core.nextId();
    const waitMs = request.type === "changes" ? request.waitMs : 0;
    const timeoutMs = this.#core.config.timeoutMs + waitMs;
    const frame = encodeRequest({ ...request, id, timeoutMs });
    if (request.type === "read" || request.type === "changes") {
      const replyBytes = countValueBytes(request);
      return { id, frame, reply: `${request.type}Reply`, isLong: false, waitMs, replyBytes };
    }
    const isLong = this.#transmitter.needsPieces(connection, frame);
    return { id, frame, reply: "writeReply", isLong };
  }

  #answered(connection: Connection, waiting: Waiting, result: Transmitted<ChannelReply>): void {
    const transmission = this.#inFlight.get(waiting);
    this.#inFlight.delete(waiting);
    if (result.type === "disconnected") return;
    if (result.type === "partial") {
      if (result.hasAdvanced) this.#progressed();
      return;
    }
    if (transmission?.isLong) this.#unfinished = undefined;
    if (result.type === "error") return this.#failed(connection, waiting, result.failure);
    this.#progressed();
    if (connection !== this.#failedOn) this.#backoff.reset();
    this.#settle(waiting, { result: result.reply });
  }

  #progressed(): void {
    for (const waiting of this.#waiting.values()) waiting.faults = 0;
  }

  #failed(connection: Connection, waiting: Waiting, failure: Failure): void {
    if (failure.detail === "no-permission")
      return this.#deny(waiting, this.#connector.maySignIn ? SIGNED_OUT : failure);
    if (failure.detail === "quota" || isFinal(failure)) return this.#settle(waiting, { failure });
    // The other requests may not need that worker. The connector decides when to leave (D-21).
    if (needsOtherWorker(failure)) return this.#settle(waiting, { failure });
    const { servers } = this.#core.config;
    if (connection !== this.#failedOn) this.#backoff.fail(servers);
    this.#failedOn = connection;
    waiting.errors++;
    const errorsMax = servers + (failure.code === "VC_OVERLOADED" ? OVERLOADS_MAX : 0);
    if (waiting.errors >= errorsMax) this.#settle(waiting, { failure });
  }

  /** A denial counts only with a token that the app has returned after the request (D-12). */
  #deny(waiting: Waiting, failure: Failure): void {
    if (waiting.hasFreshToken || !this.#core.config.canSignIn)
      return this.#settle(waiting, { failure });
    waiting.hasFreshToken = true;
    this.#connector.askToken();
  }

  #settle({ id }: Waiting, outcome: Settled["outcome"]): void {
    if (this.#waiting.delete(id)) this.#listener.settled({ id, outcome });
  }
}

/** Shortens the slice that a read asks for. */
function fitted(request: ChannelRequest, bytesMax: number): ChannelRequest {
  if (request.type !== "read" || request.slice === undefined) return request;
  const length = Math.min(request.slice.length, bytesMax);
  return { ...request, slice: { ...request.slice, length } };
}

/** How many bytes of values a request or its reply has, as far as that is known. */
function countValueBytes(request: ChannelRequest): number {
  if (request.type === "update") return request.value.bytes.length;
  return request.type === "read" ? (request.slice?.length ?? 0) : 0;
}

function writtenKey(request: ChannelRequest): string | undefined {
  return request.type === "update" || request.type === "delete" ? request.key : undefined;
}
