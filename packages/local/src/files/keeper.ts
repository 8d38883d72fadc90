/**
 * Keeps the files of some prefixes on the device. It gives `KeepPlan` the references in the copy
 * and the listings of the storage, runs its downloads, and reports the result to the app. Every tab
 * does so, because every tab trims the cache, and must know what to spare.
 *
 * @see SPEC.md D-16
 */
import { isEqual, onAbort } from "@vclock/sdk/internal";
import {
  type Failure,
  failureOf,
  type FileQueue,
  type Foundation,
  getFileQueue,
  pacer,
  type QueueChange,
} from "../foundation/index.js";
import type { FileRef, KeptFiles, MissingFile } from "./api.js";
import type { Download, Outcome } from "./download.js";
import type { FileCache, Kept } from "./file-cache.js";
import { KeepPlan, type KeepResult } from "./keep-plan.js";
import { References } from "./references.js";

/** How often it lists the storage. The browser, or an older tab, may remove files. */
const CHECK_MS = 30_000;
/** A report lists all missing files, so one for each download would take quadratic time. */
const REPORT_MS = 200;
/** On a full device, the kept files leave this much room for the user's edits. */
const HEADROOM_BYTES = 8 * 1024 * 1024;
const SCAN = { keys: 500, sliceMs: 25 };

const NOT_SYNCED: Failure = {
  code: "VC_INVALID_KEY",
  message: "The file belongs to a prefix that this device does not sync",
};

interface KeptPrefix {
  readonly references: References;
  readonly scan: Promise<void>;
  /** Whether the scan has ended, and the storage was listed afterwards. */
  isKnown: boolean;
  isCopied: boolean;
  /** By the names of their content. */
  files: ReadonlyMap<string, FileRef>;
}

export interface KeeperHost {
  isOnline(): boolean;
  fetch(download: Download): Promise<Outcome>;
  changed(): void;
}

export class Keeper implements Kept {
  report: ReadonlyMap<string, KeptFiles> = new Map();
  #isFreeing = false;
  #bytesMax = 1024 * 1024 * 1024;
  readonly #foundation: Foundation;
  readonly #queue: FileQueue;
  readonly #cache: FileCache;
  readonly #host: KeeperHost;
  readonly #plan = new KeepPlan();
  readonly #prefixes = new Map<string, KeptPrefix>();
  readonly #downloads = new Map<string, AbortController>();
  readonly #timers = new Map<"start" | "check" | "report", () => void>();

