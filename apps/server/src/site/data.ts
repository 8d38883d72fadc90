/**
 * Opens the data of a worker. The parts that it lacks come from copies that other workers have saved, and the logs have everything since
 * then.
 */
import { rename, rm } from "node:fs/promises";
import { type Site, type Snapshot, SnapshotGoneError } from "@vclock/nats";
import type { Batch } from "@vclock/replica";
import { inspectIdentity } from "@vclock/replica/inspect";
import { Filling, storeRecords } from "@vclock/replica/internal";
import { type PartRange, type SiteConfig, storedParts } from "@vclock/replica/site";
import { readCopy } from "@vclock/store-lmdb/internal";
import { followLink, openStore, type OpenedStore, setAside } from "../incarnation/data-dir.js";
import type { LoopOutput } from "../incarnation/loop.js";
import { has } from "./place.js";

export interface DataParts {
  readonly site: Site;
  readonly config: SiteConfig;
  /** `undefined` for a store in memory. */
  readonly dataDir: string | undefined;
  readonly output: Pick<LoopOutput, "note">;
}

export interface WorkerData {
  readonly store: OpenedStore;
  /** Whether the worker had no data before: the store is empty, or was just filled with copies. */
  readonly isNew: boolean;
}

/** Added to the name of the data directory until the new one is complete. */
const FILLING = ".filling";
/** The worker's own store, as a source of parts. */
const OWN = "own";
/** How often to begin again because a newer copy has replaced one that was being loaded. */
const ATTEMPTS_MAX = 3;

/** @throws DataDirectoryError, InvalidConfigError when the data directory will not do */
export async function openData(parts: DataParts): Promise<WorkerData> {
  const store = await openStore(parts.dataDir);
  try {
    const stored = storedParts(store);
    const isForeign = stored === undefined && inspectIdentity(store) !== undefined;
    if (isForeign || isSame(stored, parts.config.parts)) return { store, isNew: false };
    for (let attempt = 1; ; attempt++) {
      try {
        const filled = await fill(parts, store, stored);
        return { store: filled ?? store, isNew: stored === undefined };
      } catch (error) {
        if (!(error instanceof SnapshotGoneError) || attempt === ATTEMPTS_MAX) throw error;
      }
    }
  } catch (error) {
    await store.close();
    throw error;
  }
}

/** @returns `undefined` if there is nothing to fill the store with: the logs then have all entries from the first on */
async function fill(
  { site, config, dataDir, output }: DataParts,
  present: OpenedStore,
  stored: PartRange | undefined,
): Promise<OpenedStore | undefined> {
  const { first, last } = config.parts;
  const sources = sourcesOf(await site.snapshots.list(), config.parts, stored);
  if (stored === undefined && sources.size === 0) return undefined;
  output.note({
    level: "info",
    event: "loading parts",
    fields: { first, last, copies: sources.size - Number(sources.has(OWN)) },
  });
  const place = dataDir && followLink(dataDir);
  const target = place && place + FILLING;
  if (target) await rm(target, { recursive: true, force: true });
  const filled = await openStore(target);
  try {
    const filling = new Filling(filled, config);
    const write = async (batches: Iterable<Batch>): Promise<void> => {
      for (const batch of batches) await filled.write(batch);
    };
    for (const [source, wanted] of sources) {
      await write(filling.begin(wanted));
      const records =
        source === OWN ? storeRecords(present) : readCopy(site.snapshots.load(source.id));
      for await (const record of records) await write(filling.add(record));
    }
    await write(filling.finish());
  } catch (error) {
    await filled.close();
    throw error;
  }
  if (place === undefined) return filled;
  await filled.close();
  await present.close();
  if (stored === undefined) await rm(place, { recursive: true });
  else await setAside(place, new Date());
  await rename(place + FILLING, place);
  return openStore(dataDir);
}

/** Which parts come from where: from the worker's own store, or else from the newest copy that has them. @param copies the newest first */
function sourcesOf(
  copies: readonly Snapshot[],
  { first, last }: PartRange,
  stored: PartRange | undefined,
): Map<Snapshot | typeof OWN, Set<number>> {
  const sources = new Map<Snapshot | typeof OWN, Set<number>>();
  for (let part = first; part <= last; part++) {
    const source = stored && has(stored, part) ? OWN : copies.find((copy) => has(copy, part));
    if (source !== undefined) sources.set(source, (sources.get(source) ?? new Set()).add(part));
  }
  return sources;
}

function isSame(a: PartRange | undefined, b: PartRange): boolean {
  return a?.count === b.count && a.first === b.first && a.last === b.last;
}
