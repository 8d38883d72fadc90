/**
 * Requests between the workers of a site.
 *
 * NATS gives each request to one of the workers that serve its part. A long reply comes in pieces,
 * each when the asker has room.
 */
import { once } from "node:events";
import { setImmediate as nextTurn, setTimeout as delay } from "node:timers/promises";
import {
  createInbox,
  headers,
  type Msg,
  type MsgHdrs,
  type NatsConnection,
  type Subscription,
} from "@nats-io/transport-node";
import type { Nats } from "./connection.js";
import { MessageTooLargeError, WorkerUnavailableError } from "./errors.js";
import { cancelSubject, type Range, requestFilters, requestSubject } from "./names.js";
import { Window } from "./window.js";

/** How long a request may take, and who can end it. */
export interface RequestOptions {
  readonly timeoutMs: number;
  /**
   * Cancels the request at the other worker, too. Use it for requests that wait for a long time:
   * they go to another worker when theirs closes.
   */
  readonly signal?: AbortSignal | undefined;
  /**
   * Like `signal`, for requests that are seldom cancelled. It costs nothing until then; cancelling
   * sends a message to every worker.
   */
  readonly cancel?: AbortSignal | undefined;
  /** Whose share of the worker's limits the request uses. */
  readonly user?: string | undefined;
}

/**
 * Answers a request. `signal`: the other worker does not wait any more. An optional third parameter
 * gets the `user` of its options.
 */
