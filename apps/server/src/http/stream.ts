/** A streaming response. It continues until the client leaves or the server ends it. */
import { once, setMaxListeners } from "node:events";
import type { ServerResponse } from "node:http";
import { setTimeout as delay } from "node:timers/promises";
import { isDeepStrictEqual } from "node:util";
import type { Access, Asker } from "../access/access.js";
import { onExpiry } from "../access/issuers.js";
import { Pool } from "../clients/pool.js";
import { HttpError } from "./http-error.js";
import { allowManyListeners } from "../config/listeners.js";

/**
 * Asks proxies to pass on each line at once: nginx would buffer the response, and others would
 * compress it.
 */
export const UNBUFFERED = {
  "cache-control": "no-store, no-transform",
  "x-accel-buffering": "no",
} as const;

export class Stream {
  readonly #over = new AbortController();

  constructor(
    readonly asker: Asker,
    private readonly response: ServerResponse,
  ) {
    // Several loops may write here, and each waits by itself while the reader is slow.
    setMaxListeners(0, response);
    allowManyListeners(this.signal);
    if (response.closed) this.#over.abort();
    else response.on("close", () => this.end());
  }

  /** Aborted at the end. */
  get signal(): AbortSignal {
    return this.#over.signal;
  }

  get isOver(): boolean {
    return this.signal.aborted;
  }

  end(): void {
    this.#over.abort();
    this.response.end();
  }

  /** Aborts the response, so that the client sees that it is incomplete. */
  break(): void {
    this.#over.abort();
    this.response.destroy();
  }

  /** Writes a message, and waits if the client reads too slowly. */
  async write(message: string): Promise<void> {
    if (this.isOver || this.response.write(message)) return;
    await once(this.response, "drain", { signal: this.signal }).catch(() => undefined);
  }

  /** Ends early when the stream is over. */
  sleep(ms: number): Promise<void> {
    return delay(ms, undefined, { signal: this.signal }).catch(() => undefined);
  }
}

/**
 * The open streams of one route. Each user has a share of them, and they break when their user's
 * permissions change or expire.
 */
export class Streams {
  readonly open: Set<Stream> = new Set();
  readonly pool: Pool;
  readonly #whenFull: string;

  /** @param whenFull the text of the error at the limit, after the number of streams */
  constructor(access: Access, max: number, whenFull: string) {
    this.pool = new Pool(max);
    this.#whenFull = whenFull;
    access.onChange(() => {
      for (const stream of this.open) {
        const { user, caller } = stream.asker;
        if (!isDeepStrictEqual(access.userOf(caller), user)) stream.break();
      }
    });
  }

  /** Keeps a stream until it is over. @throws HttpError if its user may not open another */
  add<S extends Stream>(stream: S): S {
    const { name } = stream.asker.user;
    if (!this.pool.hasRoomFor(name)) {
      throw new HttpError(503, "overloaded", `${this.pool.max} ${this.#whenFull}`);
    }
    this.pool.take(name, 1);
    this.open.add(stream);
    const cancelExpiry = onExpiry(stream.asker.caller.jwt, () => stream.break());
    stream.signal.addEventListener("abort", () => {
      cancelExpiry?.();
      this.pool.take(name, -1);
      this.open.delete(stream);
    });
    return stream;
  }
}
