/** Turns the state into the SDK's results, for reads, listings and subscriptions. */
import { CausalContext } from "@vclock/clock";
import { TIMEOUT_MS_MAX, ValueTag, type Version as WireVersion } from "@vclock/protocol";
import { isWithin, unpacked } from "@vclock/protocol/internal";
import { decodeVersion, type Entry, type ReadResult, type Version } from "@vclock/sdk";
import { isEqual, unref, type Values } from "@vclock/sdk/internal";
import { merged, type Pair, type Range, within } from "../device/key-order.js";
import { type Meta, timeOf } from "../device/meta.js";
import { type StoredVersion, NO_ROW, type Row, type Source } from "../device/state.js";
import { contextOf, isLasting, isSameValue, versionsOf } from "../device/view.js";
import { pacer } from "./pacer.js";

/** A long listing looks at the time after so many keys, and pauses if it has taken so long. */
const SLICE_KEYS = 250;
const SLICE_MS = 25;

type Rows = readonly Pair<Row>[];

/** The state, and the prefixes that this tab shows of it. */
interface Shown extends Source {
  readonly prefixes: readonly string[];
}

/** What a read depends on beside its row. */
interface Moment {
  readonly meta: Meta;
  readonly nowMs: number;
  /** Whether to show equal siblings, each by itself. */
  readonly keepsEqual: boolean;
}

/** Keys from one moment. If there may be more, `after` is where they start. */
export interface Page<Read = ReadResult<unknown>> {
  readonly reads: readonly Read[];
  readonly after: string | undefined;
}

/** The part of a read that is enough to show a key. A change also needs its context. */
export type KeyVersions = Pick<ReadResult<unknown>, "key" | "versions">;

export class Reader {
  readonly #shown: Shown;
  readonly #values: Values;
  /** Each with its prefix. */
  readonly #watchers = new Map<(rows: Rows) => void, string>();
  #prefixes: readonly string[];
  #offsetMs: number;

  constructor(shown: Shown, values: Values) {
    this.#shown = shown;
    this.#values = values;
    this.#prefixes = shown.prefixes;
    this.#offsetMs = timeOf(shown.state.meta, 0);
  }

  /** These sorted rows have changed, and perhaps the prefixes or the time. */
  changed(stored: Rows): void {
    const { state, prefixes } = this.#shown;
    const before = this.#prefixes;
    const offsetMs = timeOf(state.meta, 0);
    const hasJumped = offsetMs !== this.#offsetMs;
    this.#prefixes = prefixes;
    this.#offsetMs = offsetMs;
    const isAffected = ([key, { versions, changes }]: Pair<Row>): boolean =>
      isWithin(prefixes, key) !== isWithin(before, key) ||
      (hasJumped && [...versions, ...changes].some(({ expiresAtMs }) => expiresAtMs));
    const isOnce = (each: string): boolean => prefixes.includes(each) !== before.includes(each);
    const others = prefixes.join() === before.join() ? [] : [...prefixes, ...before].filter(isOnce);
    let rows = stored;
    for (const prefix of hasJumped ? [""] : others)
      rows = [...merged([...state.rows.range({ prefix })].filter(isAffected), rows)];
    const isShown = ([key]: Pair<Row>): boolean => isWithin(prefixes, key) || isWithin(before, key);
    for (const [watcher, prefix] of this.#watchers) {
      let own = within(rows, { prefix });
      if (own.length > 0 && !isWithin(prefixes, prefix))
        own = own.filter(isShown).map((pair) => this.#visible(pair));
      if (own.length > 0) watcher(own);
    }
  }

  #visible(pair: Pair<Row>): Pair<Row> {
    return isWithin(this.#prefixes, pair[0]) ? pair : [pair[0], NO_ROW];
  }

  #now(keepsEqual = false): Moment {
    const { meta } = this.#shown.state;
    return { meta, nowMs: timeOf(meta, Date.now()), keepsEqual };
  }

  /** Reads the state as it is at the call. Only validation by a schema is asynchronous. */
  async read<T>(key: string): Promise<ReadResult<T>> {
    return this.#read<T>(this.#visible([key, this.#shown.state.row(key)]), this.#now());
  }

