/** The connected clients: passes their requests to the replica, and its replies back. */
import {
  decodeClientRequest,
  encodeClientReply,
  requestFrameBytesMax,
  type ClientReply,
  type ClientRequest,
  type ErrorReply,
  type ReadReply,
} from "@vclock/protocol";
import { isWrite, withTimeLeft } from "@vclock/protocol/internal";
import type { ClientHandle, Input, Reply, RequestInput } from "@vclock/replica";
import type { Access } from "../access/access.js";
import { type Guest, Visitor } from "../access/session.js";
import { BriefMap } from "./brief-map.js";
import { Budget } from "./memory-budget.js";
import { type Client, hasAll, type Waiting } from "./client.js";
import type { Closed, Connection } from "../net/connection.js";
import { messageOf } from "../errors.js";
import { failure } from "./failure.js";
import type { Limits } from "../config/limits.js";
import type { Complaints } from "../telemetry/complaints.js";
import type { Log } from "../telemetry/log.js";
import type { Front } from "../incarnation/loop.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import { nextLook, Quiet } from "../net/quiet.js";
import type { TraceAnswers } from "../telemetry/trace/answers.js";

export interface ClientsParts {
  /** This server's name, for replies that do not come from the replica. */
  readonly server: string;
  readonly access: Access;
  readonly limits: Limits;
  readonly valueBytesMax: number;
  readonly metrics: Metrics;
  readonly log: Log;
  readonly complaints: Complaints;
  readonly put: (input: Input) => void;
  /** `undefined` before the start. */
  readonly front: () => Front | undefined;
  /** Answers requests to the process instead of its replica. */
  readonly traces: TraceAnswers;
}

/** How long sending the last replies may take. */
const GOODBYE_MS = 500;

export class Clients {
  readonly #parts: ClientsParts;
  readonly #clients = new Map<ClientHandle, Client>();
  readonly #frameBytesMax: number;
  readonly #budget: Budget;
  #lastHandle = 0;
  #waiting = 0;

  constructor(parts: ClientsParts) {
    this.#parts = parts;
    this.#frameBytesMax = requestFrameBytesMax(parts.valueBytesMax);
    this.#budget = new Budget(parts.limits.clientBytesMax);
    parts.access.onChange(() => this.#accessChanged());
  }

  get count(): number {
    return this.#clients.size;
  }

  get isFull(): boolean {
    return this.#clients.size >= this.#parts.limits.clientsMax;
  }

  /** Requests that wait for their replies, of all clients. */
  get waiting(): number {
    return this.#waiting;
  }

  /** Takes over a connection whose client hello was accepted. */
  admit(connection: Connection, guest: Guest): void {
    const { agent } = guest;
    const { access, server } = this.#parts;
    const resume = () => this.#balance(client);
    this.#lastHandle += 1;
    const client: Client = {
      handle: this.#lastHandle,
      agent,
      visitor: new Visitor({ access, server, guest }),
      connection,
      waiting: new BriefMap(),
      resume,
      takenBytes: 0,
      requestBytes: 0,
      isSending: false,
      delayed: 0,
      quiet: new Quiet(),
      answered: undefined,
      dismissed: undefined,
      isTold: false,
    };
    this.#clients.set(client.handle, client);
    connection.admit({
      frameBytesMax: this.#frameBytesMax,
      bufferBytesMax: this.#parts.limits.clientBufferBytesMax,
      traffic: this.#parts.metrics.traffic("clients"),
      onFrame: (body) => this.#ask(client, decodeClientRequest(body), body.length),
      onPart: () => this.#makeRoom(client),
      onClosed: (closed) => this.#gone(client, closed),
      onDrain: resume,
    });
    this.#parts.log.debug(
      { event: "client-connected", remote: connection.remote, agent },
      `client ${agent} at ${connection.remote} connected`,
    );
  }

  /** Sends a reply, unless its client has disconnected. */
  reply({ client: handle, reply }: Reply): void {
    const client = this.#clients.get(handle);
    const waiting = client?.waiting.get(reply.id);
    if (client === undefined || waiting === undefined) return;
    client.waiting.delete(reply.id);
    client.requestBytes -= waiting.bytes;
    this.#waiting -= 1;
    waiting.giveUp?.();
    this.#answer(client, waiting.request, waiting.since, reply);
  }

