/**
 * The clients with a socket: decodes their requests for the admission, encodes the replies, and
 * reads only as fast as there is room.
 */
import { createRequire } from "node:module";
import {
  type ClientReply,
  type ClientRequest,
  decodeClientRequest,
  encodeClientReply,
  type ErrorReply,
  requestFrameBytesMax,
} from "@vclock/protocol";
import {
  type Credit,
  decodePiece,
  decodeStreamMessage,
  EchoFilter,
  encodePiece,
  encodeStreamMessage,
  isWrite,
  type Piece,
  replyFor,
  supports,
  Uploads,
} from "@vclock/protocol/internal";
import { type Access, TOKEN_EXPIRED } from "../access/access.js";
import { type Guest, USER_GONE } from "../access/session.js";
import type { User } from "../access/user.js";
import type { Limits } from "../config/limits.js";
import { messageOf } from "../errors/errors.js";
import type { Closed, Connection } from "../net/connection.js";
import { SERVER_CAPABILITIES } from "../net/handshake.js";
import { nextLook, Quiet } from "../net/quiet.js";
import type { Complaints } from "../telemetry/complaints.js";
import type { Log } from "../log/log.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import type { Admission } from "./admission.js";
import type { Client } from "./client.js";
import { Compressor } from "./compressor.js";
import { failure, tooLarge } from "../errors/failure.js";
import type { Holder } from "./memory-budget.js";
import { isOfLaterDevice, withFinalQuota } from "./old-devices.js";
import { Pool } from "./pool.js";
import { SharedFrames } from "./shared-frames.js";

const own = createRequire(import.meta.url)("@vclock/server/package.json") as { version: string };
/** The capabilities distinguish builds that have the same version number. */
const RELEASE = `${own.version}+${SERVER_CAPABILITIES.join(".")}`;

export interface ClientsParts {
  /** This server's name, for replies that do not come from the replica. */
  readonly server: string;
  readonly admission: Admission;
  readonly access: Access;
  readonly limits: Limits;
  readonly valueBytesMax: number;
  readonly compression: boolean;
  readonly metrics: Metrics;
  readonly log: Log;
  readonly complaints: Complaints;
  /** The status of the site, if this server is a worker. */
  readonly site?: () => object | undefined;
  readonly format?: () => object;
}

interface Connected {
  readonly client: Client;
  readonly guest: Guest;
  readonly connection: Connection;
  /** Continues or pauses reading from it. */
  readonly balance: () => void;
  /** Whether it still sends requests. */
  readonly quiet: Quiet;
  /** The user whose connection limit it counts against. */
  user: User;
  /** The long request that is arriving, if there is one. */
  arriving: Arriving | undefined;
  /** The request that was answered last. */
  answered: number | undefined;
  /** The size of that reply. */
  sentBytes: number;
  /** Whether a stream may be waiting for the socket to drain. */
  wasBacklogged: boolean;
  /** Whether it was notified that it is dismissed. */
  isNotified: boolean;
  /** Whether it has asked for changes as a device does. */
  isDevice: boolean;
  /** Whether it is a device that can wait at a quota. */
  isLaterDevice: boolean;
  /** Set with the first write that the client keeps. */
  echo: EchoFilter | undefined;
}

interface Arriving extends Holder {
  /** Whether memory is reserved for all of it. */
  hasMemory: boolean;
  /** When its latest part arrived, or this server last kept it waiting. */
  activeAtMs: number;
}

/** How long sending the last replies may take. */
const GOODBYE_MS = 500;

export class Clients {
  readonly pool: Pool;
  readonly #parts: ClientsParts;
  readonly #all = new Set<Connected>();
  readonly #frameBytesMax: number;
  readonly #uploads: Uploads;
  readonly #frames = new SharedFrames();
  readonly #compressor = new Compressor();

  constructor(parts: ClientsParts) {
    this.#parts = parts;
    this.pool = new Pool(parts.limits.clientsMax);
    this.#frameBytesMax = requestFrameBytesMax(parts.valueBytesMax);
    this.#uploads = new Uploads(parts.limits.clientBytesMax / 4);
  }

  get count(): number {
    return this.#all.size;
  }

