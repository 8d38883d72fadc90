/** The requests of each task in the queue of files. @see SPEC.md D-16 */
import {
  type Attempt,
  type Failure,
  FailureError,
  failureOf,
  type FileJob,
  type FileTask,
  type Foundation,
  type TaskResult,
} from "../foundation/index.js";
import type { FileRef } from "./api.js";
import type { FileCache } from "./file-cache.js";
import { CHUNK_BYTES } from "./layout.js";
import { chunkOf, DAMAGED, RemoteFile } from "./remote.js";
import { writeChunks } from "./write-chunks.js";

const EVICTED: Failure = { code: DAMAGED.code, message: "This device has lost the file's content" };

export class Sender {
  readonly #foundation: Foundation;
  readonly #cache: FileCache;

  constructor(foundation: Foundation, cache: FileCache) {
    this.#foundation = foundation;
    this.#cache = cache;
  }

  async perform(task: FileTask, attempt: Attempt): Promise<TaskResult> {
    const { file, owner } = task.job;
    const remote = new RemoteFile(this.#foundation, file, { owner });
    if (task.type === "upload") return this.#upload(task.job, remote, attempt);
    if (task.type === "release") return release(task.job, remote, attempt);
    if (task.type === "check") return this.#check(file, remote);
    if (task.type === "sweep") {
      const { resets, round, deletedAtMs = Infinity } = task.job;
      const isReset = resets !== task.resets;
      // A restore or `vc recover` may have undone the delete. Without a reset, this server may
      // also just lack it, so the later rounds look again.
      if ((isReset || round > 0) && (await remote.isRestored(deletedAtMs)))
        return { type: isReset ? "restored" : "done" };
    }
    await remote.delete();
    return { type: "done" };
  }

  async #check(file: FileRef, remote: RemoteFile): Promise<TaskResult> {
    const index = await remote.index();
    if (index === "deleted") return { type: "deleted" };
    const isLost = index === "absent" && (await this.#cache.read(file)) !== undefined;
    return { type: isLost ? "lost" : "done" };
  }

  async #upload(job: FileJob, remote: RemoteFile, attempt: Attempt): Promise<TaskResult> {
    const { file } = job;
    // A first attempt checks the content while it connects. Later ones are likely to be offline.
    const early = job.error === undefined ? this.#cache.read(file).catch(() => {}) : undefined;
    const reading = remote.index();
    await Promise.allSettled([reading, early]);
    const index = await reading;
    if (index === "deleted") return { type: "deleted" };
    if (index !== "absent" && (await remote.firstMissing(index)) === undefined)
      return { type: "done" };
    const blob = (await early) ?? (await this.#cache.read(file));
    if (blob === undefined) throw new FailureError(EVICTED);

    const isAbsent = index === "absent";
    const isShort = isAbsent && !job.sent && file.size > 0 && file.size <= CHUNK_BYTES;
    const writing = isShort
      ? writeShort(job, remote, attempt, blob)
      : writeLong(job, remote, attempt, blob, isAbsent);
    const isWritten = await writing.catch(async (error: unknown) => {
      // Each repeat of a write adds a sibling to the index. The next attempt finds it.
      const isFull = isAbsent && failureOf(error).code === "VC_TOO_MANY_SIBLINGS";
      if (isFull && (await remote.index()) !== "absent") return false;
      throw error;
    });
    if (!isWritten) return { type: "interrupted" };
    return { type: (await remote.index()) === "deleted" ? "deleted" : "done" };
  }
}

/** @returns whether the file is complete */
async function writeShort(
  job: FileJob,
  remote: RemoteFile,
  attempt: Attempt,
  blob: Blob,
): Promise<boolean> {
  const value = await chunkOf(blob, 0);
  if (!(await attempt.progressed(job, 0))) return false;
  await remote.writeWhole(value, job.resentAtMs);
  return true;
}

/** @returns whether the file is complete */
async function writeLong(
  job: FileJob,
  remote: RemoteFile,
  attempt: Attempt,
  blob: Blob,
  needsIndex: boolean,
): Promise<boolean> {
  const earlierBytes = job.resets === attempt.resets ? (job.sent ?? 0) : 0;
  const progressed = (sentBytes: number): Promise<boolean> => attempt.progressed(job, sentBytes);
  const fingerprints = await writeChunks(remote, blob, earlierBytes, progressed);
  if (fingerprints === undefined) return false;

  // The session covers only the chunks of this attempt. A restore may have lost earlier ones.
  const earlier = fingerprints.slice(0, Math.ceil(earlierBytes / CHUNK_BYTES));
  const missing = await remote.firstMissing(earlier);
  if (missing !== undefined) await progressed(missing * CHUNK_BYTES);
  else if (needsIndex) await remote.writeIndex(fingerprints, job.resentAtMs);
  return missing === undefined;
}

/**
 * The read comes before the step, which shows that this tab still has its turn. So the delete
 * cannot remove the chunks of a later attempt, however late it arrives.
 */
async function release(job: FileJob, remote: RemoteFile, attempt: Attempt): Promise<TaskResult> {
  const isComplete = Array.isArray(await remote.index());
  if (!(await attempt.releasing(job))) return { type: "interrupted" };
  if (!isComplete) await remote.deleteSeenChunks();
  return { type: "done" };
}
