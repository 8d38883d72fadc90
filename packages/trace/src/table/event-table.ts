import { Column } from "./column.js";
import { HostNames } from "./host-names.js";

const NO_FIELDS: Readonly<Record<string, string>> = Object.freeze(
  Object.create(null) as Record<string, string>,
);

/**
 * Events as they were added, valid or not: a row for each, in the order of the log. Hosts are
 * numbers.
 *
 * The clocks of all rows stand one after the other in two columns; the entries of a row are sorted
 * by host, without zeros. Rows are only added, so their number identifies a state of the table.
 */
export class EventTable {
  readonly hosts: HostNames = new HostNames();
  readonly entryHosts: Column = new Column();
  readonly entryCounts: Column = new Column();
  readonly #rowHosts = new Column();
  readonly #rowLines = new Column();
  /** Where the entries of each row begin; one more than there are rows. */
  readonly #starts = new Column();
  readonly #texts: string[] = [];
  readonly #fieldStarts = new Column();
  /** Name, value, name, value… */
  readonly #fieldParts: string[] = [];
  /** Counts by host, for sorting; all 0 in between. */
  #scratch = new Float64Array(0);

  constructor() {
    this.#starts.push(0);
    this.#fieldStarts.push(0);
  }

  /** The number of rows. */
  get size(): number {
    return this.#texts.length;
  }

  /** Adds an entry to the clock of the row that `commit` will add. The count is 1 or more. */
  entry(host: number, count: number): void {
    this.entryHosts.push(host);
    this.entryCounts.push(count);
  }

  /** Removes the entries that were not committed. */
  discard(): void {
    const end = this.#starts.at(this.size);
    this.entryHosts.truncate(end);
    this.entryCounts.truncate(end);
  }

  /**
   * Adds a row with the entries since the last one.
   *
   * @param fields names and values in turn
   * @param line 0 for none
   * @returns a host with two entries, of which the last is kept; -1 when there is none
   */
  commit(host: number, text: string, fields: readonly string[], line: number): number {
    const repeated = this.#sortEntries(this.#starts.at(this.size));
    this.#starts.push(this.entryHosts.length);
    this.#rowHosts.push(host);
    this.#rowLines.push(line);
    this.#texts.push(text);
    for (const part of fields) this.#fieldParts.push(part);
    this.#fieldStarts.push(this.#fieldParts.length);
    return repeated;
  }

  host(row: number): number {
    return this.#rowHosts.at(row);
  }

  /** 0 for none. */
  line(row: number): number {
    return this.#rowLines.at(row);
  }

  text(row: number): string {
    return this.#texts[row] as string;
  }

  /** The fields by name, in an object without prototype. */
  fields(row: number): Readonly<Record<string, string>> {
    const start = this.#fieldStarts.at(row);
    const end = this.#fieldStarts.at(row + 1);
    if (start === end) return NO_FIELDS;
    const fields = Object.create(null) as Record<string, string>;
    for (let at = start; at < end; at += 2) {
      fields[this.#fieldParts[at] as string] = this.#fieldParts[at + 1] as string;
    }
    return fields;
  }

  /**
   * Calls `visit` for each entry of the row's clock until it returns true. Returns whether it did.
   */
  someEntry(row: number, visit: (host: number, count: number) => boolean | void): boolean {
    const hosts = this.entryHosts.cells;
    const counts = this.entryCounts.cells;
    const end = this.#starts.at(row + 1);
    for (let at = this.#starts.at(row); at < end; at++) {
      if (visit(hosts[at] as number, counts[at] as number) === true) return true;
    }
    return false;
  }

  /**
   * The entry of a host in the row's clock, 0 when there is none. O(1) where clocks name all hosts,
   * else O(log entries).
   */
  count(row: number, host: number): number {
    const start = this.#starts.at(row);
    let high = Math.min(this.#starts.at(row + 1) - 1, start + host);
    if (high < start) return 0;
    const hosts = this.entryHosts.cells;
    if (hosts[high] === host) return this.entryCounts.at(high);
    let low = start;
    while (low <= high) {
      const middle = (low + high) >>> 1;
      const found = hosts[middle] as number;
      if (found === host) return this.entryCounts.at(middle);
      if (found < host) low = middle + 1;
      else high = middle - 1;
    }
    return 0;
  }

  /**
   * Sorts the entries from `start` on by host. Of two with one host the later stays, and the host
   * is returned; else -1.
   */
  #sortEntries(start: number): number {
    const { cells, length } = this.entryHosts;
    let at = start + 1;
    while (at < length && (cells[at - 1] as number) < (cells[at] as number)) at++;
    if (at >= length) return -1;
    if (this.#scratch.length < this.hosts.size)
      this.#scratch = new Float64Array(this.hosts.size * 2);
    const scratch = this.#scratch;
    // Where the row names many of the hosts, going through all of them is faster than sorting.
    const isDense = this.hosts.size < 8 * (length - start);
    const sorted = isDense ? undefined : cells.slice(start, length).sort();
    let repeated = -1;
    for (at = start; at < length; at++) {
      const host = cells[at] as number;
      if (scratch[host] !== 0) repeated = host;
      scratch[host] = this.entryCounts.at(at);
    }
    this.entryHosts.truncate(start);
    this.entryCounts.truncate(start);
    for (let i = 0; i < (sorted?.length ?? this.hosts.size); i++) {
      const host = sorted === undefined ? i : (sorted[i] as number);
      const count = scratch[host] as number;
      if (count > 0) this.entry(host, count);
      scratch[host] = 0;
    }
    return repeated;
  }
}
