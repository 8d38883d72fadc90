/**
 * The latest index entries, in memory. Most followers are nearly current, and each of them would
 * otherwise read the same entries from the store.
 *
 * An entry stays here when it leaves the index. That does no harm: a reply shows its key as it is
 * now.
 *
 * @see SPEC.md R-10
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import { firstWhere } from "../../first-where.js";
import type { IndexEntry } from "../../state/layout/index-entries.js";

/** Beyond this many entries of one node, the older half is dropped. */
const ENTRIES_MAX = 2_048;

/** All entries of a node with `after < counter <= until`, in order. */
interface Run {
  after: number;
  until: number;
  entries: IndexEntry[];
}

export class RecentChanges {
  readonly #runs = new Map<NodeId, Run>();

  /** Takes all entries of a node with `after < counter <= until`. */
  add(node: NodeId, after: number, until: number, entries: readonly IndexEntry[]): void {
    let run = this.#runs.get(node);
    if (run?.until !== after) this.#runs.set(node, (run = { after, until, entries: [] }));
    run.until = until;
    for (const entry of entries) run.entries.push(entry);
    if (run.entries.length <= ENTRIES_MAX) return;
    const dropped = run.entries.splice(0, run.entries.length - ENTRIES_MAX / 2);
    run.after = dropped.at(-1)?.dot.counter ?? run.after;
  }

  /** The entries that it has of a node beyond a counter. */
  after(node: NodeId, counter: number): readonly IndexEntry[] {
    const run = this.#runs.get(node);
    return run?.entries.slice(firstAfter(run, counter)) ?? [];
  }

  /** Whether it has all entries between two clocks. */
  hasAll(since: VersionVector, clock: VersionVector): boolean {
    return [...clock].every(
      ([node, until]) => this.count(node, since.get(node), until).others === 0,
    );
  }

  /** How many entries of a range it has, and how many others there can be. */
  count(node: NodeId, after: number, until: number): { kept: number; others: number } {
    const run = this.#runs.get(node);
    if (run === undefined || after < run.after || after > run.until)
      return { kept: 0, others: Math.max(0, until - after) };
    return { kept: run.entries.length - firstAfter(run, after), others: until - run.until };
  }
}

function firstAfter({ entries }: Run, counter: number): number {
  return firstWhere(entries, ({ dot }) => dot.counter > counter);
}
