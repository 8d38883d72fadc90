/** What a checker found: each rule with its result, and the evidence for each violation. */
import type { CheckedRule, Finding, Verdict } from "@vclock/checker";
import { columns, count, escapeInLine, indent } from "@vclock/toolkit/text";
import type { JUnitCase } from "./junit.js";
import { type Paint, painter, type Style, wrapped } from "./words.js";

const WIDTH = 110;
const MARKS: Readonly<Record<CheckedRule["result"], readonly [string, Style]>> = {
  holds: ["✓", "green"],
  violated: ["✗", "red"],
  skipped: ["–", "yellow"],
};

/** The part of a verdict that all checkers have. */
export type Checked = Pick<Verdict, "rules" | "findings">;

/**
 * A table of the rules, then the findings.
 *
 * @param file the file that evidence refers to: `file:line`
 */
export function verdictReport({ rules, findings }: Checked, file: string, paint: Paint): string {
  const width = Math.max(0, ...rules.map(({ rule }) => rule.length));
  return [
    ...rules.map((rule) => ruleLines(rule, width, paint)),
    ...findings.flatMap((finding) => ["", findingLines(finding, file, paint)]),
  ].join("\n");
}

/**
 * A JUnit test case for each rule.
 * @param about the common part of all cases; its name comes before the rule's
 */
export function ruleCases(
  { rules, findings }: Checked,
  file: string,
  about: Pick<JUnitCase, "name" | "file">,
): JUnitCase[] {
  return rules.map(({ rule, demands, result, note }) => {
    const base = { ...about, name: `${about.name}: ${rule}`, elapsedMs: 0 };
    if (result !== "violated") {
      return { ...base, outcome: result === "holds" ? "passed" : "skipped" };
    }
    const own = findings.filter((finding) => finding.rule === rule);
    const message = own[0]?.message ?? note ?? demands;
    const text = verdictReport({ rules: [], findings: own }, file, painter(false)).trimStart();
    return { ...base, outcome: "failed", failure: { message, type: rule, text } };
  });
}

export function isViolated({ rules }: Checked): boolean {
  return rules.some(({ result }) => result === "violated");
}

/** The verdict without the rules that passed or were skipped. */
export function onlyViolated<T extends Checked>(verdict: T): T {
  return { ...verdict, rules: verdict.rules.filter(({ result }) => result === "violated") };
}

/** `1,200 operations of 8 sessions on 3 keys`. */
export function checkedWhat({ operations, sessions, keys }: Verdict): string {
  return `${count(operations, "operation")} of ${count(sessions, "session")} on ${count(keys, "key")}`;
}

/** What a rule demands, or why it was skipped. */
function ruleLines(
  { rule, demands, result, note }: CheckedRule,
  width: number,
  paint: Paint,
): string {
  const [mark, style] = MARKS[result];
  const isSkipped = result === "skipped";
  const more = isSkipped || note === undefined ? "" : ` (${note})`;
  const text = wrapped(
    `${isSkipped ? (note ?? demands) : demands}${more}`,
    "",
    "",
    WIDTH - width - 6,
  );
  const [first = "", ...rest] = text
    .split("\n")
    .map((line) => (isSkipped ? paint("dim", line) : line));
  const line = `  ${paint(style, mark)} ${escapeInLine(rule).padEnd(width)}  ${first}`;
  return [line, ...rest.map((each) => " ".repeat(width + 6) + each)].join("\n");
}

function findingLines({ rule, message, evidence }: Finding, file: string, paint: Paint): string {
  const rows = evidence.map(({ line, text, role }) =>
    [line === 0 ? "" : `${file}:${line}`, role, text].map((cell) => ({ text: escapeInLine(cell) })),
  );
  const head = paint("red", wrapped(`${rule}: ${message}`, "  ", "  ", WIDTH));
  return `${head}\n${indent(columns(rows), "    ")}`;
}
