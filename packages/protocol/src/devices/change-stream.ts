/**
 * A server's side of a stream of changes: its position and its credit. It is a pure state machine,
 * which says what to ask the replica next, and when.
 *
 * A _listing_ does not wait, and goes on until a reply is complete. A _watch_ waits, and goes on
 * while its replies are complete, until its time is up.
 *
 * @see SPEC.md R-24
 */
import { isComplete } from "../messages/change-cursor.js";
import type { ChangesReply, ChangesRequest } from "../messages/client-messages.js";
import { type Credit, UNTAKEN_MAX } from "./stream-messages.js";

/** Other users' writes wait while a page is made. In a stream, more pages cost no round trips. */
const PAGE_KEYS_MAX = 1_000;

/** Whether a watch can go on after a reply. The reply is empty only at the end of the wait. */
export function continuesWatch(reply: ChangesReply): boolean {
  return isComplete(reply) && (reply.changes.length > 0 || (reply.receipts?.length ?? 0) > 0);
}

export class ChangeStream {
  readonly isWatch: boolean;
  readonly #first: ChangesRequest;
  readonly #untilMs: number;
  #last: Pick<ChangesRequest, "since" | "session" | "wantsReceipts" | "begun">;
  #window: number;
  #bytesMax: number | undefined;
  /** The sizes of the replies that the device has not taken, and their sum. */
  readonly #untaken: number[] = [];
  #untakenBytes = 0;
  #taken = 0;

  constructor(request: ChangesRequest, nowMs: number) {
    this.isWatch = request.waitMs > 0;
    this.#first = request;
    this.#last = request;
    this.#untilMs = nowMs + request.waitMs;
    this.#window = request.window ?? 0;
    this.#bytesMax = request.bytesMax;
  }

  /** Whether the server may send another reply now. */
  get hasCredit(): boolean {
    return this.#untakenBytes < this.#window && this.#untaken.length < UNTAKEN_MAX;
  }

  /** The plain request whose reply comes next. */
  request(nowMs: number): ChangesRequest {
    const { since, session, wantsReceipts, begun } = this.#last;
    const waitMs = Math.max(0, Math.ceil(this.#untilMs - nowMs));
    const bytesMax = this.#bytesMax;
    const first = this.#first;
    const isListing = !this.isWatch && first.wantsDigest !== true;
    const limit = isListing ? Math.min(first.limit, PAGE_KEYS_MAX) : first.limit;
    return {
      ...first,
      since,
      session,
      wantsReceipts,
      begun,
      limit,
      waitMs,
      bytesMax,
      window: undefined,
    };
  }

  /**
   * Moves past a reply that was sent.
   *
   * @param bytes its size on the link
   * @returns whether the stream goes on
   */
  sent(reply: ChangesReply, bytes: number, nowMs: number): boolean {
    const { next, clock } = reply;
    const session = this.#last.session?.merge(clock) ?? clock;
    const begins = !this.isWatch && this.#first.since?.size === 0;
    const begun = this.#last.begun ?? (begins ? clock : undefined);
    this.#last = { since: next, session, wantsReceipts: undefined, begun };
    this.#untaken.push(bytes);
    this.#untakenBytes += bytes;
    return this.isWatch ? continuesWatch(reply) && nowMs < this.#untilMs : !isComplete(reply);
  }

  /** @returns whether the stream goes on */
  credit({ taken, window, bytesMax }: Credit): boolean {
    const sizes = this.#untaken.splice(0, Math.max(0, taken - this.#taken));
    for (const bytes of sizes) this.#untakenBytes -= bytes;
    this.#taken += sizes.length;
    this.#window = window;
    this.#bytesMax = bytesMax;
    return window > 0;
  }
}
