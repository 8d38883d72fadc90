import { CheckerError } from "../errors.js";

/** The text of a history of transactions is not well formed. */
export class TransactionSyntaxError extends CheckerError {
  readonly code = "VC_TRANSACTION_SYNTAX";
  /** Counted from 1; 0 if it is not known. */
  readonly line: number;

  constructor(line: number, detail: string, options?: ErrorOptions) {
    super(line === 0 ? detail : `line ${line}: ${detail}`, options);
    this.line = line;
  }
}

/** Two writes are equal, so it is not known which of them a read saw. */
export class AmbiguousHistoryError extends CheckerError {
  readonly code = "VC_AMBIGUOUS_HISTORY";
  readonly key: string;
  /**
   * The lines of the two writes, or of the write and the read; 0 if the history does not come from
   * a file.
   */
  readonly lines: readonly [number, number];

  constructor(key: string, lines: readonly [number, number], detail: string) {
    const where = lines.includes(0) ? "" : ` (lines ${lines[0]} and ${lines[1]})`;
    super(`key ${key}: ${detail}${where}`);
    this.key = key;
    this.lines = lines;
  }
}

/** The format of the history is unknown, or this checker has no rules for its kind of data. */
export class UnsupportedHistoryError extends CheckerError {
  readonly code = "VC_UNSUPPORTED_HISTORY";
  /** Counted from 1; 0 if the error is about the whole text. */
  readonly line: number;

  constructor(line: number, detail: string) {
    super(line === 0 ? detail : `line ${line}: ${detail}`);
    this.line = line;
  }
}

/** A history exceeds a limit of the checker. */
export class TransactionHistoryTooLargeError extends CheckerError {
  readonly code = "VC_TRANSACTION_HISTORY_TOO_LARGE";

  constructor(what: string, count: number, limit: number) {
    super(`${count} ${what}; at most ${limit}`);
  }
}
