/**
 * Dates in files. `Date.parse` alone would guess: it reads "3600" as a year, 03.04.2031 as 4 March,
 * and 30 February as 2 March.
 */

const CHARACTERS_MAX = 100;
const MONTH = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";
/**
 * Spellings in which day and month cannot be swapped: the year is first, or the month has a name.
 * Captures the day.
 */
const DAY = new RegExp(
  String.raw`^(?:\d{4}[-/.]\d\d?[-/.](\d\d?)|(?:[a-z]+,? )?(?:(\d\d?)[ /-]${MONTH}|${MONTH}[ /-](\d\d?)),?[ /-]\d{4})(?!\d)`,
  "i",
);
const ISO_DAY = /^\d{4}-\d\d-\d\d$/;
/** `31.12.2031` or `12/31/2031` */
const YEAR_LAST = /^(\d\d?)[-/.] ?(\d\d?)[-/.] ?(\d{4})(?!\d)/;
/** `05.12.25`, `15/Sep/24` or `Sep 15, 24` */
const SHORT_YEAR = /^((?:\d\d?|[a-z]{3,9})[-/. ] ?(?:\d\d?|[a-z]{3,9})[-/., ] ?)(\d\d)(?=$|[\s,])/i;
/** As in POSIX, 69 is 1969, and 68 is 2068. */
const SHORT_YEAR_MIN = 69;
/** A time zone before any parenthesis, as in `08:00 GMT+0200 (Central European Summer Time)`. */
const ZONE = /^[^(]{0,100}(?:gmt|utc?\b|\b[ecmp][sd]t|\dz|:[\d. apm]{2,16}[+-]\d)/i;
/** `Date.parse` takes it for a comment. */
const ZONE_IN_PARENTHESES = /\((?!\))(?:gmt|utc)? ?([+-][01]?\d(?::?\d\d)?)?\)/i;

/** Whether the day or the month comes first in a date that ends with its year. */
export type DateOrder = "dmy" | "mdy";

/**
 * Milliseconds since 1970. A day without a time is midnight UTC, however it is spelt.
 *
 * @param order needed for a date such as 01.02.2031
 * @returns `undefined` if it is no date, or has more than one meaning
 */
export function parseDate(text: unknown, order?: DateOrder): number | undefined {
  if (typeof text !== "string" || text.length > CHARACTERS_MAX) return undefined;
  const trimmed = withPlainZone(text.trim()).replace(/(:\d\d)([ap]m)\b/i, "$1 $2");
  if (!YEAR_LAST.test(trimmed)) return parseUnambiguous(trimmed);
  if (order !== undefined)
    return parseUnambiguous(trimmed.replace(YEAR_LAST, order === "dmy" ? "$3/$2/$1" : "$3/$1/$2"));
  const meanings = new Set([parseDate(text, "dmy"), parseDate(text, "mdy")]);
  meanings.delete(undefined);
  return meanings.size === 1 ? [...meanings][0] : undefined;
}

/** The order that a date shows, because it exists in only one of them. */
export function orderOfDate(text: string): DateOrder | undefined {
  if (!YEAR_LAST.test(text.trim())) return undefined;
  const orders = (["dmy", "mdy"] as const).filter((order) => parseDate(text, order) !== undefined);
  return orders.length === 1 ? orders[0] : undefined;
}

/** @returns `undefined` unless the date ends with a year of two digits */
export function withFullYear(text: string): string | undefined {
  const trimmed = text.trim();
  const [, start, year] = SHORT_YEAR.exec(trimmed) ?? [];
  if (start === undefined) return undefined;
  const century = Number(year) < SHORT_YEAR_MIN ? "20" : "19";
  return start + century + trimmed.slice(start.length);
}

/** Whether a date is read as local time, although it has a remark such as `(CEST)`. */
export function hasUnknownZone(text: string): boolean {
  return text.includes("(") && !ZONE.test(withPlainZone(text));
}

function withPlainZone(text: string): string {
  if (!text.includes("(") || ZONE.test(text)) return text;
  return text.replace(ZONE_IN_PARENTHESES, " GMT$1");
}

function parseUnambiguous(text: string): number | undefined {
  const date = new Date(text);
  if (Number.isNaN(date.getTime())) return undefined;
  if (date.toISOString() === text) return date.getTime();
  const [start, ...days] = DAY.exec(text) ?? [];
  const midnight = new Date(`${start} UTC`);
  if (midnight.getUTCDate() !== Number(days.join(""))) return undefined;
  // JavaScript takes a day as local, unless it is in the form of ISO 8601.
  return start === text && !ISO_DAY.test(text) ? midnight.getTime() : date.getTime();
}
