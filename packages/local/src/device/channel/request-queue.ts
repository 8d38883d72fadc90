/**
 * Sends requests in order, one at a time, and decides when to repeat one and when to give up.
 * @see SPEC.md D-15
 */
import { ProtocolError } from "@vclock/protocol";
import { isFinal } from "../failure.js";
import type { Connection } from "../machine/connection.js";
import { type Connector, OTHER_USER, SIGNED_OUT } from "../machine/connector.js";
import { Backoff, type Core } from "../machine/core.js";
import { encodeRequest } from "../machine/frames.js";
import type { RateShare } from "../machine/rate-share.js";
import { type Transmission, type Transmitted, Transmitter } from "../machine/transmitter.js";
import { mayActFor } from "../owner.js";
import type { Failure } from "../state.js";
import type { ChannelReply, ChannelRequest, Settled, Submitted } from "./io.js";

const REQUESTS_MAX = 1_000;

const TOO_MANY: Failure = {
  code: "VC_OVERLOADED",
  message: `${REQUESTS_MAX} requests of this device are waiting`,
};

interface Waiting extends Submitted {
  /** How many connections have failed since the queue last made progress. */
  faults: number;
  /** How many servers have replied with an error. */
  errors: number;
  wasSent: boolean;
  /** Whether the token function was called again for it. */
  hasFreshToken: boolean;
}

/** A long write, of which a server may have some pieces. */
interface Unfinished {
  /** Its `resumeAs`, or else its id. */
  readonly name: string | number;
  readonly transmission: Transmission<ChannelReply>;
}

export class RequestQueue {
  readonly #core: Core;
  readonly #connector: Connector;
  readonly #report: (settled: Settled) => void;
  readonly #transmitter: Transmitter<ChannelReply>;
  readonly #rate: RateShare;
  readonly #backoff: Backoff;
  /** By id, the oldest first. */
  readonly #waiting = new Map<number, Waiting>();
  #unfinished: Unfinished | undefined;
  /** Whether a reply is owed, even to a cancelled request. */
  #isBusy = false;
  /** The connection whose server has failed the last request. */
  #failedOn: Connection | undefined;

  constructor(
    core: Core,
    connector: Connector,
    rate: RateShare,
    report: (settled: Settled) => void,
  ) {
    this.#core = core;
    this.#connector = connector;
    this.#report = report;
    this.#transmitter = new Transmitter(core, connector);
    this.#rate = rate;
    this.#backoff = new Backoff(core);
  }

  get isIdle(): boolean {
    return this.#waiting.size === 0 && !this.#isBusy;
  }

  add(submitted: Submitted): void {
    const { id } = submitted;
    const attempts = { faults: 0, errors: 0, wasSent: false, hasFreshToken: false };
    if (this.#waiting.size < REQUESTS_MAX) this.#waiting.set(id, { ...submitted, ...attempts });
    else this.#report({ id, outcome: { failure: TOO_MANY } });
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
      const faultsMax = this.#core.config.servers + (waiting.wasSent ? 1 : 0);
      waiting.faults++;
      if (waiting.faults >= faultsMax) this.#settle(waiting, { failure });
    }
  }

  advance(): void {
    for (const waiting of this.#waiting.values()) {
      const connection = this.#connector.ready;
      if (connection === undefined || this.#isBusy || !this.#backoff.isOver) return;
      if (connection === this.#failedOn) return this.#connector.leave();
      if (!this.#rate.isDue) return;
      if (mayActFor(waiting.owner, connection.user)) this.#send(connection, waiting);
      else this.#deny(waiting, connection.isSignedIn ? OTHER_USER : SIGNED_OUT);
    }
  }

  #send(connection: Connection, waiting: Waiting): void {
    const name = waiting.resumeAs ?? waiting.id;
    let transmission = this.#unfinished?.name === name ? this.#unfinished.transmission : undefined;
    try {
      transmission ??= this.#begin(connection, waiting.request);
    } catch (error) {
      // A request that cannot be encoded must not hold up the others.
      if (!(error instanceof ProtocolError)) throw error;
      return this.#settle(waiting, { failure: { code: "VC_BAD_REQUEST", message: error.message } });
    }
    this.#unfinished = transmission.isLong ? { name, transmission } : undefined;
    this.#isBusy = true;
    waiting.wasSent = true;
    this.#transmitter.send(connection, transmission, (result) =>
      this.#answered(connection, waiting, result),
    );
  }

  #begin(connection: Connection, request: ChannelRequest): Transmission<ChannelReply> {
    const id = this.#core.nextId();
    const waitMs = request.type === "changes" ? request.waitMs : 0;
    const timeoutMs = this.#core.config.timeoutMs + waitMs;
    const frame = encodeRequest({ ...fitted(request, this.#transmitter.bytes), id, timeoutMs });
    if (request.type === "read" || request.type === "changes") {
      this.#rate.spend(connection, 1);
      return { id, frame, reply: `${request.type}Reply`, isLong: false, waitMs };
    }
    this.#rate.spend(connection, 1 + (request.others?.length ?? 0));
    const isLong = this.#transmitter.needsPieces(connection, frame);
    return { id, frame, reply: "writeReply", isLong };
  }

  #answered(connection: Connection, waiting: Waiting, result: Transmitted<ChannelReply>): void {
    this.#isBusy = false;
    if (result.type === "disconnected") return;
    if (result.type === "partial") {
      if (result.hasAdvanced) this.#progressed();
      return;
    }
    this.#unfinished = undefined;
    if (result.type === "error") return this.#failed(connection, waiting, result.failure);
    this.#progressed();
    this.#backoff.reset();
    this.#settle(waiting, { result: result.reply });
  }

  #progressed(): void {
    for (const waiting of this.#waiting.values()) waiting.faults = 0;
  }

  #failed(connection: Connection, waiting: Waiting, failure: Failure): void {
    if (failure.detail === "no-permission")
      return this.#deny(waiting, this.#connector.maySignIn ? SIGNED_OUT : failure);
    if (failure.detail === "quota" || isFinal(failure)) return this.#settle(waiting, { failure });
    const { servers } = this.#core.config;
    this.#failedOn = connection;
    this.#backoff.fail(servers);
    waiting.errors++;
    if (waiting.errors >= servers) this.#settle(waiting, { failure });
  }

  /** A denial counts only with a token that the app has returned after the request (D-12). */
  #deny(waiting: Waiting, failure: Failure): void {
    if (waiting.hasFreshToken || !this.#core.config.canSignIn)
      return this.#settle(waiting, { failure });
    waiting.hasFreshToken = true;
    this.#connector.askToken();
  }

  #settle({ id }: Waiting, outcome: Settled["outcome"]): void {
    if (this.#waiting.delete(id)) this.#report({ id, outcome });
  }
}

/** Shortens the slice that a read asks for. */
function fitted(request: ChannelRequest, bytesMax: number): ChannelRequest {
  if (request.type !== "read" || request.slice === undefined) return request;
  const length = Math.min(request.slice.length, bytesMax);
  return { ...request, slice: { ...request.slice, length } };
}
