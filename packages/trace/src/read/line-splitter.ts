import type { Executions } from "./executions.js";
import { type FormatReader, LINE_LENGTH_MAX } from "./format-reader.js";
import { labelIn } from "./pattern.js";

const BYTE_ORDER_MARK = "\uFEFF";

export interface LineOptions {
  readonly reader: FormatReader;
  /** The number of the first line. */
  readonly first?: number;
  readonly lengthMax?: number;
  /** Matches the lines between two executions. */
  readonly delimiter?: RegExp | undefined;
}

/**
 * Splits text that comes in chunks into lines, and passes them to the reader of a format.
 *
 * Lines end with `\n` or `\r\n`. A byte order mark at the beginning is dropped. After a last line
 * end there is one more line, an empty one.
 */
export class LineSplitter {
  readonly #reader: FormatReader;
  readonly #executions: Executions;
  readonly #lengthMax: number;
  readonly #delimiter: RegExp | undefined;
  /** The beginning of a line whose end has not come. */
  #rest = "";
  #isTooLong = false;
  #isBegun = false;
  #number: number;

  constructor(
    executions: Executions,
    { reader, first = 1, lengthMax = LINE_LENGTH_MAX, delimiter }: LineOptions,
  ) {
    this.#reader = reader;
    this.#executions = executions;
    this.#number = first;
    this.#lengthMax = lengthMax;
    this.#delimiter = delimiter;
  }

  /** The number of the next line. */
  get next(): number {
    return this.#number;
  }

  /** @param from where in the chunk to begin. */
  push(chunk: string, from = 0): void {
    let start = from;
    if (!this.#isBegun && chunk !== "") {
      this.#isBegun = true;
      if (chunk.startsWith(BYTE_ORDER_MARK, start)) start++;
    }
    for (let end = chunk.indexOf("\n", start); end >= 0; end = chunk.indexOf("\n", start)) {
      this.#keep(chunk.slice(start, end));
      this.#endLine();
      start = end + 1;
    }
    this.#keep(chunk.slice(start));
  }

  end(): void {
    this.#endLine();
    this.#reader.end();
  }

  #keep(part: string): void {
    if (this.#isTooLong) return;
    this.#rest = this.#rest === "" ? part : this.#rest + part;
    // One more character may be a `\r`.
    this.#isTooLong = this.#rest.length > this.#lengthMax + 1;
    // A log without line ends must not fill the memory.
    if (this.#isTooLong) this.#rest = "";
  }

  #endLine(): void {
    let line = this.#rest.endsWith("\r") ? this.#rest.slice(0, -1) : this.#rest;
    const number = this.#number++;
    if (this.#isTooLong || line.length > this.#lengthMax) {
      line = "";
      this.#executions.report.problem(
        "line-length",
        number,
        `The line has more than ${this.#lengthMax} characters, and was read as an empty one.`,
      );
    }
    this.#rest = "";
    this.#isTooLong = false;
    const label = this.#delimiter === undefined ? undefined : labelIn(line, this.#delimiter);
    if (label !== undefined) {
      this.#reader.end();
      this.#executions.begin(label, number);
      // A regular expression may start with the line end before the first event.
      line = "";
    }
    this.#reader.line(line, number);
  }
}
