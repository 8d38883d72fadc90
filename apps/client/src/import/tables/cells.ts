/** Converts the cells of a column to its type. */
import { UsageError } from "../../cli/errors.js";
import { type ColumnType, parsedJson } from "../../records/column-types.js";
import { type DateOrder, hasUnknownZone, parseDate, withFullYear } from "../../values/dates.js";
import { fromFileValue } from "../../values/json-value.js";
import type { Notes } from "../formats/notes.js";
import { checkExact } from "./json-tables.js";
import { jsonOfPostgres, jsonOfPython } from "./literals.js";
import { checkNotShortened, currencyOf, type DecimalMark, parseNumber } from "./numbers.js";
import { quoted } from "./table.js";

/** @returns `undefined` for no value @throws UsageError */
export type Converter = (cell: unknown) => unknown;

/** How a column writes its numbers and dates, as far as its cells show that. */
export interface Conventions {
  readonly decimalMark: DecimalMark | undefined;
  readonly dateOrder: DateOrder | undefined;
}

/** What databases, notebooks and spreadsheets write for no value. In a string, it may be meant. */
export const MISSING: ReadonlySet<string> = new Set(
  String.raw`NA N/A n/a #N/A <NA> NaT None NULL \N`.split(" "),
);

/** Spreadsheets save booleans in the language of their user. */
const TRUE = "true t yes y 1 wahr vrai verdadero verdadeiro vero waar";
const FALSE = "false f no n 0 falsch faux falso onwaar";
const BOOLEANS: ReadonlyMap<string, boolean> = new Map([
  ...TRUE.split(" ").map((word) => [word, true] as const),
  ...FALSE.split(" ").map((word) => [word, false] as const),
]);

const SHORT_YEARS = "Years of two digits were read as 1969 to 2068.";
const UNKNOWN_ZONE =
  "Some dates have text in parentheses, which was ignored, so their times are local. Write a time zone as an offset, such as (GMT+2).";
/** The end of `08:00 CEST` or `08:00+02:00[Europe/Berlin]`. */
const ZONE_NAME = /(?: [A-Z]{3,5}|\[[\w/+-]{1,40}\])$/;

type Parser = (text: string, conventions: Conventions, notes: Notes) => unknown;

const PARSERS = {
  number: (text, { decimalMark }) => parseNumber(checkNotShortened(text), decimalMark),
  "number-point": (text) => parseNumber(text, "."),
  "number-comma": (text) => parseNumber(text, ","),
  percent: (text, { decimalMark }) => parsePercent(text, decimalMark),
  boolean: parseBoolean,
  date: (text, { dateOrder }, notes) => parseDateCell(text, dateOrder, notes),
  "date-dmy": (text, _, notes) => parseYearLast(text, "dmy", notes),
  "date-mdy": (text, _, notes) => parseYearLast(text, "mdy", notes),
  "date-seconds": (text) => parseTime(text, 1_000),
  "date-ms": (text) => parseTime(text, 1),
  list: parseList,
  json: parseJson,
  any: (text) => (parsedJson(text) === undefined ? text : parseJson(text)),
} satisfies Record<Exclude<ColumnType, "string">, Parser>;

export function converterOf(type: ColumnType, conventions: Conventions, notes: Notes): Converter {
  const isNumber = type.startsWith("number");
  const checkCurrency = currencyCheck();
  return (cell) => {
    // In JSON, a cell may have a type already.
    if (typeof cell === "object" || (typeof cell === "number" && isNumber)) return cell;
    const text = String((cell as string | number | boolean | bigint | undefined) ?? "");
    if (type === "string") return cell === undefined ? cell : text;
    const word = text.trim();
    if (type !== "list" && word === "") return undefined;
    if (type !== "any" && word.toLowerCase() === "null") return null;
    if (type !== "any" && type !== "list" && MISSING.has(word)) return undefined;
    const value = PARSERS[type](text, conventions, notes);
    if (isNumber) checkCurrency(text);
    return value;
  };
}

