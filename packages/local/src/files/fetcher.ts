/** Decides when each download runs, and caches its result. */
import { onAbort } from "@vclock/sdk/internal";
import { failureOf, type Foundation, getChannel, WORKER_DOWN } from "../foundation/index.js";
import { attempt, type Download, type Outcome } from "./download.js";
import type { FileCache } from "./file-cache.js";
import { CHUNK_BYTES } from "./layout.js";
import { DAMAGED, RemoteFile } from "./remote.js";
import { Slots } from "./slots.js";

/** How many downloads run at a time. Files of one chunk never wait for larger ones. */
const DOWNLOADS_MAX = { small: 32, large: 2 };

export class Fetcher {
  readonly #foundation: Foundation;
  readonly #cache: FileCache;
  readonly #small = new Slots(DOWNLOADS_MAX.small);
  readonly #large = new Slots(DOWNLOADS_MAX.large);
  /** The latest call for each key, until it ends. */
  readonly #latest = new Map<string, Promise<Outcome>>();
  /** The result of the last attempt that reached no server. */
  #unreachable: Outcome | undefined;

  constructor(foundation: Foundation, cache: FileCache) {
    this.#foundation = foundation;
    this.#cache = cache;
  }

  /** Calls for one file take turns, so that the later ones find it in the cache. */
  async fetch(download: Download): Promise<Outcome> {
    const { key } = download.file;
    const outcome = this.#fetchAfter(this.#latest.get(key), download);
    this.#latest.set(key, outcome);
    try {
      return await outcome;
    } finally {
      if (this.#latest.get(key) === outcome) this.#latest.delete(key);
    }
  }

  async #fetchAfter(earlier: Promise<unknown> | undefined, download: Download): Promise<Outcome> {
    const { file } = download;
    const known = this.#unreachable;
    await earlier?.catch(() => {});
    const blob = await this.#cache.read(file);
    if (blob !== undefined) return { type: "ready", blob };
    return (file.size > CHUNK_BYTES ? this.#large : this.#small).run(async (): Promise<Outcome> => {
      // If a download failed to connect while this one was queued, do not try again.
      if (this.#unreachable !== undefined && this.#unreachable !== known) return this.#unreachable;
      // The request would keep its slot until it times out, and hold up the files of other spaces.
      if (this.#foundation.isUnreachable(file.key)) return { type: "missing", error: WORKER_DOWN };
      return this.#attempt(download).catch((error: unknown) => this.#failed(download, error));
    });
  }

  #failed({ signal }: Download, cause: unknown): Outcome {
    const error = failureOf(cause);
    if (signal.aborted) return { type: "missing", error: undefined };
    if (error.detail === "no-permission" || error.code === DAMAGED.code)
      return { type: "failed", error };
    const outcome = { type: "missing", error } as const;
    if (error.code === "VC_NO_SERVER") this.#unreachable = outcome;
    return outcome;
  }

  async #attempt(download: Download): Promise<Outcome> {
    const { file } = download;
    // A user is waiting, and `watch` has pauses of its own.
    getChannel(this.#foundation).retry();
    const ended = new AbortController();
    if (download.signal.aborted) ended.abort();
    const forget = onAbort(download.signal, () => ended.abort());
    const remote = new RemoteFile(this.#foundation, file, { owner: {}, signal: ended.signal });
    const outcome = await attempt(download, remote).finally(() => {
      forget();
      ended.abort();
    });
    if (outcome.type !== "ready") return outcome;
    if (download.isKept) await this.#cache.keep(file, outcome.blob);
    else await this.#cache.cache(file, outcome.blob);
    return outcome;
  }
}
