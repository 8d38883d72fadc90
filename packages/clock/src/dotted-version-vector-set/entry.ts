/**
 * What a dotted version vector set has of one node: how many events there were, and the values that
 * stand.
 *
 * Usually these are the values of the latest events, since a writer who has seen an event has seen
 * those before it. A writer whose context has gaps, such as a client that continues from its own
 * last write, supersedes a value and not the one before it.
 */
import type { Dot } from "../core/dot.js";
import { lowerBound } from "../core/lower-bound.js";
import { combineMaps, valueOf, type NodeMap } from "../core/node-map.js";
import type { VersionVector } from "../version-vector/version-vector.js";
import { entriesOf } from "../version-vector/version-vector.js";

export interface Entry<V> {
  /** The number of events. */
  readonly counter: number;
  /** The events whose values stand, descending. */
  readonly events: readonly number[];
  /** The value of each. */
  readonly values: readonly V[];
}

export type Entries<V> = NodeMap<Entry<V>>;

/** A node without events. */
export const NO_EVENTS: Entry<never> = { counter: 0, events: [], values: [] };

/** An entry whose values belong to the latest events. */
export function latestEntry<V>(counter: number, values: readonly V[]): Entry<V> {
  return { counter, events: values.map((_, i) => counter - i), values };
}

/** Whether the values do not belong to the latest events. */
export function hasGaps({ counter, events }: Entry<unknown>): boolean {
  return events.some((event, i) => event !== counter - i);
}

/** Keeps the values of the events for which `stands` returns true. */
export function keepEvents<V>(entry: Entry<V>, stands: (event: number) => boolean): Entry<V> {
  const events = entry.events.filter(stands);
  if (events.length === entry.events.length) return entry;
  const values = entry.values.filter((_, i) => stands(entry.events[i] as number));
  return { counter: entry.counter, events, values };
}

/** Whether the event is known and its value stands. O(log values). */
function standsIn({ events }: Entry<unknown>, event: number): boolean {
  return events[lowerBound(events.length, (i) => (events[i] as number) > event)] === event;
}

/** Whether `a` knows an event that `b` does not, or has superseded a value that stands in `b`. */
export function hasMoreThan(a: Entry<unknown>, b: Entry<unknown>): boolean {
  return (
    a.counter > b.counter || b.events.some((event) => event <= a.counter && !standsIn(a, event))
  );
}

/** The values of either that the other has not superseded. */
export function syncEntry<V>(a: Entry<V>, b: Entry<V>): Entry<V> {
  const [newer, older] = a.counter >= b.counter ? [a, b] : [b, a];
  return keepEvents(newer, (event) => event > older.counter || standsIn(older, event));
}

/** All events of the context, superseded. O(n). */
export function supersededEntries(context: VersionVector): Entries<never> {
  const { ids, values } = entriesOf(context);
  return { ids, values: values.map((counter) => latestEntry(counter, [])) };
}

/**
 * Supersedes single events, as a context with gaps does. O(|entries| + |dots|).
 *
 * @param dots sorted.
 * @returns also the dots beyond the next event of their node: their values are dropped when they
 *   arrive.
 */
export function supersede<V>(
  entries: Entries<V>,
  dots: readonly Dot[],
): { readonly entries: Entries<V>; readonly ahead: readonly Dot[] } {
  const first = dots.flatMap(({ node }, i) => (node === dots[i - 1]?.node ? [] : [i]));
  const dotsByNode: NodeMap<readonly Dot[]> = {
    ids: first.map((i) => (dots[i] as Dot).node),
    values: first.map((from, i) => dots.slice(from, first[i + 1])),
  };
  const ahead: Dot[] = [];
  const changed = combineMaps(entries, dotsByNode, (entry: Entry<V> = NO_EVENTS, seen = []) => {
    if (seen.length === 0) return entry;
    const gone = new Set(seen.map((dot) => dot.counter));
    let { counter } = entry;
    while (gone.has(counter + 1)) counter++;
    ahead.push(...seen.filter((dot) => dot.counter > counter));
    if (counter === 0) return undefined;
    const left = keepEvents(entry, (event) => !gone.has(event));
    return counter === entry.counter ? left : { ...left, counter };
  });
  return { entries: changed, ahead };
}

/** Whether the event is known and its value does not stand. */
export function isSuperseded(entries: Entries<unknown>, { node, counter }: Dot): boolean {
  const entry = valueOf(entries, node) ?? NO_EVENTS;
  return counter <= entry.counter && !standsIn(entry, counter);
}
