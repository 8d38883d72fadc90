/**
 * The rows of a CSV file (RFC 4180), also with other separators, and with line ends of any system.
 *
 * @see docs/internals/decisions/0008-dependencies.md for why this is not a library
 */
import { invalidLine, type Located } from "./record.js";

export interface Row extends Located<readonly string[]> {
  /** For each field, whether it has quotes in the file. */
  readonly isQuoted: readonly boolean[];
}

/** One character. */
export type Separator = string;
export const SEPARATORS: readonly Separator[] = [",", ";", "\t"];

export interface Dialect {
  /** Whether spaces after a separator are not part of the next field: `a, "b"` */
  readonly isSpaced?: boolean;
  /** Whether a backslash escapes the next character, and `\N` is an empty field. */
  readonly hasEscapes?: boolean;
  /** Whether quotes are ordinary characters, as in the text format of PostgreSQL. */
  readonly isUnquoted?: boolean;
  readonly rowCharactersMax?: number;
}

const ESCAPES: Readonly<Record<string, string>> = {
  0: "\0",
  b: "\b",
  f: "\f",
  n: "\n",
  r: "\r",
  t: "\t",
  v: "\v",
  Z: "\u001a",
};
const LINE_END = /\r\n?|\n/g;
const ROW_CHARACTERS_MAX = 64 << 20;
/** Even an empty cell takes memory. */
const ROW_CELLS_MAX = 100_000;
const QUOTES_HINT =
  'Add the second quote. If a text starts with a quote, write that one twice, within quotes:  """Yes"" is an answer"';
export const ESCAPES_HINT =
  "If a backslash escapes the next character, as in files of PostgreSQL, MySQL and R, add:  --backslashes";

/** Splits text that arrives in parts into rows. */
export class RowReader {
  #text = "";
  #line = 1;
  /**
   * An incomplete row is read again only when its length has doubled. So a long one costs linear
   * time.
   */
  #retryLength = 0;
  readonly separator: Separator;
  readonly #dialect: Dialect;
  /** These two also match a backslash, if it is an escape. */
  readonly #endOfField: RegExp;
  readonly #quote: RegExp;

  constructor(separator: Separator, dialect: Dialect = {}) {
    this.separator = separator;
    this.#dialect = dialect;
    const escape = dialect.hasEscapes ? String.raw`\\` : "";
    const code = separator.charCodeAt(0).toString(16).padStart(4, "0");
    this.#endOfField = new RegExp(`[${escape}\\u${code}\\r\\n]`, "g");
    this.#quote = new RegExp(`[${escape}"]`, "g");
  }

  /**
   * The rows that are complete.
   *
   * @param isEnd whether this is the last part of the file
   * @throws UsageError for invalid quotes
   */
  *add(text: string, isEnd: boolean): Generator<Row, void> {
    this.#text += text;
    if (!isEnd && this.#text.length < this.#retryLength) return;
    let at = 0;
    while (at < this.#text.length) {
      const line = this.#line;
      const row = this.#row(at, isEnd);
      if (row === undefined) break;
      this.#line += this.#text.slice(at, row.end).match(LINE_END)?.length ?? 0;
      at = row.end;
      yield { content: row.fields, isQuoted: row.isQuoted, line };
    }
    this.#text = this.#text.slice(at);
    const { rowCharactersMax = ROW_CHARACTERS_MAX } = this.#dialect;
    this.#retryLength = Math.min(2 * this.#text.length, rowCharactersMax);
    if (this.#text.length > rowCharactersMax) {
      throw invalidLine(
        this.#line,
        "this row is too long, or a text in quotes has no end",
        QUOTES_HINT,
      );
    }
  }

  /** Returns `undefined` if more text must come first. */
  #row(
    start: number,
    isEnd: boolean,
  ): { fields: string[]; isQuoted: boolean[]; end: number } | undefined {
    const text = this.#text;
    const { isSpaced, hasEscapes, isUnquoted = false } = this.#dialect;
    const fields: string[] = [];
    const isQuoted: boolean[] = [];
    for (let at = start; ; at += 1) {
      if (isSpaced) while (text[at] === " ") at += 1;
      const hasQuotes = text[at] === '"' && !isUnquoted;
      const end = hasQuotes ? this.#quotedEnd(at, isEnd) : this.#fieldEnd(at, isEnd);
      if (end === undefined) return undefined;
      const field = hasQuotes ? text.slice(at + 1, end - 1) : text.slice(at, end);
      if (hasEscapes) fields.push(unescaped(field, hasQuotes));
      else fields.push(hasQuotes ? field.replaceAll('""', '"') : field);
      // A format without quotes has `\N` for no value, so its empty field is an empty string.
      isQuoted.push(hasQuotes || (isUnquoted && field === ""));
      if (fields.length > ROW_CELLS_MAX)
        throw invalidLine(this.#line, "this row has too many cells");
      at = end;
      if (text[at] === this.separator) continue;
      if (text[at] !== "\r") return { fields, isQuoted, end: at + 1 };
      // A line feed may follow.
      if (at + 1 === text.length && !isEnd) return undefined;
      return { fields, isQuoted, end: text[at + 1] === "\n" ? at + 2 : at + 1 };
    }
  }

  #fieldEnd(at: number, isEnd: boolean): number | undefined {
    const end = this.#find(this.#endOfField, at);
    if (end >= 0) return end;
    return isEnd ? this.#text.length : undefined;
  }

  /** The index of the next match that is not escaped, or -1. */
  #find(pattern: RegExp, from: number): number {
    pattern.lastIndex = from;
    while (pattern.test(this.#text)) {
      const at = pattern.lastIndex - 1;
      if (this.#text[at] !== "\\") return at;
      pattern.lastIndex += 1;
    }
    return -1;
  }

  /** Returns the index after the closing quote of a field. */
  #quotedEnd(start: number, isEnd: boolean): number | undefined {
    const text = this.#text;
    const quoteFrom = (from: number): number => this.#find(this.#quote, from);
    for (let at = quoteFrom(start + 1); at >= 0; at = quoteFrom(at + 2)) {
      const next = text[at + 1];
      if (next === '"') continue;
      if (next === undefined && !isEnd) return undefined;
      if (next === undefined || next === this.separator || /[\r\n]/.test(next)) return at + 1;
      throw invalidLine(
        this.#line,
        `after the quotes of ${JSON.stringify(text.slice(start + 1, Math.min(at, start + 41)))}, there is more text`,
        text[at - 1] === "\\" ? ESCAPES_HINT : 'Write a quote within quotes twice:  "a 5"" pipe"',
      );
    }
    if (isEnd) throw invalidLine(this.#line, "a text in quotes has no end", QUOTES_HINT);
    return undefined;
  }
}

function unescaped(field: string, hasQuotes: boolean): string {
  if (field === String.raw`\N` && !hasQuotes) return "";
  return field.replaceAll(/\\(.)|""/gs, (found, next: string | undefined) => {
    if (next !== undefined) return ESCAPES[next] ?? next;
    return hasQuotes ? '"' : found;
  });
}

/** The first rows of a file, up to one that cannot be read in this way. */
export function sampleRows(
  sample: string,
  reader: RowReader,
  isEnd: boolean,
): { rows: Row[]; isInvalid: boolean } {
  const rows: Row[] = [];
  try {
    for (const row of reader.add(sample, isEnd)) rows.push(row);
  } catch {
    // If this is the file's real separator, the full read reports the error.
    return { rows, isInvalid: true };
  }
  return { rows, isInvalid: false };
}

export function filledCells({ content }: Row): string[] {
  return content.filter((cell) => cell.trim() !== "");
}
