/**
 * A progress line on standard error, for work that takes more than a second. Shown only on a terminal.
 */
import { duration, escapeInLine } from "@vclock/toolkit/text";

import type { Sink } from "./ui.js";

const QUIET_MS = 1_000;
const REFRESH_MS = 200;
const CLEAR_LINE = "\r\u001b[2K";

/** A progress line. */
export interface Progress {
  /** Changes the text. */
  update(text: string): void;
  /** Removes the line. */
  stop(): void;
}

const NONE: Progress = { update: () => undefined, stop: () => undefined };

/** Shows a line after one second, with the time that has passed. */
export function startProgress(text: string, stderr: Sink): Progress {
  if (stderr.isTTY !== true) return NONE;
  const startedAt = performance.now();
  let current = text;
  let shown = false;
  const show = (): void => {
    stderr.write(
      `${CLEAR_LINE}${escapeInLine(current)} (${duration(performance.now() - startedAt)})`,
    );
    shown = true;
  };
  let repeat: NodeJS.Timeout | undefined;
  const first = setTimeout(() => {
    show();
    repeat = setInterval(show, REFRESH_MS).unref();
  }, QUIET_MS).unref();
  return {
    update(next) {
      current = next;
    },
    stop() {
      clearTimeout(first);
      clearInterval(repeat);
      if (shown) stderr.write(CLEAR_LINE);
    },
  };
}

/** Shows a progress line while `work` runs. */
export async function withProgress<T>(
  text: string,
  stderr: Sink,
  work: () => Promise<T>,
): Promise<T> {
  const progress = startProgress(text, stderr);
  try {
    return await work();
  } finally {
    progress.stop();
  }
}
