/** Reads a CSV file with a row that names the columns. */
import { count } from "@vclock/toolkit/text";

import { UsageError } from "../../../cli/errors.js";
import { type ColumnType, splitType } from "../../../records/column-types.js";
import { unguardFormulas } from "../../../records/formulas.js";
import { ESCAPES_HINT, type Row, RowReader } from "../../formats/csv-rows.js";
import { checkNotJson } from "../../formats/csv.js";
import type { Notes } from "../../formats/notes.js";
import { invalidLine } from "../../formats/record.js";
import { type CsvLayout, csvLayout } from "./csv-layout.js";
import { type BodyRow, footerOf, mayBeTotal } from "./footer.js";
import { checkHeader, secondTableCheck } from "./header-doubts.js";
import type { TableOptions } from "../options.js";
import type { TableFile } from "../table-file.js";
import {
  type Column,
  quoted,
  RowChecks,
  type RowContent,
  type Table,
  type TableRow,
  UNNAMED,
} from "../table.js";

const SAMPLE_BYTES = 65_536;
/** As many as Excel has. */
const COLUMNS_MAX = 16_384;
/** Spreadsheets understand this first line. */
const STATED_SEPARATOR = /^sep=([,;\t|])(?=[\r\n])/i;
/** The line below the header of a table that is drawn for people, as by `psql` or in Markdown. */
const RULE = /^[+|][-+|: ]{3,}$|^-{2,}[+|][-+|]+$/;
/** How `sqlite3 -box` and `psql -x` start. */
const FRAME = /^(?:[┌╭]─|-\[ RECORD 1 \])/;
/** `sqlite3 -column` and `sqlcmd` put dashes below each name. */
const UNDERLINE = /^-[- ,;\t]+$/;
/** What R and MySQL write for no value, even in a column of text. */
const DOUBTFUL: ReadonlySet<string> = new Set(["NA", "NULL", "#N/A", String.raw`\N`]);
/** Report tools write `="01234"` to keep a zero, and `mongoexport` writes `ObjectId(…)`. */
const WRAPPED = /^(?:="([^"]*)"|ObjectId\(([\da-f]{24})\))$/;
const HEADER_HINT =
  "The header must name every column. If it is not the first row, give its line:  --header 3";
const QUOTES_HINT = 'Put quotes around a text that contains a separator:  "red, green"';

interface Header {
  /** Missing with `--columns` alone. */
  readonly row: Row | undefined;
  /** Empty for a column without a name. */
  readonly names: readonly string[];
  /** How many cells a row needs. */
  readonly width: number;
  readonly columns: ReadonlyMap<string, Column>;
}

/** @throws UsageError */
export async function csvTable(file: TableFile, given: TableOptions, notes: Notes): Promise<Table> {
  const [statement = "", stated] = STATED_SEPARATOR.exec(file.bytes.toString("utf8", 0, 8)) ?? [];
  const options = { ...given, separator: given.separator ?? stated };
  const bytes = file.bytes.subarray(statement.length);
  const text = bytes.toString("utf8", 0, SAMPLE_BYTES);
  checkNotJson(text);
  checkNotDrawn(text, options);
  const layout = csvLayout({ text, isWhole: bytes.length <= SAMPLE_BYTES }, options);
  const header = await findHeader(rowsOf(file.texts(bytes), layout), layout, options, notes);
  const { columns, width } = header;
  const headerLine = header.row?.line ?? 0;
  if (header.row !== undefined && options.header === undefined) {
    const below = layout.below.filter((row) => !repeats(header.row, row));
    checkHeader(header.row, below, notes);
  }

  let firstEmpty: number | undefined;
  // `,,` is a gap in a spreadsheet, but a row of NULLs in a database.
  function noteEmpty({ line, content }: Row): void {
    if (line < headerLine || content.length === 1) return;
    firstEmpty ??= line;
    notes.add(`Rows without values, such as line ${firstEmpty}, were not imported.`);
  }
  async function* bodyRows(): AsyncGenerator<BodyRow, void> {
    for await (const row of rowsOf(file.texts(bytes), layout, noteEmpty)) {
      if (row.line <= headerLine) continue;
      if (repeats(header.row, row)) notes.add("Rows that repeat the header were not imported.");
      else yield row;
    }
  }
  const isTyped = [...columns.values()].some(({ type }) => type !== undefined);
  const footer = await footerOf({ rows: bodyRows, width, isTyped }, options.footer, notes);
  const quotedNulls = new Set<string>();
  const read = (row: Row, checks: RowChecks): TableRow | undefined =>
    checks.row(row.line, () => contentOf(row, header, layout, options, quotedNulls));

  async function* rows(checks = new RowChecks()): AsyncGenerator<TableRow, void> {
    let hasNoted = options.footer === 0 || isTyped || width === 1;
    const checkSameTable = secondTableCheck(header.names, options.footer, notes);
    for await (const row of bodyRows()) {
      if (row.line === footer[0]?.line) return;
      checkSameTable(row);
      if (!hasNoted && mayBeTotal(row)) {
        notes.add(`Line ${row.line} looks like a total, but was imported as a record.`);
        hasNoted = true;
      }
      const tableRow = read(row, checks);
      if (tableRow !== undefined) yield tableRow;
    }
  }
  const footerRows = footer.flatMap((row) => read(row, new RowChecks()) ?? []);
  return { separator: layout.separator, columns, rows, footer: footerRows, quotedNulls };
}

