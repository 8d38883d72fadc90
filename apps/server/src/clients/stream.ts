/**
 * Drives one stream of changes. It asks for the next reply when the device has given credit, the
 * socket has room, and the user's rate allows it. In between, it holds nothing but its position.
 *
 * @see SPEC.md R-24
 */
import type { ChangesRequest, ClientReply } from "@vclock/protocol";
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
  /** Frees all that the stream holds. */
  readonly forget: () => void;
}

/** A watch takes at most this share of its user's rate, however often others write. */
const WATCH_SHARE = 0.5;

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

  /** The steps that give the next reply. */
  steps(request: ChangesRequest): SpaceSteps {
    const { session, isAlone } = this.#parts;
    this.#check ??= session.streamCheck(request, isAlone);
    return this.#check.steps(request.window === undefined ? request : withoutWindow(request));
  }

  /** Makes the next reply the last. The checks so far were for other permissions. */
  interrupt(): void {
    this.#isLast = true;
  }

  /** Called when the admission has forgotten the stream. */
  ended(): void {
    this.#state = "ended";
  }

  /** Called after each reply, as it was sent. */
  sent(reply: ClientReply, nowMs: number): void {
    if (this.#state === "ended") return;
    if (reply.type !== "changesReply") return this.#parts.forget();
    const goesOn = this.#position.sent(reply, this.#parts.outlet.sentBytes(), nowMs);
    if (!goesOn || this.#isLast) return this.#end();
    this.#state = "paused";
    this.resume(nowMs);
  }

  credit(credit: Credit): void {
    if (this.#position.credit(credit)) this.resume(performance.now());
    else this.#end();
  }

  resume(nowMs: number): void {
    const { session, outlet, ask } = this.#parts;
    const position = this.#position;
    if (this.#state !== "paused" || !position.hasCredit || outlet.isBacklogged()) return;
    const rate = position.isWatch ? session.user.requestsPerSecond : undefined;
    const pauseMs = rate === undefined ? 0 : 1_000 / (WATCH_SHARE * rate);
    this.#askedAtMs = Math.max(nowMs, this.#askedAtMs + pauseMs);
    this.#state = "asking";
    ask(position.request(this.#askedAtMs), nowMs, this.#askedAtMs - nowMs);
  }

  #end(): void {
    this.#parts.forget();
    this.#parts.outlet.end(this.#id);
  }
}

function withoutWindow(request: ChangesRequest): ChangesRequest {
  return { ...request, window: undefined };
}
