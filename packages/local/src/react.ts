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
  useRef,
  useState,
  useSyncExternalStore,
} from "react";
import type { Local, LocalStatus } from "./api.js";
import { compareKeys } from "./foundation/index.js";
import type { LocalCollection, RecordQuery, StoredRecord } from "./records/api.js";
import type { Records } from "./records/collection.js";

const NOT_OPEN: LocalStatus = {
  online: false,
  pending: 0,
  rejected: 0,
  syncedAt: undefined,
  error: undefined,
};

/**
 * Opens a copy in the browser, and closes it when the component unmounts or is hot-reloaded, or
 * when a dependency changes. `undefined` until it is open, and on a server. If it cannot be opened,
 * the component throws that error.
 *
 * @param open returns `undefined` to open nothing, as while the user is signed out
 * @example
 * const local = useLocal(() => openLocal({ name: `todo-${user}`, servers, prefixes }), [user]);
 */
export function useLocal(
  open: () => Promise<Local> | undefined,
  dependencies: DependencyList,
): Local | undefined {
  const [opened, setOpened] = useState<{ local: Local; dependencies: DependencyList }>();
  const closed = useRef<Promise<unknown>>(Promise.resolve());
  useEffect(() => {
    let isActive = true;
    // Some storages can be open only once, so the previous copy closes first.
    const opening = closed.current.then(() => (isActive ? open() : undefined));
    opening.then(
      (local) => isActive && local && setOpened({ local, dependencies }),
      (error: unknown) =>
        isActive &&
        setOpened(() => {
          throw error;
        }),
    );
    return () => {
      isActive = false;
      setOpened(undefined);
      closed.current = opening.then((local) => local?.close()).catch(() => {});
    };
  }, dependencies);
  const isCurrent = opened?.dependencies.every((each, at) => Object.is(each, dependencies[at]));
  return isCurrent ? opened?.local : undefined;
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

/** Whether the copy is online, how many changes are waiting, and when it last synced. */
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

/**
 * The records of a query. `undefined` until the first read. A record is the same object until it
 * changes. After the query changes, the previous records stay until the new ones are read.
 *
 * @param dependencies the values that `query.where` uses
 */
export function useRecords<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  query: RecordQuery<T> = {},
  dependencies: DependencyList = [],
): readonly StoredRecord<T>[] | undefined {
  // A component may make its collection anew in each render.
  const store = (collection as Records | undefined)?.table.store;
  const prefix = collection?.prefix;
  const { id, after, limit, reverse, where } = query;
  const [shown, show] = useState<{
    store: unknown;
    prefix: unknown;
    id: unknown;
    records: readonly StoredRecord<T>[];
  }>();
  useEffect(() => {
    const listener = (records: readonly StoredRecord<T>[], isComplete: boolean): void =>
      show((before) => {
        // A list that shrinks while it is read again would lose its scroll position.
        const isSame = before?.store === store && before?.prefix === prefix;
        const count = isSame ? (before?.records.length ?? 0) : 0;
        return isComplete || records.length > count ? { store, prefix, id, records } : before;
      });
    return collection?.subscribe(listener, query);
  }, [store, prefix, id, after, limit, reverse, where === undefined, ...dependencies]);
  const isCurrent = shown?.store === store && shown?.prefix === prefix && shown?.id === id;
  return isCurrent ? shown?.records : undefined;
}

/** One record. `undefined` until the first read, and `null` if it is absent, deleted or invalid. */
export function useRecord<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
  id: string,
): StoredRecord<T> | null | undefined {
  const records = useRecords(id === undefined ? undefined : collection, { id });
  return records && (records[0] ?? null);
}

/** The records that have `$conflicts`. */
export function useConflicts<T, Input>(
  collection: LocalCollection<T, Input> | undefined,
): readonly StoredRecord<T>[] | undefined {
  return useRecords(collection, { where: (record) => record.$conflicts !== undefined });
}

export { type ShownFile, useFile } from "./files/use-file.js";
