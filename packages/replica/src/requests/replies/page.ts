import type { ChangedKey, KeyPage, ReadReply } from "@vclock/protocol";
import type { Core } from "../../state/core.js";
import { prefixRange, Table, textOfKey } from "../../state/layout/keyspace.js";
import { soundRange } from "../../state/salvage.js";
import { pageBytes } from "./shown.js";

/**
 * The keys that begin with `prefix`, with their values: all from one cut. Called while no batch is out: the store shows the durable cut.
 *
 * @throws StoreReadError, StoreDamagedError
 */
export function pageOf(
  core: Core,
  prefix: string,
  { after, limit }: KeyPage,
  read: (key: string) => ChangedKey,
): Required<Pick<ReadReply, "others" | "after">> {
  const { keysPageMax, pullBytesMax } = core.tuning;
  const others: ChangedKey[] = [];
  let looked = 0;
  let bytes = 0;
  let last: string | undefined;
  for (const [storeKey] of soundRange(core.store, prefixRange(Table.containers, prefix, after))) {
    if (others.length >= limit || looked >= keysPageMax || bytes >= pullBytesMax)
      return { others, after: last };
    last = textOfKey(storeKey);
    looked++;
    const found = read(last);
    bytes += found.key.length + pageBytes(core, last, found.versions);
    if (found.versions.length > 0) others.push(found);
  }
  return { others, after: undefined };
}
