/**
 * Reads the latest events of the running servers.
 */
import type { Client, ServerEvent, VclockError } from "@vclock/sdk";
import { isWorker } from "@vclock/toolkit/workers";
import { runNames } from "@vclock/trace";

import { LogFiles } from "./log-files.js";
import { executionOf, type Source } from "./source.js";

/** An event with host names for people. */
export interface LiveEvent {
  readonly host: string;
  readonly clock: readonly (readonly [host: string, count: number])[];
  readonly text: string;
  readonly fields: Readonly<Record<string, string>>;
}

/** Names the processes of a server: `s1`, and `s1 (2)` after a restart. */
export class LineNames {
  readonly #lines: string[] = [];
  #names: ReadonlyMap<string, string> = new Map();

  /** Numbers processes in the order of their first events here. */
  show({ host, clock, kind, text, fields, atMs }: ServerEvent): LiveEvent {
    const at = new Date(atMs).toISOString();
    return {
      host: this.#name(host),
      clock: [...clock].map(([line, count]) => [this.#name(line), count] as const),
      text,
      fields: Object.assign(Object.create(null), fields, { kind, at }),
    };
  }

  #name(line: string): string {
    const name = this.#names.get(line);
    if (name !== undefined) return name;
    this.#lines.push(line);
    this.#names = runNames(this.#lines);
    return this.#names.get(line) ?? line;
  }
}

/** For events of several workers. */
export const NO_ORDER =
  "Workers trace no messages between them, so the order of events of different workers is not known.";

/** Whether the servers are workers of a site. */
export async function areWorkers(
  client: Pick<Client, "statusAll">,
  signal: AbortSignal,
): Promise<boolean> {
  const reports = await client.statusAll({ signal });
  return reports.some((report) => report.type === "up" && isWorker(report.status));
}

/**
 * Reads the events of all servers; those of each worker of a site are an execution. Servers that do
 * not answer are in the remarks.
 *
 * @throws NotAllowedError when no server shows its events to this user
 */
export async function readServers(
  client: Pick<Client, "traceAll" | "statusAll">,
  options: { readonly signal: AbortSignal; readonly nowMs: number },
): Promise<Source> {
  const events: ServerEvent[] = [];
  const remarks: string[] = [];
  let denied: VclockError | undefined;
  for await (const item of client.traceAll({ once: true, signal: options.signal })) {
    if (item.type === "event") events.push(item.event);
    else {
      remarks.push(`No events from ${item.server.name}: ${item.error.message}`);
      if (item.error.code === "VC_NOT_ALLOWED") denied = item.error;
    }
  }
  options.signal.throwIfAborted();
  if (events.length === 0 && denied !== undefined) throw denied;
  // By name of the server, then by start of the process.
  const begun = new Map<string, number>();
  for (const { host, atMs } of events) begun.set(host, Math.min(begun.get(host) ?? atMs, atMs));
  events.sort(
    (a, b) =>
      a.server.localeCompare(b.server, "en", { numeric: true }) ||
      (begun.get(a.host) ?? 0) - (begun.get(b.host) ?? 0) ||
      a.n - b.n,
  );
  const isSite = await areWorkers(client, options.signal);
  const names = new LineNames();
  const shown = events.map((event) => names.show(event));
  const partOf = ({ host }: LiveEvent): string => (isSite ? host : "");
  const executions = [...new Set(shown.map(partOf))].map((part) =>
    executionOf(shown.filter((event) => partOf(event) === part)),
  );
  if (executions.length > 1) remarks.push(NO_ORDER);
  return { name: "the cluster", executions, files: new LogFiles(), nowMs: options.nowMs, remarks };
}
