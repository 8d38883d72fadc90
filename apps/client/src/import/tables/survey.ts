/** The first pass over a table. It learns what a single cell cannot show about its column. */
import { type ColumnType, likelyType, parsedJson } from "../../records/column-types.js";
import { type DateOrder, orderOfDate, parseDate } from "../../values/dates.js";
import type { Conventions } from "./cells.js";
import { jsonOfPostgres, jsonOfPython } from "./literals.js";
import {
  type DecimalMark,
  decimalMarkOf,
  isNumber,
  losesDigits,
  numberLosingDigits,
} from "./numbers.js";
import { isRounded } from "./resaved.js";
import { meantCells, type RowChecks, type Table } from "./table.js";

export interface Survey {
  readonly table: Table;
  /** How many rows it has. */
  readonly size: number;
  /** From `--type`, or from the header. */
  readonly typeOf: (column: string) => ColumnType | undefined;
  readonly column: (name: string) => ColumnSurvey;
}

export async function surveyOf(
  table: Table,
  types: ReadonlyMap<string, ColumnType>,
  checks: RowChecks,
): Promise<Survey> {
  const columns = new Map<string, ColumnSurvey>();
  const typeOf: Survey["typeOf"] = (name) => types.get(name) ?? table.columns.get(name)?.type;
  const column = (name: string): ColumnSurvey => {
    if (!columns.has(name)) columns.set(name, new ColumnSurvey(typeOf(name), table));
    return columns.get(name) as ColumnSurvey;
  };
  const isCsv = table.separator !== undefined;
  let size = 0;
  for await (const row of table.rows(checks)) {
    size += 1;
    for (const [name, cell] of meantCells(row)) {
      if (typeof cell === "string" && cell !== "" && (isCsv || types.has(name)))
        column(name).add(cell, row.doubtful?.has(name) === true);
    }
  }
  return { table, size, typeOf, column };
}

/** The types to suggest, the best first, and whether a cell looks like each. */
const LOOKS: readonly (readonly [ColumnType, (text: string) => boolean])[] = [
  ["number", (text) => likelyType(text) === "number" || /^-?\d(?:\.\d+)?e[+-]\d\d$/.test(text)],
  ["boolean", (text) => likelyType(text) === "boolean" || text === "t" || text === "f"],
  ["date", (text) => likelyType(text) === "date" || parseDate(text) !== undefined],
  ["json", (text) => likelyType(text) === "json" && parsedJson(text) !== undefined],
  ["list", isArray],
];

function isArray(text: string): boolean {
  if (text.endsWith("]")) return jsonOfPython(text) !== undefined;
  return text.endsWith("}") && jsonOfPostgres(text) !== undefined;
}

export class ColumnSurvey implements Conventions {
  hasCells = false;
  hasNumbers = false;
  hasOnlyIntegers = true;
  /** From the first date that can have only one order. */
  dateOrder: DateOrder | undefined;
  /** Without a type: its cells that may stand for no value. */
  readonly doubtful = new Set<string>();
  /** Without a type: its first cell that looks like a long number that has lost digits. */
  rounded: string | undefined;
  /** With a type: its first number with more digits than can be stored. */
  tooPrecise: string | undefined;
  readonly #type: ColumnType | undefined;
  /** With commas as separators, `1.234` has a decimal point unless the column has a comma. */
  #prefersPoint: boolean;
  #mark: DecimalMark | undefined;
  /** Those that all cells have so far. */
  #looks: typeof LOOKS | undefined;

  constructor(type: ColumnType | undefined, { separator = "," }: Table) {
    this.#type = type;
    this.#prefersPoint = separator === "," || separator === "|";
  }

  /** From the first number that can have only one of them. */
  get decimalMark(): DecimalMark | undefined {
    return this.#prefersPoint ? "." : this.#mark;
  }

  /** Without a type: the one that all cells seem to have, unless that is string. */
  get likelyType(): ColumnType | undefined {
    return this.#looks?.[0]?.[0];
  }

  add(text: string, isDoubtful: boolean): void {
    this.hasCells = true;
    this.hasNumbers ||= isNumber(text);
    this.hasOnlyIntegers &&= /^\d+$/.test(text);
    if (this.#type === "date") this.dateOrder ??= orderOfDate(text);
    if (this.#type === "number" || this.#type === "percent") {
      this.#prefersPoint &&= !text.includes(",");
      this.#mark ??= decimalMarkOf(text.replace("%", ""));
    }
    if (this.#type === "json" || this.#type === "any") this.tooPrecise ??= numberLosingDigits(text);
    if (this.#type?.startsWith("number") && losesDigits(text)) this.tooPrecise ??= text;
    if (this.#type !== undefined) return;
    if (isDoubtful) this.doubtful.add(text);
    else if (this.#looks?.length !== 0)
      this.#looks = (this.#looks ?? LOOKS).filter(([, fits]) => fits(text));
    if (this.rounded === undefined && isRounded(text)) this.rounded = text;
  }
}
