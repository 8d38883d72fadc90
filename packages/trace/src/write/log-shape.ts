import { escapeControls } from "../characters/escape.js";
import type { Execution } from "../execution.js";
import { PATTERNS } from "../read/formats.js";

/** How to write a log with two lines for each event, so that its readers read it back. */
export interface LogShape {
  /** The first lines of the log, or `""`. */
  readonly header: string;
  /** The fields to write, and the names of their groups in the regular expression. */
  readonly fields: readonly (readonly [field: string, group: string])[];
  /** The line before an execution. */
  readonly delimiter: (label: string) => string;
  /** What to write before each text. */
  readonly marker: string;
  /** A host's name in the log. */
  readonly host: (name: string) => string;
}

/** Which line of an event is first. */
export type LineOrder = "text-first" | "clock-first";

const RESERVED = ["host", "clock", "event", "trace", "__proto__"];
/** Texts that a reader takes for something else: a header, a clock, a timestamp, JSON. */
const MISLEADING = /\(\?<|^=|^\S* \{|^\d* |^\s*\{|^(?:State )?\d+: <|^\/\\/;

/**
 * Logs for ShiViz always have a header, since ShiViz reads the first two lines as one. Logs of
 * GoVector have one when their readers would be misled without it: by fields, several executions,
 * hosts with spaces, or misleading texts.
 */
export function shapeOf(
  executions: readonly Execution[],
  order: LineOrder,
  areFieldsKept: boolean,
): LogShape {
  const seen = look(executions, areFieldsKept);
  // ShiViz trims a log, and would lose an empty first line.
  const [first] = executions[0]?.slice(0, 1) ?? [];
  const isTextFirst = order === "text-first";
  const isMisleading =
    seen.isMisleading || (isTextFirst && first !== undefined && /^(?:\s|$)/.test(first.text));
  const groupOf = uniqueNames(groupNameOf, RESERVED);
  const fields = [...seen.fields].map((field) => [field, groupOf(field)] as const);
  // A host ends at a space before a brace.
  const areSpacesKept = seen.hasSpaces && !seen.hasBraces;
  const host = uniqueNames((name) =>
    areSpacesKept ? escapeControls(name) : escapeControls(name).replaceAll(/\s/g, "_"),
  );
  const isNamed = executions.length > 1 || executions.some(({ label }) => label !== "");
  const isPlain = fields.length === 0 && !areSpacesKept && !isMisleading;
  // The end of the line before an execution could be taken for an empty text. Text with a marker
  // cannot.
  const marker = isMisleading && isTextFirst ? "- " : "";
  const plain = isTextFirst ? PATTERNS.shiviz : PATTERNS.govector;
  const pattern = isPlain ? plain : exactPattern(order, areSpacesKept, marker, fields);
  const rule = "=".repeat(seen.rule + 1);
  const delimiter = isNamed ? `^${rule} (?<trace>.*) ${rule}$` : "";
  return {
    header: isPlain && !isNamed && !isTextFirst ? "" : `${pattern}\n${delimiter}\n`,
    fields,
    marker,
    delimiter: (label) => (isNamed ? `${rule} ${escapeControls(label)} ${rule}\n` : ""),
    host,
  };
}

interface Seen {
  readonly fields: Set<string>;
  hasSpaces: boolean;
  hasBraces: boolean;
  isMisleading: boolean;
  /** The greatest number of `=` at the beginning of a line, at least 2. */
  rule: number;
}

function look(executions: readonly Execution[], areFieldsKept: boolean): Seen {
  const fields = new Set<string>();
  const seen: Seen = { fields, hasSpaces: false, hasBraces: false, isMisleading: false, rule: 2 };
  const measure = (line: string): void => {
    if (line.startsWith("=")) seen.rule = Math.max(seen.rule, line.search(/[^=]|$/));
  };
  for (const execution of executions) {
    for (const host of execution.hosts) {
      seen.hasSpaces ||= /\s/.test(host);
      seen.hasBraces ||= /^\s|\s(?:\{|$)/.test(host);
      measure(host);
    }
    for (const { text, fields: own } of execution.all()) {
      seen.isMisleading ||= MISLEADING.test(text);
      measure(text);
      if (areFieldsKept) for (const field of Object.keys(own)) fields.add(field);
    }
  }
  return seen;
}

/**
 * Matches each event as whole lines, so that no text can be taken for the beginning of another
 * event.
 */
function exactPattern(
  order: LineOrder,
  areSpacesKept: boolean,
  marker: string,
  fields: LogShape["fields"],
): string {
  const event = `${marker}(?<event>.*)`;
  const clock = `(?<host>${areSpacesKept ? ".*?" : String.raw`\S*`}) (?<clock>\\{.*\\})`;
  const values = fields.map(([, group]) => `(?:${group}: (?<${group}>.*))?`);
  const lines = order === "text-first" ? [event, ...values, clock] : [clock, event, ...values];
  return `^${lines.join(String.raw`\n`)}$`;
}

/** A valid name for a group of a regular expression. */
function groupNameOf(field: string): string {
  const word = field.replaceAll(/[^A-Za-z0-9_]/g, "_");
  return /^[A-Za-z_]/.test(word) ? word : `_${word}`;
}

/** Converts names, and numbers those that become the same. */
function uniqueNames(
  convert: (name: string) => string,
  reserved: Iterable<string> = [],
): (name: string) => string {
  const converted = new Map<string, string>();
  const taken = new Set(reserved);
  return (name) => {
    const known = converted.get(name);
    if (known !== undefined) return known;
    const wanted = convert(name);
    let unique = wanted;
    for (let number = 2; taken.has(unique); number++) unique = `${wanted}_${number}`;
    taken.add(unique);
    converted.set(name, unique);
    return unique;
  };
}
