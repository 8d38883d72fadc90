/**
 * A request for changes, and its replies that the device has not taken yet. A server with streams
 * sends one reply after the other, as far as it has credit. Any other server sends one.
 *
 * @see SPEC.md D-15, R-24
 */
import type { VersionVector } from "@vclock/clock";
import type { ChangesReply } from "@vclock/protocol";
import { encodeStreamMessage, isComplete, UNTAKEN_MAX } from "@vclock/protocol/internal";
import type { PageRequest } from "../cut/pull.js";
import type { Answer, Connection } from "../network/connection.js";
import type { Connector } from "../network/connector.js";
import type { Core } from "../network/core.js";
import type { Now } from "../network/io.js";
import type { MessageSizer } from "../network/message-sizer.js";
import { Window } from "./window.js";

/** Below 1, so that a full page uses up the first window. */
const FIRST_WINDOW_PAGES = 0.75;
const FIRST_WINDOW_MAX = 48 * 1024;

export interface StreamOptions {
  readonly connector: Connector;
  readonly connection: Connection;
  readonly sizer: MessageSizer;
  readonly timeoutMs?: number | undefined;
  /** Below 1, it leaves room on the link for other replies. */
  readonly windowShare?: number | undefined;
  /** `false` if only the first reply is of use. */
  readonly goesOn?: boolean | undefined;
}

/**
 * Its states, and the fields that show them:
 *
 * - **Open:** the server may send more replies (`#isOpen`). Each waits in `#answers` until it is
 *   taken, which earns the server new credit. A `take` that comes first waits in `#onAnswer`.
 * - **Draining:** no more replies are of use, but `#answers` still has some. That follows an error,
 *   a disconnect, and the reply of a server without streams.
 * - **Ended:** it is not open, and has no answers. That also follows `end`, the last page of a
 *   listing, and a reply of a watch that could not hold all changes.
 */
export class Stream {
  readonly connection: Connection;
  /** When the request left. The server has made each reply since. */
  readonly opened: Now;
  /** The request that the next reply answers. */
  request: PageRequest;
  readonly #core: Core;
  readonly #sizer: MessageSizer;
  readonly #id: number;
  /** `undefined` if there is only one reply. */
  readonly #window: Window | undefined;
  #answers: Answer<ChangesReply>[] = [];
  #isOpen = true;
  /** The clock that the next reply must cover, although the server was not asked for that. */
  #awaited: VersionVector | undefined;
  #onAnswer: ((answer: Answer<ChangesReply>) => void) | undefined;
  /** When the last reply arrived, or was taken. */
  #activeAtMs: number;
  /** The replies taken in all, and since the last credit. */
  #taken = 0;
  #untold = { replies: 0, bytes: 0 };
  #toldWindow: number;

  constructor(core: Core, request: PageRequest, options: StreamOptions) {
    const { connector, connection, sizer, timeoutMs, windowShare = 1, goesOn = true } = options;
    const { waitMs } = request;
    this.#core = core;
    this.#sizer = sizer;
    this.connection = connection;
    this.opened = core.now;
    this.request = request;
    this.#activeAtMs = core.nowMs;
    this.#toldWindow = Math.min(Math.ceil(FIRST_WINDOW_PAGES * sizer.bytes), FIRST_WINDOW_MAX);
    const isStream = goesOn && connection.hasStreams;
    this.#window = isStream ? new Window(this.#toldWindow, core.nowMs, windowShare) : undefined;
    const owedAtMs = (): number =>
      this.#answers.length > 0 ? Infinity : Math.max(this.#activeAtMs, this.opened.nowMs + waitMs);
    const knowsPatterns = connection.parts.patterns && request.wantsReceipts;
    this.#id = connector.ask<ChangesReply>(
      { ...request, window: this.#window?.bytes, knowsPatterns },
      {
        replies: ["changesReply"],
        waitMs,
        sizer: waitMs === 0 ? sizer : undefined,
        stream: isStream ? { owedAtMs } : undefined,
        done: (answer) => this.#arrived(answer),
      },
      timeoutMs,
    );
  }