  #read<T>([key, row]: Pair<Row>, moment: Moment): ReadResult<T> | Promise<ReadResult<T>> {
    const { meta, nowMs, keepsEqual } = moment;
    const shown = versionsOf(meta, row, nowMs);
    // Equal values, as when two devices resend one, are not a conflict. The context covers them
    // all.
    const isLast = (version: StoredVersion, at: number): boolean =>
      keepsEqual || !shown.some((other, later) => later > at && isEqualValue(other, version));
    const versions = (shown.length > 1 ? shown.filter(isLast) : shown).map((version) =>
      asReplied(version, nowMs),
    );
    const result = (decoded: readonly Version<T>[]): ReadResult<T> => {
      for (const version of decoded)
        if (version.dot.node === meta.node) Object.assign(version, { pending: true });
      // Only layers get this mark, and their reads have all versions.
      for (const [at, { isWrittenBack }] of keepsEqual ? shown.entries() : [])
        if (isWrittenBack) Object.assign(decoded[at] as object, { isWrittenBack });
      const context = distinct(contextOf(meta, key, row, nowMs));
      return this.#values.result(key, meta.clock, decoded, context);
    };
    // A schema that throws for another user's value must not end listings and subscriptions.
    const failed = (error: unknown): ReadResult<T> => {
      const reason = `The schema failed: ${String(error)}`;
      return result(
        versions.map(({ dot, value }) => ({ type: "undecodable", dot, raw: value, reason })),
      );
    };
    const decoded = this.#values.codec.decode<T>(key, versions);
    return "then" in decoded ? decoded.then(result, failed) : result(decoded);
  }

  /** Reads rows in slices, between which the tab can paint and handle input. */
  async *#slices<T>(rows: Iterable<Pair<Row>>, moment: Moment): AsyncGenerator<ReadResult<T>[]> {
    const slice: (ReadResult<T> | Promise<ReadResult<T>>)[] = [];
    const pace = pacer(SLICE_MS);
    for (const pair of rows) {
      if (slice.push(this.#read<T>(pair, moment)) < SLICE_KEYS) continue;
      yield awaitAll(slice.splice(0));
      await pace();
    }
    yield awaitAll(slice);
  }

  /** The entries of a range as they are at the call, in slices. */
  list<T>(range: Range, limit: number = Infinity, keepsEqual = false): AsyncIterable<Entry<T>[]> {
    const moment = this.#now(keepsEqual);
    const prefixes = this.#prefixes;
    const isShown = isWithin(prefixes, range.prefix);
    function* present(rows: Iterable<Pair<Row>>): Generator<Pair<Row>> {
      for (const pair of rows) {
        const [key, row] = pair;
        if (!isShown && !isWithin(prefixes, key)) continue;
        if (versionsOf(moment.meta, row, moment.nowMs).length === 0) continue;
        yield pair;
        if (--limit === 0) return;
      }
    }
    const rows = present(this.#shown.state.rows.range(range));
    return this.#slices(rows, moment) as AsyncIterable<Entry<T>[]>;
  }

  /** Lists equal siblings, too, so that a change can name the dots of all of them. */
  async page(range: Range, limit: number): Promise<Page> {
    const reads = await joined(this.list(range, limit, true));
    return { reads, after: reads[limit - 1]?.key };
  }

  /** Like `page`, but several times as fast, because most keys get no context and no result. */
  async pageOfVersions(range: Range, limit: number): Promise<Page<KeyVersions>> {
    if (this.#values.codec.options.schema !== undefined) return this.page(range, limit);
    const moment = this.#now(true);
    const isShown = isWithin(this.#prefixes, range.prefix);
    const reads: KeyVersions[] = [];
    for (const pair of this.#shown.state.rows.range(range)) {
      const key = pair[0];
      if (!isShown && !isWithin(this.#prefixes, key)) continue;
      const read = plainRead(key, pair[1]) ?? (this.#read(pair, moment) as KeyVersions);
      if (read.versions.length > 0 && reads.push(read) === limit) return { reads, after: key };
    }
    return { reads, after: undefined };
  }

  watch(prefix: string, watcher: (rows: Rows) => void): () => void {
    this.#watchers.set(watcher, prefix);
    return () => void this.#watchers.delete(watcher);
  }

  subscribe<T>(prefix: string, listener: (changed: readonly ReadResult<T>[]) => void): () => void {
    const watchers = this.#watchers;
    const expiries = new Map<string, ReturnType<typeof setTimeout>>();
    let delivered: Promise<void> = Promise.resolve();
    const deliver = async (slices: AsyncIterable<ReadResult<T>[]>): Promise<void> => {
      const [reads] = await Promise.all([joined(slices), delivered]);
      if (!watchers.has(watcher)) return;
      for (const read of reads) watchExpiry(read);
      // An error of the listener is reported as uncaught, and does not end the subscription.
      queueMicrotask(() => listener(reads));
    };
    const watchExpiry = ({ key, versions }: ReadResult<T>): void => {
      clearTimeout(expiries.get(key));
      expiries.delete(key);
      const ttlMs = Math.min(...versions.map((version) => version.ttlMs ?? Infinity));
      if (ttlMs > TIMEOUT_MS_MAX) return;
      const expire = (): void => watcher([this.#visible([key, this.#shown.state.row(key)])]);
      expiries.set(key, unref(setTimeout(expire, ttlMs)));
    };
    const watcher = (rows: Rows): void => {
      delivered = deliver(this.#slices(rows, this.#now()));
    };
    const unwatch = this.watch(prefix, watcher);
    delivered = deliver(this.list({ prefix }));
    return () => {
      unwatch();
      for (const timer of expiries.values()) clearTimeout(timer);
    };
  }
}

/** The read of a usual row, with one synced value and no TTL; `undefined` for any other. */
function plainRead(key: string, row: Row): KeyVersions | undefined {
  const stored = row.versions[0] as StoredVersion;
  if (!isLasting(row) || stored.value.tag !== ValueTag.msgpack) return undefined;
  const { dot, writtenAtMs, user } = stored;
  const value = unpacked(stored.value);
  if (value === undefined || writtenAtMs === undefined) return undefined;
  const version = { type: "value", value, dot, writtenAt: new Date(writtenAtMs), user };
  return { key, versions: [version as Version<unknown>] };
}

/** Without a schema there are no promises, and making one for each item would be slow. */
function awaitAll<Item extends object>(items: (Item | Promise<Item>)[]): Item[] | Promise<Item[]> {
  const isReady = items.every((item) => !("then" in item));
  return isReady ? (items as Item[]) : Promise.all(items as Promise<Item>[]);
}

async function joined<Item>(slices: AsyncIterable<Item[]>): Promise<Item[]> {
  const all: Item[] = [];
  for await (const slice of slices) all.push(...slice);
  return all;
}

/** Objects are equal even if their properties were written in another order. */
function isEqualValue(a: StoredVersion, b: StoredVersion): boolean {
  if (isSameValue(a.value, b.value)) return true;
  if (a.value.bytes.length !== b.value.bytes.length) return false;
  const one = decodeVersion(asReplied(a, 0));
  const other = decodeVersion(asReplied(b, 0));
  return one.type === "value" && other.type === "value" && isEqual(one.value, other.value);
}

/**
 * Changes with the same context object replace each other (D-1), so no two reads may share one. All
 * empty contexts are one object, and reads return that object until the copy's first sync or
 * change.
 */
function distinct(context: CausalContext): CausalContext {
  if (!context.isEmpty) return context;
  return Object.assign(Object.create(CausalContext.prototype) as object, context);
}

function asReplied(
  { dot, value, expiresAtMs, writtenAtMs, user }: StoredVersion,
  nowMs: number,
): WireVersion {
  // The app may change the bytes that it gets.
  const own =
    value.tag === ValueTag.msgpack ? value : { ...value, bytes: new Uint8Array(value.bytes) };
  return {
    dot,
    value: own,
    ttlMs: expiresAtMs && expiresAtMs - nowMs,
    writtenAtMs,
    user,
  } as WireVersion;
}
