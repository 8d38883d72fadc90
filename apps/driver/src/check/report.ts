/** The reports on checked histories: for people, for programs and for build servers. */
import { count, duration, escapeInLine, list } from "@vclock/toolkit/text";
import { type InputProblem, InputSyntaxError } from "../errors.js";
import { type JUnitCase, junitDocument } from "../report/junit.js";
import { isViolated, onlyViolated, ruleCases, verdictReport } from "../report/verdict.js";
import type { Paint } from "../report/words.js";
import { type CheckedFile, checkedFileJson } from "./outcome.js";

/** @param quiet leaves out the rules that are not violated */
export function checkedFileReport(checked: CheckedFile, paint: Paint, quiet = false): string {
  const { file, format, what, verdict, elapsedMs } = checked;
  const hasFailed = isViolated(verdict);
  const mark = `${hasFailed ? "✗" : "✓"} ${escapeInLine(file)}`;
  const about = paint("dim", `${format}, ${what}, ${duration(elapsedMs)}`);
  return `${paint(hasFailed ? "red" : "green", mark)}  ${about}\n${verdictReport(quiet ? onlyViolated(verdict) : verdict, file, paint)}\n`;
}

/** The last line of the output. */
export function checkSummary(
  files: readonly CheckedFile[],
  elapsedMs: number,
  paint: Paint,
): string {
  const bad = files.filter(({ verdict }) => isViolated(verdict));
  const rules = new Set(
    bad.flatMap(({ verdict }) => onlyViolated(verdict).rules.map(({ rule }) => rule)),
  );
  const found =
    bad.length === 0
      ? "no violation"
      : `${bad.length} with violations of ${list([...rules].toSorted())}`;
  const text = `${count(files.length, "history", "histories")}: ${found}`;
  return `${paint(bad.length === 0 ? "green" : "red", text)} in ${duration(elapsedMs)}`;
}

/** @param problems of files that could not be read */
export function checkJson(
  files: readonly CheckedFile[],
  problems: readonly InputProblem[],
  elapsedMs: number,
): string {
  const failed = files.filter(({ verdict }) => isViolated(verdict)).length;
  const passed = files.length - failed;
  const document = { passed, failed, elapsedMs, problems, files: files.map(checkedFileJson) };
  return JSON.stringify(document, undefined, 2);
}

/**
 * A JUnit document with a test case for each rule of each file, and one for each file that could
 * not be read.
 */
export function checkJunit(
  files: readonly CheckedFile[],
  problems: readonly InputProblem[],
  elapsedMs: number,
): string {
  const rules = files.flatMap(({ file, verdict }) =>
    ruleCases(verdict, file, { name: file, file }),
  );
  const unreadable = [...new Set(problems.map(({ file }) => file))].map((file): JUnitCase => {
    const { message, code } = new InputSyntaxError(problems.filter((each) => each.file === file));
    const failure = { message: `cannot read ${file}`, type: code, text: message };
    return { name: file, file, elapsedMs: 0, outcome: "failed", failure };
  });
  return junitDocument([...rules, ...unreadable], elapsedMs);
}
