/**
 * Reads a log from files or from standard input.
 */
import { createReadStream } from "node:fs";
import type { Readable } from "node:stream";

import { LogReader, TraceError, type FormatName, type ReadOptions } from "@vclock/trace";
import { escapeInLine } from "@vclock/toolkit/text";

import { UsageError } from "../cli/errors.js";
import { interruptible, isInterrupt } from "./interruptible.js";
import { LogFiles } from "./log-files.js";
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
      current = name === "-" ? "standard input" : escapeInLine(name);
      files.add(name, i === 0 ? 1 : interruptible(() => reader.nextFile()));
      const stream = name === "-" ? stdin : createReadStream(name, { highWaterMark: 1 << 20 });
      for await (const chunk of stream) {
        signal.throwIfAborted();
        interruptible(() => reader.push(chunk as Uint8Array));
      }
    }
    const log = interruptible(() => reader.end());
    const { executions } = log;
    return { name: files.name, executions, log, files, nowMs: undefined, remarks: [] };
  } catch (error) {
    if (signal.aborted) throw signal.reason;
    if (isInterrupt(error)) {
      throw new UsageError(
        `Interrupted while reading ${current}.`,
        "A regular expression that can match a text in many ways may never finish. To use another one, add --parser.",
        { cause: error },
      );
    }
    throw readable(error, current);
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

function readable(error: unknown, name: string): unknown {
  if (error instanceof TraceError) {
    return new UsageError(
      error.message,
      "The regular expression for an event needs the named groups host, clock and event, as in ShiViz.",
      { cause: error },
    );
  }
  const code = error instanceof Error && "code" in error ? String(error.code) : "";
  if (code === "ENOENT") {
    return new UsageError(
      `File not found: ${name}`,
      "Without FILE, vc trace shows the events of the running cluster. With -, it reads standard input.",
      { cause: error },
    );
  }
  if (code === "EISDIR") {
    return new UsageError(`${name} is a folder.`, "Give the log files in it.", { cause: error });
  }
  if (/^E[A-Z]+$/.test(code)) {
    return new UsageError(`${name} cannot be read: ${(error as Error).message}`, undefined, {
      cause: error,
    });
  }
  return error;
}
