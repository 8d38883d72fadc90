/**
 * The report of `vc trace --check`: each violation with its line, what was expected, and a possible
 * cause.
 */
import { checkExecution, type Violation } from "@vclock/trace";
import { count } from "@vclock/toolkit/text";

import { ExitCode } from "../cli/errors.js";
import type { Report } from "../cli/report.js";
import type { View } from "../cli/style.js";
import { checkDocument } from "./documents.js";
import { doubtsOf, skippedText, summaryOf } from "./remarks.js";
import { type Source, eventCount } from "./source.js";

/** Skipped lines are not a failure, but a log without events is. */
export function checkReport(source: Source, { out, err }: View): Report {
  const { log, executions, name, files } = source;
  const violations: readonly Violation[] =
    log?.violations ??
    executions.flatMap((execution) => checkExecution(execution, { partial: true }));
  const problems = log?.problems ?? [];
  const found = log === undefined ? violations.length : log.totals.violations + log.totals.problems;
  const events = eventCount(executions);
  const ok = found === 0 && events > 0;
  const lines = [
    ...problems.map(({ line, code, message }) => ({ line, rule: code, message, hint: "" })),
    ...violations.map(({ line = 0, rule, message, hint = "" }) => ({ line, rule, message, hint })),
  ].sort((a, b) => a.line - b.line);
  const text = lines.map(({ line, rule, message, hint }) => {
    const where = line === 0 ? name : files.reference(line);
    const why = hint === "" ? "" : `\n    ${out.dim(hint)}`;
    return `${where}: ${out.red(rule)}  ${files.inMessage(message)}${why}`;
  });
  if (ok) text.push(`${out.green("ok")}  ${count(events, "event")}, all clocks are consistent`);
  else if (events === 0 && found === 0) text.push(`${out.red("no events")}  in ${name}`);
  const notes = log === undefined ? [...source.remarks] : doubtsOf(log).map(err.yellow);
  for (const skipped of log?.skipped ?? []) {
    const file = files.place(skipped.line).file === undefined ? `${name}: ` : "";
    notes.push(err.yellow(`${file}skipped, not part of an event: ${skippedText(skipped, files)}`));
  }
  if (found > lines.length)
    notes.push(
      `${count(found, "violation")}, of which the first ${lines.length.toLocaleString("en-US")} are shown.`,
    );
  else if (found > 0) notes.push(err.red(count(found, "violation")));
  return {
    document: checkDocument(source, violations, ok),
    text: text.join("\n"),
    notes,
    remarks: log === undefined ? [] : [err.dim(summaryOf(executions, log))],
    exitCode: ok ? ExitCode.done : ExitCode.unexpected,
  };
}