export type Answer = (request: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>;

/** A worker that takes requests. */
export interface Serving {
  /**
   * Takes no more requests, and resolves when those in flight are answered. Those that wait for
   * long go to another worker.
   */
  close(): Promise<void>;
}

interface Waiting {
  readonly pieces: Uint8Array[];
  readonly answered: (reply: Uint8Array) => void;
  readonly failed: (applied: "no" | "unknown") => void;
  /** Cancels a request that waits for a long time, and lets it fail. */
  readonly abandon: (() => void) | undefined;
  freeRoom?: () => void;
}

const DRAIN_MS = 1_000;
const QUEUE = "workers";
/** The header of each piece of a reply but the last. */
const MORE = "Vclock-More";
/**
 * The header of the last piece of a split reply: how many came before it. NATS drops messages when
 * a route or connection fails.
 */
const BEFORE = "Vclock-Before";
/** The header of an offer: an empty message that announces the size of the next piece. */
const OFFER = "Vclock-Offer";
/** Appears in the reply subject if the asking worker supports offers. */
const PACED = ".paced";
const SHORT_BYTES_MAX = 16_384;
const OFFER_MS = 10_000;
/** The header of a request that the asking worker may cancel. */
const ENDS = "Vclock-Ends";
/**
 * Its value if the cancellation goes to the workers of the part. Otherwise each request needs a
 * subscription of its own, which NATS must announce to all its servers.
 */
const BY_PART = "part";
/** One error for all, because a new one would take longer to make than the reply. */
const CANCELLED = new Error("the asking worker does not wait any more");
const USER = "Vclock-User";
/** Room for the headers of a message. */
const HEADERS_BYTES = 1_024;
/** What NATS answers if no worker takes a request. */
const NO_RESPONDERS = 503;

export class Requests {
  readonly #nats: Nats;
  readonly #site: string;
  readonly #parts: number;
  readonly #inbox: string = createInbox();
  readonly #waiting = new Map<string, Waiting>();
  /** The requests that this worker answers, by the subjects of their replies. */
  readonly #answering = new Map<string, AbortController>();
  /** Long replies, by the signals of their requests. */
  readonly #sending = new WeakMap<AbortSignal, Promise<void>>();
  readonly #pieces = new Window();
  readonly #longRequests = new Window();
  /** What leaves at the end of this turn of the event loop. */
  #outgoing: Parameters<NatsConnection["publish"]>[] = [];
  #last = 0;
  /** The last known `max_payload`. The NATS client forgets it while it reconnects. */
  #payloadMax: number;

  /**
   * @param site its name
   * @internal
   */
  constructor(nats: Nats, site: string, parts: number) {
    this.#nats = nats;
    this.#site = site;
    this.#parts = parts;
    this.#payloadMax = nats.connection.info?.max_payload ?? 2 ** 20;
    nats.connection.subscribe(`${this.#inbox}.*`, {
      callback: (error, message) => {
        if (error === null) this.#take(message);
      },
    });
    this.#hearCancels(cancelSubject(site));
    // Once the connection is closed, no reply can be sent, so all answers are aborted.
    void nats.connection.closed().then(() => this.#answering.forEach((each) => each.abort()));
  }

  /**
   * Asks one of the workers that serve a part.
   *
   * @throws {WorkerUnavailableError} if none of them answers
   * @throws {MessageTooLargeError} if NATS does not accept the request
   */
  async ask(part: number, request: Uint8Array, options: RequestOptions): Promise<Uint8Array> {
    const { timeoutMs, signal, user } = options;
    const ending = signal ?? options.cancel;
    ending?.throwIfAborted();
    const bytesMax = this.#bytesMax;
    if (request.length > bytesMax)
      throw new MessageTooLargeError("request", request.length, bytesMax);
    const reply = `${this.#inbox}${PACED}${++this.#last}`;
    const sent = headers();
    if (signal !== undefined) sent.set(ENDS, BY_PART);
    if (user !== undefined) sent.set(USER, user);
    const end = (): void => {
      if (signal === undefined) return this.#publish(cancelSubject(this.#site), reply);
      this.#publish(cancelSubject(this.#site, part), reply);
      // Workers of earlier releases listen only here.
      this.#publish(endOf(reply));
    };
    let leave: () => void = () => undefined;
    let timer: NodeJS.Timeout | undefined;
    let freeRoom: (() => void) | undefined;
    let isSent = false;
    try {
      return await new Promise((answered, reject) => {
        const failed = (applied: "no" | "unknown"): void =>
          reject(new WorkerUnavailableError(part, applied));
        const abandon = (): void => {
          // Cancels the request, so that a worker that is only slow does not answer it in addition
          // to the retry.
          if (ending !== undefined) end();
          failed(isSent ? "unknown" : "no");
        };
        this.#waiting.set(reply, { pieces: [], answered, failed, abandon: signal && abandon });
        timer = setTimeout(abandon, timeoutMs);
        leave = () => {
          end();
          reject(ending?.reason as Error);
        };
        ending?.addEventListener("abort", leave);
        const subject = requestSubject(this.#site, part, this.#parts);
        const send = (): void => {
          isSent = true;
          this.#publish(subject, request, { reply, ...((signal ?? user) && { headers: sent }) });
        };
        if (signal || request.length <= SHORT_BYTES_MAX) send();
        else freeRoom = this.#longRequests.enter(request.length, send);
      });
    } finally {
      clearTimeout(timer);
      ending?.removeEventListener("abort", leave);
      freeRoom?.();
      this.#waiting.get(reply)?.freeRoom?.();
      this.#waiting.delete(reply);
    }
  }

  /**
   * Lets all requests with a `signal` fail as if their time was up. Call it when a worker is gone:
   * NATS does not say which of them it had.
   */
  abandonWaits(): void {
    for (const { abandon } of this.#waiting.values()) abandon?.();
  }

  /** Takes requests for some parts. */
  serve(range: Range, answer: Answer): Serving {
    const inFlight = new Map<Promise<void>, Msg>();
    const closing = new AbortController();
    const take = (message: Msg): void => {
      const answering = this.#answer(message, answer, closing.signal).finally(() =>
        inFlight.delete(answering),
      );
      inFlight.set(answering, message);
    };
    const cancels = Array.from({ length: range.last - range.first + 1 }, (_, at) =>
      this.#hearCancels(cancelSubject(this.#site, range.first + at)),
    );
    const filters = requestFilters(this.#site, range, this.#parts);
    const subscriptions = filters.map((filter) =>
      this.#nats.connection.subscribe(filter, {
        queue: QUEUE,
        callback: (error, message) => {
          if (error === null) take(message);
        },
      }),
    );
    const close = async (): Promise<void> => {
      await Promise.all(subscriptions.map(drain));
      closing.abort();
      for (const { reply = "", headers: sent } of inFlight.values())
        if (sent?.has(ENDS)) this.#answering.get(reply)?.abort(CANCELLED);
      for (const each of cancels) each.unsubscribe();
      await Promise.all(inFlight.keys());
      // Waits until the last replies are published.
      await nextTurn();
    };
    return { close };
  }

  /**
   * Resolves when NATS has received this turn's short replies and the reply of the `Answer` that
   * got `signal`, or when the connection is lost.
   */
  async flush(signal?: AbortSignal): Promise<void> {
    // Replies are published in the next turn of the event loop.
    await nextTurn();
    if (signal) await this.#sending.get(signal)?.catch(() => undefined);
    await nextTurn();
    await this.#nats.connection.flush().catch(() => undefined);
  }

  #hearCancels(subject: string): Subscription {
    return this.#nats.connection.subscribe(subject, {
      callback: (error, message) => {
        if (error === null) this.#answering.get(message.string())?.abort(CANCELLED);
      },
    });
  }

  async #answer(
    { data, reply, headers: sent }: Msg,
    answer: (request: Uint8Array, signal: AbortSignal, user?: string) => Promise<Uint8Array>,
    closing: AbortSignal,
  ): Promise<void> {
    if (reply === undefined) return;
    const { connection } = this.#nats;
    const asker = new AbortController();
    this.#answering.set(reply, asker);
    const isLong = sent?.has(ENDS) === true;
    const end =
      isLong && sent.get(ENDS) !== BY_PART
        ? connection.subscribe(endOf(reply), { max: 1, callback: () => asker.abort() })
        : undefined;
    if (isLong && closing.aborted) asker.abort(CANCELLED);
    const { signal } = asker;
    try {
      const bytes = await answer(data, signal, sent?.get(USER) || undefined);
      const isPaced = bytes.length > SHORT_BYTES_MAX && reply.includes(PACED);
      const sending = this.#send(reply, bytes, isPaced ? signal : undefined);
      if (isPaced) this.#sending.set(signal, sending);
      await sending;
    } catch {
      // If this worker is closing, the asking worker is sent to another one. In all other cases it
      // has left, or times out and retries.
      if (isLong && closing.aborted)
        this.#publish(reply, "", { headers: headers(NO_RESPONDERS, "Closing") });
    } finally {
      this.#answering.delete(reply);
      end?.unsubscribe();
    }
  }

  /**
   * Sends a reply, in pieces if it is long.
   *
   * @param left if given, pieces are offered before they are sent. It fires when the asking worker
   *   stops waiting
   */
  async #send(subject: string, reply: Uint8Array, left?: AbortSignal): Promise<void> {
    const bytesMax = this.#bytesMax;
    const last = Math.max(0, Math.ceil(reply.length / bytesMax) - 1);
    const gone = left && once(left, "abort");
    for (let at = 0; at <= last; at++) {
      const piece = reply.subarray(at * bytesMax, (at + 1) * bytesMax);
      if (left?.aborted === false) {
        const offer = { ...withHeader(OFFER, piece.length), timeout: OFFER_MS };
        await Promise.race([this.#nats.connection.request(subject, "", offer), gone]);
      }
      left?.throwIfAborted();
      const ending = at === 0 ? {} : withHeader(BEFORE, at);
      this.#publish(subject, piece, at < last ? withHeader(MORE, 1) : ending);
    }
  }

  /** Messages of one turn leave together: a write to the socket costs more than a message. */
  #publish(...message: Parameters<NatsConnection["publish"]>): void {
    if (this.#outgoing.push(message) > 1) return;
    setImmediate(() => {
      const messages = this.#outgoing;
      this.#outgoing = [];
      const { connection } = this.#nats;
      if (!connection.isClosed()) for (const each of messages) connection.publish(...each);
    });
  }

  #take({ subject, data, reply = "", headers: sent }: Msg): void {
    const waiting = this.#waiting.get(subject);
    if (waiting === undefined) return;
    waiting.freeRoom?.();
    if (sent?.has(OFFER)) {
      waiting.freeRoom = this.#pieces.enter(Number(sent.get(OFFER)), () => this.#publish(reply));
      return;
    }
    if (sent?.code === NO_RESPONDERS) return waiting.failed("no");
    if (sent?.has(BEFORE) && Number(sent.get(BEFORE)) !== waiting.pieces.length)
      return waiting.failed("unknown");
    waiting.pieces.push(data);
    if (sent?.has(MORE) !== true) waiting.answered(joined(waiting.pieces));
  }

  get #bytesMax(): number {
    this.#payloadMax = this.#nats.connection.info?.max_payload ?? this.#payloadMax;
    return this.#payloadMax - HEADERS_BYTES;
  }
}

/**
 * Handles the requests that NATS has already sent, and takes no more. It has a timeout, because the
 * connection may be down.
 */
async function drain(subscription: Subscription): Promise<void> {
  if (subscription.isClosed()) return;
  const isDrained = subscription.drain().catch(() => undefined);
  await Promise.race([isDrained, delay(DRAIN_MS, undefined, { ref: false })]);
}

/** Where a worker hears that its reply is not needed any more. */
function endOf(reply: string): string {
  return `${reply}.end`;
}

function withHeader(name: string, value: number): { readonly headers: MsgHdrs } {
  const all = headers();
  all.set(name, `${value}`);
  return { headers: all };
}

function joined(pieces: readonly Uint8Array[]): Uint8Array {
  const [first = new Uint8Array()] = pieces;
  return pieces.length <= 1 ? first : Buffer.concat(pieces);
}
