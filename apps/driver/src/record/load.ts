/** Starts the command that is recorded. */
import { type ChildProcess, spawn } from "node:child_process";
import { accessSync, constants } from "node:fs";
import { constants as osConstants } from "node:os";
import { delimiter, join } from "node:path";
import { statAny } from "@vclock/toolkit/stat";
import { shellWord } from "@vclock/toolkit/text";
import { Reaper } from "../cluster/reaper.js";
import { UsageError } from "../errors.js";

/** The command is killed when it takes longer to end after SIGTERM. */
const END_MS = 10_000;

export interface LoadOptions {
  /** Added to the environment of this process. */
  readonly environment: Readonly<Record<string, string>>;
  /** Sends its output to standard error. */
  readonly usesStderr: boolean;
  /** Ends it with SIGTERM. */
  readonly signal: AbortSignal;
}

/**
 * Runs the command that is recorded. When this process ends, the command ends, too.
 *
 * @returns its exit code; 128 plus the signal's number when a signal ended it
 * @throws UsageError when it cannot be started
 */
export async function runLoad(
  [command = "", ...args]: readonly string[],
  { environment, usesStderr, signal }: LoadOptions,
): Promise<number> {
  const reaper = new Reaper();
  const child = spawn(command, args, {
    stdio: ["inherit", usesStderr ? 2 : "inherit", "inherit"],
    env: { ...process.env, ...environment },
  });
  if (child.pid !== undefined) reaper.watch(child.pid);
  let timer: NodeJS.Timeout | undefined;
  const interrupted = (): void => {
    child.kill("SIGTERM");
    timer = setTimeout(() => child.kill("SIGKILL"), END_MS);
  };
  if (signal.aborted) interrupted();
  signal.addEventListener("abort", interrupted, { once: true });
  try {
    return await ended(child, command);
  } finally {
    if (child.pid !== undefined) reaper.forget(child.pid);
    signal.removeEventListener("abort", interrupted);
    clearTimeout(timer);
    await reaper.close();
  }
}

function ended(child: ChildProcess, command: string): Promise<number> {
  return new Promise((resolve, reject) => {
    child.once("error", (error) => {
      reject(new UsageError(`cannot start ${command}: ${error.message}`, { cause: error }));
    });
    child.once("exit", (code, signal) => {
      resolve(code ?? 128 + (signal === null ? 0 : osConstants.signals[signal]));
    });
  });
}

/**
 * Checks a command before anything is waited for.
 *
 * @param path the value of `PATH`
 * @throws UsageError when there is no such program
 */
export function checkStartable(command: string, path: string | undefined): void {
  if (command.includes("/")) {
    const why = whyNot(command);
    if (why !== undefined) throw new UsageError(`cannot start ${command}: ${why}`);
    return;
  }
  // Without PATH, the operating system uses folders of its own.
  if (path === undefined) return;
  const folders = path.split(delimiter);
  if (folders.some((folder) => whyNot(join(folder, command)) === undefined)) return;
  const advice = /\s/.test(command)
    ? `Write each word by itself after --, or use a shell: sh -c ${shellWord(command)}`
    : "Write a program and its arguments after --.";
  throw new UsageError(`cannot start ${command}: PATH has no such program\n${advice}`);
}

function whyNot(file: string): string | undefined {
  try {
    if (!statAny(file).isFile()) return "it is not a file";
  } catch {
    return "there is no such file";
  }
  try {
    accessSync(file, constants.X_OK);
    return undefined;
  } catch {
    return "it may not be executed";
  }
}