  /**
   * Moves connected clients, by default all, to other servers without leaving them in doubt about any request.
   *
   * Requests in flight are answered; new ones are rejected, and certainly not applied. A connection closes when its client
   * has closed it, or has all replies and sends nothing more.
   *
   * @returns when all have disconnected, or after `graceMs`: unanswered requests then fail, and may have been applied
   */
  async dismiss(
    reason: string,
    graceMs: number,
    leaving: Set<Client> = new Set(this.#clients.values()),
  ): Promise<void> {
    const beganAt = performance.now();
    for (const client of leaving) {
      client.dismissed = reason;
      client.quiet.heard();
      if (client.answered !== undefined) this.#tell(client, reason);
      this.#failWaiting(client, reason, ({ request }) => "waitMs" in request);
    }
    while (leaving.size > 0 && performance.now() < beganAt + graceMs) {
      for (const client of leaving) {
        if (client.quiet.look() && hasAll(client)) this.#part(client, reason);
        if (client.connection.isClosed) leaving.delete(client);
      }
      if (leaving.size > 0) await nextLook();
    }
    for (const client of leaving) this.#failWaiting(client, reason);
    await Promise.all([...leaving].map(({ connection }) => connection.end(reason, GOODBYE_MS)));
  }

  /** Fails all waiting requests with `stopped`, except those in `kept`. */
  failWaiting(message: string, kept: readonly RequestInput[] = []): void {
    const ids = new Set(kept.map(({ client, request }) => `${client}/${request.id}`));
    for (const [handle, client] of this.#clients) {
      const isLost = ({ request }: Waiting) => !ids.has(`${handle}/${request.id}`);
      this.#failWaiting(client, message, isLost);
    }
  }

  destroyAll(reason: string): void {
    for (const client of this.#clients.values()) client.connection.destroy(reason);
  }

  #accessChanged(): void {
    const gone = new Set<Client>();
    for (const [handle, client] of this.#clients) {
      const renewal = client.visitor.renew();
      if (renewal === "must-leave") gone.add(client);
      if (renewal !== "changed") continue;
      for (const { request } of client.waiting.values()) {
        const reply = client.visitor.interrupt(request);
        if (reply !== undefined) this.reply({ client: handle, reply });
      }
    }
    void this.dismiss("this user may not connect any longer", GOODBYE_MS, gone);
  }

  #ask(client: Client, request: ClientRequest, frameBytes: number): void {
    const { id } = request;
    // The replies to two requests with one id could not be told apart.
    if (client.waiting.get(id) !== undefined) throw new Error(`request id ${id} is already in use`);
    client.isSending = false;
    client.quiet.heard();
    const since = performance.now();
    const verdict = this.#judge(client, request);
    const reply = verdict === 0 ? this.#readNow(client, request) : verdict;
    if (typeof reply === "object") {
      this.#answer(client, request, since, reply);
      return;
    }
    const valueBytes = request.type === "read" ? this.#parts.front()?.valueBytes(request.key) : 0;
    const bytes = frameBytes + (valueBytes ?? 0);
    const waiting: Waiting = { request, since, bytes, giveUp: undefined };
    client.waiting.set(id, waiting);
    client.requestBytes += bytes;
    this.#waiting += 1;
    if (verdict === 0) this.#pass(client, waiting, request);
    else this.#delay(client, waiting, verdict as number);
    this.#balance(client);
  }

