/**
 * A spreadsheet changes cells that its user has not touched. Ann exports the postcode `01234`,
 * edits another column, and saves the file, which now has `1234`. That is no edit of the postcode.
 *
 * Only the stored value shows this, so each cell is compared with it.
 */
import { UsageError } from "../../cli/errors.js";
import { currencyOf, MARKS, normalised, significantDigits } from "./numbers.js";
import { isSameTime } from "./resaved-times.js";
import { quoted, type TableRow } from "./table.js";

/** A long number as Excel and LibreOffice save it: `1.23457E+19`, `1.23456789012346E+019`. */
const ROUNDED = /^\d(?:[.,]\d{1,15})?E\+0?(?:1[1-9]|[2-9]\d)$/;
/** Spreadsheets keep no more digits of a number. */
const DIGITS_MAX = 15;
/** Excel saves a fraction as it shows it, with at least this many decimals or digits. */
const SHOWN_DIGITS_MIN = 9;
const CHARACTERS_MAX = 100;
/** A German spreadsheet takes this point for one between thousands, and saves 1.234 as 1234. */
const THREE_DECIMALS = /^-?\d+\.\d{3}$/;

export const AS_THEY_ARE = "If the cells are right as they are, add:  --no-resaved";

export function isRounded(text: string): boolean {
  return ROUNDED.test(text);
}

/** @throws UsageError */
export function checkIdNotRounded(id: string): void {
  if (!isRounded(id)) return;
  throw new UsageError(`a spreadsheet seems to have rounded the id ${quoted(id)}`, [
    "To match such ids with those of existing records, add:  --resaved",
    "Or open the original file again, and choose text for this column.",
    AS_THEY_ARE,
  ]);
}

/** Whether a spreadsheet that has opened the first text can save it as the second. */
export function isResavedAs(stored: string, cell: string): boolean {
  if (stored === cell) return false;
  if (isSameText(stored, cell)) return true;
  if (stored.length > CHARACTERS_MAX || cell.length > CHARACTERS_MAX) return false;
  if (/^(?:TRUE|FALSE)$/.test(cell)) return stored.toUpperCase() === cell;
  if (asThousands(stored)?.toString() === cell) return true;
  // A spreadsheet also reads `12.5-` and `5.` as numbers.
  const number = stored.replace(/^([^+-]+)([+-])$/, "$2$1").replace(/(?<=\d)\.$/, "");
  return isSameNumber(number, cell) || isSameTime(stored, cell);
}

/** A spreadsheet saves each line break as a line feed, and may drop tabs. */
function isSameText(stored: string, cell: string): boolean {
  const text = stored.replaceAll(/\r\n?/g, "\n");
  return cell === text || cell === text.replaceAll("\t", "");
}

function asThousands(stored: string): number | undefined {
  return THREE_DECIMALS.test(stored) ? Number(stored.replace(".", "")) : undefined;
}

/** @param wanted the cell, with the type of its column */
function isResavedValue(value: unknown, cell: string, wanted: unknown): boolean {
  if (typeof value === "string" || typeof value === "boolean")
    return isResavedAs(String(value), cell);
  if (typeof value !== "number") return false;
  if (asThousands(String(value)) === wanted) return true;
  const saved = MARKS.map((mark) => normalised(cell, mark)).find((each) => Number(each) === wanted);
  return saved !== undefined && isRoundedTo(String(value), saved);
}

function isSameNumber(stored: string, cell: string): boolean {
  const unitOf = (text: string): string => (text.endsWith("%") ? "%" : (currencyOf(text) ?? ""));
  const unit = unitOf(cell);
  if (unitOf(stored) !== unit) return false;
  // Only a user adds zeros: 1234 to 01234, or 1.1 to 1.10. But 5% becomes 5.00%.
  if (/^0\d/.test(cell) || (unit === "" && /^[^E.,]*[.,]\d*0$/.test(cell))) return false;
  return MARKS.some((cellMark) => {
    const saved = normalised(cell.replace("%", ""), cellMark);
    // A spreadsheet adds no separators between thousands: 1.234 is not its form of 1234.
    if (saved === undefined || (unit === "" && saved.length < cell.length)) return false;
    return MARKS.some((mark) => isRoundedTo(normalised(stored.replace("%", ""), mark), saved));
  });
}

/** Both are numbers as JavaScript writes them. */
function isRoundedTo(exact: string | undefined, saved: string): boolean {
  if (exact === undefined) return false;
  const [mantissa = "", exponent] = saved.split("E");
  const decimals = mantissa.split(".")[1]?.length ?? 0;
  const digits = significantDigits(mantissa);
  // A user has changed the last digits of a long number, which JavaScript would not notice.
  if (digits.length > DIGITS_MAX && digits !== significantDigits(exact)) return false;
  const difference = Math.abs(Number(exact) - Number(saved));
  if (exponent !== undefined)
    return difference <= 0.51 * 10 ** (Number(exponent) - Math.max(decimals, 2));
  const isCutOff = decimals > 0 && Math.max(decimals, digits.length) >= SHOWN_DIGITS_MIN;
  return difference <= (isCutOff ? 0.51 * 10 ** -decimals : 0) || isNear(exact, difference);
}

/** Whether the difference is beyond the digits that a spreadsheet keeps. */
function isNear(exact: string, difference: number): boolean {
  const isLong = significantDigits(exact).length > DIGITS_MAX;
  return isLong && difference < Math.abs(Number(exact)) * 10 ** (1 - DIGITS_MAX);
}

interface TypedRow extends TableRow {
  /** The cells, with the types of their columns. */
  readonly fields: ReadonlyMap<string, unknown>;
}

interface ResavedCell {
  readonly line: number;
  readonly column: string;
  readonly cell: string;
  readonly stored: string;
}

/** Undoes what a spreadsheet has done to cells, and counts them for the report. */
export class ResavedCells {
  count = 0;
  /** The one with the lowest line. */
  first: ResavedCell | undefined;

  /** The row, with the stored value in place of each cell that was only saved again. */
  restore<R extends TypedRow>(row: R, present: ReadonlyMap<string, unknown>): R {
    const fields = new Map(row.fields);
    for (const [column, value] of present) {
      const cell = row.cells.get(column);
      const wanted = row.fields.get(column);
      if (typeof cell !== "string" || wanted === undefined || value === wanted) continue;
      if (!isResavedValue(value, cell, wanted)) continue;
      const stored = String(value);
      fields.set(column, value);
      this.count += 1;
      if (row.line < (this.first?.line ?? Infinity))
        this.first = { line: row.line, column, cell, stored };
    }
    return { ...row, fields };
  }
}
