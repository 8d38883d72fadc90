import { count, escapeInLine } from "@vclock/toolkit/text";
import { type CheckedFile, checkedFileJson } from "../check/outcome.js";
import type { Paint } from "../report/words.js";
import type { Recorded } from "./record.js";

export function recordReport(recorded: Recorded, paint: Paint): string {
  const { file, counts, incomplete, notFinal } = recorded;
  const { operations, failed, unknown, lost } = counts;
  const warnings: string[] = [];
  if (operations === 0) {
    warnings.push(
      "Nothing was verified, because no read, update or delete came through the proxies.",
      "The command must connect to the addresses in VC_SERVERS, which record sets for it.",
    );
  } else if (notFinal !== undefined) {
    warnings.push(`Without final reads, because ${escapeInLine(notFinal)}.`);
  }
  if (incomplete !== undefined) {
    const where = lost === 0 ? "" : ` on ${lost} of ${count(counts.connections, "connection")}`;
    warnings.push(
      `The history is incomplete${where}: ${escapeInLine(incomplete)}.`,
      "Missing operations can look like violations.",
    );
  }
  const summary = `Recorded ${count(operations, "operation")} in ${file}: ${failed} failed, ${unknown} with unknown outcome.`;
  return [summary, ...warnings.map((warning) => paint("yellow", warning))].join("\n");
}

export function recordJson(recorded: Recorded, checked: CheckedFile | undefined): string {
  const document = { ...recorded, checked: checked && checkedFileJson(checked) };
  return JSON.stringify(document, undefined, 2);
}
