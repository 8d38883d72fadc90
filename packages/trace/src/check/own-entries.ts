/** Checks that each clock has an entry for the host of its event. */
import { quote } from "../characters/escape.js";
import type { EventTable } from "../table/event-table.js";
import type { Findings } from "./findings.js";

/**
 * By host, ascending: the own counters that clocks lack, as far as the neighbours in the log tell
 * them.
 */
export type InferredCounters = ReadonlyMap<number, readonly number[]>;

/** Rows of a host without own entry that follow each other. */
interface Run {
  readonly rows: number[];
  /** The own counter of the host's event before them in the log, 0 when there is none. */
  readonly before: number;
}

/** Reports the events whose clocks lack the entry. They are in no index. O(entries). */
export function checkOwnEntries(table: EventTable, findings: Findings): InferredCounters {
  const counters = new Map<number, number[]>();
  const latest = new Map<number, number>();
  const open = new Map<number, Run>();
  const close = (host: number, after?: number): void => {
    const run = open.get(host);
    if (run === undefined) return;
    open.delete(host);
    const step = after !== undefined && after < run.before ? -1 : 1;
    let counter = run.before;
    const own = counters.get(host) ?? [];
    counters.set(host, own);
    for (const row of run.rows) {
      counter += step;
      const isKnown = counter > 0 && (after === undefined || (after - counter) * step > 0);
      if (isKnown) own.push(counter);
      report(table, findings, row, isKnown ? counter : undefined);
    }
  };
  for (let row = 0; row < table.size; row++) {
    const host = table.host(row);
    const counter = table.count(row, host);
    if (counter > 0) {
      if (open.size > 0) close(host, counter);
      latest.set(host, counter);
      continue;
    }
    const run = open.get(host);
    if (run === undefined) open.set(host, { rows: [row], before: latest.get(host) ?? 0 });
    else run.rows.push(row);
  }
  for (const host of open.keys()) close(host);
  for (const own of counters.values()) own.sort((a, b) => a - b);
  return counters;
}

function report(
  table: EventTable,
  findings: Findings,
  row: number,
  counter: number | undefined,
): void {
  const host = table.host(row);
  const named: string[] = [];
  table.someEntry(row, (other) => void named.push(table.hosts.name(other)));
  const similar = findings.similar(host, named);
  findings.add({
    rule: "own-entry",
    row,
    entry: host,
    expected: counter ?? 1,
    found: 0,
    what: `has no entry for its own host: expected ${counter ?? "1 or more"}`,
    hint:
      similar === undefined
        ? "A host increments its own entry before each event."
        : `Its clock names ${quote(similar)}. Did you mean that?`,
  });
}
