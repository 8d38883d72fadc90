/** The replies to one request for changes. It gives credit as a device does (SPEC.md R-24). */
import type { ChangesReply, ChangesRequest } from "@vclock/protocol";
import { encodeStreamMessage, isComplete, UNTAKEN_MAX } from "@vclock/protocol/internal";
import type { Connection, RequestError, Unsent } from "./connection.js";

const PAGE_BYTES = { first: 65_536, max: 1_048_576 };
const WINDOW_BYTES = { first: 49_152, min: 16_384, max: 1_048_576 };
/** A window has what the link carries in a second. A shorter sample counts as this long. */
const SAMPLE_MS_MIN = 125;

/** A device asks for longer pages while a full one would take less than a second. */
export class PageSize {
  bytes: number = PAGE_BYTES.first;

  carried(bytes: number, tookMs: number): void {
    const isFast = tookMs * Math.max(1, this.bytes / (2 * bytes)) < 1_000;
    if (isFast && 16 * bytes >= this.bytes) this.bytes = Math.min(2 * this.bytes, PAGE_BYTES.max);
  }
}

export class Stream implements AsyncIterable<ChangesReply> {
  readonly #connection: Connection;
  readonly #pageSize: PageSize;
  readonly #id: number;
  readonly #isWatch: boolean;
  readonly #openedAtMs = performance.now();
  readonly #arrived: (readonly [reply: ChangesReply, bytes: number])[] = [];
  readonly #taken = { replies: 0, bytes: 0 };
  /** What was taken at the last credit, and the window that it gave. */
  #credited = { replies: 0, bytes: 0, window: WINDOW_BYTES.first };
  #isOpen = true;
  #error: RequestError | undefined;
  #wake: () => void = () => {};

  /** Sends the request at once. */
  constructor(connection: Connection, request: Unsent<ChangesRequest>, pageSize: PageSize) {
    this.#connection = connection;
    this.#pageSize = pageSize;
    this.#isWatch = request.waitMs > 0;
    let lastAtMs = this.#openedAtMs;
    this.#id = connection.request(
      { ...request, window: WINDOW_BYTES.first },
      {
        isOwed: () => !this.#isWatch && this.#arrived.length === 0,
        take: (reply, bytes) => {
          if (!this.#isWatch) pageSize.carried(bytes, performance.now() - lastAtMs);
          lastAtMs = performance.now();
          this.#arrived.push([reply as ChangesReply, bytes]);
          this.#wake();
        },
        end: (error) => {
          this.#isOpen = false;
          this.#error = error;
          this.#wake();
        },
      },
    );
  }

  /** @throws RequestError */
  async *[Symbol.asyncIterator](): AsyncGenerator<ChangesReply> {
    while (this.#isOpen || this.#arrived.length > 0) {
      const next = this.#arrived.shift();
      if (next) yield this.#take(...next);
      else await new Promise<void>((resolve) => (this.#wake = resolve));
    }
    if (this.#error) throw this.#error;
  }

  end(): void {
    if (this.#isOpen) this.#credit(0);
    this.#isOpen = false;
  }

  #take(reply: ChangesReply, bytes: number): ChangesReply {
    const taken = this.#taken;
    const credited = this.#credited;
    taken.replies++;
    taken.bytes += bytes;
    // A listing is over when a reply has caught up, and a watch when one has not.
    if (isComplete(reply) !== this.#isWatch) this.#isOpen = false;
    const isHalfUsed =
      2 * (taken.bytes - credited.bytes) >= credited.window ||
      2 * (taken.replies - credited.replies) >= UNTAKEN_MAX;
    if (this.#isOpen && (isHalfUsed || !this.#isWatch)) this.#credit(this.#nextWindow());
    return reply;
  }

  #nextWindow(): number {
    const tookMs = Math.max(performance.now() - this.#openedAtMs, SAMPLE_MS_MIN);
    const perSecond = Math.ceil((1_000 * this.#taken.bytes) / tookMs);
    return Math.min(Math.max(perSecond, WINDOW_BYTES.min), WINDOW_BYTES.max);
  }

  #credit(window: number): void {
    this.#credited = { ...this.#taken, window };
    const credit = { id: this.#id, taken: this.#taken.replies, bytesMax: this.#pageSize.bytes };
    this.#connection.send(encodeStreamMessage({ type: "credit", ...credit, window }));
  }
}
