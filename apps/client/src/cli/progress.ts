/**
 * A progress line on standard error, for work that takes more than a second. Shown only on a
 * terminal.
 */
import { duration, escapeInLine } from "@vclock/toolkit/text";

import type { Sink } from "./ui.js";

const QUIET_MS = 1_000;
const REFRESH_MS = 200;
const CLEAR_LINE = "\r\u001b[2K";

/** A progress line. */
export interface Progress {
  /** Changes the text. */
  readonly update: (text: string) => void;
  /** Removes the line. */
  readonly stop: () => void;
  /** Asks the user a question without the line. The time starts over afterwards. */
  readonly asking: <T>(question: () => Promise<T>) => Promise<T>;
}

/** Shows a line after one second, with the time that has passed. */
export function startProgress(text: string, stderr: Sink): Progress {
  let current = text;
  let shown = false;
  let timer: NodeJS.Timeout | undefined;
  const start = (): void => {
    const startedAt = performance.now();
    const show = (): void => {
      const time = duration(performance.now() - startedAt);
      stderr.write(`${CLEAR_LINE}${escapeInLine(current)} (${time})`);
      shown = true;
      timer = setTimeout(show, REFRESH_MS).unref();
    };
    if (stderr.isTTY === true) timer = setTimeout(show, QUIET_MS).unref();
  };
  const stop = (): void => {
    clearTimeout(timer);
    if (shown) stderr.write(CLEAR_LINE);
    shown = false;
  };
  start();
  return {
    update: (next) => void (current = next),
    stop,
    async asking(question) {
      stop();
      const answer = await question();
      start();
      return answer;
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
