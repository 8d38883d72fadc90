/**
 * One page of changes: node by node, in order of the dots, until it is full.
 *
 * @see SPEC.md
 */
import { type Dot, type NodeId, VersionVector } from "@vclock/clock";
import type { ChangedKey } from "@vclock/protocol";
import { addDigests, bytesSent, isReceiptKey } from "@vclock/protocol/internal";
import { fromUtf8 } from "../../bytes/utf8.js";
import type { Core } from "../../state/core.js";
import { dotKey, Table } from "../../state/layout/keyspace.js";
import { covering } from "../../state/prefixes/kept-deletes.js";
import { UNHASHED } from "../../state/prefixes/version-row.js";
import { pageBytes, shown } from "../replies/shown.js";
import { type Entry, MergedEntries, sourceOf } from "./entries.js";
import type { Followed } from "./followed.js";
import type { Pin } from "./pins.js";
import type { Plan } from "./plan.js";

/** The overhead of a key beside its values, used only to limit the size of a reply. */
const KEY_OVERHEAD_BYTES = 64;
/**
 * The cache takes only the first keys of a page, and none of a first sync or a digest. A long
 * listing would push all others out.
 */
const CACHED_KEYS_MAX = 256;
/** Devices are far away, so one page for them has the keys of this many pages of a listing. */
const DEVICE_PAGES = 4;
/** A page that differs is listed. Where only a loss can cause that, a digest spans this many. */
const PINNED_PAGES = 4;
/** While its index is being built, a device gets short pages, which leave the time to the build. */
const AWAITING_ENTRIES_MAX = 64;
/** What opening a source costs, and an entry that needs no value, in keys read. */
const COST = { source: 2, passed: 1 / 8, hashed: 1 / 128 };

/** @param isKept whether the cache takes the key's container */
export type Show = (key: string, isUnmerged: boolean, isKept: boolean) => ChangedKey;

export interface PageParts {
  readonly followed: Followed;
  readonly plan: Plan;
  /** Only for a digest. */
  readonly pin: Pin | undefined;
  readonly show: Show;
}

export class Page {
  /** Of the cut that it shows. */
  readonly clock: VersionVector;
  /**
   * The digest of the versions whose keys did not have to be read, and are not among the changes.
   */
  digest = 0;
  /** By prefix, a clock that covers the deletes which it has left out. */
  readonly omitted: Map<string, VersionVector> = new Map();
  readonly changes: Map<string, ChangedKey> = new Map();
  /** The size of the changes. */
  bytes = 0;
  readonly #core: Core;
  readonly #followed: Followed;
  readonly #plan: Plan;
  readonly #pin: Pin | undefined;
  readonly #show: Show;
  readonly #isDigest: boolean;
  /** The device had no keys up to this clock, so it needs none of the deletes. */
  readonly #begun: VersionVector;
  readonly #keysMax: number;
  readonly #cachedMax: number;
  readonly #entriesMax: number;
  readonly #sentMax: number;
  /** What a hashed version counts towards these limits. */
  readonly #hashedShare: number;
  /** How many entries it has passed with their keys, and by their hashes. */
  #entries = 0;
  #hashed = 0;
  #sources = 0;
  /** How many versions were of other prefixes. */
  #foreign = 0;
  #sent = 0;
  #lastKey = "";

  constructor(core: Core, { followed, plan, pin, show }: PageParts) {
    this.#core = core;
    this.#followed = followed;
    this.#plan = plan;
    this.#pin = pin;
    this.#show = show;
    this.clock = pin?.clock ?? core.state.durable.clock;
    const { keysPageMax, pullEntriesMax } = core.tuning;
    const { device, limit, bytesMax, begun = this.clock } = followed.request;
    this.#isDigest = followed.wantsDigest;
    this.#begun = followed.isFirstListing ? begun : VersionVector.empty;
    this.#keysMax = Math.min(limit, keysPageMax * (device ? DEVICE_PAGES : 1));
    this.#cachedMax = this.#isDigest || followed.isFirstListing ? 0 : CACHED_KEYS_MAX;
    this.#hashedShare = pin?.hasGap === false ? 1 / PINNED_PAGES : 1;
    const entriesMax = plan.awaited === undefined ? Infinity : AWAITING_ENTRIES_MAX;
    this.#entriesMax = Math.min(pullEntriesMax, entriesMax);
    this.#sentMax = bytesMax ?? Infinity;
  }

