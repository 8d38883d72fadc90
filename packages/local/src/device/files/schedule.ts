/**
 * When one tab tries a task again. A failure pauses only the tasks that would fail for the same
 * reason. The channel has already repeated the request, and has its own backoff for connections.
 *
 * @see SPEC.md D-16
 */
import { needsOtherWorker } from "../failure.js";
import type { FileJob } from "../meta.js";
import type { Failure } from "../state.js";
import { SMALL_BYTES } from "./overlap.js";
import { endsTask, type FileTask, isAtQuota, type TaskResult } from "./tasks.js";

const PAUSE_MS_FIRST = 100;
const PAUSE_MS_MAX = 30_000;
/** An attempt above the quota wastes its chunks, so the pause is this much longer for each. */
const QUOTA_FACTOR = 10;
/** That pause is also this much longer than the attempt, or tabs would keep a slow link busy. */
const QUOTA_IDLE_FACTOR = 10;
/** The time of an attempt can include a suspend. */
const QUOTA_IDLE_MS_MAX = 3_600_000;
/** An attempt without its worker lasts a whole timeout, so other files need time in between. */
const WORKER_PAUSE_MS_MIN = 10_000;
/** No user waits for a sweep. */
const SWEEP_FACTOR = 100;

/** What an attempt has cost. */
export interface Effort {
  /** How many it has written. */
  readonly chunks: number;
  readonly tookMs: number;
}

type Reason = "servers" | "user" | "worker" | "quota" | "sweep";

export class Schedule {
  /** Whether the last task has failed, and none has made progress since. */
  isFailing = false;
  readonly #random: () => number;
  readonly #pauses = new Map<Reason, { readonly failures: number; readonly untilMs: number }>();
  /** The keys of the files whose user was not signed in. */
  readonly #withoutUser = new Set<string>();
  /** The keys of the files whose worker did not answer. */
  readonly #withoutWorker = new Set<string>();
  /** The size of the smallest file that has not fitted the quota during this pause. */
  #refusedBytes = Infinity;

  constructor(random: () => number) {
    this.#random = random;
  }

  dueAtMs(task: FileTask): number {
    const { key, size } = task.job.file;
    const reasons: Reason[] = ["servers"];
    if (this.#withoutUser.has(key)) reasons.push("user");
    if (this.#withoutWorker.has(key)) reasons.push("worker");
    if (task.type === "sweep") reasons.push("sweep");
    if (task.type === "upload" && isAtQuota(task.job) && size >= this.#refusedBytes)
      reasons.push("quota");
    return Math.max(...reasons.map((reason) => this.#pauses.get(reason)?.untilMs ?? -Infinity));
  }

  /** The network may be back, or the user may have signed in. */
  retry(): void {
    this.#pauses.delete("servers");
    this.#pauses.delete("user");
    this.#pauses.delete("worker");
  }

  /** The user may have more room. */
  retryQuota(): void {
    this.#pauses.delete("quota");
  }

  ended(task: FileTask, result: TaskResult, effort: Effort, nowMs: number): void {
    this.isFailing = result.type === "error";
    this.#withoutWorker.delete(task.job.file.key);
    if (effort.chunks > 0 || result.type === "done") this.#pauses.delete("servers");
    if (result.type === "error") return this.#failed(task, result.failure, effort, nowMs);
    if (task.type === "sweep") this.#pauses.delete("sweep");
    // The release after an attempt above the quota frees only what that attempt took.
    const isAfterAttempt = (job: FileJob): boolean => isAtQuota(job) && job.needsRelease === true;
    if (task.type === "delete" || (task.type === "release" && !isAfterAttempt(task.job)))
      this.retryQuota();
  }

  /** Pauses all tasks. */
  pause(nowMs: number): void {
    this.#pause("servers", 1, nowMs);
  }

  #failed({ type, job }: FileTask, failure: Failure, effort: Effort, nowMs: number): void {
    const { detail } = failure;
    if (endsTask(failure)) return;
    if (type === "sweep") {
      this.#pause("sweep", SWEEP_FACTOR, nowMs);
    } else if (detail === "other-user" || detail === "not-signed-in") {
      if (this.#pause("user", 1, nowMs)) this.#withoutUser.clear();
      this.#withoutUser.add(job.file.key);
    } else if (needsOtherWorker(failure)) {
      this.#pause("worker", 1, nowMs, WORKER_PAUSE_MS_MIN);
      this.#withoutWorker.add(job.file.key);
    } else if (detail === "quota" && type === "upload") {
      // The chunks of a larger upload may have taken its room. Its next attempt runs alone.
      if (job.file.size <= SMALL_BYTES && !isAtQuota(job)) return;
      const factor = QUOTA_FACTOR * (effort.chunks + 1);
      const pauseMsMin = Math.min(QUOTA_IDLE_FACTOR * effort.tookMs, QUOTA_IDLE_MS_MAX);
      if (this.#pause("quota", factor, nowMs, pauseMsMin)) this.#refusedBytes = Infinity;
      this.#refusedBytes = Math.min(this.#refusedBytes, job.file.size);
    } else this.pause(nowMs);
  }

  /** @returns `false` if such a pause is running already */
  #pause(reason: Reason, factor: number, nowMs: number, pauseMsMin: number = 0): boolean {
    const { failures = 0, untilMs = -Infinity } = this.#pauses.get(reason) ?? {};
    if (untilMs > nowMs) return false;
    const backoffMs = factor * Math.min(PAUSE_MS_FIRST * 2 ** failures, PAUSE_MS_MAX);
    const pauseMs = Math.max(backoffMs, pauseMsMin);
    const jitter = 0.5 + this.#random() / 2;
    this.#pauses.set(reason, { failures: failures + 1, untilMs: nowMs + jitter * pauseMs });
    return true;
  }
}
