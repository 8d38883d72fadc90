/** Walks the index from dots to keys. */
import type { Dot, NodeId } from "@vclock/clock";
import { fromUtf8 } from "../../bytes/utf8.js";
import type { Core } from "../core.js";
import { counterOfDotKey, dotRange, Table } from "./keyspace.js";
import type { RecentDelete } from "../recent-deletes.js";

export interface IndexEntry {
  readonly dot: Dot;
  readonly key: string;
  readonly isDelete: boolean;
}

/**
 * The next index entries of a node, of live versions and remembered deletes, in order of their
 * counters.
 *
 * @param forgotten deletes of the same range that the index lacks
 * @param take how many to read of each kind. A shorter result has all entries of the range
 */
export function indexEntries(
  core: Core,
  node: NodeId,
  after: number,
  until: number,
  forgotten: readonly RecentDelete[] = [],
  take: number = core.tuning.pullEntriesMax,
  tables: readonly Parameters<typeof dotRange>[0][] = [Table.versions, Table.deletes],
): IndexEntry[] {
  const found: IndexEntry[] = [];
  let reach = forgotten[take]?.counter ?? until;
  for (const { counter, key } of forgotten.slice(0, take + 1))
    found.push({ dot: { node, counter }, key, isDelete: true });
  for (const table of tables) {
    let taken = 0;
    for (const [storeKey, key] of core.store.range(dotRange(table, node, after, until))) {
      const counter = counterOfDotKey(storeKey);
      found.push({ dot: { node, counter }, key: fromUtf8(key), isDelete: table === Table.deletes });
      taken++;
      if (taken < take) continue;
      reach = Math.min(reach, counter);
      break;
    }
  }
  // Beyond where one table was cut off, the other's entries would come out of order.
  return found
    .filter(({ dot }) => dot.counter <= reach)
    .sort((a, b) => a.dot.counter - b.dot.counter);
}

/**
 * A node's index entries in a range of counters: live versions, remembered deletes, and recently
 * forgotten deletes.
 */
export function changedBetween(
  core: Core,
  node: NodeId,
  after: number,
  until: number,
): IndexEntry[] {
  return indexEntries(core, node, after, until, core.state.forgotten.between(node, after, until));
}
