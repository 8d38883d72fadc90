/**
 * Decides which of the files that a device keeps it downloads next, and says why each is missing.
 * It is pure: the caller has the storage, the network and the time. A wanted file is in one state:
 *
 * | state          | means                                      | is tried again            |
 * | -------------- | ------------------------------------------ | ------------------------- |
 * | `stored`       | the device has it, and the cache spares it | if a listing lacks it     |
 * | `waiting`      | it is next or running, or the network fails | after a pause, or `retry` |
 * | `not-uploaded` | the servers do not have it yet             | after a pause, or `retry` |
 * | `no-room`      | it is beyond the limit, or the device's room | when other files leave, or `retryAll` |
 * | `failed`       | it is damaged, or the user may not read it | after `retryAll`          |
 * | `deleted`      | a user has deleted it                      | after `retryAll`          |
 *
 * @see SPEC.md D-16
 */
import { type Failure, needsOtherWorker } from "../foundation/index.js";
import type { FileRef, MissingFile } from "./api.js";
import { CHUNK_BYTES, roomOf } from "./layout.js";

/** Only one of them is large, so that a file which the user opens need not wait. */
const DOWNLOADS_MAX = 4;
const PAUSE_MS = { first: 1_000, max: 300_000 };

const OVER_LIMIT: Failure = {
  code: "VC_STORE_FULL",
  detail: "device-full",
  message: "The kept files exceed keptBytesMax. Raise it, or keep fewer prefixes",
};

const DEVICE_FULL: Failure = {
  ...OVER_LIMIT,
  message: "The storage of this device is full. Free some space, and call keep again",
};

/** How a download has ended. `ready` means that the file is stored. */
export type KeepResult =
  | { readonly type: "ready" | "deleted" }
  | { readonly type: "missing" | "failed"; readonly error: Failure | undefined };

export type KeepState = "stored" | "deleted" | Omit<MissingFile, "file">;

interface Attempts {
  readonly count: number;
  readonly last: KeepResult;
  readonly dueAtMs: number;
}

/** It knows each file by the name of its content in the storage. */
export class KeepPlan {
  #wanted: ReadonlyMap<string, FileRef> = new Map();
  #bytesMax = 0;
  /** Set once the device was full. */
  #roomBytes = Infinity;
  #stored = new Set<string>();
  /** The wanted files that fit into the limit. */
  #admitted = new Set<string>();
  readonly #attempts = new Map<string, Attempts>();
  readonly #running = new Map<string, FileRef>();
  /** After an error, the next file would probably fail too. So all of them pause. */
  #errors = 0;
  #resumeAtMs = 0;

