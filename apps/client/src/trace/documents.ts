/**
 * The documents of `vc trace --json`.
 */
import type { Execution, TraceEvent, Violation } from "@vclock/trace";

import type { Between } from "./between.js";
import type { LogFiles } from "./log-files.js";
import type { Source } from "./source.js";

/** An event. It has a `line` if it is from a log, and a `file` if the log has several. */
function eventDocument(execution: Execution, event: TraceEvent, files: LogFiles): object {
  const { host, index, text, fields, line } = event;
  return {
    host,
    index,
    clock: Object.fromEntries(execution.clock(event)),
    event: text,
    fields: { ...fields },
    ...(line === undefined ? {} : files.place(line)),
  };
}

/** The text of one document, in pieces, because it may be too long for one string. */
export function* traceDocument(
  source: Source,
  executions: readonly Execution[],
): IterableIterator<string> {
  yield upToItems({ source: source.name, ...reading(source) }, "executions");
  for (const [i, execution] of executions.entries()) {
    const { label, hosts } = execution;
    yield `${i > 0 ? "," : ""}${upToItems({ label, hosts }, "events")}`;
    let separator = "";
    for (const event of execution.all()) {
      yield `${separator}${JSON.stringify(eventDocument(execution, event, source.files))}`;
      separator = ",";
    }
    yield "]}";
  }
  yield "]}\n";
}

/** `--between` */
export function betweenDocument(
  { execution, a, b, order, path }: Between,
  files: LogFiles,
): object {
  return {
    a: eventDocument(execution, a, files),
    b: eventDocument(execution, b, files),
    order,
    path: path.map((event) => eventDocument(execution, event, files)),
  };
}

/** `--check` */
export function checkDocument(
  source: Source,
  violations: readonly Violation[],
  ok: boolean,
): object {
  const { name, files } = source;
  return { ok, source: name, ...reading(source), violations: violations.map(placedIn(files)) };
}

/** How the log was read. */
function reading({ log, files, remarks }: Source): object {
  if (log === undefined) return { remarks };
  const { format, totals, skipped, problems } = log;
  const placed = placedIn(files);
  return { format, totals, skipped: skipped.map(placed), problems: problems.map(placed) };
}

/** Replaces line numbers of the whole log by those of its files. */
function placedIn(files: LogFiles): <T extends Placed>(item: T) => T {
  return (item) => {
    const { line, lastLine, message } = item;
    if (line === undefined) return item;
    return {
      ...item,
      ...files.place(line),
      ...(lastLine === undefined ? {} : { lastLine: files.place(lastLine).line }),
      ...(message === undefined ? {} : { message: files.inMessage(message) }),
    };
  };
}

interface Placed {
  readonly line?: number;
  readonly lastLine?: number;
  readonly message?: string;
}

/** The JSON text of an object, up to the first item of an array that is its last property. */
function upToItems(properties: object, name: string): string {
  return JSON.stringify({ ...properties, [name]: [] }).slice(0, -"]}".length);
}