  get devices(): number {
    return [...this.#all].filter(({ isDevice }) => isDevice).length;
  }

  hasRoomFor({ name }: User): boolean {
    return this.pool.hasRoomFor(name);
  }

  /** Takes over a connection whose client hello was accepted. */
  admit(connection: Connection, guest: Guest): void {
    const { agent, user } = guest;
    const { access, admission, limits, metrics, log } = this.#parts;
    const balance = (): void => this.#balance(connected);
    const client = admission.open(guest, {
      kind: "socket",
      send: (request, reply) => this.#send(connected, request, reply),
      outlet: {
        sentBytes: () => connected.sentBytes,
        isBacklogged: () => this.#isBacklogged(connected),
        end: (id) => connection.send(encodeStreamMessage({ type: "streamEnd", id })),
      },
      changed: balance,
      renewed: () => this.#renewed(connected),
    });
    const connected: Connected = {
      client,
      guest,
      connection,
      balance,
      quiet: new Quiet(),
      user,
      arriving: undefined,
      answered: undefined,
      sentBytes: 0,
      wasBacklogged: false,
      isNotified: false,
      isDevice: false,
      isLaterDevice: false,
      echo: undefined,
    };
    this.#all.add(connected);
    this.pool.take(user.name, 1);
    access.limits.connected(user);
    connection.admit({
      frameBytesMax: this.#frameBytesMax,
      bufferBytesMax: limits.clientBufferBytesMax,
      traffic: metrics.traffic("clients"),
      onFrame: (body) => this.#receive(connected, body),
      onPart: () => this.#makeRoom(connected),
      onClosed: (closed) => this.#gone(connected, closed),
      onDrain: () => this.#drained(connected),
    });
    log.debug(
      { event: "client-connected", remote: connection.remote, agent },
      `client ${agent} at ${connection.remote} connected`,
    );
  }

  /**
   * Moves connected clients, by default all, to other servers without leaving them in doubt about
   * any request.
   *
   * Requests in flight are answered; new ones are rejected, and certainly not applied. A connection
   * closes when its client has closed it, or has all replies and sends nothing more.
   *
   * @returns when all have disconnected, or after `graceMs`: unanswered requests then fail, and may
   *   have been applied
   */
  async dismiss(
    reason: string,
    graceMs: number,
    leaving: Set<Connected> = new Set(this.#all),
  ): Promise<void> {
    const { admission } = this.#parts;
    const beganAt = performance.now();
    for (const connected of leaving) {
      connected.client.dismissed = reason;
      connected.quiet.heard();
      if (connected.answered !== undefined) this.#notify(connected, reason);
      admission.fail(connected.client, reason, (request) => "waitMs" in request);
    }
    while (leaving.size > 0 && performance.now() < beganAt + graceMs) {
      for (const connected of leaving) {
        const { client, connection, quiet } = connected;
        const hasAllReplies = client.waiting.size === 0 && connection.bufferedBytes === 0;
        if (quiet.look() && hasAllReplies) this.#part(connected, reason);
        if (connection.isClosed) leaving.delete(connected);
      }
      if (leaving.size > 0) await nextLook();
    }
    for (const { client } of leaving) admission.fail(client, reason);
    await Promise.all([...leaving].map(({ connection }) => connection.end(reason, GOODBYE_MS)));
  }

  destroyAll(reason: string): void {
    for (const { connection } of this.#all) connection.destroy(reason);
  }

  #receive(connected: Connected, body: Uint8Array): void {
    this.#endArrival(connected);
    connected.quiet.heard();
    const credit = decodeStreamMessage("credit", body);
    if (credit !== undefined) return this.#credit(connected, credit);
    const piece = decodePiece("piece", body);
    if (piece === undefined) this.#submit(connected, body);
    else this.#collect(connected, piece);
  }

  #credit(connected: Connected, credit: Credit): void {
    connected.client.waiting.get(credit.id)?.stream?.credit(credit);
    this.#balance(connected);
  }

  #isBacklogged(connected: Connected): boolean {
    const isBacklogged = connected.connection.undrainedBytes > 0;
    connected.wasBacklogged ||= isBacklogged;
    return isBacklogged;
  }