  want(files: ReadonlyMap<string, FileRef>, bytesMax: number): void {
    this.#wanted = files;
    this.#bytesMax = bytesMax;
    for (const name of this.#attempts.keys()) if (!files.has(name)) this.#attempts.delete(name);
    this.#admit();
  }

  /** The storage has exactly these files. */
  listed(names: Iterable<string>): void {
    this.#stored = new Set(names);
    for (const name of this.#stored) this.#attempts.delete(name);
    this.#admit();
  }

  /**
   * The device is full, so the plan stops sparing this much of what it has stored. It does not try
   * to fill that room again, or the user's next edit would fail too.
   */
  makeRoom(bytes: number): void {
    const held = [...this.#admitted].filter((name) => this.#stored.has(name));
    const heldBytes = held.reduce(
      (sum, name) => sum + roomOf(this.#wanted.get(name) as FileRef),
      0,
    );
    this.#roomBytes = Math.max(0, heldBytes - bytes);
    this.#admit();
  }

  /** Whether the cache must leave a file alone. */
  spares(name: string): boolean {
    return this.#admitted.has(name);
  }

  /** The downloads to start now. The caller must report the end of each. */
  start(nowMs: number): [name: string, file: FileRef][] {
    const started: [string, FileRef][] = [];
    const due = this.#startable().filter((name) => this.#dueAtMs(name) <= nowMs);
    // A file that keeps failing must not hold up those that were never tried.
    const countOf = (name: string): number => this.#attempts.get(name)?.count ?? 0;
    for (const name of due.sort((a, b) => countOf(a) - countOf(b))) {
      if (!this.#hasSlot(name)) continue;
      const file = this.#wanted.get(name) as FileRef;
      this.#running.set(name, file);
      started.push([name, file]);
    }
    return started;
  }

  /** When `start` has something to do, unless a download ends first. */
  get wakeAtMs(): number {
    return this.#startable().reduce((min, name) => Math.min(min, this.#dueAtMs(name)), Infinity);
  }

  ended(name: string, result: KeepResult, nowMs: number): void {
    this.#running.delete(name);
    const error = result.type === "missing" ? result.error : undefined;
    // A worker that is down is no reason to pause the files of other workers.
    const isError = error !== undefined && !needsOtherWorker(error);
    this.#errors = isError ? this.#errors + 1 : 0;
    this.#resumeAtMs = isError ? nowMs + pauseMs(Math.ceil(this.#errors / DOWNLOADS_MAX)) : 0;
    if (result.type === "ready") {
      this.#stored.add(name);
      this.#attempts.delete(name);
    } else if (this.#wanted.has(name) && !this.#stored.has(name)) {
      const count = (this.#attempts.get(name)?.count ?? 0) + 1;
      const dueAtMs = result.type === "missing" ? nowMs + pauseMs(count) : Infinity;
      this.#attempts.set(name, { count, last: result, dueAtMs });
      if (result.type !== "missing") this.#admit();
    }
  }

  /** Ends the pauses, as when the device is online again. */
  retry(): void {
    this.#resumeAtMs = 0;
    for (const [name, attempts] of this.#attempts)
      if (attempts.dueAtMs < Infinity) this.#attempts.set(name, { ...attempts, dueAtMs: 0 });
  }

  /** Also tries the files that have failed, or have found the device full. */
  retryAll(): void {
    this.#roomBytes = Infinity;
    this.#resumeAtMs = 0;
    this.#attempts.clear();
    this.#admit();
  }

  stateOf(name: string): KeepState {
    const last = this.#attempts.get(name)?.last;
    if (last?.type === "deleted") return "deleted";
    if (last?.type === "failed") return { reason: "failed", error: last.error };
    if (!this.#admitted.has(name))
      return {
        reason: "no-room",
        error: this.#roomBytes < this.#bytesMax ? DEVICE_FULL : OVER_LIMIT,
      };
    if (this.#stored.has(name)) return "stored";
    if (last?.type !== "missing") return { reason: "waiting", error: undefined };
    const { error } = last;
    return { reason: error === undefined ? "not-uploaded" : "waiting", error };
  }

  /** Spared files come first: a new one must not push out one that Bob relies on. */
  #admit(): void {
    const names = [...this.#wanted.keys()];
    const stored = names.filter((name) => this.#stored.has(name));
    const others = names.filter((name) => !this.#stored.has(name) && !this.#isGivenUp(name));
    const spared = stored.filter((name) => this.#admitted.has(name));
    let bytes = 0;
    this.#admitted = new Set();
    for (const name of new Set([...spared, ...stored, ...others])) {
      const room = roomOf(this.#wanted.get(name) as FileRef);
      if (bytes + room > Math.min(this.#bytesMax, this.#roomBytes)) continue;
      bytes += room;
      this.#admitted.add(name);
    }
  }

  #isGivenUp(name: string): boolean {
    return this.#attempts.get(name)?.dueAtMs === Infinity;
  }

  #startable(): string[] {
    return [...this.#admitted].filter(
      (name) => !this.#stored.has(name) && !this.#running.has(name) && this.#hasSlot(name),
    );
  }

  #hasSlot(name: string): boolean {
    if (this.#running.size >= DOWNLOADS_MAX) return false;
    const isLarge = ({ size }: FileRef): boolean => size > CHUNK_BYTES;
    return (
      !isLarge(this.#wanted.get(name) as FileRef) || ![...this.#running.values()].some(isLarge)
    );
  }

  #dueAtMs(name: string): number {
    return Math.max(this.#resumeAtMs, this.#attempts.get(name)?.dueAtMs ?? 0);
  }
}

function pauseMs(count: number): number {
  return Math.min(PAUSE_MS.first * 2 ** (count - 1), PAUSE_MS.max);
}
