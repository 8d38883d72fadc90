/**
 * React hooks for a local copy. Each also takes `undefined`, for a copy that is not open yet, and
 * works in server rendering.
 *
 * @packageDocumentation
 */
import type { Data, Entry, ReadResult } from "@vclock/sdk";
import {
  type DependencyList,
  useCallback,
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
} from "react";
import type { Local, LocalStatus } from "./api.js";
import { compareKeys } from "./foundation/index.js";
import type {
  LocalCollection,
  MaybeValidRecord,
  QueryWithInvalid,
  RecordQuery,
  StoredRecord,
} from "./records/api.js";
import type { RecordsAcrossSpaces } from "./records/across.js";
import type {
  CollectionAcrossSpaces,
  InSpace,
  LeftOutSpace,
  QueryAcrossSpaces,
} from "./records/across-api.js";
import type { Records } from "./records/collection.js";
import type { Query } from "./records/query.js";
import { useUntilUnmount } from "./use-until-unmount.js";

const NOT_OPEN: LocalStatus = {
  online: false,
  pending: 0,
  rejected: 0,
  syncedAt: undefined,
  error: undefined,
};

/**
 * Opens a copy in the browser, and closes it when the component unmounts or is hot-reloaded, or
 * when a dependency changes. It stays open while `<Activity>` hides the component. `undefined`
 * until it is open, and on a server. If it cannot be opened, the component throws that error.
 *
 * @param open returns `undefined` to open nothing, as while the user is signed out
 * @example
 * const local = useLocal(() => openLocal({ name: `todo-${user}`, servers, prefixes }), [user]);
 */
export function useLocal(
  open: () => Promise<Local> | undefined,
  dependencies: DependencyList,
): Local | undefined {
  const [opened, setOpened] = useState<{ local: Local; key: object }>();
  const key = useMemo(() => ({}), dependencies);
  const closed = useRef<Promise<unknown>>(Promise.resolve());
  useUntilUnmount(() => {
    let isActive = true;
    // Some storages can be open only once, so the previous copy closes first.
    const opening = closed.current.then(() => (isActive ? open() : undefined));
    opening.then(
      (local) => isActive && local && setOpened({ local, key }),
      (error: unknown) =>
        isActive &&
        setOpened(() => {
          throw error;
        }),
    );
    return () => {
      isActive = false;
      closed.current = opening.then((local) => local?.close()).catch(() => {});
    };
  }, key);
  return opened?.key === key ? opened.local : undefined;
}

/**
 * A key's value or conflict, with its context. `undefined` until the first read, which does not
 * wait for the network.
 */
export function useKey<T = Data>(local: Local | undefined, key: string): ReadResult<T> | undefined {
  const [shown, show] = useState<{ local: Local; read: ReadResult<T> }>();
  useEffect(() => {
    if (local === undefined) return undefined;
    let isFirst = true;
    let isActive = true;
    const stop = local.subscribe(key, (changed) => {
      // The first call lists no absent key.
      if (isFirst || changed.some((read) => read.key === key))
        void local.read<T>(key).then((read) => isActive && show({ local, read }));
      isFirst = false;
    });
    return () => {
      isActive = false;
      stop();
    };
  }, [local, key]);
  return shown?.local === local && shown?.read.key === key ? shown.read : undefined;
}

/**
 * The entries of a prefix, in the order of their keys. An entry is the same object until its key
 * changes. `undefined` until the first read.
 */
export function usePrefix<T = Data>(
  local: Local | undefined,
  prefix: string,
): readonly Entry<T>[] | undefined {
  const [shown, show] = useState<{ local: Local; prefix: string; entries: Entry<T>[] }>();
  useEffect(() => {
    if (local === undefined) return undefined;
    const all = new Map<string, Entry<T>>();
    return local.subscribe<T>(prefix, (changed) => {
      for (const read of changed) {
        if (read.type === "absent") all.delete(read.key);
        else all.set(read.key, read);
      }
      show({ local, prefix, entries: [...all.values()].sort((a, b) => compareKeys(a.key, b.key)) });
    });
  }, [local, prefix]);
  return shown?.local === local && shown?.prefix === prefix ? shown.entries : undefined;
}

