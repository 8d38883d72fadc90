/** The requests of a follower. They share a session, so no read is older than its cause. */
import { AbortedError, type Access, InvalidOptionError, type Session } from "@vclock/sdk";
import {
  BACKOFF,
  type ChangedKeys,
  GIVE_UP_MS,
  isTroubleOfServer,
  pause,
  retry,
} from "@vclock/sdk/internal";
import type { Page, Range } from "../../foundation/index.js";
import type { FollowOptions } from "./api.js";
import type { Pattern } from "./pattern.js";

export type Terms = Pick<FollowOptions<unknown>, "once" | "giveUpMs" | "signal">;
export type KeyPages = AsyncGenerator<ChangedKeys, void, undefined>;

interface Paged {
  page(range: Range, limit: number, options?: { readonly keysOnly: boolean }): Promise<Page>;
}

export class Source {
  readonly #session: Session & Paged;
  readonly #terms: Terms;

  constructor(client: Access, terms: Terms) {
    this.#session = client.session() as Session & Paged;
    this.#terms = terms;
  }

  /** @param since `undefined`: from now on */
  changes({ stem, text }: Pattern, since: string | undefined): KeyPages {
    const stream = this.#session.changes(stem, { ...this.#terms, since });
    if ("pages" in stream) return (stream as { pages(pattern: string): KeyPages }).pages(text);
    throw new InvalidOptionError("followRecords needs a client of this release");
  }

  readonly page: Paged["page"] = (range, limit, options) =>
    this.#patiently(() => this.#session.page(range, limit, options));

  /** Those of up to 1,000 keys that exist. */
  async existing(keys: readonly string[]): Promise<ReadonlySet<string>> {
    const reads = await this.#patiently(() => this.#session.readMany(keys));
    return new Set(reads.filter(({ type }) => type !== "absent").map(({ key }) => key));
  }

  #patiently<R>(read: () => Promise<R>): Promise<R> {
    const { signal, giveUpMs = GIVE_UP_MS } = this.#terms;
    let giveUpAtMs: number | undefined;
    const attempt = (): Promise<R> => {
      if (signal?.aborted) throw new AbortedError("The caller aborted the loop");
      return read();
    };
    return retry(BACKOFF, attempt, async (error, pauseMs) => {
      giveUpAtMs ??= performance.now() + giveUpMs;
      const isOver = signal?.aborted === true || performance.now() >= giveUpAtMs;
      if (isOver || !isTroubleOfServer(error)) throw error;
      await pause(pauseMs, signal);
    });
  }
}
