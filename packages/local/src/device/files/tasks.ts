/** What to do next for the queue of files, and what each result means. @see SPEC.md D-16 */
import { isFinal } from "../failure.js";
import { type FileJob, type FileSweep, type Meta, timeOf, type UploadedFile } from "../meta.js";
import type { StateChanges, Failure } from "../state.js";
import { addAgain, freeUploads, jobOf, JOBS_MAX, listJobs, setJob } from "./jobs.js";
import { planSweep, startSweeps, sweepLeftMs, listSweeps } from "./sweeps.js";
import { dueChecks, endCheck, forgetUpload, rememberUpload } from "./uploaded.js";

/**
 * A `release` deletes the chunks of an upload that cannot continue, so that they take no quota. A
 * `check` finds out whether the servers have lost a file.
 */
export type FileTask =
  | { readonly type: "upload" | "delete" | "release"; readonly job: FileJob }
  | { readonly type: "check"; readonly job: UploadedFile }
  | SweepTask;

interface SweepTask {
  readonly type: "sweep";
  readonly job: FileSweep;
  /** The device's count. It differs from the job's if the servers were restored since. */
  readonly resets: number;
}

export type TaskResult =
  | { readonly type: "done" }
  /** It must wait or start over, the app has replaced it, or the tab has lost its turn. */
  | { readonly type: "interrupted" }
  /** An upload or a check has found that another device has deleted its file. */
  | { readonly type: "deleted" }
  /** A check has found that only this device has the file. */
  | { readonly type: "lost" }
  /** A sweep has found that a restore has undone its delete. */
  | { readonly type: "restored" }
  | { readonly type: "error"; readonly failure: Failure };

/**
 * The tasks that may run now. Those that make room come first. Of the uploads that have exceeded
 * the quota, the smallest comes first.
 */
export function listTasks(
  delta: StateChanges,
  wallMs: number,
  isOutboxAtQuota: boolean,
): FileTask[] {
  const pending = listJobs(delta);
  const free = freeUploads(delta);
  const tasks: FileTask[] = [];
  const uploads: FileJob[] = [];
  for (const [at, job] of delta.meta.files.entries()) {
    const isFailed = pending[at]?.isFailed === true;
    // The outbox may be waiting for the room of an upload that waits for the outbox.
    const isStuck = isFailed || (isOutboxAtQuota && !free.has(job));
    if (job.type === "delete") {
      if (!isFailed) tasks.push({ type: "delete", job });
    } else if (
      job.needsRelease ||
      mayHaveChunksAgain(delta.meta, job) ||
      (isStuck && (job.sent ?? 0) > 0)
    ) {
      tasks.push({ type: "release", job });
    } else if (free.has(job)) uploads.push(job);
  }
  const rank = (job: FileJob): number => (isAtQuota(job) ? job.file.size : -1);
  for (const job of uploads.sort((a, b) => rank(a) - rank(b))) tasks.push({ type: "upload", job });
  for (const job of listChecks(delta.meta)) tasks.push({ type: "check", job });
  const { resets } = delta.meta;
  for (const job of listSweeps(delta.meta))
    if (sweepLeftMs(delta.meta, job, wallMs) === 0) tasks.push({ type: "sweep", job, resets });
  return tasks;
}

/** The checks that may run now. Each may add a job. */
export function listChecks(meta: Meta): UploadedFile[] {
  return meta.files.length < JOBS_MAX ? dueChecks(meta) : [];
}

/**
 * A restore can bring back released chunks. It need not cause a reset, but the servers have new
 * boot ids after it.
 */
function mayHaveChunksAgain({ runs }: Meta, { sent, releasedIn }: FileJob): boolean {
  return sent === 0 && releasedIn !== undefined && releasedIn !== (runs.at(-1) ?? "");
}

export function isAtQuota({ error }: FileJob): boolean {
  return error?.detail === "quota";
}

/** Whether another attempt would fail too. `VC_INVALID_VALUE` means that the content is damaged. */
export function endsTask(failure: Failure): boolean {
  const { code, detail } = failure;
  return detail === "no-permission" || code === "VC_INVALID_VALUE" || isFinal(failure);
}

/** Stores how much of an upload the servers have. @returns whether it may send its next request */
export function progressed(
  delta: StateChanges,
  { file }: FileJob,
  sent: number,
  resets: number,
): boolean {
  const job = jobOf(delta.meta, file);
  if (job?.type !== "upload") return false;
  const mayContinue = delta.meta.resets === resets && freeUploads(delta).has(job);
  setJob(delta, file, { sent, resets, error: sent > (job.sent ?? 0) ? undefined : job.error });
  return mayContinue;
}

/** Must be stored before any chunk is deleted. @returns whether the release may go on */
export function releasing(delta: StateChanges, { file }: FileJob): boolean {
  if (jobOf(delta.meta, file)?.type !== "upload") return false;
  setJob(delta, file, { sent: 0, needsRelease: true, releasedIn: delta.meta.runs.at(-1) ?? "" });
  return true;
}

export function finish(
  delta: StateChanges,
  task: FileTask,
  result: TaskResult,
  wallMs: number,
): void {
  if (result.type === "interrupted") return;
  const isOver = result.type !== "error" || endsTask(result.failure);
  if (task.type === "sweep") return swept(delta, task, result, wallMs);
  if (task.type === "check") return checked(delta, task.job, result, wallMs);
  const { file, type } = task.job;
  // The app may have replaced the job.
  const job = jobOf(delta.meta, file);
  if (job?.type !== type) return;
  if (task.type === "release") {
    // After a final error, another release would fail too.
    const releasedIn = result.type === "error" ? undefined : job.releasedIn;
    if (isOver) setJob(delta, file, { sent: 0, needsRelease: undefined, releasedIn });
  } else if (result.type === "error") {
    const needsRelease = result.failure.detail === "quota" || undefined;
    setJob(delta, file, { error: result.failure, isFailed: isOver, needsRelease });
  } else if (result.type === "deleted") {
    // The other device may have missed the last chunks.
    setJob(delta, file, { type: "delete", sent: 0, error: undefined });
    forgetUpload(delta, file);
  } else {
    setJob(delta, file, undefined);
    if (type === "delete") startSweeps(delta, job, 1, wallMs);
    else rememberUpload(delta, job);
  }
}

function swept(delta: StateChanges, task: SweepTask, result: TaskResult, wallMs: number): void {
  const { job, resets } = task;
  if (result.type === "restored" || (result.type === "error" && endsTask(result.failure)))
    return planSweep(delta, { ...job, round: Infinity });
  // It stays due, behind the others.
  if (result.type === "error") return planSweep(delta, job);
  // The round after a reset is an extra one.
  const round = job.resets === resets ? job.round + 1 : job.round;
  planSweep(delta, { ...job, round, atMs: wallMs, resets });
}

function checked(delta: StateChanges, job: UploadedFile, result: TaskResult, wallMs: number): void {
  if (result.type === "error" && !endsTask(result.failure)) return;
  if (!endCheck(delta, job)) return;
  if (result.type === "deleted") forgetUpload(delta, job.file);
  if (result.type === "lost") addAgain(delta, job, timeOf(delta.meta, wallMs));
}
