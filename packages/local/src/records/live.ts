/**
 * Keeps the result of a query current. It looks at only as many records as it needs, and after a
 * change only at those that changed. If Bob ticks one of 10,000 todos, Ann's list gets that one
 * anew, and the others stay the same objects, so that React does not render them again.
 *
 * With a limit, it also keeps some records that follow. One of these moves up when a record leaves
 * the result, so that the collection need not be searched again.
 *
 * @see SPEC.md C-11
 */
import { InvalidOptionError } from "@vclock/sdk";
import { type Foundation, pacer } from "../foundation/index.js";
import { cacheOf } from "./cache/caches.js";
import type { Entry } from "./cache/entry.js";
import type { RecordCache } from "./cache/record-cache.js";
import { noteDelivery } from "./infer/whole-forms.js";
import { type AnyRecord, copyRecord, type Decoded } from "./model/decode.js";
import { EditBase, tick } from "./model/edit-base.js";
import { compareIds, type Span } from "./model/stored.js";
import type { Table } from "./model/table.js";
import { Order, type Place, Ranking } from "./order.js";
import { type Query, selected, spanOf } from "./query.js";

/**
 * Changes are delivered in steps of this many records, which is more than one atomic update can
 * change.
 */
const STEP_RECORDS = 1_000;
/** How many records it keeps beyond the limit, at first. */
const RESERVE_RECORDS = 50;

/** A record that a subscription selects. It is copied only if the app gets it. */
export class Hit implements Place {
  readonly id: string;
  readonly rank: unknown;
  readonly #table: Table;
  readonly #shared: AnyRecord;
  readonly #readAt: number;
  #record: AnyRecord | undefined;
  /** That of the last copy that the app has got of this record. */
  #base: EditBase | undefined;

  constructor(table: Table, place: Place, shared: AnyRecord, readAt: number, before?: Hit) {
    this.id = place.id;
    this.rank = place.rank;
    this.#table = table;
    this.#shared = shared;
    this.#readAt = readAt;
    this.#base = before && before.#base;
  }

  get record(): AnyRecord {
    return this.#record ?? this.copy();
  }

  copy(): AnyRecord {
    const earlier = this.#base;
    this.#record = copyRecord(this.#table, this.#shared, this.#readAt, earlier);
    this.#base = EditBase.of(this.#record) as EditBase;
    noteDelivery(this.#base, earlier);
    return this.#record;
  }
}

type Listener = (hits: readonly Hit[], isComplete: boolean) => void;
type Pace = () => Promise<void>;

export class LiveQuery {
  readonly #table: Table;
  readonly #query: Query;
  readonly #limit: number;
  readonly #span: Span;
  readonly #listener: Listener;
  readonly #cache: RecordCache;
  readonly #unwatch: () => void;
  readonly #order: Order;
  /** The matching records among those up to `#last`. */
  readonly #hits: Ranking<Hit>;
  /** The id up to which the collection has been read, unless `#isAtEnd`. */
  #last: string | undefined;
  #isAtEnd = false;
  /** Whether it has found no record yet, not even one that the query leaves out. */
  #isBlank = true;
  /** The ids of the changed records that it has not looked at yet. */
  readonly #stale = new Set<string>();
  /** What the listener has, and whether it has got that as a complete result. */
  #shown: readonly Hit[] = [];
  #hasShownAll = false;
  /** Whether the hits have changed since. */
  #hasNews = false;
  #working: Promise<void> | undefined;
  /** The tick at which that work began. */
  #askedAt = 0;
  #isStopped = false;
  #hasThrown = false;

  constructor(table: Table, query: Query, listener: Listener) {
    const { foundation } = table;
    if (foundation === undefined)
      throw new InvalidOptionError("Only a local copy has subscriptions");
    this.#table = table;
    this.#query = query;
    this.#limit = query.limit ?? Infinity;
    this.#span = spanOf(query);
    this.#listener = listener;
    this.#order = new Order(query);
    this.#hits = new Ranking(this.#order, this.#limit + RESERVE_RECORDS);
    this.#last = this.#span.after;
    this.#cache = cacheOf(foundation, table, Boolean(query.deleted));
    this.#unwatch = this.#cache.watch((ids) => this.#changed(ids));
    this.#working = this.#work();
  }

  /** The last result. The listener gets it a microtask later. */
  get shown(): readonly Hit[] {
    return this.#shown;
  }

  /** Whether that result has all changes that are stored. */
  get isSettled(): boolean {
    return this.#working === undefined;
  }

  /** Resolves when the listener has all changes that are stored. */
  async settled(): Promise<void> {
    await this.#working;
  }

  stop(): void {
    this.#isStopped = true;
    this.#unwatch();
  }

  #changed(ids: ReadonlySet<string>): void {
    const { id } = this.#query;
    if (id !== undefined) {
      if (!ids.has(id)) return;
      this.#stale.add(id);
    } else if (this.#isBlank && this.#isAtEnd && ids.size > STEP_RECORDS / 10) {
      // After a first sync, reading page by page is faster than reading each record.
      this.#isAtEnd = false;
    } else for (const each of ids) this.#stale.add(each);
    this.#working ??= this.#work();
  }

