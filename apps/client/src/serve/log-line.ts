/**
 * Formats a line of a server's JSON log for people.
 */
import { escapeControls, escapeInLine, indent } from "@vclock/toolkit/text";

import { ignoringErrors } from "../cli/errors.js";
import type { Style } from "../cli/style.js";

/** Fields that are not shown. Fields whose value is part of the message are not shown either. */
const LEFT_OUT = new Set([
  "level",
  "time",
  "server",
  "n",
  "event",
  "msg",
  "err",
  "pid",
  "hostname",
]);

/** `17:04:05.123 message field=value`. A line that is not JSON is shown as it is. */
export function showLogLine(line: string, style: Style): string {
  const entry = ignoringErrors(() => JSON.parse(line) as Record<string, unknown> | null);
  if (typeof entry !== "object" || entry === null) return escapeInLine(line);
  const { level, time, msg, event, err } = entry;
  const text = escapeInLine([msg, event].find((each) => typeof each === "string") ?? "");
  return [
    style.dim(clockTime(Number(time))),
    colourOf(Number(level), style)(text),
    style.dim(fields(entry, text)),
    ...(event === "failed" ? stackOf(err) : []),
  ]
    .filter((part) => part !== "")
    .join(" ");
}

/** The stack trace. Errors that servers throw on purpose need none. */
function stackOf(error: unknown): string[] {
  if (typeof error !== "object" || error === null || !("stack" in error)) return [];
  const isExpected = "code" in error && String(error.code).startsWith("VC_SERVER_");
  return isExpected ? [] : [`\n${indent(escapeControls(String(error.stack)), "  ")}`];
}

/** pino's levels: 40 warn, 50 error, 60 fatal. */
function colourOf(level: number, style: Style): (text: string) => string {
  if (level >= 50) return style.red;
  return level >= 40 ? style.yellow : (text) => text;
}

function clockTime(ms: number): string {
  if (!Number.isFinite(ms)) return "";
  const time = new Date(ms);
  return `${time.toTimeString().slice(0, 8)}.${String(time.getMilliseconds()).padStart(3, "0")}`;
}

function fields(entry: Readonly<Record<string, unknown>>, shown: string): string {
  return Object.entries(entry)
    .filter(([field]) => !LEFT_OUT.has(field))
    .flatMap(([field, value]) => {
      const text = typeof value === "string" ? value : JSON.stringify(value);
      if (shown.includes(text)) return [];
      return [escapeInLine(`${field}=${/^\S+$/.test(text) ? text : JSON.stringify(text)}`)];
    })
    .join(" ");
}
