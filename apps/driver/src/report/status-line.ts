import { escapeInLine, shorten } from "@vclock/toolkit/text";

export interface ProgressOutput {
  /** A terminal, where a line can be rewritten. */
  readonly terminal: boolean;
  readonly columns: number;
  write(text: string): void;
}

const CLEAR_LINE = "\r\u001B[2K";
/** The least time between two updates. */
const TERMINAL_MS = 100;
const LINES_MS = 5_000;

/**
 * Shows what is going on: on a terminal in one line that is rewritten, elsewhere in a new line from
 * time to time.
 */
export class StatusLine {
  readonly #output: ProgressOutput;
  readonly #now: () => number;
  #updatedMs: number;

  constructor(
    output: ProgressOutput = standardError(),
    now: () => number = () => performance.now(),
  ) {
    this.#output = output;
    this.#now = now;
    this.#updatedMs = now();
  }

  get terminal(): boolean {
    return this.#output.terminal;
  }

  /** Shows a text unless the last one is recent. @param isNews show it in any case */
  update(text: string, isNews = false): void {
    const nowMs = this.#now();
    if (!isNews && nowMs - this.#updatedMs < (this.terminal ? TERMINAL_MS : LINES_MS)) return;
    this.#updatedMs = nowMs;
    if (this.terminal) this.current(text);
    else this.line(text);
  }

  /** Rewrites the current line. Does nothing where that is impossible. */
  current(text: string): void {
    if (!this.terminal) return;
    const room = Math.max(20, this.#output.columns - 1);
    this.#output.write(`${CLEAR_LINE}${shorten(escapeInLine(text), room)}`);
  }

  /** Writes a line that stays. */
  line(text: string): void {
    this.clear();
    this.#output.write(`${escapeInLine(text)}\n`);
  }

  /** Clears the current line, before something else is written. */
  clear(): void {
    if (this.terminal) this.#output.write(CLEAR_LINE);
  }
}

function standardError(): ProgressOutput {
  const { stderr } = process;
  return {
    terminal: stderr.isTTY,
    columns: stderr.columns ?? 80,
    write: (text) => void stderr.write(text),
  };
}