  /** Delivers a result only when no record is stale, so that it never shows half a transaction. */
  async #work(): Promise<void> {
    this.#askedAt = tick();
    try {
      // This also lets the caller set `#working` before `finally` clears it.
      await (this.#table.foundation as Foundation).stored();
      const pace = pacer();
      while (!this.#isStopped) {
        if (this.#stale.size > 0) await this.#refresh(pace);
        else if (this.#hits.bound && !this.#isFull) this.#rewind(this.#hits.bound);
        else if (this.#isAtEnd || (this.#isInIdOrder && this.#isFull)) return this.#deliver(true);
        else await this.#extend(pace);
      }
    } finally {
      this.#working = undefined;
    }
  }

  /** If not, any record may come first, so a part of the collection says nothing. */
  get #isInIdOrder(): boolean {
    return this.#query.orderBy === undefined;
  }

  get #isFull(): boolean {
    return this.#hits.size >= this.#limit;
  }

  /** The reserve is used up, so the records that were dropped must be found again. */
  #rewind(bound: Place): void {
    this.#last = this.#isInIdOrder ? bound.id : undefined;
    this.#isAtEnd = false;
    this.#hits.widen();
  }

  /** Looks at the next page. */
  async #extend(pace: Pace): Promise<void> {
    const readAt = tick();
    const { entries, isLast } = await this.#cache.page({ ...this.#span, after: this.#last });
    let wasSlow = false;
    for (const entry of entries) {
      if (this.#isStopped || (this.#isInIdOrder && this.#isFull)) return;
      this.#last = entry.id;
      this.#isBlank = false;
      // After a rewind, it has some already.
      if (this.#hits.get(entry.id) !== undefined) continue;
      const { isDecoded } = entry;
      const isCurrent = entry.isCurrent(this.#askedAt);
      const decoded = isCurrent ? entry.decoded : await entry.decode(this.#askedAt);
      const hit = this.#hitOf(entry, decoded, readAt);
      if (hit !== undefined) this.#hits.append(hit);
      if (!isCurrent) await pace();
      wasSlow ||= !isDecoded;
    }
    this.#isAtEnd = isLast;
    const isStep = wasSlow || this.#hits.size >= this.#shown.length + STEP_RECORDS;
    if (isStep && !isLast && !this.#isFull && this.#stale.size === 0) this.#deliver(false);
    await pace();
  }

  /** Adds, replaces or removes each record that has changed. */
  async #refresh(pace: Pace): Promise<void> {
    const sign = this.#span.reverse ? -1 : 1;
    const isRead = (id: string): boolean =>
      this.#isAtEnd ||
      this.#hits.get(id) !== undefined ||
      (this.#last !== undefined && sign * compareIds(id, this.#last) <= 0);
    const ids = [...this.#stale].filter(isRead);
    this.#stale.clear();
    this.#isBlank &&= ids.length === 0;
    for (const [at, id] of ids.entries()) {
      if (this.#isStopped) return;
      const readAt = tick();
      const [entry] = (await this.#cache.page({ id })).entries;
      const before = this.#hits.get(id);
      const hit = entry && this.#hitOf(entry, await entry.decode(this.#askedAt), readAt, before);
      if (before !== undefined) this.#hits.remove(before);
      if (hit !== undefined) this.#hits.insert(hit);
      this.#hasNews ||= before !== undefined;
      if ((at + 1) % STEP_RECORDS === 0) this.#deliver(false);
      await pace();
    }
  }

  /** `undefined` unless the query selects the record, and it may be among the first. */
  #hitOf(
    entry: Entry,
    decoded: Decoded | undefined,
    readAt: number,
    before?: Hit,
  ): Hit | undefined {
    const { shared, place } = this.#select(entry, decoded) ?? {};
    if (shared === undefined || place === undefined || !this.#hits.wants(place)) return undefined;
    const hit = new Hit(this.#table, place, shared, readAt, before);
    // The app will get all of them, and copying them all at the end would block the tab.
    if (this.#limit === Infinity) hit.copy();
    this.#hasNews = true;
    return hit;
  }

  /** If `where` or `orderBy` throws for one record, the others must still stay current. */
  #select(
    entry: Entry,
    decoded: Decoded | undefined,
  ): { readonly shared: AnyRecord; readonly place: Place } | undefined {
    try {
      const shared = selected(this.#table, this.#query, entry, decoded);
      return shared && { shared, place: this.#order.placeOf(shared) };
    } catch (error) {
      // The first error is reported as uncaught. There may be one for each record.
      if (!this.#hasThrown) void Promise.reject(error);
      this.#hasThrown = true;
      return undefined;
    }
  }

  #deliver(isComplete: boolean): void {
    if (!isComplete && !this.#isInIdOrder) return;
    if (this.#hasShownAll && !this.#hasNews) return;
    this.#hasNews = false;
    const shown = this.#shown;
    const hits = this.#hits.first(this.#limit);
    const isSame = shown.length === hits.length && shown.every((each, at) => each === hits[at]);
    if (this.#hasShownAll && isSame) return;
    this.#shown = hits;
    this.#hasShownAll = isComplete;
    // An error of the listener is reported as uncaught, and does not end the subscription.
    queueMicrotask(() => this.#isStopped || this.#listener(hits, isComplete));
  }
}
