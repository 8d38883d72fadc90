/** Direct causes: the events of other hosts that an event was the first of its host to know. */
import type { EventIndex } from "../table/event-index.js";

/**
 * The ids of the direct causes of an event on other hosts, without those that happened before
 * another of them. O(entries), for each cause.
 *
 * @param among looks at these hosts only, as if there were no others.
 */
export function remoteParents(
  index: EventIndex,
  id: number,
  among?: ReadonlySet<number>,
): number[] {
  const previous = id > index.first(index.host(id)) ? id - 1 : -1;
  let causes = newlyKnown(index, id, previous, (host, count) =>
    among?.has(host) === false ? -1 : index.latest(host, count),
  );
  const parents: number[] = [];
  while (causes.length > 0) {
    const parent = greatestOf(index, causes);
    parents.push(parent);
    causes = causes.filter((cause) => !index.knows(parent, cause));
  }
  return parents.sort((a, b) => a - b);
}

/**
 * The last event of each other host that this event knows and the previous one of its own host does
 * not.
 *
 * @param previous -1 for none.
 * @param latest the id of a host's last event up to a counter, -1 for none.
 */
export function newlyKnown(
  index: EventIndex,
  id: number,
  previous: number,
  latest: (host: number, counter: number) => number,
): number[] {
  const own = index.host(id);
  const causes: number[] = [];
  index.table.someEntry(index.row(id), (host, count) => {
    const known = host === own ? count : previous < 0 ? 0 : index.count(previous, host);
    if (count <= known) return;
    const cause = latest(host, count);
    if (cause >= 0 && index.counter(cause) > known) causes.push(cause);
  });
  return causes;
}

/** The event that knows most: none of the others knows it. */
export function greatestOf(index: EventIndex, ids: readonly number[]): number {
  return ids.reduce((a, b) => (index.sum(b) > index.sum(a) ? b : a));
}