  #drained(connected: Connected): void {
    if (connected.client.heldBytes > 0 || connected.connection.isHeld) this.#balance(connected);
    if (!connected.wasBacklogged) return;
    connected.wasBacklogged = false;
    for (const { stream } of connected.client.waiting.values()) stream?.resume(performance.now());
  }

  #collect(connected: Connected, piece: Piece): void {
    const { client, connection, guest } = connected;
    const refusal = this.#refusal(client, piece);
    if (refusal === undefined) {
      const taken = this.#uploads.take(client.session.account, piece, performance.now());
      if (taken instanceof Uint8Array) this.#submit(connected, taken);
      else connection.send(encodePiece({ type: "pieceReply", id: piece.id, offset: taken }));
    } else {
      connection.send(encodeClientReply(replyFor(refusal, guest.capabilities)));
    }
    this.#balance(connected);
  }

  #refusal({ session }: Client, piece: Piece): ErrorReply | undefined {
    const { id, size } = piece;
    if (size > this.#frameBytesMax) {
      const message = `the request has ${size} bytes; at most ${this.#frameBytesMax}`;
      return failure(this.#parts.server, { id, code: "too-large", message });
    }
    // The rate limit applies only to the start of an upload. An error later would make a device on
    // a slow link start over.
    return this.#uploads.continues(session.account, piece) ? undefined : session.admitUpload(piece);
  }

  #submit(connected: Connected, body: Uint8Array): void {
    const { client } = connected;
    const request = this.#decode(body);
    const { id } = request;
    connected.isDevice ||= request.type === "changes" && request.device !== undefined;
    connected.isLaterDevice ||= isOfLaterDevice(request);
    // The replies to two requests with one id could not be told apart.
    if (client.waiting.get(id) !== undefined) throw new Error(`request id ${id} is already in use`);
    if (isWrite(request) && request.isKept === true)
      (connected.echo ??= new EchoFilter()).arrived(request);
    this.#parts.admission.submit(client, request, body.length);
  }

  #decode(body: Uint8Array): ClientRequest {
    const request = decodeClientRequest(body);
    if (this.#parts.compression || request.type !== "changes") return request;
    return { ...request, wantsCompression: undefined };
  }

  #encode(request: ClientRequest, reply: ClientReply): Uint8Array {
    const isWanted =
      reply.type === "changesReply" && request.type === "changes" && request.wantsCompression;
    const compressed = isWanted ? this.#compressor.encode(request, reply) : undefined;
    return compressed ?? this.#frames.encode(reply);
  }

  #send(connected: Connected, request: ClientRequest, reply: ClientReply): ClientReply {
    const { client, connection, guest } = connected;
    // Clients that list no capabilities cannot skip optional fields.
    if (reply.type === "statusReply" && supports(guest.capabilities, "details")) {
      const site = JSON.stringify(this.#parts.site?.());
      reply = { ...reply, site, release: RELEASE, format: JSON.stringify(this.#parts.format?.()) };
    }
    const understood = connected.isLaterDevice ? reply : withFinalQuota(request, reply);
    const short = connected.echo?.shorten(understood) ?? understood;
    let sent = reply;
    try {
      const frame = this.#encode(request, replyFor(short, guest.capabilities));
      connected.sentBytes = frame.length;
      connection.send(frame);
    } catch (error) {
      sent = tooLarge(this.#parts.server, request, reply, messageOf(error));
      connection.send(encodeClientReply(sent));
    }
    connected.answered = reply.id;
    if (client.dismissed !== undefined && !connected.isNotified)
      this.#notify(connected, client.dismissed);
    return sent;
  }

  #renewed(connected: Connected): void {
    const { limits } = this.#parts.access;
    const { session } = connected.client;
    if (connected.connection.isClosed) return;
    limits.disconnected(connected.user);
    connected.user = session.user;
    limits.connected(connected.user);
    const reason = session.ban ?? (session.hasExpired ? TOKEN_EXPIRED : USER_GONE);
    if (session.isGone) void this.dismiss(reason, GOODBYE_MS, new Set([connected]));
  }

  /**
   * Notifies a client that this server is stopping, so that the client closes the connection itself
   * and no request is lost in transit.
   *
   * The notice is another reply to an answered request, which older clients ignore. If no request
   * was answered yet, the id is 0; older clients treat that as an error and disconnect.
   */
  #notify(connected: Connected, message: string): void {
    connected.isNotified = true;
    const notice = failure(this.#parts.server, {
      id: connected.answered ?? 0,
      code: "stopped",
      message,
    });
    connected.connection.send(encodeClientReply(notice));
  }

  /** Disconnects a silent client, once it has had time to disconnect itself. */
  #part(connected: Connected, reason: string): void {
    if (connected.isNotified) {
      void connected.connection.end(reason, GOODBYE_MS);
    } else {
      this.#notify(connected, reason);
      connected.quiet.heard();
    }
  }

  /** Continues or pauses reading from a client, depending on its own and all clients' memory. */
  #balance(connected: Connected): void {
    const { client, connection, arriving, balance } = connected;
    if (connection.isClosed) return;
    const { admission, limits } = this.#parts;
    const isSending = arriving?.hasMemory === true;
    if (arriving !== undefined && connection.isHeld) arriving.activeAtMs = performance.now();
    admission.hold(client, connection.undrainedBytes + (isSending ? this.#frameBytesMax : 0));
    const hasEnough =
      client.waiting.size - client.delayed >= limits.requestsPerClientMax ||
      connection.bufferedBytes > limits.clientBufferPauseBytes;
    if (hasEnough || (!isSending && !this.#isWithinShare(client))) {
      connection.hold();
    } else if (isSending || this.#hasRoom(connected)) {
      connection.release();
    } else {
      connection.hold();
      admission.memory.wait(balance);
    }
  }

  /**
   * Beyond a share of the budget, a connection has to wait for its own replies. A single request
   * may use more.
   */
  #isWithinShare({ requestBytes, heldBytes }: Client): boolean {
    return requestBytes + heldBytes <= this.#parts.admission.memory.share;
  }

  #hasRoom({ client, arriving }: Connected): boolean {
    const { memory } = this.#parts.admission;
    const { account } = client.session;
    const isUrgent = client.requestBytes + client.heldBytes === 0;
    return arriving === undefined
      ? memory.hasRoomFor(account, isUrgent)
      : memory.hasRoomForUpload(account, isUrgent);
  }

  /**
   * Reserves memory for a whole request before reading more than its beginning, so that many
   * simultaneous requests cannot block each other.
   */
  #makeRoom(connected: Connected): void {
    if (connected.connection.isClosed) return;
    connected.arriving ??= this.#beginArrival(connected);
    const { arriving, client } = connected;
    arriving.activeAtMs = performance.now();
    if (arriving.hasMemory) return;
    arriving.hasMemory = this.#isWithinShare(client) && this.#hasRoom(connected);
    this.#balance(connected);
  }

  #beginArrival({ client, connection }: Connected): Arriving {
    const { admission, limits } = this.#parts;
    const arriving: Arriving = {
      user: client.session.account,
      hasMemory: false,
      activeAtMs: 0,
      expelIfStalled() {
        // More patient than with HTTP, because a disconnect also fails the client's other requests.
        const isSilent = performance.now() > arriving.activeAtMs + limits.stallMs;
        if (arriving.hasMemory && isSilent && !connection.isHeld)
          connection.destroy("did not finish its request");
      },
    };
    admission.memory.holders.set(arriving, arriving);
    return arriving;
  }

  #endArrival(connected: Connected): void {
    if (connected.arriving === undefined) return;
    this.#parts.admission.memory.holders.delete(connected.arriving);
    connected.arriving = undefined;
  }

  #gone(connected: Connected, { reason, fault }: Closed): void {
    const { access, admission, complaints, log } = this.#parts;
    const { client, connection } = connected;
    const { agent } = connected.guest;
    this.#all.delete(connected);
    this.pool.take(client.session.account, -1);
    access.limits.disconnected(connected.user);
    this.#endArrival(connected);
    admission.memory.leave(connected.balance);
    admission.close(client);
    if (fault === undefined) {
      log.debug(
        { event: "client-gone", remote: connection.remote, agent, reason },
        `client ${agent} at ${connection.remote} has gone: ${reason}`,
      );
    } else {
      complaints.of(fault, connection.remote, reason, agent);
    }
  }
}