function checkNotDrawn(sample: string, { header }: TableOptions): void {
  const [first = "", second = ""] = sample.trimStart().split(/\r?\n/, 2);
  const hasRule = [first, second].some((line) => RULE.test(line) && line.includes("--"));
  const isUnderlined = UNDERLINE.test(second) && second.length >= first.trimEnd().length;
  if (!hasRule && !FRAME.test(first) && !(isUnderlined && header === undefined)) return;
  throw new UsageError("This table is drawn with lines, so its cells may be padded or wrapped.", [
    "Write it as CSV, as with:  psql --csv,  sqlite3 -header -csv  or  mysql --batch",
    ...(isUnderlined && !hasRule ? ["If the dashes are a record, add:  --header 1"] : []),
  ]);
}

/** The rows that are not empty. */
async function* rowsOf(
  texts: AsyncIterable<string>,
  { separator, dialect }: CsvLayout,
  onEmpty?: (row: Row) => void,
): AsyncGenerator<BodyRow, void> {
  const reader = new RowReader(separator, dialect);
  let isSetOff = false;
  function* filled(rows: Iterable<Row>): Generator<BodyRow, void> {
    for (const row of rows) {
      const { content, isQuoted, line } = row;
      const isEmpty = content.every((cell) => cell.trim() === "") && !isOfSpaces(row);
      if (isEmpty) onEmpty?.(row);
      else yield { content, isQuoted, line, isSetOff };
      isSetOff = isEmpty;
    }
  }
  for await (const text of texts) for (const row of filled(reader.add(text, false))) yield row;
  yield* filled(reader.add("", true));
}

async function findHeader(
  rows: AsyncIterable<Row>,
  { headerLine, lacksFirstName }: CsvLayout,
  options: TableOptions,
  notes: Notes,
): Promise<Header> {
  const given = options.columns?.split(",").map((name) => name.trim());
  if (given !== undefined && options.header === undefined) return headerOf(undefined, given);
  for await (const row of rows) {
    if (row.line < headerLine) {
      notes.add(`The title above the header in line ${headerLine} was skipped.`);
      continue;
    }
    if (options.header !== undefined && row.line > headerLine) break;
    const cells = row.content.map((cell, at) => (row.isQuoted[at] ? cell : cell.trim()));
    return headerOf(row, given ?? (lacksFirstName ? [UNNAMED, ...cells] : cells));
  }
  if (options.header === undefined) throw new UsageError("The file is empty.");
  throw new UsageError(`--header: no row starts in line ${headerLine}.`);
}

