/**
 * Finds the rows below a table that are no records: a total, a count of rows, or a remark.
 *
 * Total is also the name of a company. So a row is left out only if its figures add up, or if it
 * could not be a record anyway. If only some signs point to a footer, the user decides.
 */
import { count } from "@vclock/toolkit/text";

import { filledCells, type Row } from "../../formats/csv-rows.js";
import type { Notes } from "../../formats/notes.js";
import { invalidLine } from "../../formats/record.js";
import { isNumber, MARKS, normalised } from "../numbers.js";
import { quoted } from "../table.js";

const TAIL_ROWS_MAX = 10;
const TOTAL_WORD =
  "(?:grand |sub-?)?total[se]?|sum|summe|gesamt(?:summe|ergebnis)?|ergebnis|totaal|somme|suma|razem|итого|合[计計]";
const ONLY_TOTAL = new RegExp(`^(?:${TOTAL_WORD}):?$`, "i");
/** `Total for May`, but also `Total Recall`. */
const STARTS_WITH_TOTAL = new RegExp(`^(?:${TOTAL_WORD})(?:$|[ :])`, "i");
/** As `psql` and `sqlcmd` end a table. */
const ROW_COUNT = /^\((\d+) rows?(?: affected)?\)$/;
const FOOTER_HINTS = [
  "To leave out rows at the end, give their number:  --footer 1",
  "If all rows are records, add:  --footer 0",
];

export interface BodyRow extends Row {
  /** Whether an empty row is above it. */
  readonly isSetOff: boolean;
}

export interface Body {
  /** The rows below the header, without empty ones. */
  readonly rows: () => AsyncIterable<BodyRow>;
  /** How many cells a row needs. */
  readonly width: number;
  /** Whether the header has types. Then the file is probably an export. */
  readonly isTyped: boolean;
}

/**
 * @param given the number of rows, from `--footer`
 * @throws UsageError for a row that may be a footer or a record
 */
export async function footerOf(
  body: Body,
  given: number | undefined,
  notes: Notes,
): Promise<Row[]> {
  if (given === 0) return [];
  const tail: BodyRow[] = [];
  let rowCount = 0;
  for await (const row of body.rows()) {
    rowCount += 1;
    if (tail.push(row) > (given ?? TAIL_ROWS_MAX)) tail.shift();
  }
  const footer = given === undefined ? await findFooter(body, tail) : tail;
  const [first] = footer;
  if (first !== undefined) {
    const rows = footer.length === 1 ? "The row" : `The ${footer.length} rows`;
    const were = footer.length === 1 ? "was" : "were";
    notes.add(
      `${rows} below the table, from ${quoted(labelOf(first))} in line ${first.line}, ${were} not imported.`,
    );
    compareCount(first, rowCount - footer.length, notes);
  }
  return footer;
}

/** A row of NULLs is empty, and a cell with a line break makes two rows. */
function compareCount(row: Row, found: number, notes: Notes): void {
  const stated = Number(ROW_COUNT.exec(labelOf(row))?.[1] ?? found);
  if (stated === found) return;
  notes.add(
    `Line ${row.line} counts ${count(stated, "row")}, but the table has ${found.toLocaleString("en-US")} with values.`,
  );
}

async function findFooter(body: Body, tail: readonly BodyRow[]): Promise<Row[]> {
  const isRemark = (row: Row): boolean => body.width > 1 && filledCells(row).length === 1;
  const start =
    tail.findLastIndex((row) => !isRemark(row) && !isFigures(row) && !mayBeTotal(row)) + 1;
  let doubtful: Row | undefined;
  for (const [at, row] of tail.entries()) {
    if (at < start) continue;
    const verdict = await judge(row, body);
    // More figures below a total, such as an average, could also be records.
    const next = tail.slice(at + 1).find((each) => !isRemark(each) && !hasTotalLabel(each));
    if (verdict === "footer" && next === undefined && doubtful === undefined) return tail.slice(at);
    if (verdict !== "record") doubtful ??= row;
  }
  if (doubtful === undefined) return [];
  const problem = `${quoted(labelOf(doubtful))} may start a record, or a total or remark below the table`;
  throw invalidLine(doubtful.line, problem, FOOTER_HINTS);
}

