/**
 * Drives one stream of changes. It asks for the next reply when the device has given credit, the
 * socket has room, and the user's rate allows it. In between, it holds nothing but its position.
 *
 * @see SPEC.md R-24
 */
import type { ChangesReply, ChangesRequest, ClientReply } from "@vclock/protocol";
import {
  ChangeStream,
  type Credit,
  type SpaceSteps,
  type StreamCheck,
} from "@vclock/protocol/internal";
import type { Session } from "../access/session.js";

/** What a stream needs of its transport. */
export interface Outlet {
  /** The size of the reply that was sent last. */
  sentBytes(): number;
  /** Whether replies are piling up. The transport resumes the client's streams afterwards. */
  isBacklogged(): boolean;
  /** Sends the last message of a stream. */
  end(id: number): void;
}

export interface StreamParts {
  readonly session: Session;
  readonly outlet: Outlet;
  readonly isAlone: boolean;
  /** Submits the request for the next reply, after at least this delay. */
  readonly ask: (request: ChangesRequest, nowMs: number, delayMs: number) => void;
  /** Takes back the request for the last reply, and frees what it held. */
  readonly pause: () => void;
  /** Frees all that the stream holds. */
  readonly forget: () => void;
}

/** A watch takes at most this share of its user's rate, however often others write. */
const WATCH_SHARE = 0.5;
/** A longer pause would delay its heartbeat. The rate limit itself still applies. */
const PAUSE_MS_MAX = 1_000;

export class Stream {
  readonly #id: number;
  readonly #parts: StreamParts;
  readonly #position: ChangeStream;
  #check: StreamCheck | undefined;
  #state: "asking" | "paused" | "ended" = "asking";
  #isLast = false;
  #askedAtMs: number;

  constructor(request: ChangesRequest, nowMs: number, parts: StreamParts) {
    this.#id = request.id;
    this.#parts = parts;
    this.#position = new ChangeStream(request, nowMs);
    this.#askedAtMs = nowMs;
  }

  get isWatch(): boolean {
    return this.#position.isWatch;
  }

  /** The request for the next reply. */
  get request(): ChangesRequest {
    return this.#position.request(performance.now());
  }

  /** The steps that give the next reply. */
  steps(request: ChangesRequest): SpaceSteps {
    const { session, isAlone } = this.#parts;
    this.#check ??= session.streamCheck(request, isAlone);
    if (request.window === undefined) return this.#check.steps(request);
    return this.#check.steps({ ...request, limit: this.request.limit, window: undefined });
  }

  /** Makes the next reply the last. The checks so far were for other permissions. */
  interrupt(): void {
    this.#isLast = true;
  }

  /** Called when the admission has forgotten the stream. */
  ended(): void {
    this.#state = "ended";
  }

  /** Whether a reply needs no steps. If so, it must be sent. */
  passes(reply: ChangesReply): boolean {
    return !this.#isLast && this.#check?.passes(reply) === true;
  }

  /**
   * Called after each reply, as it was sent.
   *
   * @param isStanding whether its request is still in the replica
   * @returns whether it stays there
   */
  sent(reply: ClientReply, nowMs: number, isStanding: boolean): boolean {
    if (this.#state === "ended") return false;
    const { outlet, pause, forget } = this.#parts;
    if (reply.type !== "changesReply") forget();
    else if (!this.#position.sent(reply, outlet.sentBytes(), nowMs) || this.#isLast) this.end();
    else if (isStanding && this.#admitsAtOnce(nowMs)) {
      this.#askedAtMs = nowMs;
      return true;
    } else {
      this.#state = "paused";
      pause();
      this.resume(nowMs);
    }
    return false;
  }

  credit(credit: Credit): void {
    if (this.#position.credit(credit)) this.resume(performance.now());
    else this.end();
  }

  resume(nowMs: number): void {
    if (this.#state !== "paused" || !this.#hasRoom()) return;
    this.#askedAtMs = Math.max(nowMs, this.#dueMs());
    this.#state = "asking";
    this.#parts.ask(this.#position.request(this.#askedAtMs), nowMs, this.#askedAtMs - nowMs);
  }

  end(): void {
    this.#parts.forget();
    this.#parts.outlet.end(this.#id);
  }

  #hasRoom(): boolean {
    return this.#position.hasCredit && !this.#parts.outlet.isBacklogged();
  }

  /** Whether the next reply need not wait. If so, it counts against the user's rate. */
  #admitsAtOnce(nowMs: number): boolean {
    return this.#hasRoom() && this.#dueMs() <= nowMs && this.#parts.session.admitNext(0) === 0;
  }

  /** When the next request may be made. */
  #dueMs(): number {
    const rate = this.isWatch ? this.#parts.session.user.requestsPerSecond : undefined;
    const pauseMs = rate === undefined ? 0 : 1_000 / (WATCH_SHARE * rate);
    return this.#askedAtMs + Math.min(pauseMs, PAUSE_MS_MAX);
  }
}
