/** Finds the separator and the header of a CSV file, from its first rows. */
import { UsageError } from "../../../cli/errors.js";
import {
  type Dialect,
  filledCells,
  type Row,
  RowReader,
  sampleRows,
  type Separator,
  SEPARATORS,
} from "../../formats/csv-rows.js";
import { isNumber } from "../numbers.js";
import type { TableOptions } from "../options.js";
import { quoted, ROW_CHARACTERS_MAX } from "../table.js";

const TITLE_ROWS_MAX = 20;
/** The default of `sqlite3` and `psql -A`. Texts often have it, so it is the last choice. */
const BAR = "|";

export interface CsvLayout {
  readonly separator: Separator;
  readonly dialect: Dialect;
  /** The rows above it are a title. */
  readonly headerLine: number;
  /** `write.table` of R has no cell in the header for its column of row names. */
  readonly lacksFirstName: boolean;
  /** The first rows below the header. */
  readonly below: readonly Row[];
}

interface Candidate {
  readonly separator: Separator;
  readonly header: Row | undefined;
  readonly below: readonly Row[];
  readonly cells: number;
  /** How many rows have as many cells as the header. */
  readonly fitting: number;
}

/** The start of a file. */
export interface Sample {
  readonly text: string;
  readonly isWhole: boolean;
}

/**
 * Takes the separator of the header that the most rows have equally often.
 * @throws UsageError if two fit equally well
 */
export function csvLayout(sample: Sample, options: TableOptions): CsvLayout {
  const separators = options.separator === undefined ? [...SEPARATORS, BAR] : [options.separator];
  const { separator, header, below } = bestOf(
    separators.map((each) => candidateOf(each, sample, options)),
  );
  const headerLine = options.header ?? header?.line ?? 1;
  const [, ...names] = (sample.text.split(/\r\n?|\n/)[headerLine - 1] ?? "")
    .replaceAll(/"[^"]*"/g, "x")
    .split(separator);
  const isSpaced = names.length > 0 && names.every((name) => name.startsWith(" "));
  const dialect = { ...dialectOf(separator, sample, options), isSpaced };
  return { separator, dialect, headerLine, below, lacksFirstName: lacksFirstName(header, below) };
}

function dialectOf(separator: Separator, sample: Sample, options: TableOptions): Dialect {
  const hasEscapes = options.backslashes === true;
  const isUnquoted = hasEscapes && separator === "\t" && !sample.text.startsWith('"');
  return { hasEscapes, isUnquoted, rowCharactersMax: ROW_CHARACTERS_MAX };
}

function candidateOf(separator: Separator, sample: Sample, options: TableOptions): Candidate {
  const dialect = { ...dialectOf(separator, sample, options), isSpaced: separator !== " " };
  const all = sampleRows(sample.text, new RowReader(separator, dialect), sample.isWhole).rows;
  const rows = all.filter((row) => row.line >= (options.header ?? 1) && hasText(row));
  const isGiven = options.header !== undefined || options.columns !== undefined;
  const [header, ...below] = rows.slice(isGiven || separator === BAR ? 0 : titleRows(rows, all));
  const cells = header?.content.length ?? 0;
  const width = lacksFirstName(header, below) ? cells + 1 : cells;
  const fitting = below.filter(({ content }) => content.length === width).length;
  return { separator, header, below, cells, fitting };
}

function bestOf(candidates: readonly Candidate[]): Candidate {
  const splitting = candidates.filter(({ cells }) => cells > 1);
  const [best, next] = splitting
    .filter(({ separator }) => separator !== BAR)
    .sort((a, b) => b.fitting - a.fitting || b.cells - a.cells || idColumns(b) - idColumns(a));
  const isEven = best && next?.fitting === best.fitting && next.cells === best.cells;
  if (isEven && idColumns(best) === idColumns(next)) {
    throw new UsageError(
      `Each row could be split at ${quoted(best.separator)} or ${quoted(next.separator)}.`,
      "Name the separator, as in:  --separator ';'",
    );
  }
  // If the header has no separator, the error should name the one of the other rows.
  const splitsMost = ({ separator, below }: Candidate): boolean =>
    separator !== BAR && isMost(below, ({ content }) => content.length > 1);
  return best ?? splitting[0] ?? candidates.find(splitsMost) ?? (candidates[0] as Candidate);
}

/**
 * Decides between two separators for an export, in which the name of a field may have the other.
 */
function idColumns({ header }: Candidate): number {
  return header?.content.filter((name) => name === "id").length ?? 0;
}

/** How many rows are above the header. It is 0 unless the first row cannot be the header. */
function titleRows(rows: readonly Row[], all: readonly Row[]): number {
  const at = rows
    .slice(0, TITLE_ROWS_MAX)
    .findIndex((row, index) => namesAllColumns(row, rows.slice(index + 1)));
  const [header, ...below] = at > 0 ? rows.slice(at) : [];
  if (header === undefined) return 0;
  const titles = rows.slice(0, at);
  const names = filledCells(header);
  const isWidest =
    names.length > 1 && titles.every((row) => filledCells(row).length < names.length);
  const isComplete = ({ content }: Row): boolean => content.length >= names.length;
  const hasRows = below.filter(isComplete).length > 1 || isMost(below, isComplete);
  // Years can be names of columns.
  const isData = names.some(
    (name, column) => isNumber(name) && (column === 0 || name.length !== 4),
  );
  if (!isWidest || !hasRows || isData) return 0;
  const isSetOff = !hasText(all[all.indexOf(header) - 1] as Row);
  if (isSetOff) return at;
  // In a file of one column, `Smith, Ann` is a row with a separator, and no header.
  const isPadded = titles.every(({ content }) => content.length > 1);
  const isAboveData = names.some((name) => /^id$/i.test(name)) || below[0]?.content.some(isNumber);
  const areTitles = titles.every((row) => filledCells(row).length === 1);
  return areTitles && !names.some(isNumber) && (isPadded || isAboveData) ? at : 0;
}

/** Whether most rows have a cell for each name of the row, and none without a name. */
function namesAllColumns(row: Row, below: readonly Row[]): boolean {
  const { content: names } = row;
  const width = names.findLastIndex((name) => name !== "") + 1;
  const fits = ({ content }: Row): boolean =>
    content.length >= width && content.every((cell, at) => cell === "" || at === 0 || !!names[at]);
  // Rows with one cell may be more lines of a title, or a footer.
  const split = below.filter((each) => filledCells(each).length > 1);
  if (split.length === 0) return row.content.length > 1;
  return 2 * split.filter(fits).length >= split.length || lacksFirstName(row, below);
}

function lacksFirstName(header: Row | undefined, below: readonly Row[]): boolean {
  if (header === undefined || header.content.length < 2 || !header.isQuoted.every(Boolean))
    return false;
  const width = header.content.length + 1;
  return (
    below.every(({ content, isQuoted }) => content.length === width && isQuoted[0]) &&
    below.some(({ content }) => content.at(-1) !== "")
  );
}

const hasText = ({ content }: Row): boolean => content.some((cell) => /[^\s,;]/.test(cell));
const isMost = (rows: readonly Row[], test: (row: Row) => boolean): boolean =>
  2 * rows.filter(test).length > rows.length;
