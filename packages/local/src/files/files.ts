/** Checks the app's calls, and connects the queue, the cache and the transfers. */
import { authorOfFileKey } from "@vclock/protocol/internal";
import {
  AbortedError,
  ClosedError,
  InvalidKeyError,
  InvalidOptionError,
  InvalidValueError,
  TooLargeError,
} from "@vclock/sdk";
import { checkCount, checkKey, checkPrefix, onAbort } from "@vclock/sdk/internal";
import type { Local } from "../api.js";
import { checkOptions } from "../check-options.js";
import {
  failureOf,
  type FileQueue,
  type FileWorker,
  type Foundation,
  foundationOf,
  getChannel,
  getFileQueue,
  type QueueChange,
} from "../foundation/index.js";
import type { FileRef, Files, FilesOptions, FileState, KeptFiles, PendingFile } from "./api.js";
import { CallOrder, type InTurn } from "./call-order.js";
import type { Download, Outcome } from "./download.js";
import { Fetcher } from "./fetcher.js";
import {
  checkedRef,
  CHUNK_BYTES,
  FILE_BYTES_MAX,
  hashOf,
  indexKey,
  newKey,
  withoutAuthor,
} from "./layout.js";
import { Keeper } from "./keeper.js";
import { Sender } from "./sender.js";
import { FileCache } from "./file-cache.js";

/** How often `watch` asks for a file that is missing. */
const POLL_MS = { first: 500, max: 15_000 };

/** A call of `watch`. */
interface Watcher {
  /**
   * Whether this watcher has no result yet, and another caller has started this download of the
   * same file.
   */
  readonly waitsFor: (download: Download) => boolean;
  readonly show: (state: FileState) => void;
  /** Called when its file may have a new state. */
  readonly wake: () => void;
}

const opened = new WeakMap<Foundation, LocalFiles>();

/**
 * The files of a local copy. Call it when the app starts: uploads run only while some tab has done
 * so. For one copy, it always returns the same object.
 *
 * @throws {InvalidOptionError}
 * @example
 * const files = openFiles(local);
 * await local.update("users/ann/app/photo", await files.save("users/ann/app+files/", blob));
 */
export function openFiles(local: Local, options: FilesOptions = {}): Files {
  checkOptions(options, "cacheBytesMax", "keptBytesMax");
  const foundation = foundationOf(local);
  const { cacheBytesMax, keptBytesMax } = options;
  if (cacheBytesMax !== undefined) checkCount(cacheBytesMax, "cacheBytesMax");
  if (keptBytesMax !== undefined) checkCount(keptBytesMax, "keptBytesMax");
  const files = opened.get(foundation) ?? new LocalFiles(local, foundation);
  opened.set(foundation, files);
  if (cacheBytesMax !== undefined) files.cache.cacheBytesMax = cacheBytesMax;
  if (keptBytesMax !== undefined) files.keeper.setLimit(keptBytesMax);
  return files;
}

class LocalFiles implements Files {
  pending: readonly PendingFile[] = [];
  readonly cache: FileCache;
  readonly keeper: Keeper;
  readonly #local: Local;
  readonly #foundation: Foundation;
  readonly #queue: FileQueue;
  readonly #worker: FileWorker;
  readonly #fetcher: Fetcher;
  readonly #calls: CallOrder;
  readonly #listeners = new Set<(pending: readonly PendingFile[]) => void>();
  readonly #keptListeners = new Set<(kept: ReadonlyMap<string, KeptFiles>) => void>();
  /** Called after each step of any tab. */
  readonly #stepListeners = new Set<(value: undefined) => void>();
  readonly #watchers = new Set<Watcher>();

