/** Checks and compiles regular expressions of users. */
import { showControls } from "../characters/escape.js";
import { InvalidPatternError } from "../errors.js";
import { PATTERN_LINE_LENGTH_MAX } from "./format-reader.js";
import type { LogPattern } from "./result.js";

const REQUIRED = ["host", "clock", "event"];

/**
 * Compiles the regular expression of an event with the flags g and m, without y.
 *
 * @throws {InvalidPatternError} when it does not compile, or lacks a group.
 */
export function eventPattern(pattern: LogPattern): RegExp {
  const compiled = compile(pattern, "gm");
  const missing = REQUIRED.filter((name) => !hasGroup(compiled.source, name));
  if (missing.length > 0) {
    throw new InvalidPatternError(
      compiled.source,
      `it lacks the named groups ${missing.map((name) => `(?<${name}>…)`).join(", ")}`,
    );
  }
  return compiled;
}

/**
 * Compiles the regular expression of the line between two executions.
 *
 * @throws {InvalidPatternError} when it does not compile, or spans lines.
 */
export function delimiterPattern(pattern: LogPattern): RegExp {
  const compiled = compile(pattern, "m");
  if (!compiled.source.includes("\\n")) return compiled;
  throw new InvalidPatternError(compiled.source, "a delimiter stands on one line");
}

/**
 * The label of the execution that begins after this line, `""` without one; `undefined` when the
 * line is not a delimiter.
 */
export function labelIn(line: string, delimiter: RegExp): string | undefined {
  const match = line.length > PATTERN_LINE_LENGTH_MAX ? null : delimiter.exec(line);
  return match === null ? undefined : (match.groups?.["trace"] ?? "");
}

/** Whether a regular expression has a group of this name. */
export function hasGroup(source: string, name: string): boolean {
  return source.replaceAll(/\\./gs, "").includes(`(?<${name}>`);
}

function compile(pattern: LogPattern, flags: string): RegExp {
  const { source, flags: own } =
    typeof pattern === "string" ? { source: pattern, flags: "" } : pattern;
  try {
    return new RegExp(source, own.replaceAll(/[gmy]/g, "") + flags);
  } catch (error) {
    // The engine's message starts with the expression, which the error quotes.
    const reason = (error as Error).message.replace(/^Invalid regular expression: .*: /s, "");
    throw new InvalidPatternError(source, showControls(reason), { cause: error });
  }
}
