/**
 * Errors of callers. Errors in logs are not thrown: readers report them as problems, the checker as
 * violations.
 */
import { quote } from "./characters/escape.js";

/** Base class of the errors of this package. */
export abstract class TraceError extends Error {
  /** `"VC_TRACE_…"`, stable across releases. */
  abstract readonly code: string;

  constructor(message: string, options?: { readonly cause?: unknown }) {
    super(message, options);
    this.name = new.target.name;
  }
}

/** The execution does not have the event. */
export class UnknownEventError extends TraceError {
  readonly code = "VC_TRACE_UNKNOWN_EVENT";

  constructor(host: string, index: number) {
    super(`The execution has no event ${index} of ${quote(host)}.`);
  }
}

/** The execution has no event of the host. */
export class UnknownHostError extends TraceError {
  readonly code = "VC_TRACE_UNKNOWN_HOST";

  constructor(readonly host: string) {
    super(`The execution has no event of ${quote(host)}.`);
  }
}

/** The event has no host, or its clock has an invalid count. Nothing was added. */
export class InvalidEventError extends TraceError {
  readonly code = "VC_TRACE_INVALID_EVENT";

  constructor(what: string) {
    super(`The event cannot be added: ${what}.`);
  }
}

/** The regular expression of a log format does not compile, or lacks a named group. */
export class InvalidPatternError extends TraceError {
  readonly code = "VC_TRACE_INVALID_PATTERN";

  constructor(pattern: string, reason: string, options?: { readonly cause?: unknown }) {
    super(`${quote(pattern)} cannot be used to read a log: ${reason}.`, options);
  }
}

/** The log reader has ended. Make a new one for each log. */
export class ReaderEndedError extends TraceError {
  readonly code = "VC_TRACE_READER_ENDED";

  constructor() {
    super("The reader has ended. Make a new one for each log.");
  }
}

/** A text file is neither UTF-8 nor UTF-16, and must not be read as Latin-1. */
export class NotUtf8Error extends TraceError {
  readonly code = "VC_TRACE_NOT_UTF8";

  /**
   * @param line the first line that is not UTF-8, from 1.
   * @param text the line in Latin-1.
   */
  constructor(
    readonly line: number,
    text: string,
  ) {
    super(`Line ${line} is not UTF-8. In Latin-1 it reads ${quote(text)}. Save the file as UTF-8.`);
  }
}