/** A number is stored without its currency, so a column can have only one. */
function currencyCheck(): (text: string) => void {
  let first: string | undefined;
  return (text) => {
    const currency = currencyOf(text);
    first ??= currency;
    if (currency === undefined || currency === first) return;
    const hint = "To keep the currencies, use the type string.";
    throw new UsageError(`${quoted(text)} is not in ${first}, as the cells above it are`, hint);
  };
}

function parsePercent(text: string, mark: DecimalMark | undefined): number {
  const trimmed = text.trim();
  if (!trimmed.endsWith("%")) throw new UsageError(`${quoted(text)} does not end with "%"`);
  // Without the rounding, 1.1% would be 0.011000000000000001.
  return Number((parseNumber(trimmed.slice(0, -1), mark) / 100).toPrecision(15));
}

function parseBoolean(text: string): boolean {
  const value = BOOLEANS.get(text.trim().toLowerCase());
  if (value !== undefined) return value;
  throw new UsageError(`${quoted(text)} is not a boolean`, "Use true, false, yes, no, 1 or 0.");
}

/** Only the user can say that `05.12.25` ends with its year. */
function parseYearLast(text: string, order: DateOrder, notes: Notes): Date {
  const full = withFullYear(text);
  if (full === undefined || parseDate(full, order) === undefined)
    return parseDateCell(text, order, notes);
  notes.add(SHORT_YEARS);
  return parseDateCell(full, order, notes);
}

function parseDateCell(text: string, order: DateOrder | undefined, notes: Notes): Date {
  if (hasUnknownZone(text)) notes.add(UNKNOWN_ZONE);
  const ms = parseDate(text, order);
  if (ms !== undefined) return new Date(ms);
  if (parseDate(text.trim().replace(ZONE_NAME, ""), order) !== undefined) {
    const hint = "Write the zone only as an offset, such as +02:00.";
    throw new UsageError(`${quoted(text)} ends with an unknown time zone`, hint);
  }
  const full = withFullYear(text) ?? text;
  const isInAnOrder = (parseDate(full, "dmy") ?? parseDate(full, "mdy")) !== undefined;
  if (isInAnOrder && order !== undefined && parseDate(full, order) === undefined) {
    const first = order === "dmy" ? "day" : "month";
    throw new UsageError(`${quoted(text)} does not start with the ${first}, as this column does`);
  }
  throw new UsageError(
    `${quoted(text)} is not a date with one meaning`,
    isInAnOrder
      ? "If the day comes first, use the type date-dmy. If the month does, use date-mdy."
      : [
          "Write it as 2031-01-31 or 2031-01-31T12:00:00Z, with all four digits of the year.",
          "For a time since 1970, use the type date-seconds or date-ms.",
        ],
  );
}

/** A time since 1970. */
function parseTime(text: string, unitMs: number): Date {
  const date = new Date(Math.round(parseNumber(checkNotShortened(text), ".") * unitMs));
  if (Number.isNaN(date.getTime())) throw new UsageError(`${quoted(text)} is not a time`);
  return date;
}

/** The array of a program is read as that, because its commas would split it into scraps. */
function parseList(text: string): unknown {
  const trimmed = text.trim();
  if (trimmed.startsWith("[") && Array.isArray(parsedJson(text))) return parseJson(text);
  // An array of Python that cannot be read is an error.
  if (trimmed.startsWith("['")) return parseJson(text);
  const json = trimmed.startsWith("[") ? jsonOfPython(trimmed) : jsonOfPostgres(trimmed);
  if (json !== undefined) return parseJson(json);
  const items = text.split(",").map((item) => item.trim());
  return items.filter((item) => item !== "");
}

function parseJson(text: string): unknown {
  const parsed = parsedJson(text);
  if (parsed !== undefined) {
    checkExact(text);
    return fromFileValue(parsed);
  }
  const json = jsonOfPython(text);
  if (json !== undefined) return parseJson(json);
  const hint = "For items with commas between them, use the type list.";
  throw new UsageError(`${quoted(text)} is not JSON`, hint);
}
