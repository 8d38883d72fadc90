/**
 * React hooks for a local copy.
 *
 * @packageDocumentation
 */
import type { Data, Entry, ReadResult } from "@vclock/sdk";
import { useCallback, useEffect, useState, useSyncExternalStore } from "react";
import type { Local, LocalStatus } from "./api.js";
import { compareKeys } from "./query/sorted-keys.js";

/**
 * A key's value or conflict, with its context. `undefined` until the first read, which does not
 * wait for the network.
 */
export function useKey<T = Data>(local: Local, key: string): ReadResult<T> | undefined {
  const [shown, show] = useState<{ local: Local; read: ReadResult<T> }>();
  useEffect(() => {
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
  return shown?.local === local && shown.read.key === key ? shown.read : undefined;
}

/**
 * The entries of a prefix, in the order of their keys. An entry is the same object until its key
 * changes. `undefined` until the first read.
 */
export function usePrefix<T = Data>(local: Local, prefix: string): readonly Entry<T>[] | undefined {
  const [shown, show] = useState<{ local: Local; prefix: string; entries: Entry<T>[] }>();
  useEffect(() => {
    const all = new Map<string, Entry<T>>();
    return local.subscribe<T>(prefix, (changed) => {
      for (const read of changed) {
        if (read.type === "absent") all.delete(read.key);
        else all.set(read.key, read);
      }
      show({ local, prefix, entries: [...all.values()].sort((a, b) => compareKeys(a.key, b.key)) });
    });
  }, [local, prefix]);
  return shown?.local === local && shown.prefix === prefix ? shown.entries : undefined;
}

/** Whether the copy is online, how many changes are waiting, and when it last synced. */
export function useStatus(local: Local): LocalStatus {
  const subscribe = useCallback((changed: () => void) => local.onEvent(changed), [local]);
  return useSyncExternalStore(subscribe, () => local.status);
}
