/** The errors of `vc backup` and `vc restore`. */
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
  const { message, code, hint } = error as Error & { code?: string; hint?: string };
  if (typeof code !== "string") throw error;
  // deploy/vm/vclock-backup looks for this sentence.
  const known = code === "ENOSPC" || code === "VC_STORE_FULL" ? "The disk is full." : undefined;
  return new BackupError(`${what}: ${message}`, known ?? hint, { cause: error });
}
