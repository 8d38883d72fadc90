/**
 * Renames files and directories, and on Windows waits for other programs to let go of them.
 *
 * Windows refuses to replace a file that any process has open, and to rename a directory with an
 * open file in it. Virus scanners open each new file for a moment, and so does a server that
 * reloads its access file.
 *
 * This module is an entry point of its own, so that importing it does not load LMDB.
 */
import { renameSync } from "node:fs";
import { rename } from "node:fs/promises";
import { setTimeout as delay } from "node:timers/promises";

const RETRY_MS = 50;
const RETRIES_MAX = 60;

/** Whether a rename may have failed because another program has a file open. */
export function isInUse(error: unknown): boolean {
  const { code = "", syscall } = error as NodeJS.ErrnoException;
  const isRefused = syscall === "rename" && ["EPERM", "EACCES", "EBUSY"].includes(code);
  return isRefused && process.platform === "win32";
}

/** Like Node's `rename`. On Windows, it tries for three seconds. */
export async function renameWhenFree(source: string, target: string): Promise<void> {
  for (let retries = 0; ; retries++) {
    try {
      return await rename(source, target);
    } catch (error) {
      if (!isInUse(error) || retries === RETRIES_MAX) throw error;
    }
    await delay(RETRY_MS);
  }
}

/** Like {@link renameWhenFree}, but blocks the thread while it waits. */
export function renameWhenFreeSync(source: string, target: string): void {
  for (let retries = 0; ; retries++) {
    try {
      return renameSync(source, target);
    } catch (error) {
      if (!isInUse(error) || retries === RETRIES_MAX) throw error;
    }
    Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, RETRY_MS);
  }
}
