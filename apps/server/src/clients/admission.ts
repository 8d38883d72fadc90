/**
 * The admission step. Every request passes here, whether it comes from a socket, from HTTP or from
 * another worker.
 *
 * In this order, it is checked against its user's rate and permissions, gets a place in the pools
 * and memory for its reply, and goes to the replica. It is cancelled if its client leaves, or its
 * user loses the permission. Its reply is checked again, and counted in the memory budget before a
 * transport encodes it.
 */
import type { VersionVector } from "@vclock/clock";
import {
  type ChangesRequest,
  type ClientReply,
  type ClientRequest,
  type ErrorReply,
  ProtocolError,
} from "@vclock/protocol";
import {
  CLIENT_REQUESTS,
  isWrite,
  replyTooLarge,
  type SpaceStep,
  withTimeLeft,
} from "@vclock/protocol/internal";
import type { ClientHandle, Input, Reply, RequestInput } from "@vclock/replica";
import type { Access } from "../access/access.js";
import { onExpiry } from "../access/issuers.js";
import { Session, type SessionUser } from "../access/session.js";
import { namesReceipt } from "../access/visible.js";
import { replicaTuning, REQUEST_MS_MAX, watchesMaxOf } from "../config/limits.js";
import type { Settings } from "../config/options.js";
import type { Front } from "../incarnation/loop.js";
import type { Log } from "../log/log.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import type { TraceAnswers } from "../telemetry/trace/answers.js";
import { BriefMap } from "./brief-map.js";
import { type Client, KINDS, type Transport } from "./client.js";
import { appliedIfLost, failure, tooLarge } from "../errors/failure.js";
import { loggingMembership } from "./membership-log.js";
import { MemoryBudget, SMALL_BYTES } from "./memory-budget.js";
import { Pool, WatchPool } from "./pool.js";
import { bytesOfReply, expectedBytes } from "./reply-bytes.js";
import { SpaceChecks } from "./space-checks.js";
import { Stream } from "./stream.js";
import { capped, endWait, leftMs, timeLeft, type Waiting } from "./waiting.js";

/**
 * The minimum timeout of a step in a space: the role is checked again even after a watch has used
 * up its timeout.
 */
const CHECK_MS_MIN = 500;

export interface AdmissionParts {
  readonly settings: Pick<Settings, "name" | "members" | "site" | "limits" | "tuning">;
  readonly access: Access;
  readonly log: Log;
  readonly metrics: Pick<Metrics, "request">;
  /** `undefined` before the start. */
  readonly front: () => Front | undefined;
  /** Answers trace requests, which do not go to the replica. */
  readonly traces: TraceAnswers;
}

/**
 * Watches wait for a long time, so they have their own pool and cannot crowd out other requests.
 */
interface Pools {
  readonly requests: Pool;
  readonly watches: WatchPool;
}

export class Admission {
  readonly memory: MemoryBudget;
  /** For the requests of this server's own clients. */
  readonly pools: Pools;
  /** How long an HTTP body waits for memory. */
  readonly stallMs: number;
  readonly #parts: AdmissionParts;
  readonly #server: string;
  readonly #isAlone: boolean;
  readonly #clients = new BriefMap<ClientHandle, Client>();
  readonly #checks = new SpaceChecks();
  readonly #forwardedPools: Pools;
  readonly #replyBytesMax: number;
  readonly #requestMsMax: number;
  #lastHandle = 0;
  #stopped: string | undefined;

