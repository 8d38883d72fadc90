/**
 * Connects collections of records to TanStack DB, for live queries and joins.
 *
 * @packageDocumentation
 */
import type { CollectionConfig, PendingMutation, SyncConfig } from "@tanstack/db";
import { copyOf, type Fields, isPlainObject } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { checkOptions } from "./check-options.js";
import type { LocalCollection, StoredRecord } from "./records/api.js";
import { apply, type Change } from "./records/write/apply.js";
import { applyBatch } from "./records/write/batch.js";
import { remove } from "./records/write/changes.js";
import { insert } from "./records/write/insert.js";
import { type EditTarget, noRecord, targetOfId, targetOfRecord } from "./records/write/target.js";
import { replace, update } from "./records/write/update.js";
import type { Records } from "./records/collection.js";
import type { AnyRecord } from "./records/model/decode.js";
import type { LiveQuery } from "./records/live.js";

/** The `utils` of the TanStack collection. */
export type RecordUtils<T> = {
  /** The record that a row is a copy of, as `resolve` and `versionOf` need it. */
  readonly recordOf: (id: string) => StoredRecord<T> | undefined;
};

type SyncParams = Parameters<SyncConfig<AnyRecord, string>["sync"]>[0];
type Rows = PendingMutation["collection"];
type Mutating = Parameters<typeof commit>[0];

/** The source of a row that the user has inserted. */
class Insertion {
  /** Missing until the insert is stored, and for good if it fails. */
  record: AnyRecord | undefined;
}

/** The record in the metadata of a row, which TanStack passes to each mutation. */
const SOURCE = Symbol("vclock.source");

/** Maps each `recordOf` function to its adapter, so that a mutation can find the adapter. */
const adapters = new WeakMap<object, Adapter>();

/**
 * The options for TanStack's `createCollection`. Outside a transaction, one call can change any
 * number of rows. It is atomic if they fit into one update.
 *
 * @example
 * const rows = createCollection(collectionOptions(todos));
 */
export function collectionOptions<T extends object, Input>(
  collection: LocalCollection<T, Input>,
  options: {
    /** Called when a mutation fails, and is rolled back. By default, it prints a warning. */
    readonly onError?: ((error: Error) => void) | undefined;
  } = {},
): CollectionConfig<StoredRecord<T>, string, never, RecordUtils<T>> & {
  readonly utils: RecordUtils<T>;
} {
  checkOptions(options, "onError");
  const adapter = new Adapter(collection as unknown as Records, options.onError ?? warn);
  const recordOf = (id: string) => adapter.shown.get(id) as StoredRecord<T> | undefined;
  adapters.set(recordOf, adapter);
  const commitBatch = (params: Mutating): Promise<void> => persist(params, applyBatch);
  return {
    getKey: (row) => adapter.keyOf(row),
    sync: {
      sync: (params) => adapter.sync(params as unknown as SyncParams),
      rowUpdateMode: "full",
    },
    onInsert: commitBatch,
    onUpdate: commitBatch,
    onDelete: commitBatch,
    utils: { recordOf },
  };
}

/**
 * Stores a transaction as one atomic update. Pass it as the `mutationFn` of `createTransaction` or
 * call it from that of `createOptimisticAction`.
 *
 * @throws {TooLargeError} if the transaction has too many records for one update
 */
export function commit(params: {
  readonly transaction: { readonly mutations: readonly object[] };
}): Promise<void> {
  return persist(params, apply);
}

async function persist(
  { transaction }: Mutating,
  store: (changes: readonly Change[]) => Promise<void>,
): Promise<void> {
  const mutations = transaction.mutations as readonly PendingMutation[];
  const collections = [...new Set(mutations.map(({ collection }) => collection))];
  try {
    await store(mutations.map(changeOf));
  } catch (error) {
    // TanStack rolls back in silence, unless the app awaits the transaction.
    const listeners = new Set(collections.map((rows) => adapterOf(rows)?.onError ?? warn));
    for (const listener of listeners) queueMicrotask(() => listener(error as Error));
    mutations.forEach(end);
    throw error;
  }
  for (const rows of collections) await adapterOf(rows)?.confirm(rows);
  mutations.forEach(end);
}

