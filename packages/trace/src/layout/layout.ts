import { UnknownHostError } from "../errors.js";
import type { TraceEvent } from "../event.js";
import type { Execution } from "../execution.js";
import { type Cause, causeFinder } from "./causes.js";
import { foldedRuns } from "./fold.js";

export interface LayoutOptions {
  /**
   * The hosts to draw, from left to right. Default: all. Messages through other hosts are drawn as
   * dashed arrows.
   */
  readonly hosts?: readonly string[];
  /** The first row to draw. Default: 1. Rows keep their numbers. */
  readonly from?: number;
  /** The last row to draw. Default: all. */
  readonly to?: number;
  /**
   * The length from which consecutive events of a host that neither send nor receive are drawn as
   * one item. `true` means 4. Default: `false`, none are folded.
   */
  readonly fold?: number | boolean;
  /** Events that are not folded. */
  readonly keep?: Iterable<TraceEvent>;
}

/** An event, or several consecutive ones that are folded. */
export interface LayoutItem {
  /** From 0, left to right. */
  readonly column: number;
  /** From 1, downwards. */
  readonly row: number;
  /** The event, or the first of the folded ones. */
  readonly event: TraceEvent;
  /** The event, or the last of the folded ones. */
  readonly last: TraceEvent;
  /** The number of events. */
  readonly count: number;
}

/** A message, or a causal path through hosts that are not drawn. */
export interface LayoutEdge {
  readonly from: LayoutItem;
  readonly to: LayoutItem;
  /** False when the path leads through hosts that are not drawn. */
  readonly isDirect: boolean;
}

export interface Layout {
  /** The drawn hosts, from left to right. */
  readonly hosts: readonly string[];
  /** The first and the last drawn row. Without rows, `from` is greater than `to`. */
  readonly from: number;
  readonly to: number;
  /** The items in these rows, by row and column. */
  readonly items: readonly LayoutItem[];
  /**
   * The messages that cross these rows, in the order of the items that receive them. One end may be
   * in another row.
   */
  readonly edges: readonly LayoutEdge[];
  /** The number of drawn events, also of folded ones. */
  readonly eventCount: number;
  /** The item of an event, in any row; `undefined` when its host is not drawn. O(1). */
  itemOf(event: { readonly host: string; readonly index: number }): LayoutItem | undefined;
}

/**
 * Lays out an execution as a space–time diagram: a column for each host, and a row for each step of
 * logical time. All drawings use it.
 *
 * The row of an event is the length of the longest causal path to it. So causality leads only
 * downwards, and events in one row are concurrent. O(events × (hosts + log events)).
 *
 * @throws {UnknownHostError} when `hosts` names a host without events.
 * @see Lamport 1978, Time, Clocks, and the Ordering of Events in a Distributed System
 * @example
 * const { executions } = readLog('asks\na {"a":1}\nhears\nb {"a":1,"b":1}');
 * layOut(executions[0]).items.map(({ row, column }) => [row, column]) //=> [[1, 0], [2, 1]]
 */
export function layOut(execution: Execution, options: LayoutOptions = {}): Layout {
  const hosts = [...new Set(options.hosts ?? execution.hosts)];
  const unknown = hosts.find((host) => execution.eventsOf(host).length === 0);
  if (unknown !== undefined) throw new UnknownHostError(unknown);
  const columns = new Map(hosts.map((host, column) => [host, column]));
  const causesOf = causeFinder(execution, hosts);
  const incoming = new Map<TraceEvent, readonly Cause[]>();
  const order = [...execution.all()].filter(({ host }) => columns.has(host));
  for (const event of order) {
    const causes = causesOf(event);
    if (causes.length > 0) incoming.set(event, causes);
  }
  const byHost = hosts.map((host) => execution.eventsOf(host));
  const runs = foldedRuns(byHost, incoming, options.fold, options.keep);
  const placed = place(order, incoming, columns, runs);
  const last = placed.items.reduce((row, item) => Math.max(row, item.row), 0);
  const from = Math.max(1, Math.floor(options.from ?? 1));
  const to = Math.min(last, Math.floor(options.to ?? last));
  const items = placed.items.filter(({ row }) => row >= from && row <= to).sort(byPlace);
  const edges = placed.edges.filter((edge) => edge.to.row >= from && edge.from.row <= to);
  edges.sort((a, b) => byPlace(a.to, b.to) || a.from.column - b.from.column);
  return {
    hosts,
    from,
    to,
    items,
    edges,
    eventCount: items.reduce((count, item) => count + item.count, 0),
    itemOf: ({ host, index }) => {
      const event = execution.event(host, index);
      return event === undefined ? undefined : placed.at.get(event);
    },
  };
}

function byPlace(a: LayoutItem, b: LayoutItem): number {
  return a.row - b.row || a.column - b.column;
}

function place(
  order: readonly TraceEvent[],
  incoming: ReadonlyMap<TraceEvent, readonly Cause[]>,
  columns: ReadonlyMap<string, number>,
  runs: ReadonlyMap<TraceEvent, readonly TraceEvent[]>,
): { items: LayoutItem[]; edges: LayoutEdge[]; at: ReadonlyMap<TraceEvent, LayoutItem> } {
  const at = new Map<TraceEvent, LayoutItem>();
  const items: LayoutItem[] = [];
  const lastRows: number[] = [];
  const edges: LayoutEdge[] = [];
  for (const event of order) {
    // The other events of a folded run have the item of the first one.
    if (at.has(event)) continue;
    const column = columns.get(event.host) ?? 0;
    const arriving = (incoming.get(event) ?? []).flatMap(({ event: cause, isDirect }) => {
      const from = at.get(cause);
      return from === undefined ? [] : [{ from, isDirect }];
    });
    const above = lastRows[column] ?? 0;
    const row = 1 + arriving.reduce((last, { from }) => Math.max(last, from.row), above);
    const run = runs.get(event) ?? [event];
    const item = { column, row, event, last: run.at(-1) ?? event, count: run.length };
    items.push(item);
    lastRows[column] = row;
    for (const folded of run) at.set(folded, item);
    for (const { from, isDirect } of arriving) edges.push({ from, to: item, isDirect });
  }
  return { items, edges, at };
}