  constructor(parts: AdmissionParts) {
    const { name, members, site, limits, tuning } = parts.settings;
    this.#parts = parts;
    this.#server = name;
    this.#isAlone = members.length === 1 && site === undefined;
    this.memory = new MemoryBudget(limits.clientBytesMax);
    this.stallMs = limits.stallMs;
    this.pools = newPools(tuning.waitingRequestsMax, watchesMaxOf(tuning));
    // Other workers pass on the watches of all their clients.
    this.#forwardedPools = newPools(tuning.waitingRequestsMax, 4 * watchesMaxOf(tuning));
    this.#replyBytesMax = replicaTuning(parts.settings).replyBytesMax;
    this.#requestMsMax = limits.requestMsMax ?? REQUEST_MS_MAX;
    parts.access.onChange(() => {
      for (const client of this.#clients.values()) this.#renew(client);
    });
  }

  /** Requests of this server's own clients that wait for their replies. */
  get waiting(): number {
    return this.pools.requests.used + this.pools.watches.used;
  }

  /** Starts to serve a client. Call {@link close} when it leaves. */
  open(user: SessionUser, transport: Transport): Client {
    const client: Client = {
      handle: ++this.#lastHandle,
      session: new Session(this.#parts.access, this.#server, user),
      transport,
      waiting: new BriefMap(),
      requestBytes: 0,
      heldBytes: 0,
      delayed: 0,
      dismissed: undefined,
      cancelExpiry: onExpiry(user.caller?.jwt, () => this.#renew(client)),
    };
    this.#clients.set(client.handle, client);
    return client;
  }

  /** Cancels the requests of a client that has left, and frees all that it held. */
  close(client: Client): void {
    if (this.#clients.get(client.handle) === undefined) return;
    client.cancelExpiry?.();
    this.hold(client, 0);
    this.#clients.delete(client.handle);
    if (client.waiting.size === 0) return;
    for (const waiting of client.waiting.values()) {
      this.#forget(client, waiting);
      this.#count(client, waiting.request, waiting.since, "gone");
    }
    this.#put(client, { type: "clientGone", client: client.handle });
  }

  /** Sets how much memory the transport of a client holds now. */
  hold(client: Client, bytes: number): void {
    if (bytes === client.heldBytes || this.#clients.get(client.handle) === undefined) return;
    this.memory.take(client.session.account, bytes - client.heldBytes);
    client.heldBytes = bytes;
  }

  /**
   * Takes a request. Its transport gets exactly one reply, possibly before this returns, unless the
   * client is closed first. Only a stream has more replies.
   *
   * @param requestBytes the memory that the request takes while it waits
   * @param at for a read that a worker has answered before: the clock of that reply
   */
  submit(client: Client, asked: ClientRequest, requestBytes: number, at?: VersionVector): void {
    const since = performance.now();
    const request = capped(asked, this.#requestMsMax);
    const delayMs = this.#judge(client, request);
    const reply = delayMs === 0 ? this.#readNow(client, request) : delayMs;
    if (typeof reply === "object") {
      return this.#answer(client, request, since, reply, bytesOfReply(reply));
    }
    const { account } = client.session;
    const pool = this.#poolOf(client, request);
    if (pool?.hasRoomFor(account) === false) {
      const what = pool instanceof WatchPool ? "watches" : "requests";
      const overload = this.#overload(request, `${pool.used} ${what} are waiting`);
      return this.#answer(client, request, since, overload, 0);
    }
    pool?.take(account, 1);
    const waiting: Waiting = {
      request,
      at,
      since,
      stream: undefined,
      pool,
      requestBytes,
      replyBytes: 0,
      check: undefined,
      giveUp: undefined,
    };
    if (request.type === "changes" && request.window !== undefined)
      waiting.stream = this.#openStream(client, waiting, request);
    client.waiting.set(request.id, waiting);
    this.#reserve(client, requestBytes);
    if (delayMs === 0) this.#start(client, waiting, request);
    else this.#delay(client, waiting, delayMs as number);
    client.transport.changed?.();
  }

  /** Takes a reply of the replica. It is dropped if its client has left. */
  reply(taken: Reply): void {
    const { client: handle, reply } = taken;
    const client = this.#clients.get(handle);
    if (client === undefined) return this.#checks.take(taken);
    const waiting = client.waiting.get(reply.id);
    if (waiting === undefined) return;
    const { request, since, replyBytes, stream } = waiting;
    const bytes = bytesOfReply(reply);
    // The reply is larger than the memory reserved for it: values grew meanwhile, or the size was
    // unknown. A read can be repeated when there is room.
    const isUnexpected = bytes > replyBytes && !isWrite(request);
    if (
      isUnexpected &&
      !this.#isTooLarge(request, bytes) &&
      !this.#hasRoom(client, bytes, waiting)
    ) {
      waiting.request = stream?.request ?? request;
      this.#awaitRoom(client, waiting, bytes);
      return;
    }
    if (stream === undefined) {
      this.#forget(client, waiting);
      return this.#answer(client, request, since, reply, bytes);
    }
    stream.sent(this.#send(client, request, since, reply, bytes), performance.now(), false);
    client.transport.changed?.();
  }

  /** Fails waiting requests of a client with `stopped`: by default, all. */
  fail(client: Client, message: string, isMeant = (_: ClientRequest) => true): void {
    for (const { request, giveUp } of client.waiting.values()) {
      if (!isMeant(request)) continue;
      const applied = giveUp === undefined ? appliedIfLost(request) : "no";
      const reply = failure(this.#server, { id: request.id, code: "stopped", applied, message });
      this.reply({ client: client.handle, reply });
    }
  }

  /**
   * Fails the waiting requests of all users, except those in `kept`. Workers ask another worker
   * when this one falls silent.
   */
  failAll(message: string, kept: readonly RequestInput[] = []): void {
    const ids = new Set(kept.map(({ client, request }) => `${client}/${request.id}`));
    for (const client of this.#clients.values()) {
      if (KINDS[client.transport.kind].isInternal) continue;
      // The replica knows the steps of a check by the handle of the check.
      const isKept = (id: number): boolean =>
        ids.has(`${client.waiting.get(id)?.check ?? client.handle}/${id}`);
      this.fail(client, message, ({ id }) => !isKept(id));
    }
  }

  /** Fails all requests, including those that come later. */
  stop(message: string): void {
    this.#stopped = message;
    this.failAll(message);
  }

  /**
   * Returns how many milliseconds a request has to wait, or the reply if the replica must not see
   * it.
   */
  #judge(client: Client, request: ClientRequest): number | ErrorReply {
    const { session, transport } = client;
    // Other transports apply backpressure: they stop reading when memory is short.
    if (transport.kind === "worker" && !this.memory.hasRoomFor(session.account, true))
      return this.#overload(request, "it has no memory for the request");
    if (KINDS[transport.kind].isInternal) return 0;
    const message = client.dismissed ?? this.#stopped;
    if (message !== undefined)
      return failure(this.#server, { id: request.id, code: "stopped", message });
    if (namesReceipt(request)) {
      const reserved = "keys of this form are reserved for servers";
      return failure(this.#server, { id: request.id, code: "bad-request", message: reserved });
    }
    if (transport.kind === "socket") return session.admit(request);
    // An HTTP request: the gate has applied the rate limit, but no decoder has checked the fields.
    return session.denial(request) ?? this.#fault(request) ?? 0;
  }

  /** Rejects a request that cannot be encoded, because a worker may have to forward it. */
  #fault(request: ClientRequest): ErrorReply | undefined {
    try {
      // The encoder rejects an empty key, but a paged read within the process may have the empty
      // prefix.
      const isOfAll = request.type === "read" && request.page !== undefined && request.key === "";
      CLIENT_REQUESTS.encode(isOfAll ? { ...request, key: "*" } : request);
      return undefined;
    } catch (error) {
      if (!(error instanceof ProtocolError)) throw error;
      return failure(this.#server, { id: request.id, code: "bad-request", message: error.message });
    }
  }

  /** Answers a read that has to wait for nothing. */
  #readNow(client: Client, request: ClientRequest): ClientReply | undefined {
    if (request.type !== "read" || KINDS[client.transport.kind].isInternal) return undefined;
    if (!this.#hasRoom(client, Number.POSITIVE_INFINITY)) return undefined;
    return client.session.needsRole(request) ? undefined : this.#parts.front()?.readNow(request);
  }

  #poolOf({ transport }: Client, { type }: ClientRequest): Pool | undefined {
    if (type === "status" || transport.kind === "part") return undefined;
    const { requests, watches } = transport.kind === "worker" ? this.#forwardedPools : this.pools;
    return type === "changes" || type === "trace" ? watches : requests;
  }

  #openStream(client: Client, waiting: Waiting, first: ChangesRequest): Stream | undefined {
    const { handle, session, transport } = client;
    const { outlet } = transport;
    if (outlet === undefined) return undefined;
    const ask = (request: ChangesRequest, nowMs: number, pauseMs: number): void => {
      waiting.request = request;
      waiting.since = nowMs;
      const delayMs = session.admitNext();
      if (delayMs === undefined)
        return this.reply({ client: handle, reply: session.overload(request) });
      endWait(waiting);
      if (delayMs + pauseMs === 0) this.#start(client, waiting, request);
      else this.#delay(client, waiting, Math.max(delayMs, pauseMs));
    };
    const pause = (): void => {
      this.#endAsking(client, waiting);
      // A connection that is not read gives no credit, and does not show that its client has left.
      const timer = setTimeout(() => {
        waiting.stream?.end();
        transport.changed?.();
      }, this.#requestMsMax);
      waiting.giveUp = () => clearTimeout(timer);
    };
    const forget = (): void => this.#forget(client, waiting);
    const isAlone = this.#isAlone;
    return new Stream(first, waiting.since, { session, outlet, isAlone, ask, pause, forget });
  }

  /**
   * The short way for an update that many devices follow: the request stays in the replica, and a
   * device may see all that it follows.
   */
  #takeStanding(client: Client, waiting: Waiting, reply: ClientReply): boolean {
    const { request, since, stream, check } = waiting;
    const isSmall = reply.type === "changesReply" && bytesOfReply(reply) <= SMALL_BYTES;
    if (!isSmall || stream?.passes(reply) !== true) {
      this.#put(client, { type: "clientGone", client: check as ClientHandle });
      return false;
    }
    const sent = client.transport.send(request, reply);
    this.#count(client, request, since, outcomeOf(sent));
    waiting.since = performance.now();
    if (!stream.sent(sent, waiting.since, true)) client.transport.changed?.();
    return true;
  }

  #delay(client: Client, waiting: Waiting, delayMs: number): void {
    const timer = setTimeout(() => {
      endWait(waiting);
      this.#start(client, waiting, timeLeft(waiting));
      client.transport.changed?.();
    }, delayMs);
    client.delayed += 1;
    waiting.giveUp = () => {
      clearTimeout(timer);
      client.delayed -= 1;
    };
  }

  #start(client: Client, waiting: Waiting, request: ClientRequest): void {
    const front = this.#parts.front();
    const bytes = front === undefined ? 0 : expectedBytes(front, request, this.#replyBytesMax);
    if (this.#hasRoom(client, bytes, waiting)) this.#pass(client, waiting, request, bytes);
    else this.#awaitRoom(client, waiting, bytes);
  }

  /** Whether there is memory for a reply with values of this size. */
  #hasRoom(client: Client, bytes: number, waiting?: Waiting): boolean {
    const { session, transport } = client;
    if (bytes <= SMALL_BYTES || KINDS[transport.kind].replyCopies === 0) return true;
    if (transport.kind === "socket") return this.memory.hasRoomFor(session.account, true);
    // A response made of several replies frees no memory until its next reply arrives, so that
    // reply may use the reserve.
    const isNext =
      waiting !== undefined &&
      client.heldBytes > SMALL_BYTES &&
      client.waiting.values()[0] === waiting;
    return this.memory.hasRoomFor(session.account, isNext);
  }

  /** Submits a request when there is memory for its reply, or fails it at its deadline. */
  #awaitRoom(client: Client, waiting: Waiting, bytes: number): void {
    const hasRoom = (): boolean => this.#hasRoom(client, bytes, waiting);
    this.#expect(client, waiting, 0);
    waiting.giveUp = this.memory.waitUntil(hasRoom, leftMs(waiting), (isInTime) => {
      endWait(waiting);
      if (isInTime) return this.#pass(client, waiting, timeLeft(waiting), bytes);
      const reply = this.#overload(waiting.request, "it has no memory for the reply");
      this.reply({ client: client.handle, reply });
    });
  }

  #pass(client: Client, waiting: Waiting, asked: ClientRequest, replyBytes: number): void {
    const { handle, session } = client;
    this.#expect(client, waiting, replyBytes);
    const request = session.narrow(asked);
    const steps =
      waiting.stream?.steps(request as ChangesRequest) ??
      session.spaceSteps(request, this.#isAlone);
    const done = (reply: ClientReply): void => this.reply({ client: handle, reply });
    if (request.type === "trace") {
      waiting.giveUp = this.#parts.traces.ask(request, done);
    } else if (steps === undefined) {
      const { userName: user, storageBytes } = session;
      const input = { client: handle, request, at: waiting.at, user, storageBytes };
      this.#put(client, { type: "request", ...input });
    } else {
      waiting.check = ++this.#lastHandle;
      const ask = (step: SpaceStep, check: ClientHandle) =>
        this.#step(client, waiting, step, check);
      const logged = loggingMembership(steps, request, session.user.name, this.#parts.log);
      const takeStanding = (reply: ClientReply) => this.#takeStanding(client, waiting, reply);
      this.#checks.start(waiting.check, { steps: logged, ask, takeStanding, done });
    }
  }

  /**
   * Passes on one step of a request that needs a role.
   * @returns its reply, if it has one at once
   */
  #step(
    client: Client,
    waiting: Waiting,
    step: SpaceStep,
    check: ClientHandle,
  ): ClientReply | undefined {
    const { session } = client;
    const timeoutMs = Math.min(step.timeoutMs, Math.max(leftMs(waiting), CHECK_MS_MIN));
    const request = withTimeLeft(step, timeoutMs);
    // The access file may have changed since the step before.
    const denial = isWrite(request) ? session.denial(waiting.request) : undefined;
    const reply = request.type === "read" ? this.#parts.front()?.readNow(request) : denial;
    const { userName: user, storageBytes } = session;
    const mayStand = waiting.stream?.isWatch;
    const input = { client: check, request, user, storageBytes, mayStand };
    if (reply === undefined) this.#put(client, { type: "request", ...input });
    return reply;
  }

  #put({ transport }: Client, input: Input): void {
    if (transport.put === undefined) this.#parts.front()?.put(input);
    else transport.put(input);
  }

  #answer(
    client: Client,
    request: ClientRequest,
    since: number,
    reply: ClientReply,
    bytes: number,
  ): void {
    this.#send(client, request, since, reply, bytes);
    client.transport.changed?.();
  }

  /** @returns the reply as it was sent */
  #send(
    client: Client,
    request: ClientRequest,
    since: number,
    reply: ClientReply,
    bytes: number,
  ): ClientReply {
    const { session, transport } = client;
    const allowed = this.#isTooLarge(request, bytes)
      ? tooLarge(this.#server, request, reply, replyTooLarge(this.#replyBytesMax))
      : reply;
    const sent = transport.send(request, session.show(request, allowed));
    this.#count(client, request, since, outcomeOf(sent));
    return sent;
  }

  /**
   * The size limit applies only to requests with several keys: one key must always be readable, and
   * pages limit their own size.
   */
  #isTooLarge(request: ClientRequest, bytes: number): boolean {
    return bytes > this.#replyBytesMax && "others" in request && (request.others?.length ?? 0) > 0;
  }

  #overload({ id }: ClientRequest, why: string): ErrorReply {
    const message = `${this.#server} is overloaded: ${why}`;
    return failure(this.#server, { id, code: "overloaded", message });
  }

  #count({ transport }: Client, { type }: ClientRequest, since: number, outcome: string): void {
    if (KINDS[transport.kind].isInternal) return;
    this.#parts.metrics.request(type, outcome, (performance.now() - since) / 1_000);
  }

  /** Reserves memory for a reply with values of this size, instead of what was reserved for it. */
  #expect(client: Client, waiting: Waiting, replyBytes: number): void {
    const { replyCopies } = KINDS[client.transport.kind];
    this.#reserve(client, (replyBytes - waiting.replyBytes) * replyCopies);
    waiting.replyBytes = replyBytes;
  }