function end(mutation: PendingMutation): void {
  adapterOf(mutation.collection)?.end(mutation);
}

function adapterOf(rows: Rows): Adapter | undefined {
  return adapters.get(rows.utils.recordOf);
}

function changeOf(mutation: PendingMutation): Change {
  const adapter = adapterOf(mutation.collection);
  if (adapter !== undefined) return adapter.changeOf(mutation);
  const { id } = mutation.collection;
  throw new InvalidOptionError(`The collection ${id} was not made by collectionOptions`);
}

function warn(error: Error): void {
  console.warn("vclock: a mutation of TanStack DB failed, and was undone.", error);
}

class Adapter {
  /** The records that TanStack has. */
  shown = new Map<string, AnyRecord>();
  #syncing: { readonly live: LiveQuery; readonly params: SyncParams } | undefined;
  /**
   * The record that each row was made from. An optimistic row inherits it, so it is the record that
   * the user has seen, even if a newer one has arrived under that row.
   */
  readonly #sources = new WeakMap<object, AnyRecord | Insertion>();
  /**
   * The records that TanStack had when the user deleted their rows. It keeps them until no mutation
   * is pending, even after it was given newer ones. If Ann inserts the row again meanwhile, and
   * sets the title that the deleted record had, that must still count as an edit.
   */
  readonly #deleted = new WeakSet<AnyRecord>();
  /** The row in the previous call of `keyOf`, if it had a source. */
  #previous: { readonly id: string; readonly source: AnyRecord | Insertion } | undefined;

  constructor(
    readonly records: Records,
    readonly onError: (error: Error) => void,
  ) {}

  sync(params: SyncParams): () => void {
    noticeDates(params.collection);
    const live = this.records.live((records, isComplete) => {
      this.#show(params, records);
      if (isComplete) params.markReady();
    });
    this.#syncing = { live, params };
    return () => {
      live.stop();
      this.#syncing = undefined;
      this.shown = new Map();
    };
  }

  /**
   * Also passes the source of a row on to its edited copy. In each update, TanStack calls this for
   * the row and then for the copy, to check that the key stays. That is the only link between the
   * two: if a transaction edits a row twice, its one mutation no longer says what the user saw.
   */
  keyOf(row: { readonly id: string }): string {
    const source = this.#sources.get(row);
    if (source === undefined && this.#previous !== undefined && this.#previous.id === row.id)
      this.#sources.set(row, this.#previous.source);
    this.#previous = source && { id: row.id, source };
    return row.id;
  }

  changeOf(mutation: PendingMutation): Change {
    const { type, key, changes, original, modified, metadata, syncMetadata } = mutation;
    const { table } = this.records;
    if (type === "insert") return this.#insert(modified);
    // A row that was deleted and inserted again has its source only in the metadata.
    const stored = (syncMetadata as { [SOURCE]?: AnyRecord })[SOURCE];
    const synced = stored && this.#deleted.has(stored) ? undefined : stored;
    if (type === "delete" && stored !== undefined) this.#deleted.add(stored);
    // TanStack merges a delete and an insert of one transaction into an update. Its changes are
    // against the synced row, which lacks the user's pending edits.
    if (type === "update" && this.#isFromSync(original) && !this.#isFromSync(modified))
      return replace(table, synced ? targetOfRecord(synced) : targetOfId(key as string), modified);

    const isForever = (metadata as { forever?: unknown } | undefined)?.forever === true;
    const changeFor = (target: EditTarget): Change =>
      type === "update" ? update(table, target, changes) : remove(table, target, isForever);
    // A row that was edited before its insert was committed had no source to pass on.
    const source = this.#sources.get(modified) ?? this.#sources.get(original) ?? synced;
    if (!(source instanceof Insertion))
      return changeFor(source ? targetOfRecord(source) : targetOfId(key as string));
    this.#sources.set(modified, source);
    // The plan runs after the insert. If that has failed, a record with this id is another user's.
    const plan: Change["plan"] = (now, ...rest) => {
      if (source.record) return changeFor(targetOfRecord(source.record)).plan(now, ...rest);
      if (type === "update") throw noRecord(now);
      return { writes: [] };
    };
    return { table, id: key as string, plan };
  }

  #insert(row: object): Change {
    const insertion = new Insertion();
    this.#sources.set(row, insertion);
    let record: AnyRecord | undefined;
    const change = insert(this.records.table, row, (made) => (record = made));
    const plan: Change["plan"] = async (...args) => {
      const planned = await change.plan(...args);
      const done = (): void => {
        planned.done?.();
        insertion.record = record;
      };
      return { ...planned, done };
    };
    return { ...change, plan };
  }

  #isFromSync(row: object): boolean {
    return this.#sources.has(row) && !(this.#sources.get(row) instanceof Insertion);
  }

