/**
 * Turns a file into records, and checks all of them. It writes nothing.
 *
 * A million records do not fit into the heap, so the rows are read several times: to learn how the
 * columns are written, to check each record, and at last by the caller, who writes them.
 */
import { checkKey, requestFrameBytesMax, VALUE_BYTES_MAX } from "@vclock/protocol";
import { fieldKey, headKey, isMembership, isReserved } from "@vclock/protocol/internal";
import { encodeValue } from "@vclock/sdk/internal";
import { byteCount, count, list } from "@vclock/toolkit/text";

import { UsageError } from "../../cli/errors.js";
import type { ColumnType } from "../../records/column-types.js";
import { Notes } from "../formats/notes.js";
import { invalidLine } from "../formats/record.js";
import { type Converter, converterOf } from "./cells.js";
import { csvTable } from "./csv/csv-table.js";
import { idColumnOf, idMaker, idOf, SeenIds } from "./ids.js";
import { jsonTables } from "./json-tables.js";
import { lostDigitsNote } from "./numbers.js";
import { checkFormat, type TableOptions } from "./options.js";
import { checkIdNotRounded } from "./resaved.js";
import { type Survey, surveyOf } from "./survey.js";
import type { TableFile } from "./table-file.js";
import { meantCells, quoted, RowChecks, type Table, type TableRow, UNNAMED } from "./table.js";

/** One atomic update has at most 999 keys, and one is the head. */
const FIELDS_MAX = 998;
/** Leaves room for what a request has besides keys and values. */
const RECORD_BYTES_MAX = requestFrameBytesMax() - (64 << 10);
const COLUMNS_NAMED_MAX = 20;

export interface Plan {
  readonly collections: readonly PlannedCollection[];
  /** How many rows have got new ids. */
  readonly newIds: number;
  /** The columns of CSV that stay strings, but seem to have another type. */
  readonly likelyTypes: ReadonlyMap<string, ColumnType>;
  /** The texts of CSV that stay strings, but may stand for no value. */
  readonly likelyNulls: ReadonlySet<string>;
  readonly notes: readonly string[];
}

export interface PlannedCollection {
  readonly prefix: string;
  readonly idColumn: string | undefined;
  /** The fields that the table has a column for. */
  readonly columns: ReadonlySet<string>;
  /** Those of a CSV file that hold strings. */
  readonly textColumns: readonly string[];
  readonly isCsv: boolean;
  /** Whether the id of some row is a number in CSV, which a spreadsheet may have changed. */
  readonly hasNumericIds: boolean;
  readonly size: number;
  /** Reads the records from the start. */
  readonly records: () => AsyncIterable<PlannedRecord>;
}

export interface PlannedRecord {
  readonly line: number;
  readonly id: string;
  readonly isNewId: boolean;
  readonly fields: ReadonlyMap<string, unknown>;
  /** The fields before they got their types. */
  readonly cells: ReadonlyMap<string, unknown>;
}

/** @throws UsageError naming the lines of bad rows */
export async function planFile(file: TableFile, options: TableOptions): Promise<Plan> {
  const checks = new RowChecks();
  const notes = new Notes();
  checkFormat(options, file.isJson);
  const tables = file.isJson
    ? jsonTables(file, options, notes)
    : [await csvTable(file, options, notes)];
  const surveys: Survey[] = [];
  for (const table of tables) surveys.push(await surveyOf(table, options.types, checks));
  // A bad row may be the only one that has a column.
  checks.end();
  checkColumnsExist(surveys, [...options.types.keys()], "--type");

  const collections: PlannedCollection[] = [];
  const likelyTypes = new Map<string, ColumnType>();
  const likelyNulls = new Set<string>();
  let newIds = 0;
  for (const survey of surveys) {
    const layout = layoutOf(survey, options, notes);
    const collection = collectionOf(survey, layout, options, notes);
    newIds += await checkRecords(collection, layout, options, checks);
    collections.push(collection);
    for (const text of survey.table.quotedNulls ?? []) likelyNulls.add(text);
    for (const name of collection.columns) {
      const { tooPrecise } = survey.column(name);
      if (tooPrecise !== undefined) notes.add(lostDigitsNote(tooPrecise));
    }
    for (const name of collection.textColumns) {
      if (!collection.columns.has(name)) continue;
      const { likelyType, doubtful, rounded } = survey.column(name);
      if (likelyType !== undefined) likelyTypes.set(name, likelyType);
      else for (const text of doubtful) likelyNulls.add(text);
      if (rounded !== undefined && options.resaved !== false) noteRounded(name, rounded, notes);
    }
  }
  checks.end();
  if (options.copy !== undefined && newIds < collections.reduce((sum, { size }) => sum + size, 0)) {
    const hint = "Remove the ids from the file, or import it under another prefix.";
    throw new UsageError("--copy is for rows without ids, but the file has ids.", hint);
  }
  return { collections, newIds, likelyTypes, likelyNulls, notes: notes.all };
}

