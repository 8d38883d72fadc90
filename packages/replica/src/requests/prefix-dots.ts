/**
 * The index entries of prefixes, in memory, so that a follower of a prefix can skip those of other
 * keys (SPEC.md R-10).
 *
 * A *search* reads the keys of a prefix, a few at a time. The index gains no dot that the clock
 * covers already. So whatever changes meanwhile, it finds every entry that is still there and that
 * the clock at its start covers. Called while no batch is in flight.
 */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import { isWithin } from "@vclock/protocol/internal";
import { fromUtf8 } from "../bytes/utf8.js";
import type { Core } from "../state/core.js";
import { type IndexEntry, indexEntries } from "../state/layout/index-entries.js";
import { dotKey, prefixRange, Table, textOfKey } from "../state/layout/keyspace.js";
import { firstAfter } from "../state/recent-deletes.js";
import { soundRange } from "../state/salvage.js";

/** Beyond these limits, all searches are dropped. */
const SEARCHES_MAX = 16_384;
const DOTS_MAX = 250_000;
/** A search reads at least this many records at a time, because starting costs as much as many. */
const RECORDS_MIN = 32;
/** This many bytes of a container count as one more record. */
const RECORD_BYTES = 4_096;

/** A node's entries up to the counter `reach`, in order. One that has left the index has no key. */
type Stretch = { entries: { dot: Dot; key: string | undefined }[]; reach: number };

interface Search {
  readonly clock: VersionVector;
  readonly found: Map<NodeId, Dot[]>;
  stage: "keys" | "deletes" | "done";
  lastKey?: string;
}

export class PrefixDots {
  readonly #searches = new Map<string, Search>();
  #dots = 0;
  /**
   * The store cannot find remembered deletes by key. So all searches share one copy of them,
   * complete up to its clock.
   */
  #copy = { deletes: [] as IndexEntry[], clock: VersionVector.empty };

  /** The next entries, which include all those of the prefixes. */
  next(
    core: Core,
    prefixes: readonly string[],
    node: NodeId,
    after: number,
    take: number,
  ): Stretch {
    const { store, state } = core;
    const lacking = prefixes.filter((prefix) => {
      const search = this.#searches.get(prefix);
      return search?.stage !== "done" || search.clock.get(node) <= after;
    });
    if (lacking.length > 0) {
      const until = state.durable.clock.get(node);
      const forgotten = state.forgotten.between(node, after, until);
      const entries = indexEntries(core, node, after, until, forgotten, take).slice(0, take);
      const reach = entries[take - 1]?.dot.counter ?? until;
      // The search reads one key of the prefixes for each index entry of another key. So the cost
      // is that of the cheaper method: the search, or the scan of the index.
      const others = entries.filter(({ key }) => !isWithin(prefixes, key)).length;
      const records = Math.max(others, Math.min(RECORDS_MIN, core.tuning.pullEntriesMax));
      if (others > 0 && reach < until)
        for (const prefix of lacking)
          this.#search(core, prefix, Math.ceil(records / lacking.length));
      return { entries, reach };
    }
    let reach = Number.POSITIVE_INFINITY;
    const dots = prefixes.flatMap((prefix) => {
      const { found, clock } = this.#searches.get(prefix) as Search;
      const all = found.get(node) ?? [];
      const first = firstAfter(all, after);
      reach = Math.min(reach, all[first + take - 1]?.counter ?? clock.get(node));
      return all.slice(first, first + take);
    });
    // A forgotten delete may be among the dots too. Its key must come first: an answer can end
    // after any entry.
    const entries: Stretch["entries"] = [];
    for (const { counter, key } of state.forgotten.between(node, after, reach))
      if (isWithin(prefixes, key)) entries.push({ dot: { node, counter }, key });
    for (const dot of dots.filter(({ counter }) => counter <= reach)) {
      const key = store.get(dotKey(Table.versions, dot)) ?? store.get(dotKey(Table.deletes, dot));
      entries.push({ dot, key: key && fromUtf8(key) });
    }
    return { entries: entries.sort((a, b) => a.dot.counter - b.dot.counter), reach };
  }

  /**
   * Continues the search for a prefix by about so many records. If it is done, a new one begins.
   */
  #search(core: Core, prefix: string, records: number): void {
    const { clock, deletes } = core.state.durable;
    if (this.#searches.size >= SEARCHES_MAX || this.#dots >= DOTS_MAX) {
      this.#searches.clear();
      this.#dots = 0;
    }
    if (this.#copy.deletes.length > 2 * deletes)
      this.#copy = { deletes: [], clock: VersionVector.empty };
    let search = this.#searches.get(prefix);
    if (search === undefined || search.stage === "done")
      this.#searches.set(prefix, (search = { clock, found: new Map(), stage: "keys" }));
    if (search.stage === "keys") this.#readKeys(core, prefix, search, records);
    if (search.stage === "keys" || !this.#copyDeletes(core, search.clock, records)) return;
    for (const { dot, key } of this.#copy.deletes)
      if (key.startsWith(prefix)) this.#add(search, dot);
    for (const dots of search.found.values()) dots.sort((a, b) => a.counter - b.counter);
    search.stage = "done";
  }

  #readKeys({ store, state }: Core, prefix: string, search: Search, records: number): void {
    const range = prefixRange(Table.containers, prefix, search.lastKey);
    let left = records;
    for (const [storeKey, record] of soundRange(store, range)) {
      if (left <= 0) return;
      left -= 1 + Math.floor((record?.length ?? 0) / RECORD_BYTES);
      const key = textOfKey(storeKey);
      for (const { dot } of state.durableContainer(key)) this.#add(search, dot);
      search.lastKey = key;
    }
    search.stage = "deletes";
  }

  /** @returns whether the copy has reached the clock */
  #copyDeletes(core: Core, clock: VersionVector, records: number): boolean {
    for (const [node, until] of clock) {
      const after = this.#copy.clock.get(node);
      if (after >= until) continue;
      const entries = indexEntries(core, node, after, until, [], records, [Table.deletes]);
      this.#copy.deletes.push(...entries);
      this.#copy.clock = this.#copy.clock.with(node, entries[records - 1]?.dot.counter ?? until);
    }
    return this.#copy.clock.dominates(clock);
  }

  #add({ clock, found }: Search, dot: Dot): void {
    if (!clock.covers(dot)) return;
    if (!found.has(dot.node)) found.set(dot.node, []);
    found.get(dot.node)?.push(dot);
    this.#dots++;
  }
}
