import { jsonOf } from "../characters/escape.js";
import type { TraceEvent } from "../event.js";
import type { Execution } from "../execution.js";
import type { Layout } from "../layout/layout.js";
import type { Geometry } from "../svg/geometry.js";

/** The data of the page's script. */
interface PageData {
  /** The names of all hosts in clocks. The drawn hosts are first, from left to right. */
  readonly hosts: readonly string[];
  /** The x of each lifeline, in pixels. */
  readonly xs: readonly number[];
  /** The height of a row, in pixels. */
  readonly row: number;
  readonly events: readonly PageEvent[];
}

/** An item of the layout. A tuple, since a page may have many. */
type PageEvent = readonly [
  column: number,
  /** From the first drawn row, which is 0. */
  row: number,
  index: number,
  count: number,
  text: string,
  /**
   * The clock's entries that differ from those of the item before on its lifeline: hosts and counts
   * in turn.
   */
  clock: readonly number[],
  /** Direct causes on other lifelines. */
  parents: readonly number[],
  fields: TraceEvent["fields"] | 0,
  line: number,
  /** The index of the last event of the item. */
  last: number,
];

/** The data of a page as JSON. */
export function dataOf(execution: Execution, layout: Layout, geometry: Geometry): string {
  const numbers = new Map(layout.hosts.map((host, column) => [host, column]));
  const numberOf = (host: string): number => {
    const number = numbers.get(host) ?? numbers.size;
    numbers.set(host, number);
    return number;
  };
  const at = new Map(layout.items.map((item, i) => [item, i]));
  const parents = layout.items.map((): number[] => []);
  for (const { from, to } of layout.edges) {
    const parent = at.get(from);
    const child = at.get(to);
    if (parent !== undefined && child !== undefined) parents[child]?.push(parent);
  }
  const before = layout.hosts.map(() => new Map<string, number>());
  const events = layout.items.map((item, i): PageEvent => {
    const { event, last, count, column, row } = item;
    const known = before[column] ?? new Map<string, number>();
    const changed = [...execution.clock(last)].filter(([host, n]) => known.get(host) !== n);
    for (const [host, n] of changed) known.set(host, n);
    const clock = changed.flatMap(([host, n]) => [numberOf(host), n]);
    const fields = Object.keys(event.fields).length === 0 ? 0 : event.fields;
    const { index, text, line = 0 } = event;
    const place = row - layout.from;
    return [column, place, index, count, text, clock, parents[i] ?? [], fields, line, last.index];
  });
  const data: PageData = {
    xs: layout.hosts.map((_, column) => geometry.x(column)),
    row: geometry.y(layout.from + 1) - geometry.y(layout.from),
    events,
    hosts: [...numbers.keys()],
  };
  return jsonOf(data);
}