  constructor(foundation: Foundation, cache: FileCache, host: KeeperHost) {
    this.#foundation = foundation;
    this.#queue = getFileQueue(foundation);
    this.#cache = cache;
    this.#host = host;
    this.#queue.onChange((change) => this.#changed(change));
    onAbort(foundation.closed, () => {
      for (const cancel of this.#timers.values()) cancel();
      for (const download of this.#downloads.values()) download.abort();
    });
    this.#followPrefixes();
    this.report = this.#describe();
  }

  setLimit(bytesMax: number): void {
    if (bytesMax === this.#bytesMax) return;
    this.#bytesMax = bytesMax;
    this.#cache.trimSoon();
  }

  retry(): void {
    this.#plan.retry();
    this.#advance();
  }

  retryAll(): void {
    this.#plan.retryAll();
    this.#advance();
  }

  async scanned(): Promise<void> {
    const scans = (): Promise<void>[] => Array.from(this.#prefixes.values(), ({ scan }) => scan);
    // Another tab may add a prefix meanwhile.
    for (let awaited: Promise<void>[] = []; scans().some((scan) => !awaited.includes(scan));) {
      awaited = scans();
      await Promise.all(awaited);
    }
  }

  listed(names: readonly string[]): void {
    for (const kept of this.#prefixes.values()) kept.isKnown = true;
    this.#plan.listed(names);
    this.#replan();
    if (this.#prefixes.size > 0) this.#checkLater();
  }

  spares(name: string): boolean {
    return this.#plan.spares(name);
  }

  makeRoom(bytes: number): boolean {
    if (this.#prefixes.size === 0) return false;
    this.#plan.makeRoom(Math.max(bytes, HEADROOM_BYTES));
    this.#publish();
    return true;
  }

  /** A write has found the device full. The writes that fail together with it need no more room. */
  deviceFull(): void {
    if (this.#isFreeing || this.#prefixes.size === 0) return;
    this.#isFreeing = true;
    void this.#free()
      .catch(failureOf)
      .finally(() => (this.#isFreeing = false));
  }

  /** The cache goes first. That trim also tells the plan which files are stored. */
  async #free(): Promise<void> {
    const freedBytes = await this.#cache.trim(0);
    if (freedBytes < HEADROOM_BYTES && this.makeRoom(0)) await this.#cache.trim(0);
  }

  #checkLater(): void {
    this.#after("check", CHECK_MS, () => {
      if (this.#prefixes.size > 0) this.#checkLater();
      this.#cache.trimSoon();
    });
  }

  #changed({ rows, affectsCache }: QueueChange): void {
    let isChanged = this.#followPrefixes() || (affectsCache && this.#prefixes.size > 0);
    for (const [prefix, { references }] of this.#prefixes) {
      for (const [key] of rows)
        if (key.startsWith(prefix) && references.update(key, this.#foundation.peek(key)))
          isChanged = true;
    }
    if (!isChanged) return;
    this.#replan();
    this.#cache.trimSoon();
  }

  /** Takes over the prefixes that any tab has stored. @returns whether something has changed */
  #followPrefixes(): boolean {
    const stored = this.#queue.kept();
    let isChanged = false;
    for (const prefix of this.#prefixes.keys())
      if (!stored.has(prefix)) isChanged = this.#prefixes.delete(prefix);
    for (const [prefix, { isCopied }] of stored) {
      const kept = this.#prefixes.get(prefix) ?? this.#add(prefix);
      isChanged ||= !kept.isKnown || kept.isCopied !== isCopied;
      kept.isCopied = isCopied;
    }
    return isChanged;
  }

  #add(prefix: string): KeptPrefix {
    const references = new References();
    const scan = this.#scan(prefix, references);
    const kept = { references, scan, isKnown: false, isCopied: false, files: new Map() };
    this.#prefixes.set(prefix, kept);
    return kept;
  }

  async #scan(prefix: string, references: References): Promise<void> {
    const pace = pacer(SCAN.sliceMs);
    let after: string | undefined;
    do {
      const keys = this.#queue.keys({ prefix, after }, SCAN.keys);
      for (const key of keys) references.update(key, this.#foundation.peek(key));
      after = keys[SCAN.keys - 1];
      await pace();
    } while (after !== undefined && !this.#foundation.closed.aborted);
  }

  /** Gives the plan the files that the copy refers to now. */
  #replan(): void {
    const jobs = this.#prefixes.size === 0 ? [] : this.#queue.pending();
    const deletes = jobs.filter(({ type, isFailed }) => type === "delete" && !isFailed);
    const deleted = new Set(deletes.map(({ file }) => file.key));
    const wanted = new Map<string, FileRef>();
    for (const kept of this.#prefixes.values()) {
      const files = kept.isKnown ? kept.references.list((head) => this.#hasFields(head)) : [];
      const live = files.filter(({ key }) => !deleted.has(key));
      kept.files = new Map(live.map((file) => [this.#queue.nameOf(file), file]));
      for (const [name, file] of kept.files) wanted.set(name, file);
    }
    this.#plan.want(wanted, this.#bytesMax);
    for (const [name, download] of this.#downloads) if (!wanted.has(name)) download.abort();
    this.#publish();
    this.#advance();
  }

  #hasFields(head: string): boolean {
    const keys = this.#queue.keys({ prefix: `${head}/` }, Infinity);
    return keys.some((key) => this.#foundation.peek(key).length > 0);
  }

  #advance(): void {
    this.#timers.get("start")?.();
    if (this.#foundation.closed.aborted || !this.#host.isOnline()) return;
    const { nowMs } = this.#foundation.now();
    for (const [name, file] of this.#plan.start(nowMs)) void this.#run(name, file);
    const { wakeAtMs } = this.#plan;
    if (wakeAtMs < Infinity) this.#after("start", wakeAtMs - nowMs, () => this.#advance());
  }

  async #run(name: string, file: FileRef): Promise<void> {
    const ended = new AbortController();
    this.#downloads.set(name, ended);
    const result = await this.#download(name, file, ended.signal).catch(
      (error: unknown): KeepResult => ({ type: "missing", error: failureOf(error) }),
    );
    this.#downloads.delete(name);
    const isFull = result.type === "missing" && result.error?.detail === "device-full";
    // If several downloads fail together, the first has made the room.
    if (isFull && this.#plan.spares(name)) this.deviceFull();
    this.#plan.ended(name, result, this.#foundation.now().nowMs);
    if (ended.signal.aborted) this.#cache.trimSoon();
    if (!this.#timers.has("report")) this.#after("report", REPORT_MS, () => this.#publish());
    this.#advance();
  }

  async #download(name: string, file: FileRef, signal: AbortSignal): Promise<KeepResult> {
    if (this.#cache.isGone(file)) return { type: "failed", error: NOT_SYNCED };
    const download = { file, chunks: [], signal, isKept: true };
    // A tab that comes second finds the file in the storage.
    return this.#queue.inOneTab(name, () => this.#host.fetch(download));
  }

  #publish(): void {
    const report = this.#describe();
    if (isEqual([...report], [...this.report])) return;
    this.report = report;
    this.#host.changed();
  }

  #describe(): Map<string, KeptFiles> {
    const describe = ({ files, isKnown, isCopied }: KeptPrefix): KeptFiles => {
      const missing: MissingFile[] = [];
      let storedBytes = 0;
      for (const [name, file] of files) {
        const state = this.#plan.stateOf(name);
        if (state === "stored") storedBytes += file.size;
        else if (state !== "deleted") missing.push({ file, ...state });
      }
      const totalBytes = missing.reduce((sum, { file }) => sum + file.size, storedBytes);
      const isComplete = isKnown && isCopied && missing.length === 0;
      return { isComplete, storedBytes, totalBytes, missing };
    };
    return new Map(Array.from(this.#prefixes, ([prefix, kept]) => [prefix, describe(kept)]));
  }

  #after(timer: "start" | "check" | "report", ms: number, call: () => void): void {
    this.#timers.get(timer)?.();
    if (this.#foundation.closed.aborted) return;
    const cancel = this.#foundation.after(ms, () => {
      this.#timers.delete(timer);
      call();
    });
    this.#timers.set(timer, cancel);
  }
}
