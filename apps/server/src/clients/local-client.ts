/** The page's requests to its own server, without a connection in between. */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import type { ClientHandle, Input, Reply } from "@vclock/replica";
import type { User } from "../access/user.js";
import { narrow, visible, whyDenied } from "../access/visible.js";
import { PageError } from "../http/http-error.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";

/** Clients that are connected are counted from 1. */
export const LOCAL_CLIENT: ClientHandle = 0;

/** A request before it is numbered. */
export type LocalRequest = ClientRequest extends infer R
  ? R extends ClientRequest
    ? Omit<R, "id">
    : never
  : never;

export type ReplyOf<T extends ClientRequest["type"]> = Extract<
  ClientReply,
  { type: T extends "update" | "delete" ? "writeReply" : `${T}Reply` }
>;

interface Waiting {
  readonly request: ClientRequest;
  readonly since: number;
  readonly answered: (reply: ClientReply) => void;
  readonly failed: (error: Error) => void;
  readonly timer: NodeJS.Timeout;
}

/** The replica answers within the request's own time limit. This much later, no answer will come. */
const OVERDUE_MS = 2_000;

export class LocalClient {
  readonly #put: (input: Input) => void;
  readonly #metrics: Pick<Metrics, "request">;
  readonly #waiting = new Map<number, Waiting>();
  #lastId = 0;

  constructor(put: (input: Input) => void, metrics: Pick<Metrics, "request">) {
    this.#put = put;
    this.#metrics = metrics;
  }

  /** @throws PageError with what the replica's error says, or if the user may not ask this */
  async ask<R extends LocalRequest & { readonly timeoutMs: number }>(
    user: User,
    asked: R,
  ): Promise<ReplyOf<R["type"]>> {
    this.#lastId += 1;
    const id = this.#lastId;
    const request = { ...asked, id } as ClientRequest;
    const why = whyDenied(user, request);
    if (why !== undefined) throw PageError.notAllowed(user, why);
    const reply = await new Promise<ClientReply>((answered, failed) => {
      const overdue = () => this.#fail(id, "no answer in time");
      const timer = setTimeout(overdue, asked.timeoutMs + OVERDUE_MS);
      this.#waiting.set(id, { request, since: performance.now(), answered, failed, timer });
      this.#put({ type: "request", client: LOCAL_CLIENT, request: narrow(user, request) });
    });
    if (reply.type === "errorReply") throw PageError.ofReply(reply);
    return visible(user, request, reply) as ReplyOf<R["type"]>;
  }

  /** Takes what the replica answers to {@link LOCAL_CLIENT}. */
  reply({ reply }: Reply): void {
    this.#take(reply.id, reply.type === "errorReply" ? reply.code : "ok")?.answered(reply);
  }

  /** Fails all waiting requests. */
  failAll(message: string): void {
    for (const id of this.#waiting.keys()) this.#fail(id, message);
  }

  #fail(id: number, message: string): void {
    const waiting = this.#take(id, "stopped");
    const type = waiting?.request.type;
    const applied = type === "update" || type === "delete" ? "unknown" : "no";
    waiting?.failed(new PageError(503, "stopped", message, { applied }));
  }

  #take(id: number, outcome: string): Waiting | undefined {
    const waiting = this.#waiting.get(id);
    if (waiting === undefined) return undefined;
    this.#waiting.delete(id);
    clearTimeout(waiting.timer);
    const seconds = (performance.now() - waiting.since) / 1_000;
    this.#metrics.request(waiting.request.type, outcome, seconds);
    return waiting;
  }
}
