/**
 * What `vc trace` has read: from a log, or from the servers.
 */
import type { Execution, ReadResult } from "@vclock/trace";

import type { LogFiles } from "./log-files.js";

export interface Source {
  /** For people: names of files, `standard input` or `the cluster`. */
  readonly name: string;
  readonly executions: readonly Execution[];
  /** How the log was read; `undefined` for the cluster. */
  readonly log?: ReadResult;
  /** `undefined` for the cluster. */
  readonly files?: LogFiles;
  /** Where `--since` starts to count back; `undefined` for a log, whose newest event counts. */
  readonly nowMs?: number;
  /** Messages about servers that did not answer. */
  readonly remarks: readonly string[];
}

export function eventCount(executions: readonly Execution[]): number {
  return executions.reduce((sum, { size }) => sum + size, 0);
}
