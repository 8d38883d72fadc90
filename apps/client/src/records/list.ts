/** `vc records`: prints a collection as a stream, or else the collections under a prefix. */
import { headKey, outline, recordsPrefix } from "@vclock/protocol/internal";
import { count, escapeInLine, list } from "@vclock/toolkit/text";

import type { RequestScope } from "../base/command.js";
import { interrupted, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import { commandLine } from "../cli/suggestions.js";
import { type AnyRecord, listRecords, openCollection } from "./open.js";
import { completePrefix, hasRecords, notePartialListing } from "./prefix.js";
import { jsonPrinter, TablePrinter } from "./printers.js";
import { conflictsOf, faultOf, fieldsOf } from "./record.js";
import { searchFor } from "./text.js";

/** How many records are printed at once. */
const GROUP_RECORDS = 200;

export interface Selection {
  readonly limit: number;
  readonly search: string | undefined;
  readonly fields: readonly string[] | undefined;
  readonly deleted: boolean;
  readonly conflicts: boolean;
}

interface Printed {
  records: number;
  conflicts: number;
  invalid: number;
  /** The first record with a conflict, or that apps cannot read. */
  marked: string | undefined;
  /** The chosen fields that no printed record has. */
  readonly unknown: Set<string>;
}

export async function printPrefix(
  scope: RequestScope,
  given: string,
  selection: Selection,
): Promise<void> {
  const { client, signal } = scope;
  const prefix = await completePrefix(client, given, signal);
  if (await hasRecords(client, prefix, signal)) await printRecords(scope, prefix, selection);
  else await printCollections(scope, prefix, selection);
}

async function printRecords(
  scope: RequestScope,
  prefix: string,
  selection: Selection,
): Promise<void> {
  const { ui } = scope;
  const { fields } = selection;
  const printer = ui.json ? jsonPrinter(fields) : new TablePrinter(ui.view, fields);
  const unknown = new Set(fields);
  const printed: Printed = { records: 0, conflicts: 0, invalid: 0, marked: undefined, unknown };
  const group: AnyRecord[] = [];
  const flush = async (): Promise<void> => {
    scope.quiet();
    const lines = printer.lines(group.splice(0));
    await ui.lines(lines.map((line) => `${line}\n`).join(""));
  };
  for await (const record of selected(scope, prefix, selection)) {
    tally(printed, record);
    if (group.push(record) === GROUP_RECORDS) await flush();
    if (ui.outputClosed || printed.records === selection.limit) break;
  }
  await flush();
  if (ui.outputClosed) return;
  await notePartialListing(scope, recordsPrefix(prefix));
  if (printed.records > 0 && unknown.size > 0)
    ui.note(`These records have no field ${escapeInLine(list([...unknown], "", "or"))}.`);
  ui.rest({
    notes: [...printer.notes(), ...markNotes(scope, prefix, printed)],
    remarks: [ui.view.err.dim(count(printed.records, "record"))],
  });
}

async function* selected(
  { client, signal, progress }: RequestScope,
  prefix: string,
  { search, deleted, conflicts }: Selection,
): AsyncGenerator<AnyRecord, void> {
  const matches = search === undefined ? undefined : searchFor(search);
  let read = 0;
  for await (const record of listRecords(openCollection(client, prefix), { deleted })) {
    if (signal.aborted) throw interrupted();
    read += 1;
    if (read % GROUP_RECORDS === 0) progress(`reading: ${count(read, "record")}`);
    if (conflicts && record.$conflicts === undefined) continue;
    const others = [...conflictsOf(record).values()].flat().map(({ value }) => value);
    if (matches?.([record.id, ...fieldsOf(record).values(), ...others]) !== false) yield record;
  }
}

function tally(printed: Printed, record: AnyRecord): void {
  printed.records += 1;
  if (record.$conflicts !== undefined) printed.conflicts += 1;
  if (faultOf(record) !== undefined) printed.invalid += 1;
  if (printed.conflicts + printed.invalid > 0) printed.marked ??= record.id;
  for (const name of printed.unknown) if (Object.hasOwn(record, name)) printed.unknown.delete(name);
}

function markNotes({ ui }: RequestScope, prefix: string, printed: Printed): string[] {
  const { conflicts, invalid, marked } = printed;
  if (marked === undefined) return [];
  const { terminal, err, call } = ui.view;
  const mark = terminal ? "! " : "";
  const notes = [];
  if (conflicts > 0)
    notes.push(
      `${mark}The table has the latest values of ${count(conflicts, "record")} in conflict.`,
    );
  if (invalid > 0) notes.push(`${mark}Apps cannot read ${count(invalid, "record")}.`);
  const read = commandLine(call, "read", [headKey(prefix, marked)]);
  return [...notes, `To see the first:  ${err.bold(read)}`];
}

async function printCollections(
  scope: RequestScope,
  prefix: string,
  { limit, ...filters }: Selection,
): Promise<void> {
  const { client, signal, ui, quiet } = scope;
  const { err, call } = ui.view;
  const [filter] = Object.entries(filters).find(([, value]) => Boolean(value)) ?? [];
  let first: string | undefined;
  let printed = 0;
  let hasKeys = false;
  for await (const item of outline(client, prefix, signal)) {
    hasKeys = true;
    if (item.type === "key") continue;
    if (filter !== undefined) {
      const hint = advice`To list the collections in it:  ${vc("records", prefix)}`;
      throw new UsageError(`--${filter} needs the prefix of one collection.`, hint);
    }
    const found = item.type === "space" ? item.space : item.prefix;
    first ??= found;
    printed += 1;
    quiet();
    const line = ui.json ? JSON.stringify({ [item.type]: found }) : escapeInLine(found);
    await ui.lines(`${line}\n`);
    if (ui.outputClosed || printed === limit) break;
  }
  quiet();
  await notePartialListing(scope, prefix);
  if (first !== undefined) {
    ui.rest({ remarks: [`To look into one:  ${err.bold(commandLine(call, "records", [first]))}`] });
    return;
  }
  const where = prefix === "" ? "." : ` in ${escapeInLine(prefix)}`;
  const next = hasKeys
    ? `To list its keys:  ${err.bold(commandLine(call, "keys", [prefix]))}`
    : `To list all collections and spaces:  ${err.bold(commandLine(call, "records"))}`;
  ui.rest({ notes: [`Found no records${where}`, ...(prefix === "" ? [] : [next])] });
}
