/** Asks the workers of a site, this one among them. */
import { setTimeout as sleep } from "node:timers/promises";
import type { VersionVector } from "@vclock/clock";
import type { RequestOptions } from "@vclock/nats";
import {
  type ClientRequest,
  decodeWorkerReply,
  encodeWorkerRequest,
  type ErrorReply,
  type WorkerReply,
} from "@vclock/protocol";
import { hasPart, isWrite, NO_AUTHORS, withTimeLeft } from "@vclock/protocol/internal";
import type { PartRange } from "@vclock/replica/site";
import { codeOf, messageOf } from "../errors/errors.js";
import { failure } from "../errors/failure.js";
import type { ReplyOf } from "../clients/operations.js";
import type { AskOnce } from "../clients/local-client.js";

/** Carries requests to the other workers. */
export interface Post {
  /**
   * Sends a request to a worker that serves a part.
   *
   * @returns its reply
   * @throws an error with `applied: "no"` if no worker got it, and with `applied: "unknown"` if
   *   none answered in time
   */
  ask(part: number, request: Uint8Array, options: RequestOptions): Promise<Uint8Array>;
}

export interface WorkersParts {
  /** This worker's name. */
  readonly name: string;
  readonly range: PartRange;
  /** Asks the replica of this worker. */
  readonly askOwn: AskOnce;
  /** Whether a worker may be so old that it rejects the fields which it does not know. */
  readonly hasStrictWorker?: () => boolean;
  readonly post: Post;
  /** Whether this worker has caught up. Until then, others answer for it, if there are any. */
  readonly isServing: () => boolean;
}

/** A request with its deadline. */
export interface Asked<R extends ClientRequest = ClientRequest> {
  readonly request: R;
  /** For a read that was answered before: the clock of that reply. */
  readonly at?: VersionVector | undefined;
  /** For a wait for changes: the last part that it is meant to cover. */
  readonly lastPart?: number | undefined;
  /** By `performance.now()`. */
  readonly untilMs: number;
  readonly signal: AbortSignal;
  readonly user?: string | undefined;
  readonly storageBytes?: number | undefined;
}

type Range = Pick<PartRange, "first" | "last">;

/** The reply of a worker, and the parts that it serves. */
export interface PartReply<R extends ClientRequest = ClientRequest> extends Range {
  /** The part for which it was asked. */
  readonly part: number;
  readonly reply: ReplyOf<R["type"]>;
}

/** A worker answers with an error, or does not answer in time. */
export class FailedRequest extends Error {
  constructor(readonly reply: ErrorReply) {
    super(reply.message);
  }
}

/** The pause before a request is repeated that no worker got. */
const AGAIN_MS = 50;
/**
 * If a worker does not answer a read within this time, the read is retried, possibly at another
 * worker.
 */
const SILENCE_MS = 2_000;
/**
 * How long a device's request for changes is repeated. It can follow its other prefixes without the
 * missing worker, but only once it has got the error (SPEC.md D-21).
 */
const DEVICE_AGAIN_MS = 2_000;
/**
 * Added to a request's timeout for the reply to travel. It must fit into the extra half second that
 * clients wait.
 */
const TRAVEL_MS = 250;
/** The request itself is too large for NATS, so no worker got it. */
const TOO_LARGE = "VC_NATS_MESSAGE_TOO_LARGE";

export class Workers {
  readonly name: string;
  readonly range: PartRange;
  readonly #parts: WorkersParts;
  readonly #all: readonly number[];
  /**
   * For each part, where the share ends of the worker that has last answered for it. Until one has,
   * it is taken to have all the rest, so that it is not asked twice.
   */
  readonly #lasts: (number | undefined)[];

  constructor(parts: WorkersParts) {
    this.name = parts.name;
    this.range = parts.range;
    this.#parts = parts;
    this.#all = Array.from({ length: this.range.count }, (_, part) => part);
    this.#lasts = this.#all.map(() => undefined);
  }

  /** How many workers {@link askAll} will ask, as far as is known. */
  count(parts: readonly number[] = this.#all): number {
    return this.onePerWorker(parts).length;
  }

