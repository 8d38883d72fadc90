/** What to do next for the queue of files, and what each result means. @see SPEC.md D-16 */
import { isFinal } from "../failure.js";
import type { FileJob, FileSweep } from "../meta.js";
import type { Draft, Failure } from "../state.js";
import { freeUploads, jobOf, pendingOf, setJob } from "./jobs.js";
import { planSweep, sweepLeftMs, sweepsOf } from "./sweeps.js";

/** A `release` deletes the chunks of an upload that cannot continue, so that they take no quota. */
export type FileTask =
  | { readonly type: "upload" | "delete" | "release"; readonly job: FileJob }
  | { readonly type: "sweep"; readonly job: FileSweep };

export type TaskResult =
  | { readonly type: "done" }
  /** It must wait or start over, the app has replaced it, or the tab has lost its turn. */
  | { readonly type: "interrupted" }
  /** An upload has found that another device has deleted its file. */
  | { readonly type: "deleted" }
  | { readonly type: "error"; readonly failure: Failure };

/**
 * The tasks that may run now. Those that make room come first. Of the uploads that have exceeded
 * the quota, the smallest comes first.
 */
export function tasksOf(draft: Draft, wallMs: number, isOutboxAtQuota: boolean): FileTask[] {
  const pending = pendingOf(draft);
  const free = freeUploads(draft);
  const tasks: FileTask[] = [];
  const uploads: FileJob[] = [];
  for (const [at, job] of draft.meta.files.entries()) {
    const isFailed = pending[at]?.isFailed === true;
    // The outbox may be waiting for the room of an upload that waits for the outbox.
    const isStuck = isFailed || (isOutboxAtQuota && !free.has(job));
    if (job.type === "delete") {
      if (!isFailed) tasks.push({ type: "delete", job });
    } else if (job.needsRelease === true || (isStuck && (job.sent ?? 0) > 0)) {
      tasks.push({ type: "release", job });
    } else if (free.has(job)) uploads.push(job);
  }
  const rank = (job: FileJob): number => (isAtQuota(job) ? job.file.size : -1);
  for (const job of uploads.sort((a, b) => rank(a) - rank(b))) tasks.push({ type: "upload", job });
  for (const job of sweepsOf(draft.meta))
    if (sweepLeftMs(job, wallMs) === 0) tasks.push({ type: "sweep", job });
  return tasks;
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
export function progressed(draft: Draft, { file }: FileJob, sent: number, resets: number): boolean {
  const job = jobOf(draft.meta, file);
  if (job?.type !== "upload") return false;
  const mayContinue = draft.meta.resets === resets && freeUploads(draft).has(job);
  setJob(draft, file, { sent, resets, error: sent > (job.sent ?? 0) ? undefined : job.error });
  return mayContinue;
}

/** Must be stored before any chunk is deleted. @returns whether the release may go on */
export function releasing(draft: Draft, { file }: FileJob): boolean {
  if (jobOf(draft.meta, file)?.type !== "upload") return false;
  setJob(draft, file, { sent: 0, needsRelease: true });
  return true;
}

export function finish(draft: Draft, task: FileTask, result: TaskResult, wallMs: number): void {
  if (result.type === "interrupted") return;
  const isOver = result.type !== "error" || endsTask(result.failure);
  if (task.type === "sweep") return swept(draft, task.job, result, wallMs);
  const { file, type } = task.job;
  // The app may have replaced the job.
  if (jobOf(draft.meta, file)?.type !== type) return;
  if (task.type === "release") {
    if (isOver) setJob(draft, file, { sent: 0, needsRelease: undefined });
  } else if (result.type === "error") {
    const needsRelease = result.failure.detail === "quota" || undefined;
    setJob(draft, file, { error: result.failure, isFailed: isOver, needsRelease });
  } else if (result.type === "deleted") {
    // The other device may have missed the last chunks.
    setJob(draft, file, { type: "delete", sent: 0, error: undefined });
  } else {
    setJob(draft, file, undefined);
    if (type === "delete") planSweep(draft, task.job, 1, wallMs);
  }
}

function swept(draft: Draft, sweep: FileSweep, result: TaskResult, wallMs: number): void {
  if (sweep.resets !== draft.meta.resets) return;
  if (result.type !== "error") planSweep(draft, sweep, sweep.round + 1, wallMs);
  else if (endsTask(result.failure)) planSweep(draft, sweep, Infinity, wallMs);
  // It stays due, behind the others.
  else planSweep(draft, sweep, sweep.round, sweep.atMs);
}