function headerOf(row: Row | undefined, cells: readonly string[]): Header {
  const line = row?.line ?? 1;
  const columns = new Map<string, Column>();
  const names = cells.map((cell, at) => {
    const { name, type } = splitType(unguardFormulas(cell));
    if (name !== "" && columns.has(name)) {
      const hint = ["Rename one of them.", "If the file has no header, add:  --columns NAME,NAME"];
      throw invalidLine(line, `two columns have the name ${quoted(name)}`, hint);
    }
    if (name !== "" || at === 0) columns.set(name, { line, type });
    if (columns.size > COLUMNS_MAX)
      throw invalidLine(line, `there are more than ${count(COLUMNS_MAX, "column")}`);
    return name;
  });
  return { row, names, columns, width: names.findLastIndex((name) => name !== "") + 1 };
}

/** As in PostgreSQL, an empty cell has no value, and `""` is an empty string. */
function contentOf(
  row: Row,
  header: Header,
  layout: CsvLayout,
  options: TableOptions,
  quotedNulls: Set<string>,
): RowContent {
  checkWidth(row, header);
  const isFromMongo = header.columns.has("_id") && !options.ignoresMongo;
  const cells = new Map<string, string>();
  let meanings: Map<string, string | undefined> | undefined;
  let doubtful: Set<string> | undefined;
  for (const [at, name] of header.names.entries()) {
    const cell = row.content[at] ?? "";
    if (cell === "" && (name === "" || !row.isQuoted[at])) continue;
    if (name === "" && at > 0)
      throw new UsageError(`column ${at + 1} has no name in ${placeOf(header)}`, HEADER_HINT);
    cells.set(name, unguardFormulas(cell));
    const wrapped = WRAPPED.exec(cell);
    // An export guards a formula, but has a string such as `ObjectId(…)` as it is.
    const unwrapped = wrapped?.[1] ?? (isFromMongo ? wrapped?.[2] : undefined);
    if (unwrapped !== undefined) (meanings ??= new Map()).set(name, unwrapped);
    const type = options.types.get(name) ?? header.columns.get(name)?.type ?? "string";
    if (options.null && isNull(cell, row.isQuoted[at] === true, type, options.null, quotedNulls))
      (meanings ??= new Map()).set(name, undefined);
    else if (row.isQuoted[at]) continue;
    else if (cell === String.raw`\N` && layout.separator === "\t" && !options.backslashes)
      throw new UsageError(String.raw`\N shows that this file has escapes`, ESCAPES_HINT);
    else if (DOUBTFUL.has(cell)) (doubtful ??= new Set()).add(name);
  }
  return { cells, meanings, doubtful };
}

/**
 * R writes `NA` for no value, and `"NA"` for Namibia, but other programs put all cells in quotes.
 * So in a column that can hold strings, `--null` must name the quotes too.
 */
function isNull(
  cell: string,
  isQuoted: boolean,
  type: ColumnType,
  nulls: readonly string[],
  quotedNulls: Set<string>,
): boolean {
  const inQuotes = `"${cell}"`;
  if (isQuoted && nulls.includes(inQuotes)) return true;
  if (!nulls.includes(cell)) return false;
  if (!isQuoted || !["string", "list", "any"].includes(type)) return true;
  quotedNulls.add(inQuotes);
  return false;
}

function checkWidth({ content }: Row, header: Header): void {
  const { names, width } = header;
  const isShort = content.length < width;
  if (!isShort && content.slice(names.length).every((cell) => cell === "")) return;
  const named = header.row === undefined ? "--columns" : `the header in ${placeOf(header)}`;
  throw new UsageError(
    `this row has ${count(content.length, "cell")}, but ${named} has ${names.length}`,
    isShort ? undefined : [QUOTES_HINT, HEADER_HINT],
  );
}

function placeOf({ row }: Header): string {
  return row === undefined ? "--columns" : `line ${row.line}`;
}

/** An id may consist of spaces, and an export then puts it in quotes. */
function isOfSpaces({ content, isQuoted }: Row): boolean {
  return content.some((cell, at) => cell !== "" && isQuoted[at]);
}

/** Files that were joined have their header several times. */
function repeats(header: Row | undefined, { content }: Row): boolean {
  const names = header?.content ?? [];
  return names.length > 1 && names.every((name, at) => name === content[at]);
}
