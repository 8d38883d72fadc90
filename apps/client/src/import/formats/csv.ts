/**
 * Reads a CSV file with a column for the key and one for the value, as spreadsheets of all
 * countries save it.
 */
import { escapeInLine, shorten } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import { RowReader, type Row, sampleRows, type Separator, SEPARATORS } from "./csv-rows.js";
import { parseDate } from "../../values/dates.js";
import { parseExpires } from "./expires.js";
import type { Notes } from "./notes.js";
import { AS_RECORDS, invalidLine, type FileRecord } from "./record.js";

const TITLES_MAX = 10;
const PART_CHARACTERS = 65_536;
const PAIR_HINT =
  "Each row needs a key and a value, with a comma, a semicolon or a tab between them.";
const HEADER_HINT =
  "Add a first line that names the columns:  key,value\nPut the separator that the file uses between the two words.";
const QUOTES_HINT = 'Put quotes around a text that contains a separator:  color,"red, green"';
const columnsHint = (separator: Separator): string =>
  `If the file has more columns, its header must call the two to import "key" and "value", for example:  ${["key", "value", "note"].join(separator)}`;
const ENV_HINT = `To import a .env file, convert it to JSON:  node -p 'JSON.stringify(util.parseEnv(fs.readFileSync(0, "utf8")))' < .env\nIf it is CSV, add a first line that names the columns:  key,value`;
/** `NAME=VALUE`, but not a key that ends with "=". */
const ENV_LINE = /^\s*(?:export )?[a-z_][\w.-]* ?=(?![=,;\t])/i;
const JSON_AFTER_COMMENT = /^(?:```|\/\/|#).*[\r\n]\s*[{[]\s*["{]/;

/** What other programs call the columns of keys and values. */
const COLUMN_NAME =
  /^_?(?:key|value|val|id|uuid|guid|pk|name|code|sku|slug|field|setting|property|parameter|variable|data|doc|json|content)s?$/i;
/** `user_id`, `Order ID`, `userId` */
const ID_COLUMN = /(?:[_ ](?:id|ID|Id)|[a-z]I[dD])$/;

/** Which columns have the key, the value, and the time when it expires. */
interface Columns {
  readonly key: number;
  readonly value: number;
  /** -1 if there is none. */
  readonly expires: number;
  readonly names: readonly string[];
}

const WITHOUT_HEADER: Columns = { key: 0, value: 1, expires: -1, names: ["key", "value"] };

/** @throws UsageError for a row without a key and a value */
export async function* csvRecords(
  texts: AsyncIterable<string>,
  notes: Notes,
): AsyncGenerator<FileRecord, void> {
  let reader: RowReader | undefined;
  let columns: Columns | undefined;
  /** Rows with one column, which may be a title above the header. */
  const titles: Row[] = [];
  /** The first row of a file without a header, until the second is read. */
  let first: Row | undefined;
  for await (const [text, isEnd] of inParts(texts)) {
    reader ??= readerFor(text, isEnd);
    const { separator } = reader;
    for (const row of reader.add(text, isEnd)) {
      if (isEmpty(row) || isSeparatorLine(row)) continue;
      const header = columnsOf(row);
      if (header !== undefined && columns === undefined) {
        columns = header;
        const isTitled = titles.splice(0).length > 0;
        if (isTitled) notes.add(`The rows above the header in line ${row.line} were not imported.`);
      } else if (header !== undefined && columns === WITHOUT_HEADER) {
        const problem = "this looks like a header, but the rows above it look like keys and values";
        throw invalidLine(row.line, problem, "Remove the rows above it, or move it to the top.");
      } else if (
        header !== undefined &&
        header.key === columns?.key &&
        header.value === columns.value
      ) {
        columns = header;
        notes.add("Rows that repeat the header were not imported.");
      } else if (columns === undefined && isTitle(row) && titles.length < TITLES_MAX) {
        titles.push(row);
      } else {
        if (first !== undefined && isAboveNumbers(first, row)) noteFirst(first, notes);
        first = columns === undefined ? row : undefined;
        if (first !== undefined && titles[0] !== undefined) noteFirst(titles[0], notes);
        if (first !== undefined && mayBeHeader(first)) noteFirst(first, notes);
        columns ??= WITHOUT_HEADER;
        const record = recordOf(row, columns, separator, notes);
        for (const title of titles.splice(0)) yield recordOf(title, columns, separator, notes);
        yield record;
      }
    }
  }
  for (const title of titles) yield recordOf(title, WITHOUT_HEADER, ",", notes);
}

/**
 * Without a header, the first row is a key, even if it may be a title or a header with other names.
 */
function noteFirst({ line, content: [key = ""] }: Row, notes: Notes): void {
  const shown = escapeInLine(JSON.stringify(shorten(key, 40)));
  notes.add(
    `Line ${line} was read as a key and a value. A header must call its columns "key" and "value". If the line is a header or a title, delete the key ${shown}. ${AS_RECORDS}`,
  );
}

function mayBeHeader(row: Row): boolean {
  const fields = row.content.map((field) => field.trim());
  const isName = (field: string): boolean => COLUMN_NAME.test(field) || ID_COLUMN.test(field);
  return isTitle(row) || fields.some(isName);
}

/** Whether a row has only words, and the next one has a number for its key. */
function isAboveNumbers({ content }: Row, next: Row): boolean {
  return !content.some((field) => /\d/.test(field)) && /^\s*\d/.test(next.content[0] ?? "");
}

function recordOf(
  { content: fields, line }: Row,
  columns: Columns,
  separator: Separator,
  notes: Notes,
): FileRecord {
  const key = fields[columns.key];
  const value = fields[columns.value];
  if (key === undefined) throw invalidLine(line, "this row has no key", PAIR_HINT);
  if (value === undefined) {
    throw invalidLine(line, `${JSON.stringify(key.slice(0, 100))} has no value`, PAIR_HINT);
  }
  const { names } = columns;
  // A value with a separator and without quotes looks like one column more.
  if (fields.slice(names.length).some((field) => field !== "")) {
    const isNamed = columns !== WITHOUT_HEADER;
    const wanted = isNamed ? `${names.length}, as in the header` : "a key and a value";
    const hint = isNamed ? QUOTES_HINT : `${columnsHint(separator)}\n${QUOTES_HINT}\n${AS_RECORDS}`;
    throw invalidLine(line, `this row has ${fields.length} columns instead of ${wanted}`, hint);
  }
  for (const [i, field] of fields.entries()) {
    const isUsed = i === columns.key || i === columns.value || i === columns.expires;
    if (!isUsed && field !== "") notes.unused([names[i] || `column ${i + 1}`]);
  }
  const expires = fields[columns.expires]?.trim() ?? "";
  if (/^(?:null)?$/i.test(expires)) return { key, values: [value], line };
  if (parseDate(expires) === undefined) {
    notes.add('Rows whose "expires" is not a date like 2031-01-31T12:00:00Z got no TTL.');
    return { key, values: [value], line };
  }
  return { key, values: [value], line, expiresMs: [parseExpires(expires, notes)] };
}

const isEmpty = ({ content }: Row): boolean => content.every((field) => field.trim() === "");
/** Spreadsheets write `sep=;` into the first line. */
const isSeparatorLine = ({ content, line }: Row): boolean =>
  line === 1 && /^sep=$/i.test(content[0] ?? "") && content.length === 2;
const isPair = (row: Row): boolean =>
  row.content.length > 1 && !isEmpty(row) && row.content.slice(2).every((field) => field === "");
const isTitle = ({ content }: Row): boolean => content.slice(1).every((field) => field === "");

/** The columns that a header names. */
function columnsOf({ content }: Row): Columns | undefined {
  const names = content.map((field) => field.trim().toLowerCase());
  const key = names.indexOf("key");
  const value = names.indexOf("value");
  if (key < 0 || value < 0) return undefined;
  return {
    key,
    value,
    expires: names.indexOf("expires"),
    names: content.map((name) => name.trim()),
  };
}

/**
 * Finds out how the first rows are split into a key and a value.
 * @throws UsageError if there are several ways
 */
function readerFor(sample: string, isEnd: boolean): RowReader {
  const found = SEPARATORS.map((separator) => {
    const { rows, isInvalid } = sampleRows(sample, new RowReader(separator), isEnd);
    const header = rows.find((row) => columnsOf(row) !== undefined);
    const isStated = header !== undefined || rows.some(isSeparatorLine);
    const pairs = rows.filter((row) => isPair(row) && !isSeparatorLine(row));
    // Also rows with more columns: the error should name those that the file has.
    const split = rows.filter(({ content }) => content.length > 1);
    return { separator, header, isStated, pairs, split, isInvalid };
  });
  const stated = found.filter(({ isStated }) => isStated);
  if (stated.length === 0 && isEnv(sample)) {
    throw new UsageError("This looks like a .env file, which vc import does not read.", ENV_HINT);
  }
  if (stated.length === 0) checkNotJson(sample);
  const fitting = stated.length > 0 ? stated : mostBy(mostBy(found, "split"), "pairs");
  const [first, ...others] = fitting;
  if (first === undefined || first.split.length === 0) {
    // The first row may have invalid quotes after its separator. The error should name them.
    return new RowReader(found.find(({ isInvalid }) => isInvalid)?.separator ?? ",");
  }
  if (stated.length === 0 && others.length > 0 && first.pairs.length > 0) {
    const ways = fitting.map(({ separator }) => JSON.stringify(separator)).join(" or ");
    throw new UsageError(`Each row could be split at ${ways}.`, HEADER_HINT);
  }
  const { separator, header, pairs } = first;
  const texts = header?.content.slice(1) ?? pairs.map(({ content }) => content[1] ?? "");
  return new RowReader(separator, { isSpaced: texts.every((text) => text.startsWith(" ")) });
}

/** @throws UsageError if the start of a file is a comment or a fence of Markdown, and then JSON */
export function checkNotJson(sample: string): void {
  if (JSON_AFTER_COMMENT.test(sample))
    throw new UsageError("The file has a line of text above its JSON.", "Remove that line.");
}

/** Whether most lines are assignments. */
function isEnv(sample: string): boolean {
  const lines = sample.split(/[\r\n]/).filter((line) => /^\s*[^\s#]/.test(line));
  return 2 * lines.filter((line) => ENV_LINE.test(line)).length > lines.length;
}

/** Returns the items whose array property `name` is the longest. */
function mostBy<N extends string, T extends Readonly<Record<N, readonly unknown[]>>>(
  all: readonly T[],
  name: N,
): readonly T[] {
  const most = Math.max(...all.map((each) => each[name].length));
  return all.filter((each) => each[name].length === most);
}

/**
 * Joins small parts, so that the first one shows the separator. Says which part is the last: its
 * last row may lack a line break.
 */
async function* inParts(
  texts: AsyncIterable<string>,
): AsyncGenerator<readonly [text: string, isEnd: boolean], void> {
  let part = "";
  for await (const text of texts) {
    part += text;
    if (part.length < PART_CHARACTERS) continue;
    yield [part, false];
    part = "";
  }
  yield [part, true];
}
