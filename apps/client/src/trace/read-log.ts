/**
 * Reads a log from files or from standard input.
 */
import { createReadStream } from "node:fs";
import type { Readable } from "node:stream";

import { LogReader, TraceError, type FormatName, type ReadOptions } from "@vclock/trace";

import { UsageError } from "../cli/errors.js";
import { interruptible, isInterrupt } from "./interruptible.js";
import { LogFiles, nameOf } from "./log-files.js";
import type { Source } from "./source.js";

/** The names that `--parser` accepts. Any other value is a regular expression. */
export const LOG_FORMATS: readonly FormatName[] = [
  "shiviz",
  "govector",
  "govector-timestamps",
  "tsviz",
  "tla",
  "jsonl",
];

export interface LogFlags {
  readonly parser?: string | undefined;
  readonly delimiter?: string | undefined;
  readonly partial: boolean;
}

/**
 * Reads files as one log. GoVector, for example, writes a file for each process.
 *
 * @param names `-` for standard input
 * @throws UsageError when a file cannot be read or a regular expression is invalid
 */
export async function readLogFiles(
  names: readonly string[],
  flags: LogFlags,
  { stdin, signal }: { readonly stdin: Readable; readonly signal: AbortSignal },
): Promise<Source> {
  const files = new LogFiles();
  let current = "";
  try {
    const reader = new LogReader(readOptions(flags));
    for (const [i, name] of names.entries()) {
      current = nameOf(name);
      files.add(name, i === 0 ? 1 : interruptible(() => reader.nextFile()));
      const stream = name === "-" ? stdin : createReadStream(name, { highWaterMark: 1 << 20 });
      for await (const chunk of stream) {
        signal.throwIfAborted();
        interruptible(() => reader.push(chunk as Uint8Array));
      }
    }
    const log = interruptible(() => reader.end());
    const { executions } = log;
    return { name: files.name, executions, log, files, remarks: [] };
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    const problem = problemOf(error, current);
    throw problem === undefined ? error : new UsageError(problem[0], problem[1], { cause: error });
  }
}

function readOptions({ parser, delimiter, partial }: LogFlags): ReadOptions {
  const known = LOG_FORMATS.find((format) => format === parser);
  return {
    partial,
    ...(parser === undefined ? {} : { format: known ?? { pattern: parser } }),
    ...(delimiter === undefined ? {} : { delimiter }),
  };
}

/** @returns `undefined` if the error is a bug */
function problemOf(error: unknown, name: string): [message: string, hint?: string] | undefined {
  if (isInterrupt(error)) {
    return [
      `Interrupted while reading ${name}.`,
      "A regular expression that can match a text in many ways may never finish. To use another one, add --parser.",
    ];
  }
  if (error instanceof TraceError) {
    return [
      error.message,
      "The regular expression for an event needs the named groups host, clock and event, as in ShiViz.",
    ];
  }
  const { code = "", message } = error as NodeJS.ErrnoException;
  if (code === "ENOENT") {
    return [
      `File not found: ${name}`,
      "Without FILE, vc trace shows the events of the running cluster. With -, it reads standard input.",
    ];
  }
  if (code === "EISDIR") return [`${name} is a folder.`, "Give the log files in it."];
  return /^E[A-Z]+$/.test(code) ? [`${name} cannot be read: ${message}`] : undefined;
}
