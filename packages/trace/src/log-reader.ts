import type { Violation } from "./check/violation.js";
import { ReaderEndedError } from "./errors.js";
import { Execution } from "./execution.js";
import { detectFormat, HEAD_LENGTH, readHeader } from "./read/detect.js";
import { Executions } from "./read/executions.js";
import { FileDecoder, type FileEncoding } from "./read/file-decoder.js";
import { formatSetup } from "./read/formats.js";
import { LineSplitter } from "./read/line-splitter.js";
import { delimiterPattern } from "./read/pattern.js";
import type { DetectedFormat, LogPattern, ReadOptions, ReadResult } from "./read/result.js";

const VIOLATIONS_MAX = 10_000;

/** Where a file's format is known from. */
interface FormatSource {
  readonly from: DetectedFormat["from"];
  readonly delimiter: LogPattern | undefined;
  /** The line of the file after the header, from 1. */
  readonly line?: number;
}

/**
 * Reads a log that comes in chunks. The result is that of `readLog` on the whole text, which is
 * never in memory as one string; except with a regular expression that is not that of a named
 * format.
 *
 * @example
 * const reader = new LogReader();
 * for (const chunk of ["starts\na {", '"a": 1}\nends\na {"a": 2}']) reader.push(chunk);
 * reader.end().totals.events //=> 2
 */
export class LogReader {
  readonly #options: ReadOptions;
  readonly #executions = new Executions();
  /** Of a file that comes as bytes. */
  #decoder: FileDecoder | undefined;
  /** The first encoding other than UTF-8. */
  #encoding: FileEncoding | undefined;
  /** Text before the format is known. */
  #head = "";
  #splitter: LineSplitter | undefined;
  #format: DetectedFormat = { name: "shiviz", from: "detection" };
  /** The number of the file's first line. */
  #first = 1;
  #isEnded = false;

  /** @throws {InvalidPatternError} when a regular expression cannot be used. */
  constructor(options: ReadOptions = {}) {
    this.#options = options;
    this.#beginFile();
  }

  /**
   * Reads the next chunk, which may end anywhere. O(length), except with slow regular expressions.
   *
   * @throws {InvalidPatternError} when the log's header has a regular expression that cannot be
   *   used.
   * @throws {ReaderEndedError} after `end`.
   */
  push(chunk: string): void;
  /**
   * The same with the bytes of a file in UTF-8 or UTF-16. Bytes that are neither are read as
   * Windows-1252; see `format.encoding` in the result.
   */
  push(chunk: Uint8Array): void;
  push(chunk: string | Uint8Array): void {
    if (this.#isEnded) throw new ReaderEndedError();
    const isText = typeof chunk === "string";
    this.#push(isText ? chunk : (this.#decoder ??= new FileDecoder()).decode(chunk));
  }

  #push(chunk: string): void {
    if (this.#splitter !== undefined) return this.#splitter.push(chunk);
    this.#head += chunk;
    if (this.#head.length >= HEAD_LENGTH) this.#findFormat(false);
  }

  /**
   * Continues the log with another file: GoVector, for example, writes one for each process. The
   * format is detected again, executions with the same label are joined, and line numbers continue.
   *
   * @returns the number of the new file's first line.
   * @throws {InvalidPatternError}, {ReaderEndedError} as `push` does.
   */
  nextFile(): number {
    if (this.#isEnded) throw new ReaderEndedError();
    this.#first = this.#endFile();
    this.#executions.nextFile();
    this.#beginFile();
    return this.#first;
  }

  /**
   * Ends the log.
   *
   * @throws {InvalidPatternError}, {ReaderEndedError} as `push` does.
   */
  end(): ReadResult {
    if (this.#isEnded) throw new ReaderEndedError();
    this.#isEnded = true;
    return this.#result(this.#endFile() - 1);
  }

  #beginFile(): void {
    const { format, delimiter } = this.#options;
    this.#decoder = undefined;
    this.#splitter = undefined;
    if (format !== undefined) this.#begin(format, { from: "options", delimiter });
  }

  /** Returns the number of the line after the file. */
  #endFile(): number {
    if (this.#decoder !== undefined) {
      this.#push(this.#decoder.end());
      const { encoding } = this.#decoder;
      if (encoding !== "utf-8") this.#encoding ??= encoding;
    }
    const splitter = this.#splitter ?? this.#findFormat(true);
    splitter.end();
    return splitter.next;
  }

  #findFormat(isWhole: boolean): LineSplitter {
    const text = this.#head;
    this.#head = "";
    const head = text.slice(0, HEAD_LENGTH);
    const header = readHeader(head);
    const delimiter = this.#options.delimiter ?? header?.delimiter;
    if (header !== undefined) {
      const { pattern, length } = header;
      const splitter = this.#begin({ pattern }, { from: "header", delimiter, line: 3 });
      splitter.push(text, length);
      return splitter;
    }
    const { format, alternative } = detectFormat(head, isWhole && head.length === text.length);
    const splitter = this.#begin(format, { from: "detection", delimiter });
    if (alternative !== undefined) this.#format = { ...this.#format, alternative };
    splitter.push(text);
    return splitter;
  }

  #begin(
    format: NonNullable<ReadOptions["format"]>,
    { from, delimiter, line = 1 }: FormatSource,
  ): LineSplitter {
    const between = delimiter === undefined ? undefined : delimiterPattern(delimiter);
    const setup = formatSetup(format, this.#executions, between);
    const { name = "pattern", pattern } = setup;
    const hasDelimiters = between !== undefined || name === "jsonl";
    this.#executions.report.delimiterFound = hasDelimiters
      ? undefined
      : (label, at) => this.#executions.begin(label, at);
    this.#format = {
      name,
      from,
      ...(pattern === undefined ? {} : { pattern }),
      ...(between === undefined ? {} : { delimiter: between.source }),
    };
    const first = this.#first + line - 1;
    this.#splitter = new LineSplitter(this.#executions, { ...setup, first });
    return this.#splitter;
  }

