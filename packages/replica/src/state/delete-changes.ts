/**
 * The changes of a batch to the index of remembered deletes: the last one of each dot.
 */
import type { Dot, NodeId } from "@vclock/clock";
import { dotKey, Table } from "./layout/keyspace.js";

export interface Delete {
  readonly dot: Dot;
  readonly key: string;
}

type ByCounter = Map<number, string | undefined>;

export class DeleteChanges {
  readonly #nodes = new Map<NodeId, ByCounter>();

  /** @param key the user's key; `undefined` removes the entry */
  set({ node, counter }: Dot, key: string | undefined): void {
    let counters = this.#nodes.get(node);
    if (counters === undefined) this.#nodes.set(node, (counters = new Map() as ByCounter));
    counters.set(counter, key);
  }

  /** The deletes that the batch adds. */
  remembered(): Delete[] {
    const deletes: Delete[] = [];
    for (const [node, counters] of this.#nodes)
      for (const [counter, key] of counters)
        if (key !== undefined) deletes.push({ dot: { node, counter }, key });
    return deletes;
  }

  /** Calls back with each change, as the store's key of the dot and the user's key. */
  forEach(call: (storeKey: Uint8Array, key: string | undefined) => void): void {
    if (this.#nodes.size === 0) return;
    for (const [node, counters] of this.#nodes) {
      for (const [counter, key] of counters) call(dotKey(Table.deletes, { node, counter }), key);
    }
  }
}
