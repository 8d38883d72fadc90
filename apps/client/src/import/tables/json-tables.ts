/** Reads an array of objects, one object per line, or an object of such arrays. */
import { list } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import { fromFileValue } from "../../values/json-value.js";
import { checkLossless } from "../../values/value.js";
import { type JsonDocument, jsonDocuments } from "../formats/json-documents.js";
import type { Notes } from "../formats/notes.js";
import { type Fields, invalidLine, isObject } from "../formats/record.js";
import { type Member, membersOf, wrappedTablesOf } from "./json-members.js";
import { fromMongo, isFromMongo } from "./mongo.js";
import { lostDigitsNote, numberLosingDigits } from "./numbers.js";
import type { TableOptions } from "./options.js";
import type { TableFile } from "./table-file.js";
import {
  type Column,
  quoted,
  ROW_CHARACTERS_MAX,
  RowChecks,
  type RowContent,
  type Table,
  type TableRow,
  tooLarge,
} from "./table.js";

/** Of all tables of a file. Each takes memory until the end. */
const COLUMNS_MAX = 200_000;
const NAMES_SHOWN_MAX = 20;
const AS_ONE_RECORD = "To import the object as one record, put it into an array.";
const PANDAS_HINT = 'In pandas, write the file with:  to_json(orient="records")';

/** @throws UsageError */
export function jsonTables(file: TableFile, options: TableOptions, notes: Notes): Table[] {
  const { table, ignoresMongo = false } = options;
  const members = membersOf(file.bytes);
  const wrapped = wrappedTablesOf(file.bytes);
  const reading = { file, notes, ignoresMongo, columnCount: 0 };
  if (table !== undefined)
    return [tableOf(reading, chosenMember(members ?? wrapped, table, notes))];
  if (wrapped[0] !== undefined) {
    const { line, name } = wrapped[0];
    notes.add(
      `Line ${line} has a table within a wrapper. The wrappers were imported as records, and not the rows. To import the rows, delete these records and add:  --table ${quoted(name)}`,
    );
  }
  if (members === undefined || !members.every(({ isArray }) => isArray)) {
    if (members !== undefined) checkHasNoTable(members);
    return [tableOf(reading, { bytes: file.bytes, line: 1 })];
  }
  if (members.map(({ name }) => name).join() === "columns,index,data")
    throw new UsageError("The rows of this file are arrays, and not objects.", PANDAS_HINT);
  const tables = new Map<string, Table>();
  for (const member of members) {
    const { name, line } = member;
    if (tables.has(name)) throw invalidLine(line, `two tables have the name ${quoted(name)}`);
    if (name === "" || /[{}]/.test(name))
      throw invalidLine(line, `${quoted(name)} cannot be the name of a collection`, "Rename it.");
    tables.set(name, { name, ...tableOf(reading, member) });
  }
  return [...tables.values()];
}

function chosenMember(members: readonly Member[], table: string, notes: Notes): Member {
  const arrays = members.filter(({ isArray }) => isArray);
  const chosen = arrays.find(({ name }) => name === table);
  if (chosen === undefined) {
    const names = arrays.slice(0, NAMES_SHOWN_MAX).map(({ name }) => quoted(name));
    const hint = names.length === 0 ? undefined : `Its tables are ${list(names)}.`;
    throw new UsageError(`--table: the file is no object with an array ${quoted(table)}.`, hint);
  }
  notes.unused(members.filter((each) => each !== chosen).map(({ name }) => name));
  return chosen;
}

/** The only object of a file may hold the rows, instead of being one. */
function checkHasNoTable(members: readonly Member[]): void {
  const table = members.find(({ startsWithObject }) => startsWithObject);
  const other = members.find(({ isArray }) => !isArray);
  if (!table || !other || members.some(({ name }) => name === "id" || name === "_id")) return;
  const problem = `${quoted(table.name)} is a table, but ${quoted(other.name)} is not`;
  const hint = `To import only that table, add:  --table ${quoted(table.name)}`;
  throw invalidLine(table.line, problem, [hint, AS_ONE_RECORD]);
}

/** What the tables of a file share. */
interface Reading {
  readonly file: TableFile;
  readonly notes: Notes;
  readonly ignoresMongo: boolean;
  columnCount: number;
  /** The first number with more digits than can be stored. */
  tooPrecise?: string | undefined;
}

function tableOf(reading: Reading, { bytes, line }: Pick<Member, "bytes" | "line">): Table {
  const columns = new Map<string, Column>();
  const addColumns = (row: TableRow): void => {
    for (const name of row.cells.keys()) {
      if (columns.has(name)) continue;
      columns.set(name, { line: row.line });
      reading.columnCount += 1;
      if (reading.columnCount > COLUMNS_MAX) throw tooLarge(COLUMNS_MAX, "different field");
    }
  };
  async function* rows(checks = new RowChecks()): AsyncGenerator<TableRow, void> {
    let rowCount = 0;
    let last: JsonDocument | undefined;
    for await (last of jsonDocuments(reading.file.texts(bytes), line, ROW_CHARACTERS_MAX)) {
      const document = last;
      checkIsNoExport(document);
      const row = checks.row(document.line, () => contentOf(document, reading));
      if (row === undefined) continue;
      addColumns(row);
      reading.tooPrecise ??= numberLosingDigits(document.text);
      rowCount += 1;
      yield row;
    }
    if (reading.tooPrecise !== undefined) reading.notes.add(lostDigitsNote(reading.tooPrecise));
    if (rowCount === 1 && last?.isInList === false && isObject(last.content))
      checkIsRecord(last.content, last.line);
  }
  return { columns, rows };
}

function checkIsNoExport({ content, line }: JsonDocument): void {
  if (isObject(content) && content["vclock"] === "export" && "version" in content)
    throw invalidLine(line, "this is an export of keys", "Import it without --records.");
}

function contentOf({ content, text }: JsonDocument, { notes, ignoresMongo }: Reading): RowContent {
  if (!isObject(content)) throw new UsageError("this is not a JSON object");
  checkExact(text);
  const isMongo = !ignoresMongo && isFromMongo(content);
  const cells = new Map<string, unknown>();
  for (const [name, value] of Object.entries(content))
    cells.set(name, fromFileValue(isMongo ? fromMongo(value, notes) : value));
  return { cells };
}

/** @throws UsageError if `JSON.parse` drops a field of the text, or changes a number */
export function checkExact(json: string): void {
  try {
    checkLossless(json);
  } catch (error) {
    // A table has no argument with that name.
    const { message, hint } = error as UsageError;
    throw new UsageError(message.replace("VALUE: ", ""), hint);
  }
}

/** The only object of a file may hold the rows by their ids, instead of being one. */
function checkIsRecord(object: Fields, line: number): void {
  const values = Object.values(object);
  if (Object.hasOwn(object, "id") || Object.hasOwn(object, "_id")) return;
  if (values.length === 0 || !values.every(isObject)) return;
  throw invalidLine(line, "this object may be one record, or hold several by their ids", [
    "To import each field as a record, convert the file:  jq 'to_entries | map({id: .key} + .value)'",
    AS_ONE_RECORD,
    PANDAS_HINT,
  ]);
}