  #result(lines: number): ReadResult {
    const { partial = false } = this.#options;
    const executions: Execution[] = [];
    const violations: Violation[] = [];
    const totals = { lines, events: 0, leftOut: 0, violations: 0 };
    for (const builder of this.#executions.builders) {
      const violationsMax = VIOLATIONS_MAX - violations.length;
      const examined = builder.examine({ partial, violationsMax });
      violations.push(...examined.violations);
      totals.violations += examined.violationCount;
      totals.events += examined.index.size;
      totals.leftOut += builder.size - examined.index.size;
      if (examined.index.size > 0) executions.push(Execution.of(builder.label, examined.index));
    }
    const { skipped, skippedCount, problems, problemCount } = this.#executions.report;
    const encoding = this.#encoding;
    return {
      executions,
      violations,
      skipped,
      problems,
      format: encoding === undefined ? this.#format : { ...this.#format, encoding },
      totals: { ...totals, skipped: skippedCount, problems: problemCount },
    };
  }
}

/**
 * Reads a log: detects its format, and finds its executions and their events. Never fails because
 * of the text: skipped text, invalid events and contradicting clocks are in the result. O(length),
 * except with slow regular expressions.
 *
 * @throws {InvalidPatternError} when a regular expression, from the options or from the log's
 *   header, cannot be used.
 * @example
 * const { executions, skipped, format } = readLog('starts\na {"a": 1}\n\nwhat is this?\n');
 * executions[0].event("a", 1).text //=> "starts"
 * skipped //=> [{ line: 4, lastLine: 4, text: "what is this?" }]
 * format //=> { name: "shiviz", from: "detection" }
 */
export function readLog(text: string, options: ReadOptions = {}): ReadResult {
  const reader = new LogReader(options);
  reader.push(text);
  return reader.end();
}

/**
 * Reads JSON lines: `readLog` with the format `jsonl`. Each line is an object with `host`, `clock`
 * and `event`, and optional `fields` and `trace`, the label of the execution. Other members are
 * ignored. Fields that are not strings are kept as JSON.
 *
 * @example
 * const { executions } = readJsonLines('{"host":"a","clock":{"a":1},"event":"starts","fields":{"key":"fruit"}}');
 * executions[0].event("a", 1).fields.key //=> "fruit"
 */
export function readJsonLines(text: string, options: Omit<ReadOptions, "format"> = {}): ReadResult {
  return readLog(text, { ...options, format: "jsonl" });
}
