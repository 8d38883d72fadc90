import { openLog, type Log } from "../../src/log/log.js";

export interface LogLine {
  readonly event: string;
  readonly [field: string]: unknown;
}

/** A log for the option `log` of a server, and all that is written to it. */
export function collectLog(name: string): { readonly log: Log; readonly lines: LogLine[] } {
  const lines: LogLine[] = [];
  const write = (line: string) => void lines.push(JSON.parse(line) as LogLine);
  return { log: openLog({ name, level: "debug", write }).log, lines };
}