async function judge(row: BodyRow, body: Body): Promise<"record" | "footer" | "doubtful"> {
  const label = labelOf(row);
  const isAlone = filledCells(row).length === 1;
  const isLabelled = hasTotalLabel(row);
  const isRemark = row.isSetOff && isAlone && row.content[0] !== "" && label.includes(" ");
  if (isAlone && ROW_COUNT.test(label)) return "footer";
  // In `Total,EUR,30`, only the sum speaks against a record.
  if (!isAlone && !isFigures(row))
    return !body.isTyped && (await compareWithAbove(row, body)).sums > 0 ? "doubtful" : "record";
  if (row.content.length < body.width) return isLabelled || isRemark ? "footer" : "record";
  // An app may well have a record with the id `total`, which holds the sum of the others.
  if (body.isTyped && (!isLabelled || label === label.toLowerCase())) return "record";
  if (!isLabelled && !isRemark && !(isFigures(row) && row.content.includes(""))) return "record";
  const { sums, hasGap } = await compareWithAbove(row, body);
  const isProven = sums > 0 && (hasGap || sums === filledCells(row).length - 1);
  if (isProven && ONLY_TOTAL.test(label) && !body.isTyped) return "footer";
  const signs = [isLabelled || isRemark, sums > 0, hasGap].filter(Boolean);
  return signs.length > 1 ? "doubtful" : "record";
}

interface Comparison {
  /** How many figures of the row are the sum of their column. */
  readonly sums: number;
  /** Whether the row lacks a cell that all rows above it have. */
  readonly hasGap: boolean;
}

async function compareWithAbove(row: Row, body: Body): Promise<Comparison> {
  // The decimal mark of a column is not known yet, so each figure is tried with both.
  const figures = row.content.flatMap((cell, at) =>
    MARKS.flatMap((mark) => {
      const total = normalised(cell, mark);
      return total === undefined ? [] : [{ at, mark, total, sum: 0, terms: 0 }];
    }),
  );
  const gaps = new Set([...row.content.keys()].filter((at) => row.content[at] === ""));
  let above = 0;
  for await (const each of body.rows()) {
    if (each.line >= row.line) break;
    if (hasTotalLabel(each)) continue;
    above += 1;
    for (const at of gaps) if (!each.content[at]) gaps.delete(at);
    for (const figure of figures) {
      const number = normalised(each.content[figure.at] ?? "", figure.mark);
      figure.sum += Number(number ?? 0);
      figure.terms += number === undefined ? 0 : 1;
    }
  }
  // Without a label, a figure that equals a single cell above it is too likely to be chance.
  const termsMin = hasTotalLabel(row) ? 1 : 2;
  const sums = figures.filter(
    ({ total, sum, terms }) => terms >= termsMin && isSum(total, sum, terms),
  );
  return { sums: new Set(sums.map(({ at }) => at)).size, hasGap: above > 0 && gaps.size > 0 };
}

/** A report rounds each cell, but adds up the exact values. */
function isSum(total: string, sum: number, terms: number): boolean {
  const decimals = /\.(\d+)/.exec(total)?.[1]?.length;
  const rounding = decimals === undefined ? 0 : Math.sqrt(terms) * 10 ** -decimals;
  return sum !== 0 && Math.abs(Number(total) - sum) <= rounding + Math.abs(sum) * 1e-12;
}

/** Whether a row has a word for a total, and a number or nothing else. */
export function mayBeTotal(row: Row): boolean {
  const { content } = row;
  const hasWord = content.some((cell) => STARTS_WITH_TOTAL.test(cell.trim()));
  return hasWord && (hasTotalLabel(row) || content.slice(1).some(isFigure));
}

/** Whether a row starts with a word for a total, and has only numbers after it. */
function hasTotalLabel(row: Row): boolean {
  return STARTS_WITH_TOTAL.test(labelOf(row)) && isFigures(row);
}

/** Whether a row has only numbers, after a label or an empty cell. */
function isFigures(row: Row): boolean {
  return !isNumber(row.content[0] ?? "") && filledCells(row).slice(1).every(isFigure);
}

const labelOf = ({ content }: Row): string =>
  content.find((cell) => cell.trim() !== "")?.trim() ?? "";
const isFigure = (text: string): boolean => isNumber(text.replace("%", "")) || text.trim() === "-";
