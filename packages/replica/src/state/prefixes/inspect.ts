/** Reads the prefix indexes of a store, for the simulator and tests. */
import type { Dot } from "@vclock/clock";
import type { Store } from "../../store.js";
import { rowOfKey, rowsOfIndex, Table } from "../layout/keyspace.js";
import type { Cut } from "../layout/records.js";
import { Catalog } from "./catalog.js";
import type { Head } from "./head.js";
import { decodeDelete, type KeptDelete } from "./kept-deletes.js";
import { decodeRow } from "./version-row.js";

export interface InspectedIndex {
  readonly head: Head;
  readonly versions: readonly { readonly dot: Dot; readonly hash: number }[];
  readonly deletes: readonly KeptDelete[];
}

/** The indexes that are valid with this cut. @throws StoreError */
export function inspectIndexes(store: Store, cut: Cut): InspectedIndex[] {
  const { firstIndex } = cut;
  if (firstIndex === undefined) return [];
  return Array.from(new Catalog(store, firstIndex).heads.values(), (head) => {
    const rowsOf = (table: Table): { dot: Dot; record: Uint8Array }[] =>
      Array.from(store.range(rowsOfIndex(table, head.id)), ([storeKey, record]) => ({
        dot: rowOfKey(storeKey).dot,
        record,
      }));
    const versions = rowsOf(Table.prefixVersions).flatMap(({ dot: { node }, record }) =>
      decodeRow(record).map(({ counter, hash }) => ({ dot: { node, counter }, hash })),
    );
    const deletes = rowsOf(Table.prefixDeletes).map(({ dot, record }) =>
      decodeDelete(head, dot, record),
    );
    return { head, versions, deletes };
  });
}
