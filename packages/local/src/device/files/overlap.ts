/**
 * Which tasks of the queue of files may run at the same time. Only uploads do: a small file spends
 * most of its time waiting for replies.
 *
 * @see SPEC.md D-16
 */
import { type FileTask, isAtQuota } from "./tasks.js";

/** How many uploads run at a time. Only one of them may have several chunks. */
const UPLOADS_MAX = 32;
/** A larger file fills the link by itself. One at a time is in memory. */
export const SMALL_BYTES: number = 256 * 1024;

/**
 * @param due in the order of `listTasks`
 * @param mayOverlap `false` after a failure, so that one task finds out whether the cause is gone
 * @returns the tasks to start beside the running ones
 */
export function tasksToStart(
  due: readonly FileTask[],
  running: readonly FileTask[],
  mayOverlap: boolean,
): FileTask[] {
  const all = [...running];
  for (const task of due) {
    if (all.length > 0) {
      // Later uploads do not pass a task that waits to run alone.
      if (!mayOverlap || all.length >= UPLOADS_MAX || runsAlone(task) || all.some(runsAlone)) break;
      if (all.some((other) => conflicts(task, other))) continue;
    }
    all.push(task);
  }
  return all.slice(running.length);
}

/** Uploads above the quota would take each other's room. */
function runsAlone(task: FileTask): boolean {
  return task.type !== "upload" || isAtQuota(task.job);
}

function conflicts({ job: one }: FileTask, { job: other }: FileTask): boolean {
  return one.file.key === other.file.key || Math.min(one.file.size, other.file.size) > SMALL_BYTES;
}
