import { Executions } from "./executions.js";
import { formatSetup, PATTERNS } from "./formats.js";
import { LineSplitter } from "./line-splitter.js";
import { hasGroup } from "./pattern.js";
import type { FormatName, ReadOptions } from "./result.js";

/** How much of a log is read to detect its format, in characters. */
export const HEAD_LENGTH: number = 1 << 17;

/**
 * The first two lines of a log for ShiViz: the regular expressions of its events and of its
 * delimiters.
 */
export interface Header {
  readonly pattern: string;
  readonly delimiter: string | undefined;
  /** In characters. */
  readonly length: number;
}

/**
 * The header of a log, if it has one. An empty line stands for the default expression of ShiViz,
 * but only where a delimiter with a named group follows: a log may start with an empty line.
 */
export function readHeader(head: string): Header | undefined {
  const [first = "", second = ""] = head.split("\n", 2);
  const event = first.replace(/^\uFEFF/, "").trim();
  const delimiter = second.trim();
  const isPattern = ["event", "host", "clock"].every((name) => hasGroup(event, name));
  if (!isPattern && !(event === "" && hasGroup(delimiter, "trace"))) return undefined;
  return {
    pattern: isPattern ? event : PATTERNS.shiviz,
    delimiter: delimiter === "" ? undefined : delimiter,
    length: Math.min(first.length + second.length + 2, head.length),
  };
}

type Format = NonNullable<ReadOptions["format"]>;

/**
 * Instead of `^`, `$` and `.`, which also stop at other line ends than `\n`, such as a single `\r`.
 */
const START = String.raw`(?<![^\n])`;
const END = String.raw`(?![^\n])`;
const TEXT = String.raw`(?<event>[^\n]*)`;
const STAMP = String.raw`(?<host>\S+) (?<clock>\{[^{}\n]*\})`;

/** Of equally good formats the first is chosen. The last two have an event on one line. */
const CANDIDATES: readonly Format[] = [
  "jsonl",
  "tla",
  "govector-timestamps",
  "tsviz",
  "shiviz",
  "govector",
  { pattern: String.raw`${START}${STAMP}(?:[ \t]+${TEXT})?${END}` },
  { pattern: String.raw`${START}${TEXT} ${STAMP}[ \t]*${END}` },
];

/** Formats that differ only in whether a text belongs to the clock before or after it. */
const REVERSED: Partial<Record<FormatName, FormatName>> = {
  shiviz: "govector",
  govector: "shiviz",
};

const DELIMITER = /^=== .* ===$/m;
const COMMENTS = /^\uFEFF?(?:\s*(?:#|\/\/).*\n)+/;
const TIMESTAMP: Partial<Record<FormatName, RegExp>> = {
  "govector-timestamps": /^\d{9,}$/,
  tsviz: /^\d+$/,
};

/** How well a format fits a text. */
interface Fit {
  readonly format: Format;
  readonly events: number;
  /** The line of the first event. */
  readonly first: number;
  /** The number of lines without an event, and of events that are invalid by themselves. */
  readonly dropped: number;
}

export interface Detected {
  readonly format: Format;
  /** The reversed format, when it fits equally well. */
  readonly alternative: FormatName | undefined;
}

/**
 * Detects the format of a log: reads its head in each format, and chooses the one that drops the
 * least. Of two that drop the same, it chooses the one whose events begin earlier, since logs have
 * more other text at their ends. Comments at the beginning are ignored.
 *
 * @param isWhole whether the log ends with the head. Else its last line may be incomplete.
 */
export function detectFormat(head: string, isWhole: boolean): Detected {
  const lines = (isWhole ? head : head.slice(0, head.lastIndexOf("\n") + 1)).replace(COMMENTS, "");
  const fits = CANDIDATES.map((format) => tryFormat(format, lines, isWhole)).filter(
    ({ events }) => events > 0,
  );
  const [best] = fits.toSorted(
    (a, b) => a.dropped - b.dropped || b.events - a.events || a.first - b.first,
  );
  if (best === undefined) {
    const format = lines.trimStart().startsWith("{") ? "jsonl" : "shiviz";
    return { format, alternative: undefined };
  }
  const reversed = typeof best.format === "string" ? REVERSED[best.format] : undefined;
  const other = fits.find(({ format }) => format === reversed);
  const isEqual = other?.dropped === best.dropped && other.events === best.events;
  return { format: best.format, alternative: isEqual ? reversed : undefined };
}

function tryFormat(format: Format, text: string, isWhole: boolean): Fit {
  const executions = new Executions();
  const setup = formatSetup(format, executions, DELIMITER);
  const splitter = new LineSplitter(executions, setup);
  splitter.push(text);
  // Where the log goes on, the last line may be the first half of an event. Regular expressions
  // search only at the end.
  if (isWhole || setup.lengthMax !== undefined) splitter.end();
  const timestamp = typeof format === "string" ? TIMESTAMP[format] : undefined;
  let events = 0;
  let first = Infinity;
  let dropped = executions.report.doubts + executions.report.problemCount;
  for (const { table } of executions.builders) {
    for (let row = 0; row < table.size; row++) {
      const lacksTimestamp = timestamp?.test(table.fields(row)["timestamp"] ?? "") === false;
      if (lacksTimestamp) return { format, events: 0, first, dropped };
      // A clock that does not count its own event is probably other text.
      if (table.count(row, table.host(row)) === 0) dropped++;
      else events++;
      first = Math.min(first, table.line(row));
    }
  }
  return { format, events, first, dropped };
}
