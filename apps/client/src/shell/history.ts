/**
 * The history of the shell, in the user's state directory. Only the user can read the file, because
 * lines have keys and values.
 */
import { appendFileSync, mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";

import { ignoringErrors } from "../cli/errors.js";

const LINES_MAX = 1_000;

/**
 * The lines of earlier sessions, newest first, as readline expects them. Empty if the file cannot
 * be read.
 */
export function loadHistory(path: string): string[] {
  const text = ignoringErrors(() => readFileSync(path, "utf8")) ?? "";
  let lines = text.split("\n").filter((line) => line !== "");
  if (lines.length > LINES_MAX * 2) {
    lines = lines.slice(-LINES_MAX);
    ignoringErrors(() => writeFileSync(path, `${lines.join("\n")}\n`, { mode: 0o600 }));
  }
  return lines.slice(-LINES_MAX).reverse();
}

/** Writes a line at once, because the shell may be killed. */
export function appendHistory(path: string, line: string): void {
  if (line.trim() === "") return;
  // The shell works without history, for example on a read-only disk.
  ignoringErrors(() => {
    mkdirSync(dirname(path), { recursive: true, mode: 0o700 });
    appendFileSync(path, `${line}\n`, { mode: 0o600 });
  });
}
