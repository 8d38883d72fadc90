/**
 * The fields of a record that has no schema: their order, their text, and what matches a search.
 */
import type { Deletion, FieldVersion, StoredRecord } from "@vclock/local/records";
import { isObject, isReserved, unsplit } from "@vclock/protocol/internal";
import { byteCount } from "@vclock/toolkit/text";
import { showControls } from "@vclock/trace";
import { LABEL_FIELDS } from "../../values/label.js";
import type { Data } from "../../values/msgpack.js";
import type { AnyRecord, Fields, Records } from "./client.js";

/** More than a cell can show. */
const LINE_MAX = 120;
/** How much of a text is shown before a match. */
const BEFORE_MAX = 16;

/** Those that name a record come first. */
export function fieldsOf(record: AnyRecord): string[] {
  return inOrder(Object.keys(record).filter(isField));
}

export function isField(name: string): boolean {
  return name !== "id" && !isReserved(name);
}

export function inOrder(fields: Iterable<string>): string[] {
  const all = new Set(fields);
  const labels = LABEL_FIELDS.filter((field) => all.delete(field));
  return [...labels, ...[...all].sort()];
}

/** Never an inherited property, such as `constructor`. */
export function valueOf(record: AnyRecord | undefined, field: string): Data | undefined {
  return record !== undefined && Object.hasOwn(record, field) ? (record[field] as Data) : undefined;
}

export function versionOf(
  records: Records,
  record: AnyRecord,
  field: string,
): FieldVersion<Data> | undefined {
  return records.versionOf(record as StoredRecord<Fields>, field);
}

/** `undefined` unless the record is deleted. */
export function deletionOf(record: AnyRecord): Deletion | undefined {
  return (record as StoredRecord<Fields>).$deleted;
}

/** The values of each field in conflict, the shown one first. */
export function conflictsOf(record: AnyRecord): Map<string, readonly FieldVersion<Data>[]> {
  const all = Object.entries(record.$conflicts ?? {}) as [string, FieldVersion<Data>[]][];
  return new Map(all.filter(([field]) => isField(field)));
}

/** What a person would call the record; `undefined` if no field says that. */
export function labelOf(record: AnyRecord): string | undefined {
  const values = LABEL_FIELDS.map((field) => valueOf(record, field));
  const label = values.find((value) => typeof value === "string" && value.trim() !== "");
  return label === undefined ? undefined : lineOf(label);
}

/** The start of a value, on one line. Its cost does not depend on the length of a text. */
export function lineOf(value: Data): string {
  let line = "";
  for (const part of partsOf(value)) {
    line += part.slice(0, LINE_MAX + 1);
    if (line.length > LINE_MAX) return `${visible(line.slice(0, unsplit(line, LINE_MAX)))}…`;
  }
  return visible(line);
}

function visible(text: string): string {
  return showControls(text.replaceAll(/\r?\n|\t/g, " "));
}

function* partsOf(value: Data): Generator<string, void> {
  if (!Array.isArray(value) && !isObject(value)) return yield formatScalar(value);
  const isArray = Array.isArray(value);
  let separator = "";
  yield isArray ? "[" : "{";
  for (const [name, item] of Object.entries<Data>(value as Fields)) {
    yield isArray ? separator : `${separator}${name}: `;
    yield* partsOf(item);
    separator = ", ";
  }
  yield isArray ? "]" : "}";
}

/** @param value neither an array nor an object with fields */
function formatScalar(value: Data): string {
  if (typeof value !== "object" || value === null) return String(value);
  if (value instanceof Date)
    return value.toISOString().replace(".000Z", "Z").replace("T00:00:00Z", "");
  return `(${byteCount((value as Uint8Array).length)})`;
}

/** Finds a text in any case. `undefined` if there is nothing to search for. */
export function patternOf(search: string): RegExp | undefined {
  const text = search.trim().replaceAll(/[$()*+.?[\\\]^{|}]/g, String.raw`\$&`);
  return text === "" ? undefined : new RegExp(text, "iu");
}

/** A match, with the text around it, each on one line. */
export type Excerpt = readonly [before: string, match: string, after: string];

/** The first match in a value, at any depth. */
export function excerptOf(value: Data | undefined, pattern: RegExp): Excerpt | undefined {
  if (value === undefined || value instanceof Uint8Array) return undefined;
  if (Array.isArray(value) || isObject(value)) {
    for (const item of Object.values<Data>(value as Fields)) {
      const found = excerptOf(item, pattern);
      if (found !== undefined) return found;
    }
    return undefined;
  }
  const text = formatScalar(value);
  const match = pattern.exec(text);
  if (match === null) return undefined;
  const start = match.index <= 2 * BEFORE_MAX ? 0 : unsplit(text, match.index - BEFORE_MAX);
  const before = `${start === 0 ? "" : "…"}${text.slice(start, match.index)}`;
  return [lineOf(before), lineOf(match[0]), lineOf(text.slice(match.index + match[0].length))];
}

/** The first match in a field, or else in a value that is in conflict with the shown one. */
export function excerptIn(record: AnyRecord, field: string, pattern: RegExp): Excerpt | undefined {
  const shown = excerptOf(valueOf(record, field), pattern);
  if (shown !== undefined || record.$conflicts === undefined) return shown;
  const others = conflictsOf(record).get(field) ?? [];
  return excerptOf(
    others.map(({ value }) => value),
    pattern,
  );
}

/** The first field that matches, which may be `id`. */
export function matchingField(record: AnyRecord, pattern: RegExp): string | undefined {
  return Object.keys(record).find(
    (field) => !isReserved(field) && excerptIn(record, field, pattern) !== undefined,
  );
}
