import { quote } from "../characters/escape.js";
import type { EventTable } from "../table/event-table.js";
import type { ReadReport } from "./report.js";

const QUOTE = 0x22;
const COMMA = 0x2c;
const ZERO = 0x30;
const COLON = 0x3a;
const SPACE = 0x20;
const OPEN_BRACE = 0x7b;
const CLOSE_BRACE = 0x7d;
const BACKSLASH = 0x5c;
/** Numbers with more digits may not be exact. */
const DIGITS_MAX = 15;

/**
 * Reads clocks, which are JSON objects of counts by host, into the entries of a table.
 *
 * Most clocks of a log name the same hosts in the same order. So the reader guesses each name from
 * the one before it, and compares instead of slicing the text and looking the name up. JSON with
 * escapes or unusual spaces goes through `JSON.parse`.
 */
export class ClockReader {
  readonly #table: EventTable;
  readonly #report: ReadReport;
  /** The host that last followed each host: the first one at 0, the one after host n at n + 1. */
  readonly #followers: number[] = [];
  /** Where the last name or number ended. */
  #at = 0;

  constructor(table: EventTable, report: ReadReport) {
    this.#table = table;
    this.#report = report;
  }

  /**
   * Adds the entries of a clock to the table, for the next `commit`. Reports text that is not a
   * clock, and returns false.
   *
   * @param line for the report.
   */
  read(text: string, line: number): boolean {
    if (this.#readPlain(text)) return true;
    this.#table.discard();
    // TLA+ writes clocks inside a string, with escaped quotes.
    const parsed = parseJsonObject(text) ?? parseJsonObject(text.replaceAll('\\"', '"'));
    if (parsed !== undefined) return this.take(parsed, line);
    this.#report.problem(
      "clock-syntax",
      line,
      `${quote(text)} is not a JSON object: expected a clock such as {"a": 1}.`,
    );
    return false;
  }

  /** The same with a parsed object. */
  take(clock: object, line: number): boolean {
    for (const [name, count] of Object.entries(clock)) {
      if (!Number.isSafeInteger(count) || (count as number) < 0) {
        this.#table.discard();
        this.#report.problem(
          "clock-count",
          line,
          `The count of ${quote(name)} is ${quote(JSON.stringify(count))}, not an integer from 0 to 2^53 - 1.`,
        );
        return false;
      }
      if (count !== 0) this.#table.entry(this.#table.hosts.intern(name), count as number);
    }
    return true;
  }

  /** Removes the entries of a clock without an event. */
  forget(): void {
    this.#table.discard();
  }

  #readPlain(text: string): boolean {
    const last = text.length - 1;
    if (text.charCodeAt(0) !== OPEN_BRACE || text.charCodeAt(last) !== CLOSE_BRACE) return false;
    let at = skipSpaces(text, 1);
    let before = 0;
    if (at === last) return true;
    for (;;) {
      if (text.charCodeAt(at) !== QUOTE) return false;
      const host = this.#readName(text, at + 1, before);
      if (host < 0) return false;
      before = host + 1;
      at = skipSpaces(text, this.#at);
      if (text.charCodeAt(at) !== COLON) return false;
      const count = this.#readNumber(text, skipSpaces(text, at + 1));
      if (count < 0) return false;
      if (count > 0) this.#table.entry(host, count);
      at = skipSpaces(text, this.#at);
      if (at === last) return true;
      if (text.charCodeAt(at) !== COMMA) return false;
      at = skipSpaces(text, at + 1);
    }
  }

  /** The host whose name begins at `at`, -1 when it has escapes or no end. */
  #readName(text: string, at: number, before: number): number {
    const { hosts } = this.#table;
    const guess = this.#followers[before];
    if (guess !== undefined) {
      const name = hosts.name(guess);
      const end = at + name.length;
      if (text.charCodeAt(end) === QUOTE && text.startsWith(name, at)) {
        this.#at = end + 1;
        return guess;
      }
    }
    let end = at;
    while (text.charCodeAt(end) !== QUOTE) {
      const unit = text.charCodeAt(end++);
      if (!(unit >= SPACE) || unit === BACKSLASH) return -1;
    }
    const host = hosts.intern(text.slice(at, end));
    this.#followers[before] = host;
    this.#at = end + 1;
    return host;
  }

  /** The integer that begins at `start`, -1 when there is none that is written plainly. */
  #readNumber(text: string, start: number): number {
    let at = start;
    let number = 0;
    for (;;) {
      const digit = text.charCodeAt(at) - ZERO;
      if (!(digit >= 0 && digit <= 9)) break;
      number = number * 10 + digit;
      at++;
    }
    const digits = at - start;
    this.#at = at;
    const isPlain = digits === 1 || (digits <= DIGITS_MAX && text.charCodeAt(start) !== ZERO);
    return digits > 0 && isPlain ? number : -1;
  }
}

function skipSpaces(text: string, start: number): number {
  let at = start;
  while (text.charCodeAt(at) === SPACE) at++;
  return at;
}

/** `JSON.parse` reads any depth, but `JSON.stringify` overflows the stack. */
const DEPTH_MAX = 500;

function isTooDeep(value: unknown, depth: number): boolean {
  if (typeof value !== "object" || value === null) return false;
  return depth === DEPTH_MAX || Object.values(value).some((part) => isTooDeep(part, depth + 1));
}

/** The object in a JSON text, `undefined` when there is none. */
export function parseJsonObject(text: string): object | undefined {
  try {
    const value: unknown = JSON.parse(text);
    return isObject(value) && (text.length < DEPTH_MAX || !isTooDeep(value, 0)) ? value : undefined;
  } catch {
    return undefined;
  }
}

export function isObject(value: unknown): value is object {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}
