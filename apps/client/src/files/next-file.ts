/**
 * Replaces a file atomically: the next content is written to `NAME.lock` beside it, and then takes
 * its place. While that file exists, other commands wait. The file keeps its mode and owner, and a
 * symbolic link stays one.
 */
import {
  closeSync,
  existsSync,
  fchmodSync,
  fchownSync,
  fsyncSync,
  openSync,
  readlinkSync,
  realpathSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import { dirname, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";

import { isInUse, renameWhenFreeSync } from "@vclock/server/internal/rename";
import { statAny } from "@vclock/toolkit/stat";
import { shellWord } from "@vclock/toolkit/text";

import { CliError, ConfigError, FileError } from "../cli/errors.js";

const WAIT_MS = 5_000;
const RETRY_MS = 20;
const OWNER_ONLY = 0o600;

export class NextFile {
  readonly #path: string;
  readonly #temporary: string;
  #file: number | undefined;

  private constructor(path: string, temporary: string, file: number) {
    this.#path = path;
    this.#temporary = temporary;
    this.#file = file;
  }

  /**
   * Waits until no other command is changing the file. Then call `write` and `replace`, or
   * `discard`, soon.
   *
   * @throws ConfigError if its folder cannot be written, or if another command does not finish
   */
  static async open(path: string, waitMs = WAIT_MS): Promise<NextFile> {
    const target = followLinks(path);
    const temporary = `${target}.lock`;
    const overdueAt = performance.now() + waitMs;
    for (;;) {
      try {
        return new NextFile(target, temporary, openSync(temporary, "wx", OWNER_ONLY));
      } catch (error) {
        if (codeOf(error) !== "EEXIST") throw cannotWrite(path, error);
      }
      if (performance.now() > overdueAt) {
        throw new ConfigError(
          `${path}: another command is changing this file, or was killed while it did.`,
          `If no other vc is running, remove its lock:  rm ${shellWord(temporary)}`,
        );
      }
      await sleep(RETRY_MS);
    }
  }

  /**
   * Stores the next content, which takes its place with `replace`.
   *
   * @param mode of a file that does not exist yet
   * @throws ConfigError
   */
  write(content: string | Uint8Array, mode: number = OWNER_ONLY): void {
    const file = this.#open();
    try {
      const present = statSync(this.#path, { throwIfNoEntry: false });
      const own = statSync(this.#temporary);
      writeFileSync(file, content);
      if (present !== undefined && (present.uid !== own.uid || present.gid !== own.gid)) {
        fchownSync(file, present.uid, present.gid);
      }
      fchmodSync(file, present === undefined ? mode : present.mode & 0o777);
      fsyncSync(file);
    } catch (error) {
      throw cannotWrite(this.#path, error);
    }
  }

  /** @throws ConfigError; the file is then as it was */
  replace(): void {
    const file = this.#open();
    try {
      renameWhenFreeSync(this.#temporary, this.#path);
    } catch (error) {
      throw cannotWrite(this.#path, error);
    }
    closeSync(file);
    this.#file = undefined;
  }

  /** Leaves the file as it is. Does nothing after `replace`. */
  discard(): void {
    if (this.#file === undefined) return;
    closeSync(this.#file);
    this.#file = undefined;
    rmSync(this.#temporary, { force: true });
  }

  #open(): number {
    if (this.#file === undefined) throw new Error("The file was replaced or discarded.");
    return this.#file;
  }
}

/** Replaces the files together: one directly after the other, when all are written. */
export async function replaceFiles(
  files: readonly (readonly [path: string, content: string | Uint8Array, mode?: number])[],
): Promise<void> {
  const opened: NextFile[] = [];
  try {
    for (const [path, content, mode] of files) {
      const next = await NextFile.open(path);
      opened.push(next);
      next.write(content, mode);
    }
    for (const next of opened) next.replace();
  } finally {
    for (const next of opened) next.discard();
  }
}

/**
 * Saves bytes in a file. If that fails, the file is as it was before. Devices and pipes are written
 * directly.
 *
 * @throws FileError
 */
export async function saveBytes(path: string, bytes: Uint8Array): Promise<void> {
  try {
    if (existsSync(path) && !statAny(path).isFile()) writeFileSync(path, bytes);
    else await replaceFiles([[path, bytes, 0o666 & ~process.umask()]]);
  } catch (cause) {
    const { message, path: named } = cause as NodeJS.ErrnoException;
    const reason =
      cause instanceof CliError || named === path ? message : `Cannot write ${path}: ${message}`;
    throw new FileError(reason, undefined, { cause });
  }
}

/** The file that a path leads to, which need not exist. */
function followLinks(path: string): string {
  try {
    return realpathSync(path);
  } catch (error) {
    if (codeOf(error) !== "ENOENT") throw cannotWrite(path, error);
  }
  let next: string;
  try {
    next = readlinkSync(path);
  } catch {
    return resolve(path);
  }
  return followLinks(resolve(dirname(path), next));
}

/** By the code of the error: why, and what to do. */
const REASONS: Readonly<Record<string, readonly [string, string]>> = {
  ENOENT: ["its folder does not exist", "Create the folder, or name another one."],
  ENOTDIR: ["its folder is a file", "Name another folder."],
  EACCES: ["you may not write to its folder", "Run the command as a user who may."],
  EPERM: ["you cannot keep its owner", "Run the command as the owner of the file."],
  EROFS: ["the disk is read-only", "Change the original, and copy it here."],
};
const IN_USE = [
  "it is read-only, or another program has it open",
  "Close it there, and try again.",
];

function cannotWrite(path: string, error: unknown): ConfigError {
  const message = error instanceof Error ? error.message : String(error);
  const known = isInUse(error) ? IN_USE : REASONS[codeOf(error)];
  const [reason, hint] = known ?? [message, "The file is as it was."];
  return new ConfigError(`${path} cannot be written: ${reason}.`, hint, { cause: error });
}

function codeOf(error: unknown): string {
  return String((error as NodeJS.ErrnoException).code);
}
