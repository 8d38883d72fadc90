/** Turns the copy of a cluster's server into the first snapshot of a site. @see SPEC.md S-16 */
import type { Partitioning } from "@vclock/protocol/internal";
import { allPartsRecord, inheritedRecord } from "@vclock/replica/internal";
import { rewriteCopy } from "@vclock/store-lmdb/internal";

/** @throws CopyError if the copy is incomplete, damaged, or of a newer format */
export function firstSnapshot(
  copy: AsyncIterable<Uint8Array>,
  parts: Partitioning,
): AsyncIterable<Uint8Array> {
  return rewriteCopy(copy, async function* (records) {
    for await (const record of records) yield inheritedRecord(record);
    yield allPartsRecord(parts);
  });
}
