/**
 * The server's log: numbered lines, as JSON or for a terminal.
 *
 * Lines are buffered and written off the event loop. A terminal or pipe that nobody reads loses
 * lines, but never delays requests.
 */
import { destination as openDestination, pino, type DestinationStream, type Logger } from "pino";

export type Log = Logger;

export const LOG_LEVELS = ["trace", "debug", "info", "warn", "error", "fatal", "silent"] as const;
export type LogLevel = (typeof LOG_LEVELS)[number];
export type LogFormat = "json" | "pretty";

export interface LogOptions {
  /** Appears in every line as `server`. */
  readonly name: string;
  readonly level: LogLevel;
  /** From `loadFormat`. By default, lines are JSON. */
  readonly format?: (line: string) => string;
  /** Takes whole lines; standard error by default. */
  readonly write?: (line: string) => void;
}

export interface OpenLog {
  readonly log: Log;
  /** Writes what is still in the buffer, at once: before the process ends. */
  flush(): void;
}

/** Bytes of lines waiting for a reader of the log; further lines are dropped. */
const LOG_BUFFER_BYTES_MAX = 4 << 20;

/**
 * Opens a log.
 *
 * Every line has `server`, a number `n` that counts this server's lines from 1, an `event` for
 * programs and a message for people. The pretty format is produced in this thread, because there
 * are few lines.
 */
export function openLog(options: LogOptions): OpenLog {
  const { name, level, format = escapeControls } = options;
  const { write, flush } =
    options.write === undefined ? standardError() : { write: options.write, flush: nothing };
  const stream: DestinationStream = { write: (line) => write(format(line)) };
  let lines = 0;
  const log = pino({ level, base: { server: name }, mixin: () => ({ n: (lines += 1) }) }, stream);
  return { log, flush };
}

/** Loading `pino-pretty` takes a tenth of a start, and a server that logs JSON never needs it. */
export async function loadFormat(name: LogFormat): Promise<(line: string) => string> {
  if (name === "json") return escapeControls;
  const { prettyFactory } = await import("pino-pretty");
  const pretty = prettyFactory({
    colorize: process.stderr.isTTY && process.env["NO_COLOR"] === undefined,
    singleLine: true,
    translateTime: "SYS:HH:MM:ss.l",
    ignore: "server,n,event",
    messageFormat: "{server} {n} {msg}",
  });
  return (line) => pretty(forTerminal(line));
}

/**
 * All control characters except line breaks. Messages and fields quote what clients send, and a
 * terminal may show the log.
 */
const CONTROL = /(?!\n)[\p{Cc}\p{Bidi_Control}\u2028\u2029]/gu;

/** Escapes as JSON does, so a JSON text keeps its value. */
function escapeControls(text: string): string {
  return text.replace(
    CONTROL,
    (found) => `\\u${found.charCodeAt(0).toString(16).padStart(4, "0")}`,
  );
}

/**
 * Only a stack trace keeps its line breaks. Its lines are indented, so none looks like a line of
 * the log.
 */
function forTerminal(line: string): unknown {
  return JSON.parse(line, (field, value: unknown) => {
    if (typeof value !== "string") return value;
    return escapeControls(field === "stack" ? value : value.replaceAll("\n", "\\n"));
  });
}

function nothing(): void {
  // Lines went straight to the caller's function.
}

function standardError(): { write: (line: string) => void; flush: () => void } {
  const target = openDestination({ dest: 2, sync: false, maxLength: LOG_BUFFER_BYTES_MAX });
  // A closed terminal must not end the server; there is nowhere left to say so.
  target.on("error", nothing);
  return {
    write: (line) => void target.write(line),
    flush: () => {
      try {
        target.flushSync();
      } catch {
        // The reader has gone.
      }
    },
  };
}

/** The most kinds that are limited separately. Further kinds share the limit of `OTHERS`. */
const KINDS_MAX = 100;
const OTHERS = "others";

/**
 * Lets through a few lines of each kind per window and counts the rest, so that a flood of bad
 * requests does not fill the disk.
 */
export class RateLimit {
  readonly #linesMax: number;
  readonly #windowMs: number;
  readonly #now: () => number;
  /** Ordered by the end of their window. */
  readonly #kinds = new Map<string, { until: number; lines: number; dropped: number }>();

  constructor(now: () => number, linesMax = 10, windowMs = 10_000) {
    this.#now = now;
    this.#linesMax = linesMax;
    this.#windowMs = windowMs;
  }

  /**
   * Asks whether to write a line of this kind.
   *
   * @returns `undefined` for no; else how many lines of the kind were left out since the last one
   */
  admit(kind: string): number | undefined {
    const now = this.#now();
    let entry = this.#kinds.get(kind);
    if (entry === undefined || now >= entry.until) {
      this.#kinds.delete(kind);
      if (kind !== OTHERS && !this.#hasRoom(now)) return this.admit(OTHERS);
      entry = { until: now + this.#windowMs, lines: 0, dropped: entry?.dropped ?? 0 };
      this.#kinds.set(kind, entry);
    }
    if (entry.lines >= this.#linesMax) {
      entry.dropped += 1;
      return undefined;
    }
    entry.lines += 1;
    const { dropped } = entry;
    entry.dropped = 0;
    return dropped;
  }

  #hasRoom(now: number): boolean {
    for (const [kind, { until }] of this.#kinds) {
      if (this.#kinds.size < KINDS_MAX || until > now) break;
      this.#kinds.delete(kind);
    }
    return this.#kinds.size < KINDS_MAX;
  }
}