  /** Whether a worker has answered for each of these parts before. */
  knows(parts: readonly number[] = this.#all): boolean {
    return parts.every((part) => this.#answers(part) || this.#lasts[part] !== undefined);
  }

  /**
   * The part by which to address a request. All parts that this worker can answer for map to its
   * first part, so that one request reads them all.
   */
  together(part: number): number {
    return this.#answers(part) ? this.range.first : part;
  }

  /** Asks a worker that has a part. @throws FailedRequest */
  async ask<R extends ClientRequest>(part: number, asked: Asked<R>): Promise<PartReply<R>> {
    const { askOwn, hasStrictWorker } = this.#parts;
    const { signal, at, user, storageBytes } = asked;
    const isOfDevice = asked.request.type === "changes" && asked.request.device !== undefined;
    let { untilMs } = asked;
    const firstMs = performance.now();
    for (let nowMs = firstMs; ; nowMs = performance.now()) {
      const rest = withoutWaited(asked.request, nowMs - firstMs);
      const request = withTimeLeft(rest, Math.ceil(asked.untilMs - nowMs));
      if (this.#answers(part)) {
        // Versions and prefix indexes count against the limits of their user.
        const from =
          isWrite(request) || request.type === "changes"
            ? { user, storageBytes, bytes: 0 }
            : undefined;
        return successful(part, { ...this.range, reply: await askOwn(request, signal, at, from) });
      }
      try {
        const sent = hasStrictWorker?.() === true ? withoutHints(request) : request;
        const response = await this.#send(part, sent, asked);
        this.#lasts.fill(response.last, response.first, response.last + 1);
        return successful(part, response);
      } catch (error) {
        signal.throwIfAborted();
        if (error instanceof FailedRequest) throw error;
        const applied = appliedOf(error);
        const mayRepeat = applied === "no" || (applied === "unknown" && !isWrite(request));
        if (isOfDevice) untilMs = Math.min(untilMs, performance.now() + DEVICE_AGAIN_MS);
        if (!mayRepeat || performance.now() >= untilMs) throw this.#failure(request, error);
      }
      await sleep(AGAIN_MS, undefined, { signal });
      // A worker that hangs would keep the repeated wait without a word, so it must answer first.
      if (request.type === "changes" && request.waitMs > 0)
        await this.ask(part, {
          ...asked,
          untilMs,
          request: { ...request, since: undefined, waitMs: 0 },
        });
    }
  }

  /**
   * Asks workers that together have some parts, by default all. The ranges of some may overlap.
   *
   * Shares can change at any time, so only a reply proves which parts it covers. What is left over
   * is asked for next.
   *
   * @param parts in order
   * @param known replies that have arrived already
   * @throws FailedRequest
   */
  async askAll<R extends ClientRequest>(
    asked: Asked<R>,
    parts: readonly number[] = this.#all,
    known: readonly PartReply<R>[] = [],
  ): Promise<readonly PartReply<R>[]> {
    const responses = [...known];
    const isLeft = (part: number): boolean => !responses.some((range) => hasPart(range, part));
    for (let left = parts.filter(isLeft); left.length > 0; left = left.filter(isLeft)) {
      const asking = this.onePerWorker(left).map((part) => this.ask(part, asked));
      responses.push(...(await Promise.all(asking)));
    }
    return responses;
  }

  /** Of parts in order, the first that each worker has, as far as is known. */
  onePerWorker(parts: readonly number[] = this.#all): number[] {
    const chosen: number[] = [];
    let last = -1;
    for (const part of parts) {
      if (part <= last) continue;
      chosen.push(part);
      last = this.lastOf(part);
    }
    return chosen;
  }

  /** Where the share ends of the worker that has a part, as far as is known. */
  lastOf(part: number): number {
    return this.#answers(part) ? this.range.last : (this.#lasts[part] ?? this.range.count - 1);
  }

  #answers(part: number): boolean {
    return hasPart(this.range, part) && this.#parts.isServing();
  }

  async #send(
    part: number,
    request: ClientRequest,
    { at, lastPart, signal, user, storageBytes }: Asked,
  ): Promise<Omit<WorkerReply, "type">> {
    const quota = isWrite(request) && { storageBytes };
    const bytes = encodeWorkerRequest({ type: "workerRequest", request, at, lastPart, ...quota });
    const leftMs = "timeoutMs" in request ? request.timeoutMs : 0;
    const waitMs = "waitMs" in request ? request.waitMs : 0;
    const silenceMs = isWrite(request) ? leftMs : Math.min(leftMs, waitMs + SILENCE_MS);
    const options = {
      timeoutMs: silenceMs + TRAVEL_MS,
      signal: waitMs > 0 ? signal : undefined,
      cancel: signal,
      user,
    };
    const answer = decodeWorkerReply(await this.#parts.post.ask(part, bytes, options));
    // See `encodeWorkerRequest`: this is how an older worker replies to a write that names authors.
    if (isWrite(request) && answer.reply.type === "statusReply") {
      const message = `${answer.reply.status.name} runs an earlier release, which cannot store the authors that a write names`;
      const refusal = failure(this.name, { id: request.id, code: "bad-request", message });
      throw new FailedRequest({ ...refusal, detail: NO_AUTHORS });
    }
    return answer;
  }

  #failure(request: ClientRequest, error: unknown): FailedRequest {
    const isTooLarge = codeOf(error) === TOO_LARGE;
    const isSilent = codeOf(error) === "VC_WORKER_UNAVAILABLE";
    const reply = failure(this.name, {
      id: request.id,
      code: isTooLarge ? "too-large" : "unavailable",
      applied: isTooLarge || !isWrite(request) ? "no" : (appliedOf(error) ?? "unknown"),
      message: messageOf(error),
    });
    return new FailedRequest(isSilent ? { ...reply, detail: "part-unavailable" } : reply);
  }
}

/** Removes the fields that only make a reply shorter. */
function withoutHints(request: ClientRequest): ClientRequest {
  if (request.type === "changes") return { ...request, pattern: undefined };
  return request.type === "read" ? { ...request, keysOnly: undefined } : request;
}

/** A wait for changes that is repeated ends when the first would have. */
function withoutWaited(request: ClientRequest, waitedMs: number): ClientRequest {
  if (request.type !== "changes" || waitedMs === 0) return request;
  return { ...request, waitMs: Math.max(0, Math.floor(request.waitMs - waitedMs)) };
}

/** @throws FailedRequest */
function successful<R extends ClientRequest>(
  part: number,
  { reply, first, last }: Omit<WorkerReply, "type">,
): PartReply<R> {
  if (reply.type === "errorReply") throw new FailedRequest(reply);
  return { reply: reply as PartReply<R>["reply"], part, first, last };
}

/**
 * Whether another worker may have got a request that was not answered. `undefined` for any other
 * failure, which is not retried.
 */
function appliedOf(error: unknown): "no" | "unknown" | undefined {
  const applied = error instanceof Error && "applied" in error ? error.applied : undefined;
  return applied === "no" || applied === "unknown" ? applied : undefined;
}
