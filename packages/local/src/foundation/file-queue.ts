/** Offers the steps of `device/files` to the layer of files. */
import { isWithin } from "@vclock/protocol/internal";
import { affectsCache, contentName, mayKeep, NEW_FILE_MS } from "../device/files/keeping.js";
import { add, discard, jobOf, type PendingJob, listJobs, retry } from "../device/files/jobs.js";
import { keep, listKept, unkeep } from "../device/files/kept.js";
import { failureOf } from "../device/failure.js";
import type { Range } from "../device/key-order.js";
import { listChecks } from "../device/files/tasks.js";
import { type Meta, listWantedPrefixes } from "../device/meta.js";
import { movedKey } from "../rules/guest.js";
import { subjectOf } from "../device/owner.js";
import { StateChanges } from "../device/state.js";
import { fileStorageOf } from "../storage/file-storages.js";
import type { Engine } from "../sync/engine.js";
import { DeviceFileWorker } from "./file-worker.js";
import type {
  FileJob,
  FileQueue,
  FileStorage,
  FileWorker,
  PerformTask,
  QueueChange,
} from "./files.js";

/** How long to wait for the token function. It may need the network, and saving a file must not. */
const TOKEN_MS = 500;
/** How long to wait for another tab, which may be frozen. */
const LOCK_MS = 60_000;

export class DeviceFileQueue implements FileQueue {
  readonly hasServers: boolean;
  readonly generation: string;
  readonly newFileMs: number = NEW_FILE_MS;
  readonly #engine: Engine;
  readonly #step: Engine["run"];
  readonly #listeners: ((change: QueueChange) => void)[] = [];
  #meta: Meta;

  /** @param step runs a step as a transaction */
  constructor(engine: Engine, generation: string, step: Engine["run"]) {
    this.#engine = engine;
    this.#step = step;
    this.#meta = engine.state.meta;
    this.hasServers = engine.options.servers > 0;
    this.generation = generation;
  }

  get isChecking(): boolean {
    return listChecks(this.#engine.state.meta).length > 0;
  }

  nameOf(file: FileJob["file"]): string {
    return contentName(this.generation, file);
  }

  movedKey(key: string): string {
    const { state, options } = this.#engine;
    // A job that could not move yet still has its old key.
    return jobOf(state.meta, { key }) ? key : movedKey(options.moves ?? [], key);
  }

  openStorage(): FileStorage {
    return fileStorageOf(this.#engine.options.storage);
  }

  pending(): readonly PendingJob[] {
    return listJobs(new StateChanges(this.#engine.state));
  }

  isFollowed(key: string): boolean {
    return isWithin(listWantedPrefixes(this.#engine.state.meta), key);
  }

  mayKeep(key: string): boolean {
    return mayKeep(this.#engine.state, key);
  }

  kept(): ReadonlyMap<string, { readonly isCopied: boolean }> {
    const { meta } = this.#engine.state;
    return new Map(listKept(meta).map((each) => [each, { isCopied: isWithin(meta.copied, each) }]));
  }

  keys(range: Range, limit: number): string[] {
    const keys: string[] = [];
    for (const [key] of this.#engine.state.rows.range(range)) if (keys.push(key) === limit) break;
    return keys;
  }

  async inOneTab<R>(name: string, job: () => Promise<R>): Promise<R> {
    const { options, platform } = this.#engine;
    const { storage } = options;
    if (typeof storage !== "string" || !navigator.locks) return job();
    let running: Promise<R> | undefined;
    const wait = new AbortController();
    const cancelTimer = platform.after(LOCK_MS, () => wait.abort());
    await navigator.locks
      .request(`${storage} ${name}`, { signal: wait.signal }, () => (running = job()))
      .catch(() => {});
    cancelTimer();
    // It has not run if the wait has ended without the lock.
    return running ?? job();
  }

  onChange(listener: (change: QueueChange) => void): void {
    this.#listeners.push(listener);
  }

  async refresh(): Promise<void> {
    await this.#engine.database.refresh();
    // This fails if the copy was destroyed.
    await this.#engine.run(() => {}, "sync");
  }

  subject(): Promise<string | undefined> {
    const { platform } = this.#engine;
    const asked = new AbortController();
    return new Promise((resolve) => {
      const end = (token?: string): void => {
        cancelTimer();
        asked.abort();
        resolve(subjectOf(token));
      };
      const cancelTimer = platform.after(TOKEN_MS, () => end());
      platform.token(asked.signal).then(
        ({ token }) => end(token),
        () => end(),
      );
    });
  }

  isOwner(subject: string | undefined): boolean {
    return subject === undefined || subject === this.#engine.state.meta.owner.subject;
  }

  add(type: FileJob["type"], file: FileJob["file"], subject: string | undefined): Promise<void> {
    const kind = type === "delete" ? "free" : "edit";
    return this.#step((delta) => add(delta, type, file, subject), kind);
  }

  retry(file: FileJob["file"]): Promise<void> {
    return this.#step((delta) => retry(delta, file), "edit");
  }

  discard(file: FileJob["file"]): Promise<boolean> {
    return this.#step((delta) => discard(delta, file, this.#engine.platform.now().wallMs), "free");
  }

  keep(prefix: string): Promise<void> {
    return this.#step((delta) => keep(delta, prefix), "edit");
  }

  unkeep(prefix: string): Promise<void> {
    return this.#step((delta) => unkeep(delta, prefix), "free");
  }

  work(perform: PerformTask): FileWorker {
    const worker = new DeviceFileWorker(this.#engine, perform);
    const advanceSoon = (): void => queueMicrotask(() => worker.advance());
    this.onChange(advanceSoon);
    advanceSoon();
    return worker;
  }

  /** Must be called after each step of any tab. */
  changed(rows: QueueChange["rows"], hasNewOwner: boolean): void {
    const before = this.#meta;
    const { meta } = this.#engine.state;
    this.#meta = meta;
    const change = { affectsCache: affectsCache(before, meta), hasNewOwner, rows };
    if (change.affectsCache && listKept(meta).length < (meta.filesKept?.length ?? 0))
      this.#engine.run(unkeep, "sync").catch(failureOf);
    for (const listener of this.#listeners) listener(change);
  }
}
