/** The least that it takes to keep keys in vclock's store. There are no dots, no index and no clock. */
import type { Value } from "@vclock/protocol";
import { openLmdbStore } from "@vclock/store-lmdb";
import type { Write } from "../groups.js";

export interface Changes {
  readonly changes: readonly { readonly key: string; readonly value: Value | undefined }[];
}

/** Reads each key before it writes it, as every server must that keeps concurrent values. */
export async function toStore(directory: string): Promise<Write<Changes>> {
  const store = await openLmdbStore({ directory });
  return (entries, written) => {
    const puts: [Uint8Array, Uint8Array][] = [];
    for (const { changes } of entries) {
      for (const { key, value } of changes) {
        const storeKey = Buffer.from(key);
        store.get(storeKey);
        if (value !== undefined) puts.push([storeKey, value.bytes]);
      }
    }
    void store.write({ puts, deletes: [] }).then(written);
  };
}
