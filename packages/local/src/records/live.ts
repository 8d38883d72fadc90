/**
 * Keeps the result of a query current. It reads only as many records as the limit needs, and after
 * a change only those that changed. If Bob ticks one of 10,000 todos, Ann's list decodes that one,
 * and the others stay the same objects, so that React does not render them again.
 */
import { headKey, recordIdOf } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { firstWhere, pacer } from "../foundation/index.js";
import { noteDelivery } from "./infer/whole-forms.js";
import type { AnyRecord } from "./model/decode.js";
import { EditBase, tick } from "./model/edit-base.js";
import { type Query, readPage, select } from "./query.js";
import { compareIds, readRecord, type Stored } from "./model/stored.js";
import type { Table } from "./model/table.js";

/**
 * Changes are delivered in steps of this many records, which is more than one atomic update can
 * change.
 */
const STEP_RECORDS = 1_000;

export type Listener = (records: readonly AnyRecord[], isComplete: boolean) => void;

export class LiveQuery {
  readonly #table: Table;
  readonly #query: Query;
  readonly #listener: Listener;
  readonly #unwatch: () => void;
  /** The matching records up to `#last`, in the order of the query. */
  readonly #records: AnyRecord[] = [];
  /** The id up to which the collection has been read, unless `#isAtEnd`. */
  #last: string | undefined;
  #isAtEnd = false;
  /** Whether it has found no record yet, not even one that the query leaves out. */
  #isBlank = true;
  /** The changed keys that are not looked at yet, and the ids of the records that they change. */
  readonly #changes: (readonly string[])[] = [];
  readonly #stale = new Set<string>();
  /** Whether the listener lacks a change, or has not had a complete result. */
  #hasNews = true;
  #working: Promise<void> | undefined;
  #isStopped = false;

  constructor(table: Table, query: Query, listener: Listener) {
    this.#table = table;
    this.#query = query;
    this.#listener = listener;
    this.#last = query.after;
    if (table.foundation === undefined)
      throw new InvalidOptionError("Only a local copy has subscriptions");
    const prefix = query.id === undefined ? table.prefix : headKey(table.prefix, query.id);
    this.#unwatch = table.foundation.watch(prefix, (keys) => this.#changed(keys));
    this.#working = this.#work();
  }

  /** Resolves when the listener has all changes that are stored. */
  async settled(): Promise<void> {
    await this.#working;
  }

  stop(): void {
    this.#isStopped = true;
    this.#unwatch();
  }

  #changed(keys: readonly string[]): void {
    this.#changes.push(keys);
    this.#working ??= this.#work();
  }

  get #isCurrent(): boolean {
    return this.#changes.length === 0 && this.#stale.size === 0;
  }

  async #markStale(pace: () => Promise<void>): Promise<void> {
    const keys = this.#changes.shift() ?? [];
    // After a first sync, reading page by page is faster than reading each record.
    if (this.#isBlank && keys.length > STEP_RECORDS) {
      this.#isAtEnd = false;
      return;
    }
    for (const [at, key] of keys.entries()) {
      const id = recordIdOf(this.#table.prefix, key);
      if (id !== undefined) this.#stale.add(id);
      if (at % STEP_RECORDS === 0) await pace();
    }
  }

  /** Delivers a result only when no record is stale, so that it never shows half a transaction. */
  async #work(): Promise<void> {
    const pace = pacer();
    try {
      // Yield, so that the caller sets `#working` before `finally` clears it.
      await Promise.resolve();
      while (!this.#isStopped) {
        if (this.#changes.length > 0) await this.#markStale(pace);
        else if (this.#stale.size > 0) await this.#refresh(pace);
        else if (this.#isAtEnd || this.#isFull) return this.#deliver(true);
        else {
          await this.#extend(pace);
          if (this.#isCurrent && !this.#isAtEnd && !this.#isFull) this.#deliver(false);
        }
      }
    } finally {
      this.#working = undefined;
    }
  }

  get #isFull(): boolean {
    return this.#records.length >= (this.#query.limit ?? Infinity);
  }

  async #extend(pace: () => Promise<void>): Promise<void> {
    const readAt = tick();
    const page = await readPage(this.#table, this.#query, this.#last);
    for (const stored of page.records) {
      if (this.#isFull || this.#isStopped) return;
      this.#last = stored.id;
      await this.#take(stored, readAt);
      await pace();
    }
    this.#isAtEnd = page.isLast;
  }

  async #refresh(pace: () => Promise<void>): Promise<void> {
    const { store, prefix } = this.#table;
    const { after } = this.#query;
    const ids = [...this.#stale].sort((a, b) => this.#compare(a, b));
    this.#stale.clear();
    for (const [at, id] of ids.entries()) {
      const isRead = this.#last !== undefined && this.#compare(id, this.#last) <= 0;
      if (this.#isStopped || !(isRead || this.#isAtEnd)) return;
      if (after !== undefined && this.#compare(id, after) <= 0) continue;
      const readAt = tick();
      await this.#take(await readRecord(store, prefix, id), readAt);
      if ((at + 1) % STEP_RECORDS === 0) this.#deliver(false);
      await pace();
    }
  }

  /** Adds, replaces or removes one record. */
  async #take(stored: Stored, readAt: number): Promise<void> {
    const records = this.#records;
    const { limit = Infinity } = this.#query;
    const isReached = ({ id }: AnyRecord): boolean => this.#compare(id, stored.id) >= 0;
    const last = records.at(-1);
    const at = last && isReached(last) ? firstWhere(records, isReached) : records.length;
    this.#isBlank = false;
    const before = records[at]?.id === stored.id ? records[at] : undefined;
    const earlier = before && EditBase.of(before);
    const record = await select(this.#table, this.#query, stored, readAt, earlier);
    if (record !== undefined) noteDelivery(EditBase.of(record) as EditBase, earlier);
    const matching = record === undefined ? [] : [record];
    if (before === undefined && matching.length === 0) return;
    records.splice(at, before ? 1 : 0, ...matching);
    if (at < limit) this.#hasNews = true;
    if (records.length <= limit) return;
    records.pop();
    this.#last = records.at(-1)?.id;
    this.#isAtEnd = false;
  }

  #deliver(isComplete: boolean): void {
    if (!this.#hasNews) return;
    this.#hasNews = !isComplete;
    const records = [...this.#records];
    // An error of the listener is reported as uncaught, and does not end the subscription.
    queueMicrotask(() => this.#isStopped || this.#listener(records, isComplete));
  }

  #compare(a: string, b: string): number {
    return compareIds(a, b) * (this.#query.reverse ? -1 : 1);
  }
}
