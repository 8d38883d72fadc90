/** The folder of a project's data: who uses it, its secrets, and how to start afresh. */
import { createPrivateKey } from "node:crypto";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { DevError } from "../errors.js";
import { replaceFile } from "../server/access.js";
import { newSecrets, type Secrets } from "../server/secrets.js";
import { findStarted, folderOf, type LastStart } from "./project.js";

const SECRETS = "secrets.json";
const ANSWER_MS = 2_000;

export const START_AFRESH = "To delete the data and start afresh, run: npx vc dev --reset";

/** The development mode that runs for the project that `dir` is in. */
export async function findRunning(dir: string): Promise<LastStart | undefined> {
  const started = findStarted(dir);
  if (started === undefined) return undefined;
  // After a crash or Ctrl-C, another process may have got the pid.
  const signal = AbortSignal.timeout(ANSWER_MS);
  const isRunning = await fetch(started.url, { method: "HEAD", signal }).then(
    (response) => response.ok,
    // A suspended process does not answer, but still has the data.
    () => signal.aborted,
  );
  return isRunning ? started : undefined;
}

export function inUse({ pid }: LastStart): DevError {
  const message = `Development mode already runs for this project, in process ${pid}. Stop that first.`;
  return new DevError("VC_DEV_IN_USE", message);
}

/**
 * Deletes the data of the project that `dir` is in.
 *
 * @returns the folder, and whether it existed
 * @throws DevError while development mode runs
 */
export async function resetData(dir: string): Promise<{ folder: string; existed: boolean }> {
  const running = await findRunning(dir);
  if (running !== undefined) throw inUse(running);
  const folder = folderOf(dir);
  const existed = existsSync(folder);
  inFolder(folder, () => rmSync(folder, { recursive: true, force: true }));
  return { folder, existed };
}

export function createFolder(folder: string): void {
  inFolder(folder, () => mkdirSync(folder, { recursive: true, mode: 0o700 }));
}

/** The secrets that belong to the data in `dataDir`. New data gets new ones, and so a new id. */
export function secretsFor(folder: string, dataDir: string): Secrets {
  if (existsSync(dataDir)) return readSecrets(folder);
  const secrets = newSecrets();
  inFolder(folder, () =>
    replaceFile(join(folder, SECRETS), JSON.stringify({ format: 1, ...secrets })),
  );
  return secrets;
}

/** Whether a running server has the data in this folder. One in memory has secrets of its own. */
export function usesDataIn(folder: string, { backendToken }: LastStart): boolean {
  return existsSync(join(folder, SECRETS)) && readSecrets(folder).backendToken === backendToken;
}

export function readSecrets(folder: string): Secrets {
  const path = join(folder, SECRETS);
  try {
    const file = JSON.parse(readFileSync(path, "utf8")) as Secrets & { format: unknown };
    const { format, id, privateKey, backendToken } = file;
    createPrivateKey(privateKey);
    if (format === 1 && typeof id === "string" && typeof backendToken === "string") return file;
  } catch {
    // The parser's message would quote the secrets.
  }
  const message = `${path} is missing, damaged, or from a later release. ${START_AFRESH}`;
  throw new DevError("VC_DEV_DATA", message);
}

export function inFolder<T>(folder: string, change: () => T): T {
  try {
    return change();
  } catch (cause) {
    const { code } = cause as NodeJS.ErrnoException;
    const message = `Cannot write to ${folder} (${code}). To keep the data elsewhere, set XDG_STATE_HOME.`;
    throw new DevError("VC_DEV_DATA", message, { cause });
  }
}
