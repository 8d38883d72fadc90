/** How a store continues without entries that have left a log too early. @see SPEC.md S-13 */
import type { VersionVector } from "@vclock/clock";
import { hasPart, partOfKey } from "@vclock/protocol/internal";
import { fromUtf8 } from "../../bytes/utf8.js";
import { inspectCut } from "../../inspect.js";
import { openCore } from "../../state/core.js";
import { dotRange, Table, textOfKey } from "../../state/layout/keyspace.js";
import type { Batch, Store } from "../../store.js";
import { clusterOfOne } from "../config.js";
import type { PartRange, SiteConfig } from "../io.js";
import { readParts } from "../parts-record.js";

/**
 * Advances the clock of a worker's store over entries that it will never get.
 *
 * @returns its new clock, and one that covers all the changes that it has: parts from a snapshot
 *   can be ahead of its clock
 * @throws StoreError
 */
export async function skipEntries(
  store: Store,
  config: SiteConfig,
  to: VersionVector,
): Promise<{ readonly clock: VersionVector; readonly skippedFrom: VersionVector }> {
  const { state } = openCore(clusterOfOne(config), store);
  const ahead = readParts(store)?.ahead ?? [];
  const skippedFrom = ahead.reduce((all, { clock }) => all.merge(clock), state.open.clock);
  const clock = state.open.clock.merge(to);
  state.updateCut({ clock });
  const batch = state.seal();
  if (batch !== undefined) await store.write(batch);
  return { clock, skippedFrom };
}

/**
 * Whether a store has an update or a delete in some parts that is after one clock, and covered by
 * another.
 */
export function hasChangesIn(
  store: Store,
  parts: PartRange,
  { from, to }: { readonly from: VersionVector; readonly to: VersionVector },
): boolean {
  for (const [log, until] of to.filter((node, counter) => counter > from.get(node)))
    for (const table of [Table.versions, Table.deletes])
      for (const [, key] of store.range(dotRange(table, log, from.get(log), until)))
        if (hasPart(parts, partOfKey(fromUtf8(key), parts))) return true;
  return false;
}

/** The clock of the store that a copy was made of. */
export async function clockOfCopy(
  records: AsyncIterable<Batch>,
): Promise<VersionVector | undefined> {
  return inspectCut(await metaOfCopy(records))?.clock;
}

/** A store that has only the records of a copy's table `meta`, and only `get`. */
export async function metaOfCopy(records: AsyncIterable<Batch>): Promise<Store> {
  const meta = new Map<string, Uint8Array>();
  for await (const { puts } of records)
    for (const [key, value] of puts)
      if (key[0] === Table.meta) meta.set(textOfKey(key), value.slice());
  return { get: (key) => meta.get(textOfKey(key)) } as Store;
}
