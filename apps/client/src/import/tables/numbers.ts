/** Numbers as spreadsheets of all countries write them: `1,234.5`, `1.234,5` and `1 234,5`. */
import { replaceNumbers } from "@vclock/protocol/internal";

import { UsageError } from "../../cli/errors.js";
import { quoted } from "./table.js";

export type DecimalMark = "." | ",";
export const MARKS: readonly DecimalMark[] = [".", ","];

const FORMS: Readonly<Record<DecimalMark, RegExp>> = {
  ".": /^([+-]?)([1-9]\d{0,2}(?:[,\s'’]\d{3})+|\d*)(?:\.(\d+))?(e[+-]?\d+)?$/i,
  ",": /^([+-]?)([1-9]\d{0,2}(?:[.\s'’]\d{3})+|\d*)(?:,(\d+))?(e[+-]?\d+)?$/i,
};
const CHARACTERS_MAX = 400;
/** JavaScript keeps every number with this many digits. */
const EXACT_DIGITS_MAX = 15;
/** How Excel saves a number of 12 to 16 digits, such as a time in milliseconds, by default. */
const SHORTENED = /^-?\d(?:[.,]\d{1,5})?E\+1[1-5]$/;
/** `$`, `€` or `R$`, at the start or at the end, with a sign before it or none. */
const CURRENCY = /(?<=^[+-]?)[A-Z]{0,2}\p{Sc}\s?|\s?\p{Sc}$/u;
const MAY_BE_NUMBER = /^[^a-df-z]*$/;
/** As PostgreSQL, pandas and R write them. */
const NOT_FINITE = /^(?:nan|[+-]?inf(?:inity)?)$/i;

/** Accountants put a negative number in parentheses. */
function withSign(text: string): string {
  const trimmed = text.trim().replace("−", "-");
  return trimmed.startsWith("(") && trimmed.endsWith(")") ? `-${trimmed.slice(1, -1)}` : trimmed;
}

/** With either decimal mark. `NaN` if the text is no number. */
export function numberOf(text: string): number {
  return Number(normalised(text, ".") ?? normalised(text, ","));
}

export function isNumber(text: string): boolean {
  // Most texts fail the first test, which is much cheaper.
  return MAY_BE_NUMBER.test(text) && !Number.isNaN(numberOf(text));
}

export function currencyOf(text: string): string | undefined {
  return CURRENCY.exec(withSign(text))?.[0].trim();
}

/** The number as JavaScript writes it; `undefined` if it is none with this mark. */
export function normalised(text: string, mark: DecimalMark): string | undefined {
  if (text.length > CHARACTERS_MAX) return undefined;
  const found = FORMS[mark].exec(withSign(text).replace(CURRENCY, ""));
  const [, sign = "", whole = "", fraction, exponent = ""] = found ?? [];
  if (whole === "" && fraction === undefined) return undefined;
  const digits = whole.replaceAll(/\D/g, "");
  return `${sign}${digits}${fraction === undefined ? "" : `.${fraction}`}${exponent}`;
}

/** The decimal mark that a number shows, because it can have only one of them. */
export function decimalMarkOf(text: string): DecimalMark | undefined {
  const marks = MARKS.filter((mark) => normalised(text, mark) !== undefined);
  return marks.length === 1 ? marks[0] : undefined;
}

/** @throws UsageError if it is no number, has two meanings, or would be rounded */
export function parseNumber(text: string, mark: DecimalMark | undefined): number {
  const plain = normalised(text, mark ?? ".");
  if (plain === undefined) {
    if (NOT_FINITE.test(text.trim())) return Number(text.replace(/inf\w*/i, "Infinity"));
    const isOther = normalised(text, mark === "," ? "." : ",") !== undefined;
    const why = isOther ? `does not have the column's decimal mark "${mark}"` : "is not a number";
    const hint = text.endsWith("%") ? "To read 5% as 0.05, use the type percent." : undefined;
    throw new UsageError(`${quoted(text)} ${why}`, hint);
  }
  const number = Number(plain);
  const other = Number(normalised(text, mark ?? ","));
  if (other !== number) {
    throw new UsageError(
      `${quoted(text)} could be ${number} or ${other}`,
      "To name the decimal mark, use the type number-point or number-comma.",
    );
  }
  if (!Number.isFinite(number) || losesUnits(plain)) {
    throw new UsageError(
      `the number ${quoted(text)} would be rounded`,
      "To keep all digits, use the type string.",
    );
  }
  return number;
}

/** Whether a number is so large that rounding changes more than its decimals. */
function losesUnits(plain: string): boolean {
  const whole = /^([+-]?\d+)(?:\.\d+)?$/.exec(plain)?.[1];
  const number = Number(plain);
  if (whole === undefined || Math.abs(number) <= Number.MAX_SAFE_INTEGER) return false;
  return BigInt(whole) !== BigInt(number);
}

/** Whether a string is a number with more digits than JavaScript keeps. */
export function losesDigits(text: string): boolean {
  if (text.length <= EXACT_DIGITS_MAX) return false;
  const plain = normalised(text, ".") ?? normalised(text, ",") ?? "";
  const digits = significantDigits(plain);
  if (digits.length <= EXACT_DIGITS_MAX) return false;
  // Some programs print 0.1 with all the digits that it has in binary: 0.10000000000000001.
  const forms = [String(Number(plain)), Number(plain).toPrecision(Math.min(digits.length, 100))];
  return !forms.map(significantDigits).includes(digits);
}

/** The first such number of a JSON text. */
export function numberLosingDigits(json: string): string | undefined {
  if (!/[\d.]{17}/.test(json)) return undefined;
  let found: string | undefined;
  replaceNumbers(json, (number) => {
    if (losesDigits(number)) found ??= number;
    return number;
  });
  return found;
}

export function lostDigitsNote(number: string): string {
  return `The file has ${quoted(number)}, which was rounded. To keep all digits of such numbers, import them as strings.`;
}

export function significantDigits(number: string): string {
  const digits = (number.split(/e/i)[0] ?? "").replaceAll(/\D/g, "");
  return /[1-9](?:\d*[1-9])?/.exec(digits)?.[0] ?? "";
}

/** @throws UsageError if the number has probably lost digits */
export function checkNotShortened(text: string): string {
  if (!SHORTENED.test(text)) return text;
  throw new UsageError(`a spreadsheet seems to have rounded ${quoted(text)}`, [
    "Format the column to show all digits, and save the file again.",
    "If the number is right, use the type number-point or number-comma.",
  ]);
}
