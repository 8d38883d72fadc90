/**
 * The history of the shell, in the user's state directory. Only the user can read the file, because lines have keys and values.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

import { statePath } from "../settings/state.js";

const LINES_MAX = 1_000;

export function historyPath(env: Readonly<Record<string, string | undefined>>): string {
  return statePath(env, "shell_history");
}

/** The lines of earlier sessions, newest first, as readline expects them. Empty if the file cannot be read. */
export function loadHistory(path: string): string[] {
  let lines: string[];
  try {
    lines = readFileSync(path, "utf8")
      .split("\n")
      .filter((line) => line !== "");
  } catch {
    return [];
  }
  if (lines.length > LINES_MAX * 2) {
    lines = lines.slice(-LINES_MAX);
    quietly(() => writeFileSync(path, `${lines.join("\n")}\n`, { mode: 0o600 }));
  }
  return lines.slice(-LINES_MAX).reverse();
}

/** Writes a line at once, because the shell may be killed. */
export function appendHistory(path: string, line: string): void {
  if (line.trim() === "") return;
  quietly(() => {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    appendFileSync(path, `${line}\n`, { mode: 0o600 });
  });
}

function quietly(work: () => void): void {
  try {
    work();
  } catch {
    // The shell works without history, for example on a read-only disk.
  }
}