  constructor(local: Local, foundation: Foundation) {
    this.#local = local;
    this.#foundation = foundation;
    this.#queue = getFileQueue(foundation);
    this.#calls = new CallOrder(foundation);
    this.cache = new FileCache(foundation);
    this.#fetcher = new Fetcher(foundation, this.cache);
    this.keeper = new Keeper(foundation, this.cache, {
      isOnline: () => local.status.online,
      fetch: (download) => this.#fetch(download),
      changed: () => {
        const { kept } = this;
        for (const listener of this.#keptListeners) queueMicrotask(() => listener(kept));
      },
    });
    this.cache.kept = this.keeper;
    const sender = new Sender(foundation, this.cache);
    this.#worker = this.#queue.work((task, attempt) => sender.perform(task, attempt));
    this.#queue.onChange((change) => this.#changed(change));
    let before = local.status;
    local.onEvent(({ type }) => {
      // The event also reports too many pending changes, which no removal of files would help.
      if (type === "storage-full" && foundation.isStorageFull) this.keeper.deviceFull();
      const { online, unreachable = [] } = local.status;
      const isWorkerBack = unreachable.length < (before.unreachable?.length ?? 0);
      if (online && (!before.online || isWorkerBack)) {
        this.#wake();
        this.keeper.retry();
      }
      before = local.status;
    });
    this.pending = this.#queue.pending();
    this.cache.trimSoon();
  }

  /** Keeps Vue from wrapping this object in a proxy, which would hide its private fields. */
  get [Symbol.toStringTag](): string {
    return "Files";
  }

  onPending(listener: (pending: readonly PendingFile[]) => void): () => void {
    this.#listeners.add(listener);
    return () => void this.#listeners.delete(listener);
  }

  async save(prefix: string, blob: Blob): Promise<FileRef> {
    const key = newKey(checkPrefix(prefix), this.#foundation.user, () => this.#foundation.random());
    this.#checkSave(key, blob);
    const subject = this.#queue.subject();
    const store = async (inTurn: InTurn): Promise<FileRef> => {
      if (this.#local.status.online) getChannel(this.#foundation).prepare();
      const hash = await hashOf(blob);
      const user = await subject;
      // If Bob has just signed in, the copy still knows only Ann's name, which he may not use.
      const ownKey = this.#queue.isOwner(user) ? key : withoutAuthor(key, prefix);
      const file = refOf({ key: ownKey, size: blob.size, type: blob.type, hash });
      // No content must reach the storage of a copy that is being removed.
      if (this.#foundation.closed.aborted) throw new ClosedError("The local copy is closed");
      await this.cache.add(file, blob, () => inTurn(() => this.#queue.add("upload", file, user)));
      if (this.#local.status.online) this.#worker.retry();
      return { ...file };
    };
    // Only one large file is in memory at a time.
    if (blob.size > CHUNK_BYTES) return this.#calls.alone(() => store((step) => step()));
    return this.#calls.together(store);
  }

  get(file: FileRef): Promise<Outcome> {
    return this.#load({ file: this.#moved(file), chunks: [], signal: this.#foundation.closed });
  }

  watch(given: FileRef, listener: (state: FileState) => void): () => void {
    const file = this.#moved(given);
    const stopped = new AbortController();
    const { signal } = stopped;
    const forget = onAbort(this.#foundation.closed, () => stopped.abort());
    let state: FileState | undefined;
    let woken = stopped;
    const show = (next: FileState): void => {
      const isSame = next.type !== "ready" && JSON.stringify(next) === JSON.stringify(state);
      state = next;
      if (!isSame) queueMicrotask(() => signal.aborted || listener(next));
    };
    const onProgress = (loadedBytes: number): void => show({ type: "loading", loadedBytes });
    const chunks: Download["chunks"] = [];
    const isFinal = (): boolean => state?.type === "ready" && !this.cache.isGone(file);
    const follow = async (): Promise<void> => {
      for (let pauseMs = POLL_MS.first; !signal.aborted;) {
        woken = new AbortController();
        show(await this.#load({ file, chunks, signal, onProgress }).catch(failed));
        if (isFinal()) woken = new AbortController();
        if (signal.aborted) return;
        await this.#sleep(state?.type === "missing" ? pauseMs : Infinity, woken);
        pauseMs = Math.min(2 * pauseMs, POLL_MS.max);
      }
    };
    const wake = (): void => {
      if (!isFinal()) woken.abort();
    };
    const ref = checkedRef(file);
    const waitsFor = (other: Download): boolean =>
      other.signal !== signal &&
      isSameFile(other.file, ref) &&
      (state === undefined || state.type === "missing" || state.type === "loading");
    const watcher = { waitsFor, show, wake };
    onAbort(signal, () => {
      woken.abort();
      this.#watchers.delete(watcher);
      forget();
    });
    this.#watchers.add(watcher);
    void follow();
    return () => stopped.abort();
  }

  async keep(prefix: string): Promise<void> {
    checkPrefix(prefix);
    await this.#calls.alone(() => this.#queue.keep(prefix));
    this.keeper.retryAll();
    await this.cache.trim();
  }

  async unkeep(prefix: string): Promise<void> {
    checkPrefix(prefix);
    await this.#calls.alone(() => this.#queue.unkeep(prefix));
  }

  get kept(): ReadonlyMap<string, KeptFiles> {
    return this.keeper.report;
  }

  onKept(listener: (kept: ReadonlyMap<string, KeptFiles>) => void): () => void {
    this.#keptListeners.add(listener);
    return () => void this.#keptListeners.delete(listener);
  }

  authorOf(file: FileRef): string | undefined {
    const key = checkedRef(file)?.key;
    return key && authorOfFileKey(key);
  }

  async delete(given: FileRef): Promise<void> {
    const file = this.#moved(refOf(given));
    const subject = this.#queue.subject();
    await this.#calls.alone(async () => {
      await this.#queue.add("delete", file, await subject);
      await this.cache.remove(file);
    });
    this.#wake();
  }

  async retry(given: FileRef): Promise<void> {
    const file = this.#moved(refOf(given));
    await this.#calls.alone(() => this.#queue.retry(file));
    this.#worker.retryAll();
  }

  async discard(given: FileRef): Promise<void> {
    const file = this.#moved(refOf(given));
    await this.#calls.alone(async () => {
      const isUpload = this.pending.find((each) => each.file.key === file.key)?.type !== "delete";
      if ((await this.#queue.discard(file)) && isUpload) await this.cache.remove(file);
    });
  }

  async synced(options: { readonly signal?: AbortSignal | undefined } = {}): Promise<void> {
    checkOptions(options, "signal");
    if (!this.#queue.hasServers) throw new InvalidOptionError("This copy has no servers");
    const { closed } = this.#foundation;
    const signals = options.signal ? [closed, options.signal] : [closed];
    await this.#calls.alone(() => this.#queue.refresh());
    this.#foundation.retry();
    this.#worker.retryAll();
    this.#wake();
    while (this.#queue.isChecking || this.pending.some(({ isFailed }) => !isFailed)) {
      if (closed.aborted) throw new ClosedError("The local copy is closed");
      if (options.signal?.aborted)
        throw new AbortedError("The caller aborted the wait", { cause: options.signal.reason });
      const { error } = this.#local.status;
      // The refresh throws the same error as the copy's other calls.
      if (error?.detail === "outdated") await this.#queue.refresh();
      const forgets: (() => void)[] = [];
      await new Promise<unknown>((go) => {
        forgets.push(this.#local.onEvent((event) => event.type === "outdated" && go(event)));
        forgets.push(...signals.map((each) => onAbort(each, () => go(each))));
        this.#stepListeners.add(go);
        forgets.push(() => this.#stepListeners.delete(go));
      });
      for (const forget of forgets) forget();
    }
  }

  /** A move cannot rewrite every reference, such as one inside a text. */
  #moved(given: FileRef): FileRef {
    const file = checkedRef(given);
    return file === undefined ? given : { ...file, key: this.#queue.movedKey(file.key) };
  }

  #checkSave(key: string, blob: Blob): void {
    checkKey(indexKey({ key }));
    if (this.#queue.isFollowed(key)) {
      const hint = 'Use one beside it, such as "users/ann/app+files/" for "users/ann/app/".';
      throw new InvalidKeyError("Files cannot be under a prefix that the copy follows", { hint });
    }
    if (typeof blob?.arrayBuffer !== "function")
      throw new InvalidOptionError("A file must be a Blob or a File");
    if (blob.size > FILE_BYTES_MAX)
      throw new TooLargeError(`The file has ${blob.size} bytes; at most ${FILE_BYTES_MAX}`);
  }

  async #sleep(ms: number, woken: AbortController): Promise<void> {
    if (woken.signal.aborted) return;
    const cancel = ms < Infinity ? this.#foundation.after(ms, () => woken.abort()) : undefined;
    await new Promise<void>((resolve) => onAbort(woken.signal, resolve));
    cancel?.();
  }

  async #load(download: Download): Promise<Outcome> {
    await this.#queue.refresh();
    const file = checkedRef(download.file);
    if (file === undefined) return failed(invalidRef());
    const job = this.pending.find((each) => each.file.key === file.key);
    if (job?.type === "delete" && !job.isFailed) return { type: "deleted" };
    return this.#fetch({ ...download, file });
  }

  /** Reads or downloads a file, and lets its other watchers see how that goes. */
  async #fetch(download: Download): Promise<Outcome> {
    const waiting = (): Watcher[] => [...this.#watchers].filter((each) => each.waitsFor(download));
    const onProgress = (loadedBytes: number): void => {
      download.onProgress?.(loadedBytes);
      for (const { show } of waiting()) show({ type: "loading", loadedBytes });
    };
    const outcome = await this.#fetcher.fetch({ ...download, onProgress });
    for (const { show, wake } of waiting()) {
      // Waking them after a failure would make them repeat each other's attempts without a pause.
      if (outcome.type === "ready" || download.signal.aborted) wake();
      else show(outcome);
    }
    return outcome;
  }

  #wake(): void {
    this.#worker.retry();
    for (const { wake } of this.#watchers) wake();
  }

  #changed({ affectsCache, hasNewOwner }: QueueChange): void {
    const pending = this.#queue.pending();
    if (affectsCache || pending.length < this.pending.length) this.cache.trimSoon();
    if (affectsCache || hasNewOwner) queueMicrotask(() => this.#wake());
    for (const listener of this.#stepListeners) listener(undefined);
    if (JSON.stringify(pending) === JSON.stringify(this.pending)) return;
    this.pending = pending;
    for (const listener of this.#listeners) queueMicrotask(() => listener(pending));
  }
}

function refOf(given: unknown): FileRef {
  const file = checkedRef(given);
  if (file === undefined) throw invalidRef();
  return file;
}

function isSameFile(one: FileRef, other: FileRef | undefined): boolean {
  return one.key === other?.key && one.hash === other.hash && one.size === other.size;
}

function invalidRef(): InvalidValueError {
  return new InvalidValueError("This is not the reference of a file", "");
}

function failed(error: unknown): Outcome {
  return { type: "failed", error: failureOf(error) };
}
