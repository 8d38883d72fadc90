/**
 * The first row is not always the header. `psql -At` writes none, and a report may have a title
 * that is as wide as its table. The import would then take `10115` and `Berlin` for field names.
 *
 * But `town,2030,2031` is a real header. So the import stops only if the row starts like a record,
 * or is plainly a title. Weaker signs get a note.
 */
import { splitType } from "../../../records/column-types.js";
import { parseDate } from "../../../values/dates.js";
import { filledCells, type Row } from "../../formats/csv-rows.js";
import type { Notes } from "../../formats/notes.js";
import { invalidLine } from "../../formats/record.js";
import { MISSING } from "../cells.js";
import { isNumber } from "../numbers.js";
import { quoted } from "../table.js";
import type { BodyRow } from "./footer.js";

/** How many rows below the header are compared with it. */
const ROWS_MAX = 20;
const YEAR = /^(?:19|20)\d\d$/;
const EMAIL = /^[^\s@]+@[^\s@]+$/;
const UUID = /^[\da-f]{8}(?:-[\da-f]{4}){3}-[\da-f]{12}$/i;
const NO_HEADER = "If the file has no header, name its columns:  --columns NAME,NAME";

/** @throws UsageError if the row is probably not the header */
export function checkHeader(header: Row, rows: readonly Row[], notes: Notes): void {
  const { line, content: names } = header;
  if (names.some((name) => isId(name) || splitType(name).type !== undefined)) return;
  const below = rows.slice(0, ROWS_MAX);
  const values = names.filter((name, at) => isLikeCells(name, columnOf(below, at)));
  const other = otherHeader(below);
  const asItIs = `If line ${line} is the header, add:  --header ${line}`;

  if (other !== undefined) {
    const hint = `If line ${other.line} is the header, add:  --header ${other.line}`;
    if (values.some(isValue) && other.content.some(isId))
      throw invalidLine(line, "this row may be a title, or the header", [hint, asItIs]);
    notes.add(`Line ${other.line} looks like a header, but was imported as a record. ${hint}`);
  }
  const [value] = values;
  if (value === undefined) return;
  // pandas numbers the columns that have no name: `0,1,label`.
  if (value === names[0] && isValue(value) && !isValue(names[1] ?? "")) {
    const problem = `${quoted(value)} may start a record, or the header`;
    throw invalidLine(line, problem, [NO_HEADER, asItIs]);
  }
  notes.add(`Line ${line} was read as the header, but has ${quoted(value)}. ${NO_HEADER}`);
}

/**
 * Makes a check for the rows of a table, in their order. A row of names below an empty row may be
 * the header of a second table. The check throws if the first header has one of these names too.
 *
 * @param footer from `--footer`, with which the user has said where the table ends
 */
export function secondTableCheck(
  names: readonly string[],
  footer: number | undefined,
  notes: Notes,
): (row: BodyRow) => void {
  let above: readonly string[] = [];
  let isBelowTitle = false;
  let hasNoted = footer === 0;
  return (row) => {
    const cells = row.isSetOff || isBelowTitle ? filledCells(row) : [];
    isBelowTitle = cells.length === 1;
    const isBelowValue = (cell: string, at: number): boolean =>
      cell !== "" && isValue(above[at] ?? "");
    if (cells.length > 1 && cells.every(isName) && row.content.some(isBelowValue)) {
      if (footer === undefined && cells.some((cell) => names.includes(cell))) {
        throw invalidLine(row.line, "a second table seems to start here", [
          "Put each table into a file of its own.",
          "If all rows are records, add:  --footer 0",
        ]);
      }
      if (!hasNoted)
        notes.add(`Line ${row.line} may start a second table, but was imported as a record.`);
      hasNoted = true;
    }
    if (!isBelowTitle) above = row.content;
  };
}

/** Whether the name of a column could be one of its cells. */
function isLikeCells(name: string, cells: readonly string[]): boolean {
  if (YEAR.test(name)) return cells.length > 0 && cells.every((cell) => /^\d{4}$/.test(cell));
  return isValue(name) || cells.includes(name);
}

/** The first row with only names, if it has `id`, or stands above a column of values. */
function otherHeader(rows: readonly Row[]): Row | undefined {
  const firstWithValues = rows.findIndex(({ content }) => content.some(isValue));
  const at = Math.max(firstWithValues - 1, 0);
  const row = rows[at];
  if (row === undefined || row.content.length < 2 || !row.content.every(isName)) return undefined;
  const isAboveValues = (column: number): boolean => {
    const cells = columnOf(rows.slice(at + 1), column);
    return cells.length > 0 && cells.every(isValue);
  };
  const isHeader = (name: string, column: number): boolean =>
    isId(name) || (at === 0 && isAboveValues(column));
  return row.content.some(isHeader) ? row : undefined;
}

/** Without the empty cells. */
function columnOf(rows: readonly Row[], at: number): string[] {
  return rows.map(({ content }) => content[at] ?? "").filter((cell) => cell !== "");
}

function isValue(text: string): boolean {
  const isDate = (parseDate(text, "dmy") ?? parseDate(text, "mdy")) !== undefined;
  return isDate || isNumber(text) || EMAIL.test(text) || UUID.test(text);
}

const isName = (text: string): boolean =>
  /\p{L}/u.test(text) && !isValue(text) && !MISSING.has(text);
const isId = (text: string): boolean => /^_?id$/i.test(text.trim());