/** Whether the copy is online, what is unsaved, when it last synced, and who its user is. */
export function useStatus(local: Local | undefined): LocalStatus {
  const subscribe = useCallback(
    (changed: () => void) => local?.onEvent(changed) ?? (() => {}),
    [local],
  );
  return useSyncExternalStore(
    subscribe,
    () => local?.status ?? NOT_OPEN,
    () => NOT_OPEN,
  );
}

/** The result of {@link useRecordList}. */
export interface RecordList<Item> {
  /** As `useRecords` returns them. */
  readonly records: readonly Item[] | undefined;
  /**
   * Whether the copy has downloaded the collection, and all records of the query are read. Until
   * then, an empty list does not mean that there are none.
   */
  readonly isComplete: boolean;
}

/** `leftOut` is not enumerable, because only a list across spaces has it once it is read. */
const NOT_READ: RecordList<never> = Object.defineProperty(
  { records: undefined, isComplete: false },
  "leftOut",
  { value: [] },
);

type Source = Records | RecordsAcrossSpaces;

/**
 * The records of a query. `undefined` until the first read. A record is the same object until it
 * changes. After the query changes, the previous records stay until the new ones are read.
 *
 * @param dependencies the values that the functions `query.where` and `query.orderBy` use
 */
export function useRecords<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  query: QueryWithInvalid<T>,
  dependencies?: DependencyList,
): readonly MaybeValidRecord<T>[] | undefined;
export function useRecords<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  query?: RecordQuery<T>,
  dependencies?: DependencyList,
): readonly StoredRecord<T>[] | undefined;
export function useRecords(
  collection: object | undefined,
  query: object = {},
  dependencies: DependencyList = [],
): readonly unknown[] | undefined {
  return useList(collection as Records | undefined, query, dependencies).records;
}

/**
 * Like {@link useRecords}, and also tells whether the list is complete.
 *
 * @example
 * const { records, isComplete } = useRecordList(todos);
 * if (!records?.length) return isComplete ? "Nothing to do" : "Loading";
 */
export function useRecordList<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  query: QueryWithInvalid<T>,
  dependencies?: DependencyList,
): RecordList<MaybeValidRecord<T>>;
/** For the result of `acrossSpaces`. `leftOut` has the spaces whose records the list lacks. */
export function useRecordList<T, Input>(
  collection: CollectionAcrossSpaces<T, Input> | undefined,
  query?: QueryAcrossSpaces<T>,
  dependencies?: DependencyList,
): RecordList<StoredRecord<InSpace<T>>> & { readonly leftOut: readonly LeftOutSpace[] };
export function useRecordList<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  query?: RecordQuery<T>,
  dependencies?: DependencyList,
): RecordList<StoredRecord<T>>;
export function useRecordList(
  collection: object | undefined,
  query: object = {},
  dependencies: DependencyList = [],
): RecordList<unknown> {
  return useList(collection as Source | undefined, query, dependencies);
}

function useList(
  collection: Source | undefined,
  query: Query,
  dependencies: DependencyList,
): RecordList<unknown> {
  const { id, after, limit, reverse, where, orderBy, locale, deleted, includeInvalid } = query;
  // The records of an earlier query may stay only if they are of the same kind. A component may
  // make its collection anew in each render.
  const { store, prefix } = collection?.table ?? {};
  const kind = [store, prefix, collection && spacesOf(collection), id, !deleted, !includeInvalid];
  const order = typeof orderBy === "function" || orderBy;
  // A component may make an equal object in each render.
  const start = JSON.stringify(query.startAfter, (_, value: unknown) =>
    typeof value === "bigint" ? `${value}` : value,
  );
  const options = [after, start, limit, reverse, where === undefined, order, locale];
  const inputs = [...kind, ...options, ...dependencies];
  const [shown, show] = useState<{
    kind: DependencyList;
    inputs: DependencyList;
    records: readonly unknown[];
    isComplete: boolean;
    leftOut: readonly LeftOutSpace[] | undefined;
  }>();
  useEffect(() => {
    if (collection === undefined) return undefined;
    return watchList(collection, query, ({ records, isRead, leftOut }, isComplete) =>
      show((before) => {
        // A list that shrinks while it is read again would lose its scroll position.
        const kept = before && isSame(before.kind, kind) ? before : undefined;
        if (isRead || records.length > (kept?.records.length ?? 0))
          return { kind, inputs, records, isComplete, leftOut };
        return kept?.isComplete ? { ...kept, isComplete } : before;
      }),
    );
  }, inputs);
  if (shown === undefined || !isSame(shown.kind, kind)) return NOT_READ;
  const { records, leftOut } = shown;
  const isComplete = shown.isComplete && isSame(shown.inputs, inputs);
  return { records, isComplete, ...(leftOut && { leftOut }) };
}