  /** If a delete has failed, or has changed nothing, the user sees the same record again. */
  end({ type, key }: PendingMutation): void {
    const record = this.shown.get(key as string);
    if (type === "delete" && record !== undefined) this.#deleted.delete(record);
  }

  /** Gives TanStack the stored rows, before it drops the optimistic ones. */
  async confirm(rows: Rows): Promise<void> {
    // TanStack DB 0.9 does not start the sync for a mutation.
    if (this.#syncing === undefined) rows.startSyncImmediate();
    await this.#syncing?.live.settled();
    // TanStack shows an optimistic row until the next commit of the sync. An edit that stores
    // nothing would cause none, so this commits an empty one.
    this.#syncing?.params.begin();
    void this.#syncing?.params.commit();
  }

  #show(params: SyncParams, records: readonly AnyRecord[]): void {
    const { shown } = this;
    params.begin();
    for (const record of records) {
      const before = shown.get(record.id);
      if (before === record) continue;
      shown.set(record.id, record);
      // A form may change the record in place, and TanStack would then miss the change of the row.
      const value = copyOf({ ...record });
      params.write({ type: before ? "update" : "insert", value, metadata: { [SOURCE]: record } });
      this.#sources.set(value, record);
    }
    if (shown.size > records.length) {
      const ids = new Set(records.map(({ id }) => id));
      for (const key of shown.keys())
        if (!ids.has(key) && shown.delete(key)) params.write({ type: "delete", key });
    }
    void params.commit();
  }
}

/**
 * TanStack tracks assignments, so after `row.due.setDate(1)` it would report success without
 * calling the adapter. This wraps the `update` of a collection, to assign such dates.
 */
function noticeDates(rows: SyncParams["collection"]): void {
  if (Object.hasOwn(rows, "update")) return;
  const original = rows.update.bind(rows) as (...args: unknown[]) => never;
  const withDates = (edit: Function) => (drafts: AnyRecord | AnyRecord[]) => {
    edit(drafts);
    for (const draft of [drafts].flat()) assignDates(draft, rows.get(draft.id) ?? {});
  };
  rows.update = (...args: unknown[]) =>
    original(...args.map((each) => (typeof each === "function" ? withDates(each) : each)));
}

function assignDates(draft: Fields, before: object): void {
  for (const [name, old] of Object.entries(before)) {
    if (!(old instanceof Date || Array.isArray(old) || isPlainObject(old))) continue;
    const value = draft[name];
    if (typeof value !== "object" || value === null) continue;
    if (!(value instanceof Date)) assignDates(value as Fields, old);
    else if (old instanceof Date && value.getTime() !== old.getTime()) {
      // TanStack ignores the assignment of an equal value.
      Object.assign(draft, { [name]: null });
      Object.assign(draft, { [name]: value });
    }
  }
}
