/** Downloads files, one at a time, and checks them. */
import { failureOf, type Foundation } from "../foundation/index.js";
import type { FileRef, FileState } from "./api.js";
import { hashOf } from "./layout.js";
import { DAMAGED, RemoteFile } from "./remote.js";
import type { FileCache } from "./file-cache.js";

export type Outcome = Exclude<FileState, { type: "loading" }>;

/** A download, which keeps its bytes from one attempt to the next. */
export interface Download {
  readonly file: FileRef;
  readonly parts: Blob[];
  readonly signal: AbortSignal;
  readonly onProgress?: (loadedBytes: number) => void;
}

/** Discards a result, so that the queue does not keep the last file in memory. */
function ignore(): void {}

export class Fetcher {
  readonly #foundation: Foundation;
  readonly #cache: FileCache;
  #queue: Promise<unknown> = Promise.resolve();
  /** The result of the last attempt that reached no server. */
  #unreachable: Outcome | undefined;

  constructor(foundation: Foundation, cache: FileCache) {
    this.#foundation = foundation;
    this.#cache = cache;
  }

  fetch(download: Download): Promise<Outcome> {
    const known = this.#unreachable;
    const outcome = this.#queue.then(async (): Promise<Outcome> => {
      const blob = await this.#cache.read(download.file);
      if (blob !== undefined) return { type: "ready", blob };
      // If a download failed to connect while this one was queued, do not try again.
      if (this.#unreachable !== undefined && this.#unreachable !== known) return this.#unreachable;
      return this.#attempt(download).catch((error: unknown) => this.#failed(download, error));
    });
    this.#queue = outcome.then(ignore, ignore);
    return outcome;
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

  async #attempt({ file, parts, signal, onProgress }: Download): Promise<Outcome> {
    // A user is waiting, and `watch` has pauses of its own.
    this.#foundation.channel.retry();
    const remote = new RemoteFile(this.#foundation, file, { owner: {}, signal });
    const index = await remote.index();
    if (typeof index === "string") return withoutContent(index);
    for (let loaded = new Blob(parts).size; loaded < file.size;) {
      onProgress?.(loaded);
      const bytes = await remote.readSlice(index, loaded);
      // The file may have been deleted during the download.
      if (bytes === undefined) return withoutContent(await remote.index());
      parts.push(new Blob([bytes as BlobPart]));
      loaded += bytes.length;
    }
    const blob = new Blob(parts.splice(0), { type: file.type });
    if ((await hashOf(blob)) !== file.hash) return { type: "failed", error: DAMAGED };
    await this.#cache.cache(file, blob);
    return { type: "ready", blob };
  }
}

function withoutContent(index: readonly number[] | "absent" | "deleted"): Outcome {
  if (index === "deleted") return { type: "deleted" };
  if (index === "absent") return { type: "missing", error: undefined };
  return { type: "failed", error: DAMAGED };
}
