/**
 * Selects events of an execution. The selected events keep their clocks and their order.
 */
import { type Execution, type TraceEvent, windowOf } from "@vclock/trace";
import { closest } from "@vclock/toolkit/similar";
import { escapeInLine, list } from "@vclock/toolkit/text";

import { UsageError } from "../cli/errors.js";
import { executionOf, type Source } from "./source.js";
import { parseDuration, TIME_FIELDS, timeOf } from "./times.js";

/** The flags that select events. An event must match all of them. */
export interface FilterFlags {
  readonly key?: string | undefined;
  readonly host?: readonly string[] | undefined;
  readonly since?: string | undefined;
  readonly search?: string | undefined;
}

export function filterSource(source: Source, flags: FilterFlags): readonly Execution[] {
  if (flags.host !== undefined) checkHosts(source.executions, flags.host);
  const sinceMs = flags.since === undefined ? undefined : startOf(source, flags.since);
  const fits = filterOf(flags, sinceMs);
  if (fits === undefined) return source.executions;
  return source.executions.map((execution) => {
    const hosts = flags.host ?? execution.hosts;
    const events = hosts.flatMap((host) => execution.eventsOf(host).filter(fits));
    return executionOf(withClocks(execution, events), execution.label);
  });
}

/** @returns `undefined` when all events match */
export function filterOf(
  { key, host, search }: FilterFlags,
  sinceMs: number | undefined,
): ((event: Pick<TraceEvent, "host" | "text" | "fields">) => boolean) | undefined {
  if (key === undefined && host === undefined && search === undefined && sinceMs === undefined) {
    return undefined;
  }
  const wanted = search?.toLowerCase();
  return (event) =>
    (key === undefined || event.fields["key"] === key) &&
    (host === undefined || host.includes(event.host)) &&
    (sinceMs === undefined || (timeOf(event) ?? Number.NEGATIVE_INFINITY) >= sinceMs) &&
    (wanted === undefined || mentions(event, wanted));
}

/** Only these events. The hosts keep their order. */
export function onlyEvents(execution: Execution, events: readonly TraceEvent[]): Execution {
  const { hosts } = execution;
  const byHost = events.toSorted((a, b) => hosts.indexOf(a.host) - hosts.indexOf(b.host));
  return executionOf(withClocks(execution, byHost), execution.label);
}

/**
 * Renumbers the events of each host from 1 without gaps, and removes all other events from the
 * clocks. Strict readers of logs expect this.
 */
export function renumber(execution: Execution): Execution {
  if (isWhole(execution)) return execution;
  return executionOf(windowOf([...withClocks(execution, execution.all())]), execution.label);
}

/** Whether the execution has every event that its clocks count. */
function isWhole(execution: Execution): boolean {
  const lengths = new Map<string, number>();
  for (const host of execution.hosts) {
    const events = execution.eventsOf(host);
    if (events.at(-1)?.index !== events.length) return false;
    lengths.set(host, events.length);
  }
  for (const event of execution.all()) {
    for (const [host, count] of execution.clock(event)) {
      if (count > (lengths.get(host) ?? 0)) return false;
    }
  }
  return true;
}

/** One at a time: the clocks of all events may not fit into memory. */
function* withClocks(execution: Execution, events: Iterable<TraceEvent>) {
  for (const event of events) yield { ...event, clock: execution.clock(event) };
}

function mentions({ text, fields }: Pick<TraceEvent, "text" | "fields">, wanted: string): boolean {
  if (text.toLowerCase().includes(wanted)) return true;
  return Object.values(fields).some((value) => value.toLowerCase().includes(wanted));
}

function startOf({ executions, nowMs }: Source, since: string): number {
  const durationMs = parseDuration(since, "--since");
  let newestMs = nowMs ?? Number.NEGATIVE_INFINITY;
  if (nowMs === undefined) {
    for (const execution of executions) {
      for (const event of execution.all()) newestMs = Math.max(newestMs, timeOf(event) ?? newestMs);
    }
  }
  if (newestMs === Number.NEGATIVE_INFINITY) {
    throw new UsageError(
      "--since: the events of this log have no times",
      `A time is in one of the fields ${list(TIME_FIELDS, "none", "or")}.`,
    );
  }
  return newestMs - durationMs;
}

/** @throws UsageError for a host without events */
function checkHosts(executions: readonly Execution[], hosts: readonly string[]): void {
  const known = [...new Set(executions.flatMap((execution) => execution.hosts))];
  for (const host of hosts) {
    if (known.includes(host)) continue;
    throw new UsageError(`--host: unknown host ${JSON.stringify(host)}`, hostHint(host, known));
  }
}

export function hostHint(host: string, known: readonly string[]): string {
  const like = closest(host, known);
  if (like !== undefined) return `Did you mean ${escapeInLine(like)}?`;
  const shown = known.slice(0, 20).map(escapeInLine);
  return `The log has ${list(known.length > shown.length ? [...shown, "others"] : shown)}.`;
}
