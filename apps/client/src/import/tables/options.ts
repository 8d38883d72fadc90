/** The flags of `vc import` for tables. */
import { list } from "@vclock/toolkit/text";

import { listOption, option, toggle } from "../../base/flags.js";
import { UsageError } from "../../cli/errors.js";
import { COLUMN_TYPES, type ColumnType, splitType } from "../../records/column-types.js";

const WITH_RECORDS = { dependsOn: ["records"] };
const REPEATED = { ...WITH_RECORDS, multipleNonGreedy: true };
/** The most rows above the header, or below the table. */
const MARGIN_ROWS_MAX = 100;

export const tableFlags = {
  records: option("PREFIX", "import the rows of a table as records"),
  id: option("COLUMN", "the column with their ids [default: id]", WITH_RECORDS),
  type: listOption("COLUMN:TYPE", "number, boolean, date, list, json or string", REPEATED),
  copy: option("NAME", "add rows without ids once more, as new records", WITH_RECORDS),
  table: option("NAME", "import only this array of a JSON object", WITH_RECORDS),
  separator: option("CHAR", "what stands between the cells of CSV", WITH_RECORDS),
  header: option("LINE", "the line that names the columns", WITH_RECORDS),
  columns: option("NAMES", "name the columns of a file without a header: id,title", WITH_RECORDS),
  footer: option("ROWS", "how many rows at the end are no records", WITH_RECORDS),
  null: listOption("TEXT", "a cell that stands for no value, such as NA", REPEATED),
  backslashes: toggle("a backslash escapes the next character", WITH_RECORDS),
  resaved: toggle("match ids that a spreadsheet changed; or --no-resaved", {
    ...WITH_RECORDS,
    allowNo: true,
  }),
};

const CSV_FLAGS = [
  "separator",
  "header",
  "columns",
  "footer",
  "null",
  "backslashes",
  "resaved",
] as const;

interface TableFlags {
  readonly records?: string | undefined;
  readonly id?: string | undefined;
  readonly type?: readonly string[] | undefined;
  readonly copy?: string | undefined;
  readonly table?: string | undefined;
  readonly separator?: string | undefined;
  readonly header?: string | undefined;
  readonly columns?: string | undefined;
  readonly footer?: string | undefined;
  readonly null?: readonly string[] | undefined;
  readonly backslashes?: boolean | undefined;
  readonly resaved?: boolean | undefined;
  readonly encoding?: string | undefined;
}

export interface TableOptions extends Omit<TableFlags, "records" | "type" | "header" | "footer"> {
  readonly prefix: string;
  readonly types: ReadonlyMap<string, ColumnType>;
  readonly header: number | undefined;
  readonly footer: number | undefined;
  /** For a plan that only looks up its ids, and is not written. It has no flag. */
  readonly allowsRepeatedIds?: boolean;
  /** Whether `_id` and the notations of MongoDB are plain data. It has no flag. */
  readonly ignoresMongo?: boolean;
}

/** @returns `undefined` without `--records` @throws UsageError */
export function tableOptionsOf(flags: TableFlags): TableOptions | undefined {
  const { records: prefix, id, copy, table, columns, backslashes, resaved, encoding } = flags;
  if (prefix === undefined) return undefined;
  if (copy === "") throw new UsageError("--copy is empty.", "Give each copy a name of its own.");
  return {
    prefix,
    id,
    copy,
    table,
    columns,
    backslashes,
    resaved,
    encoding,
    null: flags.null,
    types: typesOf(flags.type ?? []),
    separator: separatorOf(flags.separator),
    header: integerOf("--header", flags.header, 1),
    footer: integerOf("--footer", flags.footer, 0),
  };
}

function typesOf(flags: readonly string[]): Map<string, ColumnType> {
  const types = new Map<string, ColumnType>();
  for (const given of flags) {
    const { name, type } = splitType(given);
    if (type === undefined) {
      const hint = `Write it as in votes:number. The types are ${list(COLUMN_TYPES)}.`;
      throw new UsageError(`--type: ${JSON.stringify(given)} does not end with a type.`, hint);
    }
    if (types.has(name)) throw new UsageError(`--type names ${JSON.stringify(name)} twice.`);
    types.set(name, type);
  }
  return types;
}

function separatorOf(given: string | undefined): string | undefined {
  if (given === "tab" || given === String.raw`\t`) return "\t";
  if (given === undefined || /^[^"\\\r\n]$/.test(given)) return given;
  throw new UsageError(
    `--separator: ${JSON.stringify(given)} cannot separate cells.`,
    "Give one character other than a quote or a backslash, or the word tab.",
  );
}

function integerOf(flag: string, given: string | undefined, least: number): number | undefined {
  if (given === undefined) return undefined;
  const number = /^\d+$/.test(given) ? Number(given) : -1;
  if (number >= least && number <= MARGIN_ROWS_MAX) return number;
  const range = `an integer from ${least} to ${MARGIN_ROWS_MAX}`;
  throw new UsageError(`${flag}: ${JSON.stringify(given)} is not ${range}.`);
}

/** @throws UsageError if a flag is for the other format */
export function checkFormat(options: TableOptions, isJson: boolean): void {
  const others = isJson ? CSV_FLAGS : (["table"] as const);
  const flag = others.find((name) => options[name] !== undefined);
  if (flag !== undefined)
    throw new UsageError(`--${flag} does not apply to a file in ${isJson ? "JSON" : "CSV"}.`);
}

/** The same options as flags, for a suggested command. */
export function flagsOf(options: TableOptions): string[] {
  const { prefix, types, separator, backslashes, resaved } = options;
  const plain = ["id", "copy", "table", "encoding", "header", "columns", "footer"] as const;
  const pairs = [
    ["--records", prefix],
    ...plain.map((name) => [`--${name}`, options[name]?.toString()]),
    ["--separator", separator === "\t" ? "tab" : separator],
    ...(options.null ?? []).map((text) => ["--null", text]),
    ...[...types].map(([name, type]) => ["--type", `${name}:${type}`]),
  ];
  const flags = pairs.flatMap(([flag = "", value]) => (value === undefined ? [] : [flag, value]));
  if (backslashes) flags.push("--backslashes");
  if (resaved !== undefined) flags.push(resaved ? "--resaved" : "--no-resaved");
  return flags;
}