  /** Whether {@link take} has an answer now. */
  get hasAnswer(): boolean {
    return this.#answers.length > 0;
  }

  /** Whether its next reply has the keys that this request asks for, from `since` or earlier. */
  covers({ prefix, device, since }: PageRequest): boolean {
    const own = this.request;
    const isSame = prefix === own.prefix && JSON.stringify(device) === JSON.stringify(own.device);
    return (this.#isOpen || this.hasAnswer) && isSame && since.dominates(own.since);
  }

  /** Whether its next reply is the reply to this request. */
  answers(request: PageRequest): boolean {
    const own = this.request;
    const isSameForm = request.wantsDigest === own.wantsDigest && request.known === own.known;
    const isLevel = own.since.dominates(request.since) && own.session.dominates(request.session);
    return !request.wantsReceipts && isSameForm && isLevel && this.covers(request);
  }

  /** Adds to the session of a request that has left. The stream ends if its reply falls short. */
  require(session: VersionVector): void {
    this.#awaited = session;
    this.request = { ...this.request, session: this.request.session.merge(session) };
  }

  /** Calls back with the next answer, at once if it has arrived. */
  take(done: (answer: Answer<ChangesReply>) => void): void {
    const answer = this.#answers.shift();
    this.#onAnswer = answer === undefined ? done : undefined;
    if (answer === undefined) return;
    const { nowMs } = this.#core;
    this.#activeAtMs = nowMs;
    const awaited = this.#awaited;
    this.#awaited = undefined;
    if (awaited && !(answer.type === "reply" && answer.reply.clock.dominates(awaited))) {
      this.end();
      return done({ type: "disconnected" });
    }
    if (answer.type !== "reply") return done(answer);
    this.#movePast(answer.reply, answer.bytes);
    done({ ...answer, tookMs: nowMs - this.opened.nowMs });
  }

  /** Drops the replies that have arrived, and all that follow. */
  end(): void {
    if (this.#isOpen) this.#credit(0);
    this.#isOpen = false;
    this.#answers = [];
    this.#activeAtMs = this.#core.nowMs;
  }

  #arrived(answer: Answer<ChangesReply>): void {
    if (this.#isOpen || this.#onAnswer) this.#answers.push(answer);
    if (answer.type === "reply")
      this.#window?.carried(answer.bytes, this.#core.nowMs, this.#sizer.bytes);
    if (answer.type !== "reply" || this.#window === undefined) this.#isOpen = false;
    if (this.#onAnswer) this.take(this.#onAnswer);
  }

  #movePast(reply: ChangesReply, bytes: number): void {
    const session = this.request.session.merge(reply.clock);
    this.request = { ...this.request, since: reply.next, session };
    const untold = this.#untold;
    this.#taken++;
    untold.replies++;
    untold.bytes += bytes;
    const isWatch = this.request.waitMs > 0;
    // A listing is over when a reply has caught up. A watch is over when a reply has not: the
    // puller then fetches the rest as pages.
    if (isComplete(reply) !== isWatch) this.#isOpen = false;
    // A watch gives credit in batches: a credit for each update would cost more than the update.
    const isHalfUsed = 2 * untold.bytes >= this.#toldWindow || 2 * untold.replies >= UNTAKEN_MAX;
    if (this.#isOpen && (isHalfUsed || !isWatch)) this.#credit(this.#window?.bytes ?? 0);
  }

  #credit(window: number): void {
    if (this.#window === undefined) return;
    const credit = { id: this.#id, taken: this.#taken, window, bytesMax: this.#sizer.bytes };
    this.#toldWindow = window;
    this.#untold = { replies: 0, bytes: 0 };
    const frame = encodeStreamMessage({ type: "credit", ...credit });
    this.#core.effects.push({ type: "send", frame });
  }
}