  /** Answers a read that has to wait for nothing. */
  #readNow({ visitor }: Client, request: ClientRequest): ReadReply | undefined {
    const narrowed = visitor.narrow(request);
    return narrowed.type === "read" ? this.#parts.front()?.readNow(narrowed) : undefined;
  }

  #answer(client: Client, request: ClientRequest, since: number, reply: ClientReply): void {
    const sent = this.#send(client, request, client.visitor.show(request, reply));
    const outcome = sent.type === "errorReply" ? (sent.reason ?? sent.code) : "ok";
    const seconds = (performance.now() - since) / 1_000;
    this.#parts.metrics.request(request.type, outcome, seconds);
    client.answered = reply.id;
    if (client.dismissed !== undefined && !client.isTold) this.#tell(client, client.dismissed);
    this.#balance(client);
  }

  /** Returns how many milliseconds a request has to wait, or the reply if the replica must not see it. */
  #judge({ dismissed, visitor }: Client, request: ClientRequest): number | ErrorReply {
    if (dismissed === undefined) return visitor.admit(request);
    return this.#failure(request.id, "stopped", "no", dismissed);
  }

  #delay(client: Client, waiting: Waiting, delayMs: number): void {
    const timer = setTimeout(() => {
      waiting.giveUp?.();
      waiting.giveUp = undefined;
      // The timeout counts from the request's arrival.
      const timeoutMs = "timeoutMs" in waiting.request ? waiting.request.timeoutMs : 0;
      const leftMs = waiting.since + timeoutMs - performance.now();
      this.#pass(client, waiting, withTimeLeft(waiting.request, leftMs));
      this.#balance(client);
    }, delayMs);
    client.delayed += 1;
    waiting.giveUp = () => {
      clearTimeout(timer);
      client.delayed -= 1;
    };
  }

  #pass({ handle, visitor }: Client, waiting: Waiting, request: ClientRequest): void {
    if (request.type === "trace") {
      const answer = (reply: ClientReply) => this.reply({ client: handle, reply });
      waiting.giveUp = this.#parts.traces.ask(request, answer);
    } else {
      this.#parts.put({ type: "request", client: handle, request: visitor.narrow(request) });
    }
  }

  #failWaiting(client: Client, message: string, isMeant = (_: Waiting) => true): void {
    for (const waiting of client.waiting.values()) {
      if (!isMeant(waiting)) continue;
      const { id } = waiting.request;
      const isWithReplica = waiting.giveUp === undefined;
      const applied = isWithReplica && isWrite(waiting.request) ? "unknown" : "no";
      this.reply({ client: client.handle, reply: this.#failure(id, "stopped", applied, message) });
    }
  }

  /**
   * Notifies a client that this server is stopping, so that the client closes the connection itself and no request is lost in
   * transit.
   *
   * The notice is another reply to an answered request, which older clients ignore. For a client without one, the id is 0,
   * which older clients take for an error and disconnect.
   */
  #tell(client: Client, reason: string): void {
    client.isTold = true;
    const notice = this.#failure(client.answered ?? 0, "stopped", "no", reason);
    client.connection.send(encodeClientReply(notice));
  }

  /** Disconnects a silent client, once it has had time to disconnect itself. */
  #part(client: Client, reason: string): void {
    if (client.isTold) {
      void client.connection.end(reason, GOODBYE_MS);
    } else {
      this.#tell(client, reason);
      client.quiet.heard();
    }
  }

  /** Continues or pauses reading from a client, depending on its own and all clients' memory. */
  #balance(client: Client): void {
    const { connection, waiting } = client;
    const { requestsPerClientMax, clientBufferPauseBytes } = this.#parts.limits;
    this.#weigh(client);
    const hasEnough =
      waiting.size - client.delayed >= requestsPerClientMax ||
      connection.bufferedBytes > clientBufferPauseBytes;
    if (hasEnough || (!client.isSending && client.takenBytes > this.#budget.shareBytes)) {
      connection.hold();
    } else if (client.isSending || this.#budget.hasRoomFor(client.takenBytes)) {
      connection.release();
    } else {
      connection.hold();
      this.#budget.wait(client);
    }
  }

  #weigh(client: Client): void {
    const { connection, requestBytes, isSending } = client;
    const bytes = requestBytes + connection.undrainedBytes + (isSending ? this.#frameBytesMax : 0);
    this.#budget.take(bytes - client.takenBytes);
    client.takenBytes = bytes;
  }

  /**
   * Reserves memory for a whole request before reading more than its beginning, so that many simultaneous requests cannot
   * block each other.
   */
  #makeRoom(client: Client): void {
    if (client.isSending) return;
    const { shareBytes } = this.#budget;
    client.isSending =
      client.takenBytes <= shareBytes && this.#budget.hasRoomFor(client.takenBytes);
    this.#balance(client);
  }

  #send(client: Client, request: ClientRequest, reply: ClientReply): ClientReply {
    try {
      client.connection.send(encodeClientReply(client.visitor.translate(reply)));
      return reply;
    } catch (error) {
      const applied = isWrite(request) ? "unknown" : "no";
      const tooLarge: ErrorReply = {
        ...this.#failure(reply.id, "too-large", applied, messageOf(error)),
        dot: reply.type === "writeReply" ? reply.dot : undefined,
      };
      client.connection.send(encodeClientReply(tooLarge));
      return tooLarge;
    }
  }

  #failure(
    id: number,
    code: ErrorReply["code"],
    applied: ErrorReply["applied"],
    message: string,
  ): ErrorReply {
    return failure(this.#parts.server, { id, code, applied, message });
  }

  #gone(client: Client, { reason, fault }: Closed): void {
    const { handle, agent, connection, waiting } = client;
    this.#clients.delete(handle);
    client.visitor.leave();
    this.#budget.leave(client);
    this.#budget.take(-client.takenBytes);
    this.#waiting -= waiting.size;
    for (const { request, since, giveUp } of waiting.values()) {
      giveUp?.();
      this.#parts.metrics.request(request.type, "gone", (performance.now() - since) / 1_000);
    }
    this.#parts.put({ type: "clientGone", client: handle });
    if (fault === undefined) {
      this.#parts.log.debug(
        { event: "client-gone", remote: connection.remote, agent, reason },
        `client ${agent} at ${connection.remote} has gone: ${reason}`,
      );
    } else {
      this.#parts.complaints.of(fault, connection.remote, reason, agent);
    }
  }
}
