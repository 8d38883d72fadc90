import type { Executions } from "./executions.js";
import type { FormatReader } from "./format-reader.js";
import { TRAILING_DIGITS } from "./text-then-clock.js";

/**
 * A host, which is one word, and the beginning of its clock. Linear, since a match begins only
 * between words.
 */
const HOST = /(?<!\S)(\S*) \{/;
const HOST_AFTER_TIMESTAMP = / (\S*) \{/;

/** A line with host and clock, whose text is the next line. */
interface Pending {
  readonly number: number;
  readonly line: string;
  /** What stands on the line before the event. */
  readonly prefix: string;
  readonly host: string;
  readonly fields: readonly string[];
  readonly isClockRead: boolean;
}

/**
 * Reads events of two lines, host and clock, then the text: logs of GoVector, with or without a
 * timestamp before the host.
 *
 * Finds what the regular expressions in `PATTERNS` find, but in linear time, and also clocks that
 * blanks follow.
 */
export class ClockThenText implements FormatReader {
  readonly #executions: Executions;
  readonly #hasTimestamp: boolean;
  #pending: Pending | undefined;

  constructor(executions: Executions, hasTimestamp: boolean) {
    this.#executions = executions;
    this.#hasTimestamp = hasTimestamp;
  }

  line(line: string, number: number): void {
    const { report } = this.#executions;
    const pending = this.#pending;
    if (pending === undefined) {
      this.#pending = this.#readClock(line, number);
      if (this.#pending === undefined) report.skip(number, line);
      return;
    }
    this.#pending = undefined;
    report.skip(pending.number, pending.prefix);
    if (!pending.isClockRead) return;
    this.#executions.commit(pending.host, line, pending.fields, pending.number);
  }

  end(): void {
    const pending = this.#pending;
    if (pending === undefined) return;
    this.#pending = undefined;
    this.#executions.clocks.forget();
    if (pending.isClockRead) this.#executions.report.skip(pending.number, pending.line);
  }

  #readClock(line: string, number: number): Pending | undefined {
    const trimmed = line.trimEnd();
    if (!trimmed.endsWith("}")) return undefined;
    const match = (this.#hasTimestamp ? HOST_AFTER_TIMESTAMP : HOST).exec(trimmed);
    if (match === null) return undefined;
    const before = line.slice(0, match.index);
    const stamp = this.#hasTimestamp ? before.search(TRAILING_DIGITS) : before.length;
    const clock = trimmed.slice(match.index + match[0].length - 1);
    return {
      number,
      line,
      prefix: before.slice(0, stamp),
      host: match[1] as string,
      fields: this.#hasTimestamp ? ["timestamp", before.slice(stamp)] : [],
      isClockRead: this.#executions.clocks.read(clock, number),
    };
  }
}
