/** The errors of `vc backup` and `vc restore`. */
import { constants } from "node:os";

import { CliError, ExitCode } from "../cli/errors.js";

/**
 * A backup could not be made or restored. Nothing that was there has changed, unless the message
 * says so.
 */
export class BackupError extends CliError {
  readonly code = "VC_BACKUP";
  readonly exitCode: ExitCode = ExitCode.unexpected;
}

/** Turns errors of the server's package and of the file system into one that `vc` reports. */
export function toBackupError(error: unknown, what: string): CliError {
  if (error instanceof CliError) return error;
  const { message, code, hint } = error as NodeJS.ErrnoException & { hint?: string };
  if (typeof code !== "string") throw error;
  return new BackupError(`${what}: ${message}`, diskFullHint(error) ?? hint, { cause: error });
}

/** `undefined` unless the error is that of a full disk. */
export function diskFullHint(error: unknown): string | undefined {
  const { code, errno } = error as NodeJS.ErrnoException;
  // Node has no name for EDQUOT, and gives only its negated number.
  const isFull = code === "ENOSPC" || code === "VC_STORE_FULL" || errno === -constants.errno.EDQUOT;
  // deploy/vm/vclock-backup looks for this sentence.
  return isFull ? "The disk is full." : undefined;
}
