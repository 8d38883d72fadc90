import type { Problem, ProblemCode, SkippedText } from "./result.js";

const LIST_MAX = 10_000;
const EXCERPT_LENGTH = 80;

/** The line before an execution in the examples of ShiViz and in logs of GoVector. */
const DELIMITER = /^=== (.*) ===$/s;

/** Collects what is reported of a log's text. */
export class ReadReport {
  readonly skipped: SkippedText[] = [];
  readonly problems: Problem[] = [];
  skippedCount = 0;
  problemCount = 0;
  /**
   * What speaks against the format: each skipped line, and twice each skipped end of a line that
   * starts with an event.
   */
  doubts = 0;
  /** Called with the label of each skipped line that looks like a delimiter. */
  delimiterFound: ((label: string, line: number) => void) | undefined;
  /** Skipped lines that follow each other are one piece. */
  #piece: { line: number; lastLine: number; text: string } | undefined;

  problem(code: ProblemCode, line: number, message: string): void {
    if (this.problemCount++ < LIST_MAX) this.problems.push({ code, line, message });
  }

  /**
   * Reports a line, or a part of one, that belongs to no event.
   *
   * @param isAfterEvent whether an event ends on the same line.
   */
  skip(line: number, text: string, isAfterEvent = false): void {
    if (text.trim() === "") return;
    const label = this.delimiterFound === undefined ? undefined : DELIMITER.exec(text)?.[1];
    if (label !== undefined) {
      this.#piece = undefined;
      this.delimiterFound?.(label.trim(), line);
      return;
    }
    this.doubts += isAfterEvent ? 2 : 1;
    if (this.#piece !== undefined && line - this.#piece.lastLine <= 1) {
      this.#piece.lastLine = line;
      return;
    }
    this.#piece = { line, lastLine: line, text: text.slice(0, EXCERPT_LENGTH) };
    if (this.skippedCount++ < LIST_MAX) this.skipped.push(this.#piece);
  }

  /** An event follows: text skipped after it is another piece. */
  endPiece(): void {
    this.#piece = undefined;
  }
}
