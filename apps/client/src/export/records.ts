/** `vc export --records`: a collection as a table. */
import { outline, recordsPrefix } from "@vclock/protocol/internal";
import type { Data } from "@vclock/sdk";
import { count, escapeInLine } from "@vclock/toolkit/text";

import type { RequestScope } from "../base/command.js";
import { interrupted, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import { commandLine } from "../cli/suggestions.js";
import { contextOfAll } from "../keys/context-of-all.js";
import { listRecords, openCollection } from "../records/open.js";
import { completePrefix, hasRecords, notePartialListing } from "../records/prefix.js";
import { faultOf, fieldsOf } from "../records/record.js";
import { fromFileValue } from "../values/json-value.js";
import { CsvTable, exactJson } from "./csv-table.js";
import { Spool } from "./spool.js";

/** Without it, Excel misreads all but ASCII. */
const BYTE_ORDER_MARK = "\uFEFF";

interface Found {
  records: number;
  conflicts: number;
  invalid: number;
  isAscii: boolean;
}

/** Prints nothing until it has read all records, because CSV starts with all their columns. */
export async function exportRecords(
  scope: RequestScope,
  given: string,
  format: "csv" | "json",
): Promise<void> {
  const { client, signal, ui } = scope;
  const prefix = await completePrefix(client, given, signal);
  const csv = format === "csv" ? new CsvTable() : undefined;
  const spool = new Spool();
  try {
    const found = await collect(scope, prefix, spool, csv);
    scope.quiet();
    const start = found.isAscii || ui.view.terminal ? "" : BYTE_ORDER_MARK;
    for (const text of csv ? asCsv(spool, csv, start) : asJson(spool)) {
      await ui.lines(text);
      if (signal.aborted) throw interrupted();
      if (ui.outputClosed) return;
    }
    await notePartialListing(scope, recordsPrefix(prefix));
    await report(scope, prefix, found);
  } finally {
    spool.close();
  }
}

async function collect(
  scope: RequestScope,
  prefix: string,
  spool: Spool,
  csv: CsvTable | undefined,
): Promise<Found> {
  const { client, signal, progress } = scope;
  const found = { records: 0, conflicts: 0, invalid: 0, isAscii: true };
  if (!(await hasRecords(client, prefix, signal))) {
    for await (const { type } of outline(client, prefix, signal))
      if (type !== "key") throw notOneCollection(prefix, await mayExportKeys(scope, prefix));
    return found;
  }
  for await (const record of listRecords(openCollection(client, prefix))) {
    if (signal.aborted) throw interrupted();
    if (faultOf(record) !== undefined) {
      found.invalid += 1;
      continue;
    }
    const fields = new Map<string, Data>([["id", record.id], ...fieldsOf(record)]);
    const line = `${exactJson(Object.fromEntries(fields))}\n`;
    csv?.learn(fields);
    spool.set(record.id, line);
    found.records += 1;
    found.isAscii &&= Buffer.byteLength(line) === line.length;
    if (record.$conflicts !== undefined) found.conflicts += 1;
    progress(`exporting: ${count(found.records, "record")}`);
  }
  return found;
}

/** Whether `vc export PREFIX` is worth suggesting. It needs more permissions than a table. */
function mayExportKeys({ client, signal }: RequestScope, prefix: string): Promise<boolean> {
  return contextOfAll(client, prefix, "watch", signal).then(
    () => true,
    () => false,
  );
}

function notOneCollection(prefix: string, mayExport: boolean): UsageError {
  return new UsageError(`${escapeInLine(JSON.stringify(prefix))} has no records of its own.`, [
    advice`To list the collections in it:  ${vc("records", prefix)}`,
    mayExport ? advice`To export all of its keys:  ${vc("export", prefix)}` : undefined,
  ]);
}

/** An array, so that a file that was cut off is invalid. */
function* asJson(spool: Spool): Generator<string, void> {
  let before = "[\n";
  for (const lines of groupsOf(spool)) {
    yield before + lines.join(",\n");
    before = ",\n";
  }
  yield spool.size === 0 ? "[]\n" : "\n]\n";
}

function* asCsv(spool: Spool, csv: CsvTable, start: string): Generator<string, void> {
  yield start + csv.header();
  const rowOf = (line: string): string =>
    csv.row(new Map(Object.entries(fromFileValue(JSON.parse(line)) as Record<string, Data>)));
  for (const lines of groupsOf(spool)) yield lines.map(rowOf).join("");
}

function* groupsOf(spool: Spool): Generator<readonly string[], void> {
  for (const text of spool.lines("")) if (text !== "") yield text.slice(0, -1).split("\n");
}

/** Says what the table lacks, even with `--json`. */
async function report(scope: RequestScope, prefix: string, found: Found): Promise<void> {
  const { ui } = scope;
  const { err, call } = ui.view;
  const { records, conflicts, invalid } = found;
  if (records === 0) ui.note(`There are no records in ${escapeInLine(prefix)}`);
  else ui.remark(err.dim(count(records, "record")));
  if (conflicts > 0) {
    const list = commandLine(call, "records", [prefix], ["--conflicts"]);
    ui.note(`The table has only the latest values of ${count(conflicts, "record")} in conflict.`);
    ui.note(`To list the conflicts:  ${err.bold(list)}`);
  }
  if (invalid > 0) ui.note(`The table lacks ${count(invalid, "record")} that apps cannot read.`);
  if (conflicts + invalid > 0 && (await mayExportKeys(scope, prefix)))
    ui.note(`To export all values:  ${err.bold(commandLine(call, "export", [prefix]))}`);
}
