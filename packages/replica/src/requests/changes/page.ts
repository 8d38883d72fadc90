/**
 * One page of changes: node by node, in order of the dots, until it is full.
 *
 * @see SPEC.md
 */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import type { ChangedKey } from "@vclock/protocol";
import { addDigests, bytesSent, hasPrefix, isReceiptKey } from "@vclock/protocol/internal";
import { fromUtf8 } from "../../bytes/utf8.js";
import type { Core } from "../../state/core.js";
import { dotKey, Table } from "../../state/layout/keyspace.js";
import { covering } from "../../state/prefixes/kept-deletes.js";
import { UNHASHED } from "../../state/prefixes/version-row.js";
import { pageBytes } from "../replies/shown.js";
import { type Entry, MergedEntries } from "./entries.js";
import type { Followed } from "./followed.js";
import type { Plan } from "./plan.js";

/** The overhead of a key beside its values, used only to limit the size of a reply. */
const KEY_OVERHEAD_BYTES = 64;
/** The cache takes only the first keys of a page. A long listing would push all others out. */
const CACHED_KEYS_MAX = 256;
/** Devices are far away, so one page for them has the keys of this many pages of a listing. */
const DEVICE_PAGES = 4;
/** While its index is being built, a device gets short pages, which leave the time to the build. */
const AWAITING_ENTRIES_MAX = 64;
/** What an entry costs that needs no value, compared with one that does. */
const COST = { passed: 1 / 8, hashed: 1 / 64 };

/** @param isKept whether the cache takes the key's container */
export type Show = (key: string, isUnmerged: boolean, isKept: boolean) => ChangedKey;

export class Page {
  /** The digest of the versions whose keys did not have to be read, and are not among the changes. */
  digest = 0;
  /** By prefix, a clock that covers the deletes which it has left out. */
  readonly omitted: Map<string, VersionVector> = new Map();
  readonly changes: Map<string, ChangedKey> = new Map();
  /** The size of the changes. */
  bytes = 0;
  readonly #core: Core;
  readonly #followed: Followed;
  readonly #plan: Plan;
  readonly #show: Show;
  readonly #isDigest: boolean;
  /** The device had no keys up to this clock, so it needs none of the deletes. */
  readonly #begun: VersionVector;
  readonly #keysMax: number;
  readonly #entriesMax: number;
  readonly #sentMax: number;
  #entries = 0;
  #hashed = 0;
  /** How many versions were of other prefixes. */
  #foreign = 0;
  #sent = 0;
  #lastKey = "";

  constructor(core: Core, followed: Followed, plan: Plan, show: Show) {
    this.#core = core;
    this.#followed = followed;
    this.#plan = plan;
    this.#show = show;
    const { keysPageMax, pullEntriesMax } = core.tuning;
    const { device, limit, bytesMax, begun = core.state.durable.clock } = followed.request;
    this.#isDigest = followed.wantsDigest;
    this.#begun = followed.isFirstListing ? begun : VersionVector.empty;
    this.#keysMax = Math.min(limit, keysPageMax * (device ? DEVICE_PAGES : 1));
    this.#entriesMax = Math.min(
      pullEntriesMax,
      plan.awaited === undefined ? Infinity : AWAITING_ENTRIES_MAX,
    );
    this.#sentMax = bytesMax ?? Infinity;
  }

  /** Whether it has nothing to report. */
  get isEmpty(): boolean {
    return this.changes.size + this.#hashed === 0;
  }

  /** About how long it took, in keys read. */
  get cost(): number {
    const passed = this.#entries - this.#hashed + this.#plan.listedRows;
    return this.changes.size + COST.passed * passed + COST.hashed * this.#hashed;
  }

  /** Whether an index of the versions would have saved most of the reads. */
  get isWasteful(): boolean {
    return this.#foreign + this.#plan.listedRows > 4 * (this.#entries - this.#foreign);
  }

  /** @returns the clock to continue from @throws StoreError, IndexDroppedError */
  fill(since: VersionVector): VersionVector {
    const { clock } = this.#core.state.durable;
    let next = since;
    for (const [node, until] of clock) {
      const after = since.get(node);
      if (after >= until) continue;
      const reach = this.#fillFrom(node, after, until);
      if (reach > after) next = next.with(node, reach);
      if (reach < until) return next;
    }
    return next.equals(clock) ? clock : next;
  }

  /** @returns the counter that it has got to */
  #fillFrom(node: NodeId, after: number, until: number): number {
    const entries = new MergedEntries(this.#plan.sources(node, after, until), after);
    let reach = after;
    for (let entry = entries.next(); entry && entry.counter <= until; entry = entries.next()) {
      if (this.#isFull() && (entry.key === undefined || !this.changes.has(entry.key))) return reach;
      this.#entries++;
      reach = entry.counter;
      const { hash = UNHASHED } = entry;
      if (this.#isDigest && hash !== UNHASHED) {
        this.digest = addDigests(this.digest, hash);
        this.#hashed++;
      } else this.#take({ node, counter: entry.counter }, entry);
    }
    return until;
  }

  #isFull(): boolean {
    return (
      this.changes.size + this.#hashed >= this.#keysMax ||
      this.#entries >= this.#entriesMax ||
      this.bytes >= this.#core.tuning.pullBytesMax ||
      this.#sent > this.#sentMax
    );
  }

  #take(dot: Dot, { key = this.#keyOf(dot), isDelete = false }: Entry): void {
    if (key === undefined || this.changes.has(key)) return;
    if (!this.#followed.has(key)) {
      if (!isDelete && this.#prefixOf(key) === undefined) this.#foreign++;
    } else if (isDelete && this.#begun.covers(dot)) this.#omit(dot, key);
    else this.#add(key);
  }

  #add(key: string): void {
    const { request } = this.#followed;
    const isKept = !this.#isDigest && this.changes.size < CACHED_KEYS_MAX;
    const change = this.#show(key, isReceiptKey(key) || request.unmerged === true, isKept);
    const { versions } = change;
    this.bytes += KEY_OVERHEAD_BYTES + key.length + pageBytes(this.#core, key, versions);
    if (request.device !== undefined)
      this.#sent += bytesSent(request, key, versions, this.#lastKey);
    this.#lastKey = key;
    this.changes.set(key, change);
  }

  #omit(dot: Dot, key: string): void {
    const prefix = this.#prefixOf(key);
    if (prefix === undefined) return;
    this.omitted.set(
      prefix,
      covering(this.omitted.get(prefix) ?? VersionVector.empty, [{ dot, key }]),
    );
  }

  #prefixOf(key: string): string | undefined {
    return this.#followed.prefixes.find((prefix) => hasPrefix(key, prefix));
  }

  #keyOf(dot: Dot): string | undefined {
    const key = this.#core.store.get(dotKey(Table.versions, dot));
    return key && fromUtf8(key);
  }
}
