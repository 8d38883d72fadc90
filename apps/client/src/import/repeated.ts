import { setTimeout as sleep } from "node:timers/promises";

import { ExitCode } from "../cli/errors.js";
import { isSdkError, toCliError } from "../cli/failure.js";

const ATTEMPTS_MAX = 5;
const PAUSE_MS = 500;

/** Errors of a single key: the others can be written. */
const REJECTED: ReadonlySet<string> = new Set([
  "VC_INVALID_KEY",
  "VC_INVALID_VALUE",
  "VC_TOO_LARGE",
  "VC_TOO_MANY_SIBLINGS",
]);

/** Repeats work that fails because servers are unavailable. */
export async function repeated<T>(work: (isRepeated: boolean) => Promise<T>): Promise<T> {
  for (let attempt = 1; ; attempt += 1) {
    try {
      return await work(attempt > 1);
    } catch (error) {
      const isTemporary = toCliError(error).exitCode === ExitCode.unavailable;
      if (!isTemporary || attempt === ATTEMPTS_MAX) throw error;
      await sleep(PAUSE_MS * attempt);
    }
  }
}

/** Why a single key cannot be written. `undefined`: the error concerns others, too. */
export function rejectionOf(error: unknown): string | undefined {
  return isSdkError(error) && REJECTED.has(error.code) ? error.message : undefined;
}
