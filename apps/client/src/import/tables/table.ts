/** A table of a file, before its columns have types and its rows have ids. */
import { count, shorten } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import { linesOf } from "../../cli/hint.js";
import type { ColumnType } from "../../records/column-types.js";
import type { Separator } from "../formats/csv-rows.js";
import { invalidLine } from "../formats/record.js";

export interface Table {
  /** Only in an object of tables. */
  readonly name?: string;
  /** Only in CSV. */
  readonly separator?: Separator;
  /** In JSON, they are complete only when all rows have been read once. */
  readonly columns: ReadonlyMap<string, Column>;
  /** Reads the rows from the start, and leaves out the bad ones. They are never all in memory. */
  readonly rows: (checks?: RowChecks) => AsyncIterable<TableRow>;
  /** The rows below the table, such as a total. They are no records. */
  readonly footer?: readonly TableRow[];
  /** The texts of `--null` that rows read so far have as strings in quotes, with the quotes. */
  readonly quotedNulls?: ReadonlySet<string>;
}

export interface Column {
  /** Where its name is first in the file. */
  readonly line: number;
  /** From the header. */
  readonly type?: ColumnType | undefined;
}

export interface TableRow {
  readonly line: number;
  /** By column, without the empty ones. */
  readonly cells: ReadonlyMap<string, unknown>;
  /**
   * The cells that stand for another text, or for no value. They are apart from `cells`, from which
   * new ids are made, so that a flag such as `--null` does not change these ids.
   */
  readonly meanings?: ReadonlyMap<string, string | undefined> | undefined;
  /** The columns whose cells may stand for no value, such as `NA` without quotes. */
  readonly doubtful?: ReadonlySet<string> | undefined;
}

export type RowContent = Omit<TableRow, "line">;

/** The name of a first column that has none in a CSV file: pandas and R put row names there. */
export const UNNAMED = "";

/** The ids of all rows are in memory, to find duplicates. That takes about 150 MB. */
const ROWS_MAX = 1_000_000;
/** Enough for the largest record, even if JSON escapes each of its characters. */
export const ROW_CHARACTERS_MAX = 8_000_000;
const BAD_ROWS_SHOWN_MAX = 10;

export function tooLarge(limit: number, noun: string): UsageError {
  return new UsageError(`The file has more than ${count(limit, noun)}.`, "Split it.");
}

/** Counts the rows of a file, and collects the bad ones, so that one run names several. */
export class RowChecks {
  readonly #bad: { readonly line: number; readonly error: UsageError }[] = [];
  #badCount = 0;
  #rows = 0;

  /** @returns `undefined` if `work` throws a UsageError */
  attempt<T>(line: number, work: () => T): T | undefined {
    try {
      return work();
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      this.#badCount += 1;
      if (this.#bad.length < BAD_ROWS_SHOWN_MAX) this.#bad.push({ line, error });
      return undefined;
    }
  }

  /** Reads the cells of a row. @throws UsageError if the file is too large */
  row(line: number, read: () => RowContent): TableRow | undefined {
    const content = this.attempt(line, read);
    this.#rows += 1;
    if (this.#rows > ROWS_MAX) throw tooLarge(ROWS_MAX, "row");
    return content && { line, ...content };
  }

  /** @throws UsageError if a row was bad */
  end(): void {
    const bad = this.#bad.toSorted((a, b) => a.line - b.line);
    const [first] = bad;
    if (first === undefined) return;
    if (bad.length === 1) throw invalidLine(first.line, first.error.message, first.error.hint);
    const lines = bad.map(({ line, error }) => `  line ${line}: ${error.message}`);
    const more = this.#badCount > bad.length ? ["  …"] : [];
    const summary = `${count(this.#badCount, "row")} cannot be imported:`;
    const hints = new Set(bad.flatMap(({ error }) => linesOf(error.hint)));
    throw new UsageError([summary, ...lines, ...more].join("\n"), [...hints]);
  }
}

/** The cells of a row, as they are meant. */
export function meantCells({ cells, meanings }: TableRow): ReadonlyMap<string, unknown> {
  if (meanings === undefined) return cells;
  const meant = new Map(cells);
  for (const [name, text] of meanings) {
    if (text === undefined) meant.delete(name);
    else meant.set(name, text);
  }
  return meant;
}

/** A name or a cell within a message. */
export function quoted(text: string): string {
  return JSON.stringify(shorten(text, 40));
}
