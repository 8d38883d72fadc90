/** The report of `vc import --records`. */
import { count, duration, escapeInLine, list } from "@vclock/toolkit/text";

import { ExitCode } from "../../cli/errors.js";
import type { Report } from "../../cli/report.js";
import type { View } from "../../cli/style.js";
import { commandLine } from "../../cli/suggestions.js";
import { type ImportOptions, rejectedLines } from "../report.js";
import { flagsOf, type TableOptions } from "./options.js";
import { quoted } from "./table.js";
import type { TableImporter } from "./table-importer.js";

/** Exits with 6 if the servers have rejected a record. */
export function tableReport(
  { counts, rejected, plan, resaved }: TableImporter,
  { file, elapsedMs, table }: ImportOptions & { readonly table: TableOptions },
  view: View,
): Report {
  const { written, unchanged, kept } = counts;
  const { err, call } = view;
  const again = (options: TableOptions, ...more: string[]): string =>
    err.bold(commandLine(call, "import", [file], [...flagsOf(options), ...more]));
  let suggestsReplace = false;
  const replacing = (options: TableOptions): string => {
    suggestsReplace = true;
    return again(options, "--existing", "replace");
  };
  const notes = [...plan.notes];
  const typed = { ...table, types: new Map([...table.types, ...plan.likelyTypes]) };
  if (plan.likelyTypes.size > 0) {
    notes.push(
      `These columns are strings, but seem to have other types: ${list([...plan.likelyTypes.keys()].map(quoted))}.`,
      `To convert them:  ${replacing(typed)}`,
    );
  }
  if (plan.likelyNulls.size > 0) {
    // With the types, or this command would undo the one above.
    const withNulls = { ...typed, null: [...(table.null ?? []), ...plan.likelyNulls] };
    notes.push(
      `Cells with ${list([...plan.likelyNulls].map(describeNull))} were imported as strings.`,
      `If they stand for no value:  ${replacing(withNulls)}`,
    );
  }
  if (resaved.first !== undefined) {
    const { line, column, cell, stored } = resaved.first;
    notes.push(
      `A spreadsheet seems to have changed ${count(resaved.count, "cell")}, so the stored values stay. Line ${line} has ${quoted(cell)} for ${quoted(stored)} in column ${quoted(column)}.`,
    );
    // After --resaved, that command would add a record for each changed id.
    if (table.resaved === undefined)
      notes.push(`To write the cells as they are:  ${replacing({ ...table, resaved: false })}`);
  }
  if (kept > 0) {
    notes.push(
      `${count(kept, "record")} ${kept === 1 ? "is deleted or has" : "are deleted or have"} other values than the file, and ${kept === 1 ? "was" : "were"} not changed.`,
      `To replace them:  ${replacing(table)}`,
    );
  }
  if (suggestsReplace)
    notes.push("--existing replace also overwrites later edits of these records, by any user.");
  if (plan.newIds > 0 && written > 0) {
    notes.push(
      `${count(plan.newIds, "row")} had no id. If you change the file and import it again, such rows become new records.`,
    );
  } else if (plan.newIds > 0 && plan.newIds === unchanged + kept) {
    const copy = String((Number(table.copy) || 1) + 1);
    notes.push(`To add the rows once more, as new records:  ${again({ ...table, copy })}`);
  }
  notes.push(...rejectedLines(counts.rejected, "record", rejected, view));

  const collections = plan.collections.map(({ prefix }) => prefix);
  const into = list(collections.map(escapeInLine));
  const same = unchanged === 0 ? "" : `, ${unchanged.toLocaleString("en-US")} had the same values`;
  const shown = collections.length === 1 ? collections : [table.prefix];
  return {
    document: { ...counts, collections, errors: rejected, notes },
    text: `imported ${count(written, "record")} into ${into}${same}`,
    notes,
    remarks: [
      err.dim(duration(elapsedMs)),
      `To see them:  ${err.bold(commandLine(call, "records", shown))}`,
    ],
    exitCode: counts.rejected > 0 ? ExitCode.notAllowed : ExitCode.done,
  };
}

function describeNull(text: string): string {
  return text.startsWith('"') ? `${escapeInLine(text)} in quotes` : quoted(text);
}
