import type { KeyEntry, KeysReply, KeysRequest } from "@vclock/protocol";
import type { Core } from "../../state/core.js";
import { prefixRange, Table, textOfKey } from "../../state/layout/keyspace.js";
import { decodeContainer } from "../../state/layout/records.js";
import { readable, soundRange } from "../../state/salvage.js";
import { isOnePlainVersion } from "../../state/layout/single-version.js";
import { countValues } from "../../values/view.js";
import { countPresented, unhidden } from "./shown.js";

/**
 * One page of keys. Called while no batch is out: the store shows the durable cut.
 *
 * @throws StoreReadError, StoreDamagedError
 */
export function listKeys(core: Core, request: KeysRequest): KeysReply {
  const { prefix, conflictsOnly, id } = request;
  const { keysPageMax, pullBytesMax } = core.tuning;
  const limit = Math.min(request.limit, keysPageMax);
  const keys: KeyEntry[] = [];
  let looked = 0;
  let bytes = 0;
  let after: string | undefined;
  for (const [storeKey, value] of soundRange(
    core.store,
    prefixRange(Table.containers, prefix, request.after),
  )) {
    if (keys.length >= limit || looked >= keysPageMax || bytes >= pullBytesMax) {
      return { type: "keysReply", id, keys, after, server: core.config.name };
    }
    const key = textOfKey(storeKey);
    const siblings = countSiblings(core, key, value);
    looked++;
    bytes += value?.length ?? 0;
    after = key;
    if (siblings > (conflictsOnly ? 1 : 0)) keys.push({ key, siblings });
  }
  return { type: "keysReply", id, keys, after: undefined, server: core.config.name };
}

/** Most keys have one version that cannot expire: only others are decoded. @param record `undefined` if it is damaged */
function countSiblings(core: Core, key: string, record: Uint8Array | undefined): number {
  if (record === undefined) return countValues(core.state.container(key));
  if (isOnePlainVersion(record)) return 1;
  const container = decodeContainer(record);
  return countPresented(
    core,
    key,
    unhidden(core, container.length === 1 ? container : readable(container)),
  );
}
