/**
 * Dates in files. `Date.parse` alone would guess: it reads "3600" as a year, 03.04.2031 as 4 March,
 * and 30 February as 2 March.
 */
import { shorten } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import type { Notes } from "./notes.js";

const CHARACTERS_MAX = 100;
const MONTH = "(?:jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)[a-z]*";
/**
 * Spellings in which day and month cannot be swapped: the year is first, or the month has a name.
 * Captures the day.
 */
const DAY = new RegExp(
  String.raw`^(?:\d{4}[-/]\d\d?[-/](\d\d?)|(?:[a-z]+,? )?(?:(\d\d?)[ -]${MONTH}|${MONTH} (\d\d?)),?[ -]\d{4})(?!\d)`,
  "i",
);
const WITHOUT_ZONE = /[T ][\d:.]+(?: ?[AP]M)?$/i;

/** Milliseconds since 1970. `undefined`: it is no date, or has more than one meaning. */
export function parseDate(text: unknown): number | undefined {
  if (typeof text !== "string" || text.length > CHARACTERS_MAX) return undefined;
  const date = new Date(text);
  if (Number.isNaN(date.getTime())) return undefined;
  if (date.toISOString() === text) return date.getTime();
  const [start, ...days] = DAY.exec(text.trim()) ?? [];
  const exists = new Date(`${start} UTC`).getUTCDate() === Number(days.join(""));
  return exists ? date.getTime() : undefined;
}

/** The time in the field or column `expires`. @throws UsageError */
export function parseExpires(text: string, notes: Notes): number {
  const ms = parseDate(text);
  if (ms === undefined) {
    throw new UsageError(
      `"expires" must have a date or null, but ${JSON.stringify(shorten(text, 40))} is not a valid date in ISO 8601`,
      'Write it like 2031-01-31T12:00:00Z. If the value should not expire, rename "expires".',
    );
  }
  if (WITHOUT_ZONE.test(text)) notes.add("Times without a time zone were read as local time.");
  return ms;
}
