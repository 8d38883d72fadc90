/** The files that are on this device: uploads that wait, kept files, and a bounded cache. */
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
import { hashOf, roomOf } from "./layout.js";

/** Knows which files the app keeps for use offline. */
export interface Kept {
  /** Until this resolves, it may not know them all. */
  scanned(): Promise<void>;
  /** The storage has these files. */
  listed(names: readonly string[]): void;
  spares(name: string): boolean;
  /** Stops sparing at least this much. @returns `false` if the app keeps no files */
  makeRoom(bytes: number): boolean;
}

export class FileCache {
  cacheBytesMax: number = 100 * 1024 * 1024;
  kept: Kept | undefined;
  readonly #foundation: Foundation;
  readonly #queue: FileQueue;
  readonly #storage: FileStorage;
  #trimming: Promise<unknown> = Promise.resolve();
  #nextTrim: Promise<unknown> | undefined;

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
   * Stores a new file, and then its job. If the storage is full, it makes room and retries.
   */
  async add(file: FileRef, blob: Blob, addJob: () => Promise<void>): Promise<void> {
    const name = this.#nameOf(file);
    const { newFileMs } = this.#queue;
    const write = (): Promise<void> =>
      guarded(this.#storage.write(name, blob, this.#foundation.now().wallMs + newFileMs));
    try {
      await this.#writeMakingRoom(write).catch(async (error: unknown) => {
        if (!(error instanceof StoreFullError)) throw error;
        // Ann's new photo exists nowhere else. A kept file can be downloaded again.
        if (!this.kept?.makeRoom(2 * file.size)) throw error;
        await this.trim(0);
        await write();
      });
      await addJob();
    } catch (error) {
      await this.remove(file).catch(failureOf);
      throw error;
    }
  }

  /** Stores a downloaded file that the app keeps. @throws {StoreFullError | StoreFailedError} */
  async keep(file: FileRef, blob: Blob): Promise<void> {
    const { wallMs } = this.#foundation.now();
    const write = (): Promise<void> =>
      guarded(this.#storage.write(this.#nameOf(file), blob, wallMs));
    await this.#writeMakingRoom(write);
    // No content must stay in the storage of a copy that another tab has destroyed meanwhile.
    await this.#queue.refresh().catch(async (error: unknown) => {
      await this.remove(file);
      throw error;
    });
  }

  async #writeMakingRoom(write: () => Promise<void>): Promise<void> {
    await write().catch(async (error: unknown) => {
      if (!(error instanceof StoreFullError)) throw error;
      await this.trim(0);
      await write();
    });
  }

  /** Caches a downloaded file, if it can. */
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

  /**
   * Removes what the device may not keep, and then the cached files that were used longest ago.
   * @returns how many bytes it has removed
   */
  async trim(bytesMax: number = this.cacheBytesMax): Promise<number> {
    const stored = await guarded(this.#storage.list());
    // Refresh the state after listing the files, so that it is at least as new as the list.
    await this.#queue.refresh();
    await this.kept?.scanned();
    if (this.#foundation.closed.aborted) throw closedError();
    this.kept?.listed(stored.map(({ name }) => name).filter((name) => this.#mayKeep(name)));
    const nowMs = this.#foundation.now().wallMs;
    const isNew = ({ usedAtMs }: StoredFile): boolean =>
      usedAtMs > nowMs && usedAtMs <= nowMs + this.#queue.newFileMs;
    const jobs = this.#queue.pending().filter(({ type }) => type === "upload");
    const uploads = new Set(jobs.map(({ file }) => this.#nameOf(file)));
    const cached = stored.filter((each) => !uploads.has(each.name) && !isNew(each));
    let bytes = 0;
    let freedBytes = 0;
    for (const file of cached.sort((a, b) => b.usedAtMs - a.usedAtMs)) {
      const fits = (): boolean =>
        this.kept?.spares(file.name) || (bytes += roomOf(file)) <= bytesMax;
      if (this.#mayKeep(file.name) && fits()) continue;
      await guarded(this.#storage.remove(file.name));
      freedBytes += file.size;
    }
    return freedBytes;
  }

  /** Trims in the background. */
  trimSoon(): void {
    this.#trimNext().catch(failureOf);
  }

  /** Trims after a trim that is running. The calls until then share one. */
  #trimNext(): Promise<unknown> {
    this.#nextTrim ??= this.#trimming.then(() => {
      this.#nextTrim = undefined;
      if (this.#foundation.closed.aborted) throw closedError();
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

function closedError(): ClosedError {
  return new ClosedError("The local copy is closed");
}

function guarded<T>(work: Promise<T>): Promise<T> {
  return work.catch((error: unknown) => Promise.reject(storageError(error)));
}
