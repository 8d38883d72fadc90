/**
 * Ensures that only one process at a time has a directory open as a store.
 *
 * The kernel releases LMDB's own locks as soon as the process closes any descriptor of `lock.mdb`,
 * as copying the directory does. This lock is on the directory, belongs to one descriptor, and is
 * released when the process ends.
 *
 * Windows cannot lock a directory. There, it counts as held while any process has `lock.mdb` open.
 * If two processes start at the same moment, LMDB's own locks decide.
 */
import {
  closeSync,
  constants,
  existsSync,
  openSync,
  readFileSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { join } from "node:path";

import { tryLock } from "./native.js";

/**
 * The file with the id of the process that has the store open. It only serves the error message: it
 * is not the lock.
 */
export const HOLDER_FILE = "vclock-store.pid";

/** LMDB's own locks. It has this file open as long as the store. */
export const LOCK_FILE = "lock.mdb";

/** libuv's `UV_FS_O_EXLOCK`, which Node passes on but does not export. */
const UNSHARED_ON_WINDOWS = 0x1000_0000;

export class Hold {
  readonly #path: string;
  #descriptor: number | undefined;
  #isSigned = false;

  private constructor(directory: string, descriptor: number | undefined) {
    this.#path = join(directory, HOLDER_FILE);
    this.#descriptor = descriptor;
  }

  /** @returns `undefined` when the directory is held already, by whatever process */
  static take(directory: string): Hold | undefined {
    if (process.platform === "win32")
      return isOpenOnWindows(join(directory, LOCK_FILE))
        ? undefined
        : new Hold(directory, undefined);
    const descriptor = openSync(directory, "r");
    if (tryLock(descriptor)) return new Hold(directory, descriptor);
    closeSync(descriptor);
    return undefined;
  }

  /** The id of the process that holds the directory, according to the pid file. */
  static holderOf(directory: string): number | undefined {
    try {
      return Number.parseInt(readFileSync(join(directory, HOLDER_FILE), "utf8"), 10) || undefined;
    } catch {
      return undefined;
    }
  }

  /** Writes the pid file. A failure, such as a full disk, is ignored. */
  sign(): void {
    this.#isSigned = true;
    try {
      writeFileSync(this.#path, `${process.pid}\n`, { mode: 0o600 });
    } catch {}
  }

  release(): void {
    // Only asking whether a store is open changes nothing: it may be a backup.
    if (this.#isSigned) rmSync(this.#path, { force: true });
    this.#isSigned = false;
    if (this.#descriptor !== undefined) closeSync(this.#descriptor);
    this.#descriptor = undefined;
  }
}

function isOpenOnWindows(path: string): boolean {
  try {
    closeSync(openSync(path, constants.O_RDONLY | UNSHARED_ON_WINDOWS));
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EBUSY";
  }
}

/** Whether a process has the store in a directory open. */
export function isStoreOpen(directory: string): boolean {
  if (!existsSync(directory)) return false;
  const hold = Hold.take(directory);
  hold?.release();
  return hold === undefined;
}
