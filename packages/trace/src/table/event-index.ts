import { firstWhere } from "../lower-bound.js";
import type { EventTable } from "./event-table.js";

/**
 * Events of a table by host and own counter. Each has a number, its id: the events of a host have
 * consecutive ids, in the order in which they happened.
 */
export class EventIndex {
  readonly table: EventTable;
  /** The row of each event. */
  readonly rows: Uint32Array;
  /** How many hosts the table had when the index was made. */
  readonly hostCount: number;
  /** Where the events of each host begin; one more than there are hosts. */
  readonly #starts: Uint32Array;
  readonly #counters: Float64Array;
  readonly #sums: Float64Array;

  /** @param rows each with an entry for its own host */
  constructor(table: EventTable, rows: Uint32Array) {
    this.table = table;
    this.hostCount = table.hosts.size;
    const byHost = groupBy(rows.length, this.hostCount, (i) => table.host(rows[i] as number));
    this.rows = byHost.order.map((i) => rows[i] as number);
    this.#starts = byHost.starts;
    this.#counters = new Float64Array(this.size);
    for (let id = 0; id < this.size; id++) this.#counters[id] = this.count(id, this.host(id));
    for (let host = 0; host < this.hostCount; host++) {
      const counters = this.#counters.subarray(this.first(host), this.end(host));
      if (counters.every((counter, i) => i === 0 || (counters[i - 1] as number) <= counter))
        continue;
      counters.sort();
      const own = this.rows.subarray(this.first(host), this.end(host));
      own.sort((a, b) => table.count(a, host) - table.count(b, host) || a - b);
    }
    this.#sums = new Float64Array(this.size);
    const last = new Float64Array(this.hostCount).map((_, host) => this.last(host));
    for (let id = 0; id < this.size; id++) {
      let sum = 0;
      table.someEntry(this.row(id), (host, count) => {
        sum += Math.min(count, last[host] as number);
      });
      this.#sums[id] = sum;
    }
  }

  get size(): number {
    return this.rows.length;
  }

  row(id: number): number {
    return this.rows[id] as number;
  }

  host(id: number): number {
    return this.table.host(this.row(id));
  }

  /** The event's own counter: which event of its host it is. */
  counter(id: number): number {
    return this.#counters[id] as number;
  }

  /**
   * How many of the events in the index the event's clock counts. It grows along happens before.
   */
  sum(id: number): number {
    return this.#sums[id] as number;
  }

  /** The entry of a host in the event's clock. */
  count(id: number, host: number): number {
    return this.table.count(this.row(id), host);
  }

  /** The id of a host's first event; that of the next host when it has none. */
  first(host: number): number {
    return this.#starts[host] as number;
  }

  /** One past the id of a host's last event. */
  end(host: number): number {
    return this.#starts[host + 1] as number;
  }

  /** The greatest own counter of a host's events, 0 when it has none. */
  last(host: number): number {
    // The table may have got the host after the index was made.
    if (host >= this.hostCount) return 0;
    const end = this.end(host);
    return end === this.first(host) ? 0 : this.counter(end - 1);
  }

  /** The id of an event, -1 when there is none. */
  find(host: number, counter: number): number {
    const id = this.latest(host, counter);
    return id >= 0 && this.counter(id) === counter ? id : -1;
  }

  /**
   * The id of a host's last event up to a counter, -1 when there is none. O(1) where no events are
   * missing, else O(log events).
   */
  latest(host: number, counter: number): number {
    if (!(host >= 0 && host < this.hostCount)) return -1;
    const first = this.first(host);
    const end = this.end(host);
    if (first === end || !(counter >= this.counter(first))) return -1;
    const guess = first + Math.floor(counter) - this.counter(first);
    if (guess < end && this.counter(guess) === counter) return guess;
    // Counters may repeat, so the guess is no bound.
    return firstWhere(first, end, (id) => this.counter(id) > counter) - 1;
  }

  /**
   * Whether `other` happened before the event, or is the event. O(1) where clocks name all hosts,
   * else O(log hosts).
   */
  knows(id: number, other: number): boolean {
    return this.count(id, this.host(other)) >= this.counter(other);
  }

  /** The events for which `isKept` returns true. */
  filter(isKept: (id: number) => boolean): EventIndex {
    const rows = this.rows.filter((_, id) => isKept(id));
    return rows.length === this.rows.length ? this : new EventIndex(this.table, rows);
  }
}

/** The index of all rows that have an entry for their own host. */
export function indexEvents(table: EventTable): EventIndex {
  const rows = new Uint32Array(table.size).map((_, row) => row);
  const counted = rows.filter((row) => table.count(row, table.host(row)) > 0);
  return new EventIndex(table, counted);
}

/**
 * All ids, every event after those that happened before it: by `sum`, then by host. Linear where
 * sums are about as many as events.
 */
export function causalOrder(index: EventIndex): Uint32Array {
  const { size } = index;
  const ids = new Uint32Array(size).map((_, id) => id);
  const least = ids.reduce((sum, id) => Math.min(sum, index.sum(id)), Infinity);
  const most = ids.reduce((sum, id) => Math.max(sum, index.sum(id)), 0);
  const range = Math.max(0, most - least + 1);
  if (range > 4 * size + 1024) return ids.sort((a, b) => index.sum(a) - index.sum(b) || a - b);
  return groupBy(size, range, (id) => index.sum(id) - least).order;
}

/**
 * Sorts the numbers below `size` by a key below `keyCount`; equal keys stay in order. O(size +
 * keyCount).
 *
 * @returns also where the numbers of each key begin, and the end.
 */
function groupBy(
  size: number,
  keyCount: number,
  keyOf: (i: number) => number,
): { readonly order: Uint32Array; readonly starts: Uint32Array } {
  const counts = new Uint32Array(keyCount);
  for (let i = 0; i < size; i++) counts[keyOf(i)] = (counts[keyOf(i)] as number) + 1;
  const starts = new Uint32Array(keyCount + 1);
  for (const [key, count] of counts.entries()) starts[key + 1] = (starts[key] as number) + count;
  const next = starts.slice();
  const order = new Uint32Array(size);
  for (let i = 0; i < size; i++) {
    const place = next[keyOf(i)] as number;
    order[place] = i;
    next[keyOf(i)] = place + 1;
  }
  return { order, starts };
}
