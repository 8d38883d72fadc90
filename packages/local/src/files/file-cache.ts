/** The files that are on this device: those that wait for their upload, and a bounded cache. */
import { ClosedError, StoreFullError } from "@vclock/sdk";
import {
  failureOf,
  type FileQueue,
  type FileStorage,
  type Foundation,
  getFileQueue,
  storageError,
  type StoredFile,
} from "../foundation/index.js";
import type { FileRef } from "./api.js";
import { hashOf } from "./layout.js";

/** Each file counts as at least this size, so that the number of files is bounded too. */
const FILE_BYTES_MIN = 16 * 1024;

export class FileCache {
  cacheBytesMax: number = 100 * 1024 * 1024;
  readonly #foundation: Foundation;
  readonly #queue: FileQueue;
  readonly #storage: FileStorage;
  #trimming: Promise<void> = Promise.resolve();
  #nextTrim: Promise<void> | undefined;

  constructor(foundation: Foundation) {
    this.#foundation = foundation;
    this.#queue = getFileQueue(foundation);
    this.#storage = this.#queue.openStorage();
  }

  /** Damaged content counts as absent. */
  async read(file: FileRef): Promise<Blob | undefined> {
    const name = this.#nameOf(file);
    if (!this.#mayKeep(name)) return undefined;
    const blob = await guarded(this.#storage.read(name, this.#foundation.now().wallMs));
    const isIntact = blob?.size === file.size && (await hashOf(blob)) === file.hash;
    return isIntact ? blob.slice(0, blob.size, file.type) : undefined;
  }

  /**
   * Stores a new file, and then its job. If the storage is full, it clears the cache and retries.
   */
  async add(file: FileRef, blob: Blob, addJob: () => Promise<void>): Promise<void> {
    const name = this.#nameOf(file);
    const { newFileMs } = this.#queue;
    const write = (): Promise<void> =>
      guarded(this.#storage.write(name, blob, this.#foundation.now().wallMs + newFileMs));
    try {
      await write().catch(async (error: unknown) => {
        if (!(error instanceof StoreFullError)) throw error;
        await this.trim(0);
        await write();
      });
      await addJob();
    } catch (error) {
      await this.remove(file).catch(failureOf);
      throw error;
    }
  }

  /** Keeps a downloaded file, if it can. */
  async cache(file: FileRef, blob: Blob): Promise<void> {
    const name = this.#nameOf(file);
    if (blob.size > this.cacheBytesMax || !this.#mayKeep(name)) return;
    await guarded(this.#storage.write(name, blob, this.#foundation.now().wallMs))
      // This also fails if another tab has destroyed the copy, and has wiped the files already.
      .then(() => this.#trimNext())
      .catch(() => this.remove(file).catch(failureOf));
  }

  remove(file: FileRef): Promise<void> {
    return guarded(this.#storage.remove(this.#nameOf(file)));
  }

  /** Removes what the device may not keep, and then the cached files that were used longest ago. */
  async trim(bytesMax: number = this.cacheBytesMax): Promise<void> {
    const stored = await guarded(this.#storage.list());
    // Refresh the state after listing the files, so that it is at least as new as the list.
    await this.#queue.refresh();
    const nowMs = this.#foundation.now().wallMs;
    const isNew = ({ usedAtMs }: StoredFile): boolean =>
      usedAtMs > nowMs && usedAtMs <= nowMs + this.#queue.newFileMs;
    const jobs = this.#queue.pending().filter(({ type }) => type === "upload");
    const uploads = new Set(jobs.map(({ file }) => this.#nameOf(file)));
    const cached = stored.filter((each) => !uploads.has(each.name) && !isNew(each));
    let bytes = 0;
    for (const { name, size } of cached.sort((a, b) => b.usedAtMs - a.usedAtMs)) {
      const fits = this.#mayKeep(name) && (bytes += Math.max(size, FILE_BYTES_MIN)) <= bytesMax;
      if (!fits) await guarded(this.#storage.remove(name));
    }
  }

  /** Trims in the background. */
  trimSoon(): void {
    this.#trimNext().catch(failureOf);
  }

  /** Trims after a trim that is running. The calls until then share one. */
  #trimNext(): Promise<void> {
    this.#nextTrim ??= this.#trimming.then(() => {
      this.#nextTrim = undefined;
      if (this.#foundation.closed.aborted) throw new ClosedError("The local copy is closed");
      return this.trim();
    });
    this.#trimming = this.#nextTrim.catch(() => {});
    return this.#nextTrim;
  }

  /** Whether the device may no longer keep a file. */
  isGone(file: FileRef): boolean {
    return !this.#mayKeep(this.#nameOf(file));
  }

  #nameOf(file: FileRef): string {
    return this.#queue.nameOf(file);
  }

  #mayKeep(name: string): boolean {
    const [generation, , ...words] = name.split(" ");
    return generation === this.#queue.generation && this.#queue.mayKeep(words.join(" "));
  }
}

function guarded<T>(work: Promise<T>): Promise<T> {
  return work.catch((error: unknown) => Promise.reject(storageError(error)));
}