function spacesOf(collection: Source): object | undefined {
  return "spaces" in collection ? collection.spaces : undefined;
}

/** What a subscription has delivered. */
interface Delivery {
  readonly records: readonly unknown[];
  /** Whether these are all that the copy has now, and no step of a long list. */
  readonly isRead: boolean;
  readonly leftOut: readonly LeftOutSpace[] | undefined;
}

/** Subscribes to a query, and to the download of its prefix. @returns ends both */
function watchList(
  collection: Source,
  query: Query,
  listener: (delivery: Delivery, isComplete: boolean) => void,
): () => void {
  const local = collection.table.local as Local;
  let last: (Delivery & { readonly isComplete: boolean }) | undefined;
  let isLoaded = hasLoaded(collection);
  const report = (): void => last && listener(last, last.isComplete && isLoaded);
  const live = collection.live((records, isComplete, leftOut?: readonly LeftOutSpace[]) => {
    // A query across spaces delivers no steps.
    last = { records, isRead: isComplete || leftOut !== undefined, isComplete, leftOut };
    report();
  }, query);
  const check = async (): Promise<void> => {
    if (isLoaded === hasLoaded(collection)) return;
    // The records of the download are stored by now, but the query may not have read them.
    await Promise.resolve();
    await live.settled();
    isLoaded = hasLoaded(collection);
    report();
  };
  const stopEvents = local.onEvent(() => void check());
  return () => {
    last = undefined;
    live.stop();
    stopEvents();
  };
}

/** A denied prefix has nothing more to load, and nor has a copy without servers. */
function hasLoaded(collection: Source): boolean {
  const { prefix, foundation } = collection.table;
  // A query across spaces knows that by itself.
  if (!foundation?.hasServers || spacesOf(collection)) return true;
  const { prefixes } = collection.table.local as Local;
  const states = [...prefixes].filter(([own]) => prefix.startsWith(own)).map(([, state]) => state);
  return states.includes("current") || (states.length > 0 && states.every((is) => is === "denied"));
}

/** One record. `undefined` until the first read, and `null` if it is absent, deleted or invalid. */
export function useRecord<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  id: string,
): StoredRecord<T> | null | undefined {
  const records = useRecords(id === undefined ? undefined : collection, { id });
  return records && (records[0] ?? null);
}

/** The records that have `$conflicts`, and those that fail the schema. */
export function useConflicts<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  options: { readonly includeInvalid: boolean },
): readonly MaybeValidRecord<T>[] | undefined;
/** The valid records that have `$conflicts`. */
export function useConflicts<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
): readonly StoredRecord<T>[] | undefined;
export function useConflicts(
  collection: object | undefined,
  options?: { readonly includeInvalid: boolean },
): readonly unknown[] | undefined {
  const where = (record: object): boolean => "$conflicts" in record || "$invalid" in record;
  const query = { where, includeInvalid: options?.includeInvalid };
  return useList(collection as Records | undefined, query, []).records;
}

function isSame(a: DependencyList, b: DependencyList): boolean {
  return a.every((each, at) => Object.is(each, b[at]));
}

export { useDraft } from "./records/draft/use-draft.js";
export { type ShownFile, useFile } from "./files/use-file.js";
export { type ShownPresence, usePresence } from "./presence/use-presence.js";
export { type ShownMember, type ShownSpaces, useMembers, useSpaces } from "./spaces/hooks.js";
