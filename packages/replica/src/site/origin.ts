/**
 * A site that continues a cluster. The cluster's store becomes its first snapshot, with all dots,
 * and the cluster's node ids become logs that have ended.
 *
 * @see SPEC.md S-16
 */
import { isReceiptKey, type Partitioning, tagOf } from "@vclock/protocol/internal";
import { encodeContainer } from "../state/layout/container-record.js";
import { Table, textOfKey } from "../state/layout/keyspace.js";
import { decodeContainer } from "../state/layout/records.js";
import type { StorePut } from "../state/raw-writes.js";
import type { Batch } from "../store.js";
import { bare } from "../values/stamp.js";
import { encodeParts, PARTS_KEY } from "./parts-record.js";

/**
 * Whether a key has receipts that a cluster gave. A push to a cluster could change keys of any
 * part, so every worker keeps these. No log entry changes them.
 */
export function isClusterReceipt(key: string): boolean {
  return isReceiptKey(key) && tagOf(key) === undefined;
}

/** A record of the copy of a cluster's store, as it is in the first snapshot. */
export function inheritedRecord({ puts, deletes }: Batch): Batch {
  return { puts: puts.map(withoutUser), deletes };
}

/** The last record of the first snapshot. It makes the copy that of a worker with all parts. */
export function allPartsRecord(parts: Partitioning): Batch {
  const range = { ...parts, first: 0, last: parts.count - 1 };
  return { puts: [[PARTS_KEY, encodeParts({ range, ahead: [] })]], deletes: [] };
}

/**
 * Removes the user from a receipt. Otherwise each worker would count it against that user's quota,
 * and an erasure could not remove the name.
 */
function withoutUser(put: StorePut): StorePut {
  const [storeKey, record] = put;
  if (storeKey[0] !== Table.containers || !isClusterReceipt(textOfKey(storeKey))) return put;
  const versions = decodeContainer(record).map(({ dot, value }) => ({ dot, value: bare(value) }));
  return [storeKey, encodeContainer(versions)];
}
