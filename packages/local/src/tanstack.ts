/**
 * Connects collections of records to TanStack DB, for live queries and joins.
 *
 * @packageDocumentation
 */
import type { CollectionConfig, PendingMutation, SyncConfig } from "@tanstack/db";
import { InvalidOptionError } from "@vclock/sdk";
import type { LocalCollection, StoredRecord } from "./records/api.js";
import { apply, type Change } from "./records/apply.js";
import { insert, remove, update } from "./records/changes.js";
import type { Records } from "./records/collection.js";
import type { LiveQuery } from "./records/live.js";
import type { AnyRecord } from "./records/decode.js";

/** The `utils` of the TanStack collection. */
export type RecordUtils<T> = {
  /** The record that a row is a copy of, as `resolve` and forms need it. */
  readonly recordOf: (id: string) => StoredRecord<T> | undefined;
};

type SyncParams = Parameters<SyncConfig<AnyRecord, string>["sync"]>[0];

/**
 * The record that a row was made from. An optimistic row inherits it, so it is the record that the
 * user has seen, even if a newer one has arrived under that row.
 */
const SOURCE = Symbol("vclock.source");

interface Sourced {
  readonly [SOURCE]?: () => AnyRecord;
}

/** Maps each `recordOf` function to its adapter, so that a mutation can find the adapter. */
const adapters = new WeakMap<object, Adapter>();

/**
 * The options for TanStack's `createCollection`.
 *
 * @example
 * const rows = createCollection(collectionOptions(todos));
 */
export function collectionOptions<T extends object, Input>(
  collection: LocalCollection<T, Input>,
): CollectionConfig<StoredRecord<T>, string, never, RecordUtils<T>> & {
  readonly utils: RecordUtils<T>;
} {
  const adapter = new Adapter(collection as unknown as Records);
  const recordOf = (id: string) => adapter.shown.get(id) as StoredRecord<T> | undefined;
  adapters.set(recordOf, adapter);
  return {
    getKey: ({ id }) => id,
    sync: {
      sync: (params) => adapter.sync(params as unknown as SyncParams),
      rowUpdateMode: "full",
    },
    onInsert: commit,
    onUpdate: commit,
    onDelete: commit,
    utils: { recordOf },
  };
}

/**
 * Stores a transaction as one atomic update. Pass it as the `mutationFn` of `createTransaction` or
 * call it from that of `createOptimisticAction`.
 */
export async function commit(params: {
  readonly transaction: { readonly mutations: readonly object[] };
}): Promise<void> {
  const mutations = params.transaction.mutations as readonly PendingMutation[];
  await apply(mutations.map((mutation) => adapterOf(mutation).changeOf(mutation)));
  // TanStack drops its optimistic rows now, so it must have the stored ones.
  for (const adapter of new Set(mutations.map(adapterOf))) await adapter.live?.settled();
}

function adapterOf({ collection }: PendingMutation): Adapter {
  const adapter = adapters.get(collection.utils.recordOf);
  if (adapter !== undefined) return adapter;
  throw new InvalidOptionError(`The collection ${collection.id} was not made by collectionOptions`);
}

class Adapter {
  /** The records that TanStack has. */
  shown = new Map<string, AnyRecord>();
  live: LiveQuery | undefined;

  constructor(readonly records: Records) {}

  sync(params: SyncParams): () => void {
    const live = this.records.live((records, isComplete) => {
      this.#show(params, records);
      if (isComplete) params.markReady();
    });
    this.live = live;
    return () => {
      live.stop();
      this.shown = new Map();
    };
  }

  changeOf({ type, key, changes, modified, metadata, syncMetadata }: PendingMutation): Change {
    const { table } = this.records;
    if (type === "insert") return insert(table, modified);
    // A row that was deleted and inserted again has its source only in the metadata.
    const sources = [modified, syncMetadata].map((each) => (each as Sourced)[SOURCE]?.());
    const target = sources.find((record) => record?.id === key) ?? (key as string);
    if (type === "update") return update(table, target, changes, "all");
    return remove(table, target, (metadata as { forever?: unknown } | undefined)?.forever === true);
  }

  #show(params: SyncParams, records: readonly AnyRecord[]): void {
    const { shown } = this;
    params.begin();
    for (const value of records) {
      const before = shown.get(value.id);
      if (before === value) continue;
      shown.set(value.id, value);
      const metadata = { [SOURCE]: () => value };
      const row = { ...value, ...metadata };
      params.write({ type: before ? "update" : "insert", value: row, metadata });
    }
    if (shown.size > records.length) {
      const ids = new Set(records.map(({ id }) => id));
      for (const key of shown.keys())
        if (!ids.has(key) && shown.delete(key)) params.write({ type: "delete", key });
    }
    void params.commit();
  }
}
