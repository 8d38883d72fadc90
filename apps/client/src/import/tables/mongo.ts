/**
 * Turns the Extended JSON of `mongoexport` into our notation for files: `{"$numberInt": "7"}` is 7.
 * Types that records do not have, such as regular expressions, stay objects.
 */
import { UsageError } from "../../cli/errors.js";
import type { Notes } from "../formats/notes.js";
import { type Fields, isObject } from "../formats/record.js";
import { quoted } from "./table.js";

const UUID_SUBTYPE = 4;
const DECIMALS_NOTE =
  "The decimals of MongoDB became strings, which keep all digits. To get numbers, add:  --type COLUMN:number";

/** Our own exports have `id` first, and an object such as `{"$oid": …}` in them is plain data. */
export function isFromMongo(document: Fields): boolean {
  if (!Object.hasOwn(document, "_id")) return false;
  const names = Object.keys(document);
  return !names.includes("id") || names.indexOf("_id") < names.indexOf("id");
}

/** @throws UsageError for an invalid number or date */
export function fromMongo(json: unknown, notes: Notes): unknown {
  if (Array.isArray(json)) return json.map((item) => fromMongo(item, notes));
  if (!isObject(json)) return json;
  const entries = Object.entries(json);
  const [[name, content] = ["", undefined]] = entries;
  const special = entries.length === 1 ? specialValue(name, content, notes) : undefined;
  return special ?? Object.fromEntries(entries.map(([key, each]) => [key, fromMongo(each, notes)]));
}

function specialValue(name: string, content: unknown, notes: Notes): unknown {
  if (name === "$date") return dateOf(fromMongo(content, notes));
  if (name === "$binary" && isObject(content)) return binaryOf(content);
  if (typeof content !== "string") return undefined;
  if (name === "$numberDecimal") notes.add(DECIMALS_NOTE);
  if (name === "$oid" || name === "$uuid" || name === "$numberDecimal") return content;
  if (name === "$numberInt" || name === "$numberLong") return integerOf(content);
  return name === "$numberDouble" ? doubleOf(content) : undefined;
}

function dateOf(content: unknown): unknown {
  if (typeof content !== "number") return { $date: content };
  const date = new Date(content);
  if (Number.isNaN(date.getTime())) throw new UsageError(`${content} is not a time`);
  return { $date: date.toISOString() };
}

function binaryOf({ base64, subType }: Fields): unknown {
  const bytes = Buffer.from(String(base64), "base64");
  if (Number(subType) !== UUID_SUBTYPE || bytes.length !== 16) return { $binary: base64 ?? null };
  return bytes.toString("hex").replace(/^(.{8})(.{4})(.{4})(.{4})/, "$1-$2-$3-$4-");
}

function integerOf(text: string): unknown {
  if (!/^-?\d{1,19}$/.test(text)) throw new UsageError(`${quoted(text)} is not an integer`);
  return Number.isSafeInteger(Number(text)) ? Number(text) : { $bigint: text };
}

/** Our notation checks the words for the other numbers, such as `NaN`. */
function doubleOf(text: string): unknown {
  return text.trim() !== "" && Number.isFinite(Number(text)) ? Number(text) : { $number: text };
}
