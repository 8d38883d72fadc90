import type { Executions } from "./executions.js";
import type { FormatReader } from "./format-reader.js";

/**
 * Reads events of two lines, the text, then host and clock: the default format of ShiViz, and that
 * of TSViz, where the text starts with a timestamp.
 *
 * Finds what the regular expressions in `PATTERNS` find, but in linear time: text after a clock is
 * the text of the next event, if its clock follows on the next line.
 */
export class TextThenClock implements FormatReader {
  readonly #executions: Executions;
  readonly #hasTimestamp: boolean;
  /** What may be the text of the next event: the line before, or what follows the clock there. */
  #text: string | undefined;
  #textLine = 0;
  #isAfterClock = false;

  constructor(executions: Executions, hasTimestamp: boolean) {
    this.#executions = executions;
    this.#hasTimestamp = hasTimestamp;
  }

  line(line: string, number: number): void {
    const text = this.#text;
    const rest = text === undefined ? undefined : this.#readEvent(text, line, number);
    if (rest === undefined) this.#skipText();
    this.#text = rest ?? line;
    this.#textLine = number;
    this.#isAfterClock = rest !== undefined;
  }

  end(): void {
    this.#skipText();
    this.#text = undefined;
  }

  #skipText(): void {
    if (this.#text === undefined) return;
    this.#executions.report.skip(this.#textLine, this.#text, this.#isAfterClock);
  }

  /**
   * Reads an event when the line has a host and a clock. Returns what follows the clock,
   * `undefined` when there is none.
   */
  #readEvent(text: string, line: string, number: number): string | undefined {
    const space = line.search(/\s/);
    if (space < 0 || !line.startsWith(" {", space)) return undefined;
    const end = line.lastIndexOf("}") + 1;
    // TSViz requires a timestamp, or at least the space after it.
    const gap = this.#hasTimestamp ? text.indexOf(" ") : -1;
    if (end <= space || (this.#hasTimestamp && gap < 0)) return undefined;
    const { report, clocks } = this.#executions;
    const before = text.slice(0, Math.max(0, gap));
    const stamp = before.search(TRAILING_DIGITS);
    report.skip(this.#textLine, before.slice(0, stamp));
    if (clocks.read(line.slice(space + 1, end), number)) {
      const fields = this.#hasTimestamp ? ["timestamp", before.slice(stamp)] : [];
      this.#executions.commit(line.slice(0, space), text.slice(gap + 1), fields, this.#textLine);
    }
    return line.slice(end);
  }
}

/**
 * The digits at the end of a string; there may be none. Linear, since a match cannot begin between
 * two digits.
 */
export const TRAILING_DIGITS: RegExp = /(?<!\d)\d*$/;