  #reserve(client: Client, bytes: number): void {
    client.requestBytes += bytes;
    this.memory.take(client.session.account, bytes);
  }

  #forget(client: Client, waiting: Waiting): void {
    client.waiting.delete(waiting.request.id);
    waiting.stream?.ended();
    waiting.pool?.take(client.session.account, -1);
    this.#endAsking(client, waiting);
    this.#reserve(client, -waiting.requestBytes);
  }

  /** Frees what a request holds for one reply. */
  #endAsking(client: Client, waiting: Waiting): void {
    const { check } = waiting;
    waiting.check = undefined;
    if (check !== undefined && this.#checks.end(check))
      this.#put(client, { type: "clientGone", client: check });
    this.#expect(client, waiting, 0);
    endWait(waiting);
  }

  /**
   * Applies a change of the access file, or the expiry of its token, to a client, and to its
   * requests that have had no effect yet.
   */
  #renew(client: Client): void {
    const { handle, session, transport } = client;
    if (!session.renew()) return;
    const ids: number[] = [];
    for (const { request, check, giveUp, stream } of client.waiting.values()) {
      stream?.interrupt();
      const reply = session.interrupt(stream?.request ?? request);
      if (reply === undefined) continue;
      if (check !== undefined)
        this.#put(client, { type: "cancel", client: check, ids: [request.id] });
      else if (giveUp === undefined) ids.push(request.id);
      // Only the replica knows whether a write has been made.
      if (giveUp !== undefined || !isWrite(request)) this.reply({ client: handle, reply });
    }
    if (ids.length > 0) this.#put(client, { type: "cancel", client: handle, ids });
    transport.renewed?.();
  }
}

function newPools(requestsMax: number, watchesMax: number): Pools {
  return { requests: new Pool(requestsMax), watches: new WatchPool(watchesMax) };
}

function outcomeOf(sent: ClientReply): string {
  return sent.type === "errorReply" ? (sent.reason ?? sent.code) : "ok";
}
