/**
 * The records of one collection in a local copy, shared by all its queries. While Ann types into a
 * search field, each keystroke is a loop over objects in memory. A record is read again only after
 * one of its keys has changed, in any tab, or one of its values has expired.
 *
 * @see SPEC.md C-11
 */
import { TIMEOUT_MS_MAX } from "@vclock/protocol";
import { hasPrefix, headKey, recordIdOf, recordsPrefix } from "@vclock/protocol/internal";
import { unref } from "@vclock/sdk/internal";
import type { Foundation, KeyVersions, Page, Range } from "../../foundation/index.js";
import { readRecordsWith, type Source, type Span } from "../model/stored.js";
import type { Table } from "../model/table.js";
import { type Decoder, Entry } from "./entry.js";
import { mayRunAppCode } from "./fixed-result.js";
import { type EntryPage, KnownRecords } from "./known-records.js";

/** A cache without a subscription is given up after this time without a query. */
const IDLE_MS = 60_000;
/** A step that changes more records than this leaves gaps for the new ones. */
const INSERTS_MAX = 1_000;

/** Gets the ids of the records that have changed. It must not throw. */
type Watcher = (ids: ReadonlySet<string>) => void;

/** What a cache needs from the owner of all caches of its copy. */
export interface Budget {
  /** Whether a cache may take in another page. */
  makeRoom(cache: RecordCache): boolean;
  remove(cache: RecordCache): void;
}

/** Reads a page of records from a source of keys, such as a client. */
export async function readEntries(
  decoder: Decoder,
  source: Source<KeyVersions>,
  span: Span,
): Promise<EntryPage> {
  const { prefix, defaults } = decoder.table;
  const { records, isLast } = await readRecordsWith(source, prefix, span, [...defaults.keys()]);
  const readAtMs = Date.now();
  return { entries: records.map((stored) => new Entry(decoder, stored, readAtMs)), isLast };
}

export class RecordCache implements Decoder {
  readonly table: Table;
  readonly deleted: boolean;
  readonly mayRunAppCode: boolean;
  isAsync = false;
  readonly #foundation: Foundation;
  readonly #budget: Budget;
  readonly #watchers = new Set<Watcher>();
  readonly #unwatch: () => void;
  /** `undefined` once it is closed. A query that still has it then reads from the copy. */
  #known: KnownRecords | undefined = new KnownRecords();
  /** Reads take turns, so that twenty queries that need the same page read it once. */
  #turn: Promise<unknown> = Promise.resolve();
  /** The changes since the present read began, which its page may lack. */
  #missed: ReadonlySet<string>[] | undefined;
  /** By id: when the first value of a record expires. The feed of changes does not report that. */
  readonly #expiries = new Map<string, number>();
  #nextExpiryMs = Infinity;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(foundation: Foundation, table: Table, deleted: boolean, budget: Budget) {
    this.table = { ...table, onAsync: () => (this.isAsync = true) };
    this.deleted = deleted;
    this.mayRunAppCode = mayRunAppCode(table);
    this.#foundation = foundation;
    this.#budget = budget;
    this.#unwatch = foundation.watch(recordsPrefix(table.prefix), (keys) =>
      this.#changed(idsOf(table.prefix, keys)),
    );
  }

  get size(): number {
    return this.#known?.size ?? 0;
  }

  get isWatched(): boolean {
    return this.#watchers.size > 0;
  }

  /** The next records of a span. With an id, it has that record whatever `after` is. */
  page(given: Span): EntryPage | Promise<EntryPage> {
    const span = given.id === undefined ? given : { id: given.id };
    if (Date.now() >= this.#nextExpiryMs) this.#expire();
    const known = this.#known?.page(span);
    if (known !== undefined) return known;
    const reading = this.#turn.then(() => this.#known?.page(span) ?? this.#read(span));
    this.#turn = reading.then(ignore, ignore);
    return reading;
  }

  /** @returns removes the watcher */
  watch(watcher: Watcher): () => void {
    this.#watchers.add(watcher);
    this.#setTimer();
    return () => {
      if (this.#watchers.delete(watcher)) this.#setTimer();
    };
  }

  /** A query is about to use it. */
  touch(): void {
    this.#setTimer();
  }

  close(): void {
    this.#known = undefined;
    this.#unwatch();
    this.#budget.remove(this);
    this.#setTimer();
  }

  async #read(span: Span): Promise<EntryPage> {
    const missing = span.id === undefined ? this.#known?.countMissing(span) : undefined;
    const missed: ReadonlySet<string>[] = [];
    this.#missed = missed;
    try {
      const source = { page: (range: Range, limit: number) => this.#readKeys(range, limit) };
      const page = await readEntries(this, source, { ...span, limit: missing ?? span.limit });
      if (this.#known === undefined || !this.#budget.makeRoom(this)) return page;
      const shared = this.#known.add(span, page);
      for (const ids of missed) this.#markStale(ids);
      return shared;
    } finally {
      this.#missed = undefined;
    }
  }

  #changed(ids: ReadonlySet<string>): void {
    this.#missed?.push(ids);
    for (const id of ids) this.#expiries.delete(id);
    this.#markStale(ids);
    for (const watcher of this.#watchers) watcher(ids);
  }

  #markStale(ids: ReadonlySet<string>): void {
    const mayGrow = ids.size <= INSERTS_MAX && this.#budget.makeRoom(this);
    for (const id of ids) this.#known?.markStale(id, mayGrow);
  }

  async #readKeys(range: Range, limit: number): Promise<Page<KeyVersions>> {
    // From before the read, so that a record is read again too early, if anything.
    const startMs = Date.now();
    const page = await this.#foundation.pageOfVersions(range, limit);
    for (const { key, versions } of page.reads)
      for (const { ttlMs } of versions)
        if (ttlMs !== undefined) this.#noteExpiry(key, startMs + ttlMs);
    return page;
  }

  #noteExpiry(key: string, atMs: number): void {
    const id = recordIdOf(this.table.prefix, key);
    if (id === undefined) return;
    this.#expiries.set(id, Math.min(atMs, this.#expiries.get(id) ?? Infinity));
    if (atMs >= this.#nextExpiryMs) return;
    this.#nextExpiryMs = atMs;
    this.#setTimer();
  }

  #expire(): void {
    const nowMs = Date.now();
    const ids = new Set<string>();
    this.#nextExpiryMs = Infinity;
    for (const [id, atMs] of this.#expiries) {
      if (atMs <= nowMs) ids.add(id);
      else this.#nextExpiryMs = Math.min(this.#nextExpiryMs, atMs);
    }
    this.#setTimer();
    if (ids.size > 0) this.#changed(ids);
  }

  /** With subscriptions, it waits for the next expiry. Without, it waits to be given up. */
  #setTimer(): void {
    clearTimeout(this.#timer);
    if (this.#known === undefined) return;
    const waitMs = this.isWatched ? this.#nextExpiryMs - Date.now() : IDLE_MS;
    if (waitMs > TIMEOUT_MS_MAX) return;
    const wake = (): void => (this.isWatched ? this.#expire() : this.close());
    this.#timer = unref(setTimeout(wake, Math.max(0, waitMs)));
  }
}

/** @param keys in order, so that those of one record follow each other */
function idsOf(prefix: string, keys: readonly string[]): Set<string> {
  const ids = new Set<string>();
  let head: string | undefined;
  for (const key of keys) {
    if (head !== undefined && hasPrefix(key, head)) continue;
    const id = recordIdOf(prefix, key);
    if (id === undefined) continue;
    ids.add(id);
    head = headKey(prefix, id);
  }
  return ids;
}

function ignore(): void {}