function noteRounded(column: string, text: string, notes: Notes): void {
  notes.add(`Column ${quoted(column)} has ${quoted(text)}: a spreadsheet may have rounded it.`);
}

/** What the columns of a table are for. */
interface Layout {
  readonly idColumn: string | undefined;
  /** Whether the ids are cells of CSV without a type. */
  readonly isIdText: boolean;
  readonly fieldNames: ReadonlySet<string>;
}

function layoutOf(survey: Survey, options: TableOptions, notes: Notes): Layout {
  const { table } = survey;
  if (options.id !== undefined) checkColumnsExist([survey], [options.id], "--id");
  const isCsv = table.separator !== undefined;
  const fieldNames = new Set(table.columns.keys());
  let idColumn = options.id ?? idColumnOf(table, options.ignoresMongo);
  if (isCsv && fieldNames.delete(UNNAMED) && survey.column(UNNAMED).hasCells) {
    if (idColumn === undefined) {
      idColumn = UNNAMED;
      notes.add("The first column has no name. Its cells are the ids.");
    } else if (idColumn !== UNNAMED) skipRowNumbers(survey, notes);
  }
  if (idColumn !== undefined) fieldNames.delete(idColumn);
  for (const [name, { line }] of table.columns)
    if (fieldNames.has(name)) checkFieldName(name, line);
  const isIdText = isCsv && idColumn !== undefined && survey.typeOf(idColumn) === undefined;
  return { idColumn, isIdText, fieldNames };
}

/** @throws UsageError if the first column has anything else */
function skipRowNumbers(survey: Survey, notes: Notes): void {
  if (!survey.column(UNNAMED).hasOnlyIntegers) {
    const hint = "Give it a name in the header.";
    throw new UsageError("The first column has no name, and its cells are no row numbers.", hint);
  }
  notes.add("The first column has no name. Its row numbers were not imported.");
}

interface CheckedCollection extends PlannedCollection {
  readonly records: (checks?: RowChecks) => AsyncIterable<PlannedRecord>;
}

function collectionOf(
  survey: Survey,
  layout: Layout,
  options: TableOptions,
  notes: Notes,
): CheckedCollection {
  const { table, size } = survey;
  const { idColumn, fieldNames } = layout;
  const isCsv = table.separator !== undefined;
  const converters = new Map<string, Converter>();
  const textColumns: string[] = [];
  for (const name of table.columns.keys()) {
    const type = survey.typeOf(name);
    if (type !== undefined) converters.set(name, converterOf(type, survey.column(name), notes));
    if (isCsv && (type ?? "string") === "string") textColumns.push(name);
  }
  const read = (row: TableRow): Omit<PlannedRecord, "id" | "isNewId"> & { id?: string } => {
    const cells = meantCells(row);
    const fields = converted(cells, converters);
    const id = idColumn === undefined ? undefined : idOf(fields.get(idColumn));
    if (idColumn !== undefined) fields.delete(idColumn);
    if (isCsv) fields.delete(UNNAMED);
    if (id === undefined && options.id !== undefined)
      throw new UsageError(`this row has no ${quoted(options.id)}`);
    return { line: row.line, fields, cells, ...(id !== undefined && { id }) };
  };
  let newId: ((position: number) => string) | undefined;
  async function* records(checks = new RowChecks()): AsyncGenerator<PlannedRecord, void> {
    let position = -1;
    for await (const row of table.rows()) {
      position += 1;
      const record = checks.attempt(row.line, () => read(row));
      if (record === undefined) continue;
      const { line, fields, cells } = record;
      const id = record.id ?? (newId ??= await idMaker(table, options.copy))(position);
      yield { line, id, isNewId: record.id === undefined, fields, cells };
    }
  }
  const prefix = prefixOf(table, options.prefix);
  const hasNumericIds = isCsv && idColumn !== undefined && survey.column(idColumn).hasNumbers;
  return {
    prefix,
    idColumn,
    columns: fieldNames,
    textColumns,
    isCsv,
    hasNumericIds,
    size,
    records,
  };
}