  /** Whether it has nothing to report. */
  get isEmpty(): boolean {
    return this.changes.size + this.#hashed === 0;
  }

  /** About how long it took, in keys read. */
  get cost(): number {
    const passed = this.#entries + this.#plan.listedRows;
    return (
      this.changes.size +
      COST.source * this.#sources +
      COST.passed * passed +
      COST.hashed * this.#hashed
    );
  }

  /** Whether an index of the versions would have saved most of the reads. */
  get isWasteful(): boolean {
    return (
      this.#foreign + this.#plan.listedRows > 4 * (this.#entries + this.#hashed - this.#foreign)
    );
  }

  /** @returns the clock to continue from @throws StoreError, IndexDroppedError */
  fill(since: VersionVector): VersionVector {
    const { clock } = this;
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
    // The versions of the pinned cut come first, and so override the hashes of the present one.
    const pinned = [...(this.#pin?.replaced ?? [])].flatMap(([key, container]) =>
      container.map(({ dot }) => ({ dot, key })),
    );
    const sources = this.#plan.sources(node, after, until);
    this.#sources += sources.length;
    const entries = new MergedEntries([sourceOf(pinned, node), ...sources], after);
    let reach = after;
    for (let entry = entries.next(); entry && entry.counter <= until; entry = entries.next()) {
      if (this.#isFull() && (entry.key === undefined || !this.changes.has(entry.key))) return reach;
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
    const hashed = this.#hashed * this.#hashedShare;
    return (
      this.changes.size + hashed >= this.#keysMax ||
      this.#entries + hashed >= this.#entriesMax ||
      this.bytes >= this.#core.tuning.pullBytesMax ||
      this.#sent > this.#sentMax
    );
  }

  #take(dot: Dot, { key = this.#keyOf(dot), isDelete = false }: Entry): void {
    this.#entries++;
    if (key === undefined || this.changes.has(key)) return;
    if (!this.#followed.has(key)) {
      if (!isDelete && this.#followed.prefixOf(key) === undefined) this.#foreign++;
    } else if (isDelete && this.#begun.covers(dot)) this.#omit(dot, key);
    else this.#add(key);
  }

  #add(key: string): void {
    const { request } = this.#followed;
    const isKept = this.changes.size < this.#cachedMax;
    const isUnmerged = isReceiptKey(key) || request.unmerged === true;
    const pinned = this.#pin?.replaced.get(key);
    const change = pinned
      ? { key, versions: shown(this.#core, key, pinned, isUnmerged) }
      : this.#show(key, isUnmerged, isKept);
    const { versions } = change;
    this.bytes += KEY_OVERHEAD_BYTES + key.length + pageBytes(this.#core, key, versions);
    if (request.device !== undefined)
      this.#sent += bytesSent(request, key, versions, this.#lastKey);
    this.#lastKey = key;
    this.changes.set(key, change);
  }

  #omit(dot: Dot, key: string): void {
    const prefix = this.#followed.prefixOf(key);
    if (prefix === undefined) return;
    this.omitted.set(
      prefix,
      covering(this.omitted.get(prefix) ?? VersionVector.empty, [{ dot, key }]),
    );
  }

  #keyOf(dot: Dot): string | undefined {
    const key = this.#core.store.get(dotKey(Table.versions, dot));
    return key && fromUtf8(key);
  }
}
