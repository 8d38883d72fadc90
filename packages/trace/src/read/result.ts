import type { Violation } from "../check/violation.js";
import type { Execution } from "../execution.js";
import type { FileEncoding } from "./file-decoder.js";

/**
 * The named formats. `jsonl` is that of this package; the others are those of the tools they are
 * named after.
 */
export type FormatName = "shiviz" | "govector" | "govector-timestamps" | "tsviz" | "tla" | "jsonl";

/**
 * A regular expression with the named groups `host`, `clock` and `event`. All other named groups
 * are fields. The flags g and m are set. Only the length of lines limits the time that a slow
 * expression takes.
 */
export type LogPattern = string | RegExp;

export interface ReadOptions {
  /**
   * By default that of the log's header, else it is detected. A header, as ShiViz reads it, is two
   * lines: the regular expression of events, and that of `delimiter` or an empty line. The first
   * line can be empty, for `shiviz`, if the second one has a group `trace`.
   */
  readonly format?: FormatName | { readonly pattern: LogPattern };
  /**
   * A regular expression for the lines between two executions. Its group `trace`, if any, is the
   * label of the next execution; the first one has the label `""`. By default that of the log's
   * header, else lines such as `=== label ===` that belong to no event. JSON lines name their
   * execution themselves.
   */
  readonly delimiter?: LogPattern;
  /**
   * Whether events may be missing before the first and after the last event of each host: see
   * `CheckOptions`.
   */
  readonly partial?: boolean;
}

/** The format in which a log was read. */
export interface DetectedFormat {
  readonly name: FormatName | "pattern";
  /** Where it is known from: the options, the log's first two lines, or the text. */
  readonly from: "options" | "header" | "detection";
  /** The regular expression, when the name is `pattern`. */
  readonly pattern?: string;
  readonly delimiter?: string;
  /** Another format that fits equally well. It assigns each text to the clock on its other side. */
  readonly alternative?: FormatName;
  /** The encoding of the files, when it is not UTF-8. */
  readonly encoding?: FileEncoding;
}

/** Text that belongs to no event. Blank lines are not reported. */
export interface SkippedText {
  /** The first and the last line, from 1. */
  readonly line: number;
  readonly lastLine: number;
  /** The first 80 characters, not escaped. */
  readonly text: string;
}

/**
 * - `clock-syntax`: a clock is not a JSON object.
 * - `clock-count`: a count is not an integer from 0 to 2^53 - 1.
 * - `clock-repeats`: a clock has two entries for one host; the last one is used.
 * - `host-empty`: the host of an event has no name.
 * - `json-line`: a line is not a JSON object with `host`, `clock` and `event`.
 * - `line-length`: a line is too long, and was read as an empty one.
 * - `label-repeats`: two executions have the same label; the later one gets a number.
 */
export type ProblemCode =
  | "clock-syntax"
  | "clock-count"
  | "clock-repeats"
  | "host-empty"
  | "json-line"
  | "line-length"
  | "label-repeats";

/** An error in the log. Except with `clock-repeats` and `label-repeats`, the event was skipped. */
export interface Problem {
  readonly code: ProblemCode;
  readonly line: number;
  /** A sentence. Text from the log is quoted, shortened and without control characters. */
  readonly message: string;
}

export interface ReadResult {
  /**
   * The executions that have events, in the order of the log, without events whose clocks
   * contradict others: see `checkExecution`.
   */
  readonly executions: readonly Execution[];
  /** What `checkExecution` returns for all events that were read. */
  readonly violations: readonly Violation[];
  readonly skipped: readonly SkippedText[];
  readonly problems: readonly Problem[];
  readonly format: DetectedFormat;
  /** Totals. The lists above have at most 10,000 items each. */
  readonly totals: {
    readonly lines: number;
    /** Events in the executions. */
    readonly events: number;
    /** Events that were left out because their clocks contradict others. */
    readonly leftOut: number;
    readonly skipped: number;
    readonly problems: number;
    readonly violations: number;
  };
}