/** @returns how many records have new ids */
async function checkRecords(
  { prefix, records }: CheckedCollection,
  { isIdText }: Layout,
  { resaved, allowsRepeatedIds }: TableOptions,
  checks: RowChecks,
): Promise<number> {
  const seen = new SeenIds();
  let newIds = 0;
  for await (const { line, id, isNewId, fields } of records(checks)) {
    if (isNewId) newIds += 1;
    checks.attempt(line, () => {
      if (isIdText && resaved === undefined) checkIdNotRounded(id);
      if (!allowsRepeatedIds) seen.add(id, line);
      checkStorable(headKey(prefix, id), fields);
    });
  }
  return newIds;
}

function prefixOf({ name }: Table, given: string): string {
  if (name === undefined && given === "")
    throw new UsageError("--records is empty.", "Name the collection, as in:  --records cards/");
  const prefix = name === undefined ? given : `${given}${name}/`;
  if (!isMembership(headKey(prefix, "id"))) return prefix;
  const hint = "Choose another name for the collection.";
  throw new UsageError(`${prefix} holds the members or invitations of a space.`, hint);
}

function checkColumnsExist(
  surveys: readonly Survey[],
  wanted: readonly string[],
  flag: string,
): void {
  const tables = surveys.map(({ table }) => table);
  const names = [...new Set(tables.flatMap(({ columns }) => [...columns.keys()]))];
  const missing = wanted.find((name) => !names.includes(name));
  if (missing === undefined || surveys.every(({ size }) => size === 0)) return;
  const name = tables.length === 1 ? tables[0]?.name : undefined;
  const where = name === undefined ? "the file" : `the table ${quoted(name)}`;
  const hint = `Its columns are ${list(names.slice(0, COLUMNS_NAMED_MAX).map(quoted))}.`;
  throw new UsageError(`${flag}: ${where} has no column ${quoted(missing)}.`, hint);
}

function checkFieldName(name: string, line: number): void {
  const hint = "Rename the column, or remove it.";
  if (name === "id") throw invalidLine(line, 'with --id, a field cannot be named "id"', hint);
  if (isReserved(name))
    throw invalidLine(line, `${quoted(name)} starts with "$", which is reserved`, hint);
}

function converted(
  cells: TableRow["cells"],
  converters: ReadonlyMap<string, Converter>,
): Map<string, unknown> {
  const fields = new Map(cells);
  for (const [name, convert] of converters) {
    const value = inColumn(name, () => convert(cells.get(name)));
    if (value === undefined) fields.delete(name);
    else fields.set(name, value);
  }
  return fields;
}

/** Makes the checks that the client would make only when it writes the record. */
function checkStorable(head: string, fields: ReadonlyMap<string, unknown>): void {
  if (fields.size > FIELDS_MAX)
    throw new UsageError(`this row has ${count(fields.size, "field")}; at most ${FIELDS_MAX}`);
  inColumn("id", () => checkKey(head));
  let bytes = 0;
  for (const [name, value] of fields) {
    const key = fieldKey(head, name);
    inColumn(name, () => checkKey(key));
    const encoded = inColumn(name, () => encodeValue(value, VALUE_BYTES_MAX));
    bytes += Buffer.byteLength(key) + encoded.bytes.length;
  }
  if (bytes <= RECORD_BYTES_MAX) return;
  const limit = `one update takes at most ${byteCount(RECORD_BYTES_MAX)}`;
  throw new UsageError(`this row has ${byteCount(bytes)}, and ${limit}`);
}

/** Adds the column to an error. The hints of the SDK are for programs, and are left out. */
function inColumn<T>(name: string, work: () => T): T {
  try {
    return work();
  } catch (error) {
    const hint = error instanceof UsageError ? error.hint : undefined;
    throw new UsageError(`column ${quoted(name)}: ${(error as Error).message}`, hint);
  }
}
