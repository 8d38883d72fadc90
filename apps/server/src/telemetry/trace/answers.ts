/**
 * Answers requests for the events of this process: at once if there are any, otherwise when the next one occurs or the time
 * is up.
 */
import type { ErrorReply, TraceReply, TraceRequest } from "@vclock/protocol";
import { failure } from "../../clients/failure.js";
import type { EventTracer } from "./tracer.js";

/** Fewer than a client may request, to keep the event loop responsive. */
const EVENTS_MAX = 1_000;
/** How long to collect further events after the first before answering. */
const GATHER_MS = 20;

interface Waiting {
  readonly request: TraceRequest;
  readonly answer: (reply: TraceReply) => void;
  readonly timer: NodeJS.Timeout;
}

export class TraceAnswers {
  readonly #server: string;
  readonly #tracer: EventTracer | undefined;
  readonly #waiting = new Set<Waiting>();
  #gathering: NodeJS.Timeout | undefined;
  #stopped = false;

  /** @param tracer `undefined`: this server does not trace */
  constructor(server: string, tracer: EventTracer | undefined) {
    this.#server = server;
    this.#tracer = tracer;
  }

  /**
   * Answers once, now or later.
   *
   * @returns what gives up the answer, where it is still to come
   */
  ask(
    request: TraceRequest,
    answer: (reply: TraceReply | ErrorReply) => void,
  ): (() => void) | undefined {
    const tracer = this.#tracer;
    if (tracer === undefined) {
      const server = this.#server;
      const message = `${server} does not trace events: it was started with \`traceEvents\` 0`;
      answer({
        ...failure(server, { id: request.id, code: "bad-request", message }),
        answered: [server],
      });
      return undefined;
    }
    if (this.#stopped || request.waitMs === 0 || afterOf(request, tracer) < tracer.newest) {
      answer(this.#reply(request, tracer));
      return undefined;
    }
    const timer = setTimeout(() => this.#settle(waiting, tracer), request.waitMs);
    const waiting: Waiting = { request, answer, timer };
    this.#waiting.add(waiting);
    tracer.onNext(() => {
      if (this.#waiting.size > 0)
        this.#gathering ??= setTimeout(() => this.#answerAll(tracer), GATHER_MS);
    });
    return () => this.#drop(waiting);
  }

  /** From now on nobody is kept waiting. */
  stop(): void {
    this.#stopped = true;
    if (this.#tracer !== undefined) this.#answerAll(this.#tracer);
  }

  #answerAll(tracer: EventTracer): void {
    clearTimeout(this.#gathering);
    this.#gathering = undefined;
    for (const waiting of this.#waiting) this.#settle(waiting, tracer);
  }

  #settle(waiting: Waiting, tracer: EventTracer): void {
    this.#drop(waiting);
    waiting.answer(this.#reply(waiting.request, tracer));
  }

  #drop(waiting: Waiting): void {
    clearTimeout(waiting.timer);
    this.#waiting.delete(waiting);
  }

  #reply(request: TraceRequest, tracer: EventTracer): TraceReply {
    const { host } = tracer;
    const read = tracer.read(afterOf(request, tracer), Math.min(request.limit, EVENTS_MAX));
    return { type: "traceReply", id: request.id, server: this.#server, host, ...read };
  }
}

/** Where to go on: another line of events is new from its beginning. */
function afterOf({ host, after }: TraceRequest, tracer: EventTracer): number {
  return host === undefined || host === tracer.host ? after : 0;
}
