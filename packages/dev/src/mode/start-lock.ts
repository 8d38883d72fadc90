/**
 * Lets one process at a time start or stop the development mode of a project. The apps of a
 * monorepo start at the same moment, and each would find nothing running and make its own secrets.
 */
import { readFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { setTimeout as delay } from "node:timers/promises";
import { createFolder, inFolder } from "./folder.js";
import { isAlive } from "./project.js";

const LOCK = "starting.pid";
const RETRY_MS = 25;
/** After a crash, another process may have got the pid. */
const HELD_MS_MAX = 30_000;

export async function withStartLock<T>(folder: string, step: () => Promise<T>): Promise<T> {
  const path = join(folder, LOCK);
  createFolder(folder);
  while (!inFolder(folder, () => tryTake(path))) await delay(RETRY_MS);
  try {
    return await step();
  } finally {
    rmSync(path, { force: true });
  }
}

function tryTake(path: string): boolean {
  try {
    writeFileSync(path, String(process.pid), { flag: "wx" });
    return true;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EEXIST") throw error;
  }
  if (isAbandoned(path)) rmSync(path, { force: true });
  return false;
}

function isAbandoned(path: string): boolean {
  try {
    const pid = readFileSync(path, "utf8");
    // The file is empty for a moment after it was made.
    if (pid !== "" && !isAlive(Number(pid))) return true;
    return Math.abs(Date.now() - statSync(path).mtimeMs) > HELD_MS_MAX;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return false;
    throw error;
  }
}
