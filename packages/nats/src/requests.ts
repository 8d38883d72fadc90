/**
 * Requests between the workers of a site.
 *
 * NATS gives each request to one of the workers that serve its part. A reply that is longer than a message comes in pieces.
 */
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

/** How long a request may take, and who can end it. */
export interface RequestOptions {
  readonly timeoutMs: number;
  /** Ends the request at the worker, too. For requests that wait for long: it costs another subscription. */
  readonly signal?: AbortSignal | undefined;
  /** The same for requests that are seldom ended: it costs nothing until then, and then a message to every worker. */
  readonly cancel?: AbortSignal | undefined;
  /** Whose share of the worker's limits the request uses. */
  readonly user?: string | undefined;
}

/** Answers a request. `signal`: the other worker does not wait any more. An optional third parameter gets the `user` of its options. */
export type Answer = (request: Uint8Array, signal: AbortSignal) => Promise<Uint8Array>;

/** A worker that takes requests. */
export interface Serving {
  /** Takes no more requests, and resolves when those under way are answered. Those that wait for long go to another worker. */
  close(): Promise<void>;
}

interface Waiting {
  readonly pieces: Uint8Array[];
  readonly answered: (reply: Uint8Array) => void;
  readonly failed: (applied: "no" | "unknown") => void;
}

const DRAIN_MS = 1_000;
const QUEUE = "workers";
/** On a piece of a reply that others follow. */
const MORE = "Vclock-More";
/** On the last piece of such a reply: how many came before it. NATS drops messages when a route or connection fails. */
const BEFORE = "Vclock-Before";
/** On a request that the other worker may end. */
const ENDS = "Vclock-Ends";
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
  /** What leaves at the end of this turn of the event loop. */
  #outgoing: Parameters<NatsConnection["publish"]>[] = [];
  #last = 0;

  /**
   * @param site its name
   * @internal
   */
  constructor(nats: Nats, site: string, parts: number) {
    this.#nats = nats;
    this.#site = site;
    this.#parts = parts;
    nats.connection.subscribe(`${this.#inbox}.*`, {
      callback: (error, message) => {
        if (error === null) this.#take(message);
      },
    });
    nats.connection.subscribe(cancelSubject(site), {
      callback: (error, message) => {
        if (error === null) this.#answering.get(message.string())?.abort();
      },
    });
    // No reply can leave any more.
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
    const reply = `${this.#inbox}.${++this.#last}`;
    const sent = headers();
    if (signal !== undefined) sent.set(ENDS, "1");
    if (user !== undefined) sent.set(USER, user);
    const end = (): void => {
      if (signal === undefined) this.#publish(cancelSubject(this.#site), reply);
      else this.#publish(endOf(reply));
    };
    let leave: () => void = () => undefined;
    let timer: NodeJS.Timeout | undefined;
    try {
      return await new Promise((answered, reject) => {
        const failed = (applied: "no" | "unknown"): void =>
          reject(new WorkerUnavailableError(part, applied));
        this.#waiting.set(reply, { pieces: [], answered, failed });
        timer = setTimeout(() => {
          // A worker that is only slow must not answer it beside its repetition.
          if (ending !== undefined) end();
          failed("unknown");
        }, timeoutMs);
        leave = () => {
          end();
          reject(ending?.reason as Error);
        };
        ending?.addEventListener("abort", leave);
        const subject = requestSubject(this.#site, part, this.#parts);
        this.#publish(subject, request, { reply, ...((signal ?? user) && { headers: sent }) });
      });
    } finally {
      clearTimeout(timer);
      ending?.removeEventListener("abort", leave);
      this.#waiting.delete(reply);
    }
  }

  /** Takes requests for some parts. */
  serve(range: Range, answer: Answer): Serving {
    const underWay = new Set<Promise<void>>();
    const closing = new AbortController();
    const take = (message: Msg): void => {
      const answering = this.#answer(message, answer, closing.signal).finally(() =>
        underWay.delete(answering),
      );
      underWay.add(answering);
    };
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
      await Promise.all(underWay);
      // The last replies leave.
      await nextTurn();
    };
    return { close };
  }

  /** Resolves when NATS has the replies that are returned in this turn of the event loop, or the connection is lost. */
  async flush(): Promise<void> {
    // They are published in the next one.
    await nextTurn();
    await nextTurn();
    await this.#nats.connection.flush().catch(() => undefined);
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
    const end = sent?.has(ENDS)
      ? connection.subscribe(endOf(reply), { max: 1, callback: () => asker.abort() })
      : undefined;
    const signal = end === undefined ? asker.signal : AbortSignal.any([asker.signal, closing]);
    try {
      this.#send(reply, await answer(data, signal, sent?.get(USER) || undefined));
    } catch {
      // Otherwise, the other worker has left, or hears nothing and asks again.
      if (end !== undefined && closing.aborted)
        this.#publish(reply, "", { headers: headers(NO_RESPONDERS, "Closing") });
    } finally {
      this.#answering.delete(reply);
      end?.unsubscribe();
    }
  }

  #send(subject: string, reply: Uint8Array): void {
    const bytesMax = this.#bytesMax;
    let at = 0;
    for (; reply.length - at > bytesMax; at += bytesMax)
      this.#publish(subject, reply.subarray(at, at + bytesMax), withHeader(MORE, 1));
    this.#publish(subject, reply.subarray(at), at === 0 ? {} : withHeader(BEFORE, at / bytesMax));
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

  #take({ subject, data, headers: sent }: Msg): void {
    const waiting = this.#waiting.get(subject);
    if (waiting === undefined) return;
    if (sent?.code === NO_RESPONDERS) return waiting.failed("no");
    if (sent?.has(BEFORE) && Number(sent.get(BEFORE)) !== waiting.pieces.length)
      return waiting.failed("unknown");
    waiting.pieces.push(data);
    if (sent?.has(MORE) !== true) waiting.answered(joined(waiting.pieces));
  }

  get #bytesMax(): number {
    return (this.#nats.connection.info?.max_payload ?? 2 ** 20) - HEADERS_BYTES;
  }
}

/** Takes what NATS has already sent, and nothing more. Without a connection, there is nothing. */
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
