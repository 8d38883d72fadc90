/**
 * The live versions of one node in a prefix index: a sorted list of counters, cut into rows.
 *
 * A row's key is the greatest counter that it may hold, so a counter belongs in the first row from
 * there on. New versions go into the _tail_, which has no such bound. Rows split and merge by their
 * number of versions, so a list is as compact among 10,000 other users as alone.
 *
 * Called while no batch is in flight. All methods throw the store's errors.
 */
import type { NodeId } from "@vclock/clock";
import { firstWhere } from "../../first-where.js";
import type { Store } from "../../store.js";
import { counterOfDotKey, rowKey, Table } from "../layout/keyspace.js";
import type { Write } from "../raw-writes.js";
import { decodeRow, encodeRow, IndexedVersion, RowReader } from "./version-row.js";

const TAIL = Number.MAX_SAFE_INTEGER - 1;
/** A reader takes this many rows from the store at a time. */
const ROWS = { first: 8, later: 16 };

/** By counter: the hash of a version, or `undefined` to remove it. */
export type ListChanges = Map<number, number | undefined>;

interface Row {
  readonly bound: number;
  readonly bytes: Uint8Array;
}

const EMPTY_TAIL: Row = { bound: TAIL, bytes: new Uint8Array(0) };

export class VersionList {
  constructor(
    private readonly store: Store,
    private readonly id: number,
    private readonly node: NodeId,
  ) {}

  /** The versions beyond a counter, row by row. The first row may also have earlier ones. */
  *after(counter: number): Generator<RowReader, void> {
    for (let from = counter + 1, take = ROWS.first; from <= TAIL; take = ROWS.later) {
      const rows = this.#rowsFrom(from, take);
      for (const { bytes } of rows) yield new RowReader(bytes);
      from = (rows[take - 1]?.bound ?? TAIL) + 1;
    }
  }

  /**
   * Writes the rows that change. Adding a version twice, or removing one that is absent, does no
   * harm.
   *
   * @returns by how many versions the list grows
   */
  change(changes: ListChanges, rowSize: number, write: Write): number {
    const counters = [...changes.keys()].sort((a, b) => a - b);
    const tail = decodeRow(this.store.get(this.#key(TAIL)) ?? EMPTY_TAIL.bytes);
    let growth = 0;
    let done = 0;
    /** The rest of a row that has become too short. It moves into the next one. */
    let carried: IndexedVersion[] = [];
    for (let from = counters[0]; from !== undefined;) {
      const isInTail: boolean = from >= (tail[0]?.counter ?? TAIL);
      const [row = EMPTY_TAIL]: Row[] = isInTail ? [] : this.#rowsFrom(from, 1);
      const before = row.bound === TAIL ? tail : decodeRow(row.bytes);
      const end = firstWhere(counters, (counter) => counter > row.bound);
      const after = changed(before, counters.slice(done, end), changes);
      growth += after.length - before.length;
      done = end;
      const versions = [...carried, ...after];
      const isShort = row.bound !== TAIL && versions.length <= Math.ceil(rowSize / 4);
      carried = isShort ? versions : [];
      this.#write(row.bound, isShort ? [] : versions, rowSize, write);
      from = carried.length > 0 ? row.bound + 1 : counters[done];
    }
    return growth;
  }

  /** Splits a row that is too long. The tail leaves full rows behind, because they cannot grow. */
  #write(bound: number, versions: IndexedVersion[], rowSize: number, write: Write): void {
    const even = Math.ceil(versions.length / Math.ceil(versions.length / rowSize));
    while (versions.length > rowSize) {
      const part = versions.splice(0, bound === TAIL ? rowSize : even);
      write(this.#key((part.at(-1) as IndexedVersion).counter), encodeRow(part));
    }
    write(this.#key(bound), versions.length === 0 ? undefined : encodeRow(versions));
  }

  #rowsFrom(counter: number, count: number): Row[] {
    const rows: Row[] = [];
    const range = { from: this.#key(counter), to: this.#key(TAIL + 1) };
    for (const [storeKey, bytes] of this.store.range(range))
      if (rows.push({ bound: counterOfDotKey(storeKey), bytes }) === count) break;
    return rows;
  }

  #key(counter: number): Uint8Array {
    return rowKey(Table.prefixVersions, this.id, { node: this.node, counter });
  }
}

/** @param counters those of the changes that belong in this row, ascending */
function changed(
  versions: readonly IndexedVersion[],
  counters: readonly number[],
  changes: ListChanges,
): IndexedVersion[] {
  const result = versions.filter(({ counter }) => !changes.has(counter));
  for (const counter of counters) {
    const hash = changes.get(counter);
    if (hash !== undefined) result.push(new IndexedVersion(counter, hash));
  }
  return result.sort((a, b) => a.counter - b.counter);
}
