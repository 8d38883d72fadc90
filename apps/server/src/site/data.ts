/**
 * Opens the data of a worker. The parts that it lacks come from copies that other workers have
 * saved, and the logs have everything since then.
 */
import { hasPart } from "@vclock/protocol/internal";
import { rm } from "node:fs/promises";
import { VersionVector } from "@vclock/clock";
import { SnapshotGoneError } from "@vclock/nats";
import type { Batch } from "@vclock/replica";
import { inspectCut, inspectIdentity } from "@vclock/replica/inspect";
import { StoreFiller, storeRecords } from "@vclock/replica/internal";
import { type PartRange, storedParts } from "@vclock/replica/site";
import { renameWhenFree } from "@vclock/store-lmdb/internal/rename";
import { SiteFailedError } from "../errors/errors.js";
import {
  followLink,
  listSetAside,
  openStore,
  type OpenedStore,
  setAside,
} from "../incarnation/data-dir.js";
import {
  bestSourcesOf,
  checkSkips,
  type DataParts,
  isNewest,
  partsOf,
  skipLost,
  type Source,
  sourcesOf,
} from "./recovery.js";

export interface WorkerData {
  readonly store: OpenedStore;
  /** Whether the logs have lost entries that the store needs, and no snapshot has them. */
  readonly isBehind: boolean;
}

/** Added to the name of the data directory until the new one is complete. */
const FILLING = ".filling";
/** The worker's own store, as a source of parts. */
const OWN = "own";
/** How often to start over because a newer copy has replaced one that was being loaded. */
const ATTEMPTS_MAX = 3;
const SET_ASIDE_MAX = 5;

/** @throws DataDirectoryError, InvalidConfigError when the data directory cannot be used */
export async function openData(parts: DataParts): Promise<WorkerData> {
  const store = await openStore(parts.dataDir, parts.config.holdFormat);
  try {
    for (let attempt = 1; ; attempt++) {
      try {
        return await prepare(parts, store);
      } catch (error) {
        if (!(error instanceof SnapshotGoneError) || attempt === ATTEMPTS_MAX) throw error;
      }
    }
  } catch (error) {
    await store.close();
    throw error;
  }
}

export function tooOld(reason: string, cause?: Error): SiteFailedError {
  const message = `no snapshot of this worker's parts is new enough: ${reason}`;
  const hint =
    "start a worker with the newest data of these parts, which may be in a folder that was set aside: it saves a snapshot. If there is none, start this one once with --skip-lost-entries";
  return new SiteFailedError(message, { cause, hint });
}

async function prepare(parts: DataParts, store: OpenedStore): Promise<WorkerData> {
  const { site, config, gap } = parts;
  const stored = storedParts(store);
  const identity = inspectIdentity(store);
  const isOurs = identity?.node === site.id && identity.cluster === config.cluster;
  const isSameShare = isSame(stored, config.parts);
  // The store is not a worker's, or belongs to another site. Opening the replica rejects it.
  if (identity && (!stored || (isSameShare && !isOurs))) return { store, isBehind: false };
  await checkSkips(parts, store);
  const trimmed = await site.trimmed();
  const needed = gap?.merge(trimmed) ?? trimmed;
  const clock = inspectCut(store)?.clock;
  const kept = clock?.dominates(needed) ? stored : undefined;
  if (kept && isSameShare) return { store, isBehind: false };
  const own = new Set(partsOf(config.parts).filter((part) => kept && hasPart(kept, part)));
  const copies = await sourcesOf(
    site,
    partsOf(config.parts).filter((part) => !own.has(part)),
    needed,
  );
  if (copies === undefined) {
    await checkOrigins(parts, trimmed, clock);
    if (parts.skipsLostEntries) {
      const usable = isOurs ? stored : undefined;
      return { store: await salvage(parts, store, usable, needed), isBehind: false };
    }
    if (stored && !isSameShare) throw tooOld("the logs have lost entries of its new share");
    const isBehind = !(clock && (await isNewest(parts, clock, needed)));
    if (!isBehind) await skipLost(parts, store, needed);
    return { store, isBehind };
  }
  // With neither stored data nor snapshots, the worker reads the logs from their first entry.
  if (!stored && copies.size === 0) return { store, isBehind: false };
  const sources = new Map<Source | typeof OWN, Set<number>>(copies);
  if (own.size > 0) sources.set(OWN, own);
  return { store: await fill(parts, store, sources), isBehind: false };
}

/** @throws SiteFailedError if no snapshot has the data of a cluster that has moved here */
async function checkOrigins(
  { site, config, skipsLostEntries }: DataParts,
  trimmed: VersionVector,
  stored: VersionVector = VersionVector.empty,
): Promise<void> {
  const origins = trimmed.filter((node) => site.logs.every((log) => log.site !== node));
  if (skipsLostEntries || stored.dominates(origins)) return;
  if (await sourcesOf(site, partsOf(config.parts), origins)) return;
  const message = `a cluster has moved into site ${site.name}, or into one that it copies, but no snapshot has its data`;
  const hint =
    "if vc site move was interrupted, run it again. Otherwise, check that the other sites can be reached";
  throw new SiteFailedError(message, { hint });
}

/**
 * Continues after lost entries with the newest data that there is of each part. A part that has
 * none starts empty.
 *
 * @param stored the parts that the store has of this site
 */
async function salvage(
  parts: DataParts,
  store: OpenedStore,
  stored: PartRange | undefined,
  needed: VersionVector,
): Promise<OpenedStore> {
  const { site, config } = parts;
  const wanted = partsOf(config.parts);
  const own = new Set(wanted.filter((part) => stored && hasPart(stored, part)));
  const clock = inspectCut(store)?.clock;
  const clockOfOwn = (part: number) => (own.has(part) ? clock : undefined);
  const copies = await bestSourcesOf(site, wanted, needed, clockOfOwn);
  if (copies.size === 0 && isSame(stored, config.parts)) {
    await skipLost(parts, store, needed);
    return store;
  }
  for (const copied of copies.values()) for (const part of copied) own.delete(part);
  const sources = new Map<Source | typeof OWN, Set<number>>(copies);
  if (own.size > 0) sources.set(OWN, own);
  return fill(parts, store, sources, (filled) => skipLost(parts, filled, needed));
}

/**
 * Builds a new store. The present data is set aside only when the new store is complete.
 *
 * @param sources the parts to take from each snapshot, or from the present store
 * @param complete makes a last change to the new store
 */
async function fill(
  { config, dataDir, output }: DataParts,
  present: OpenedStore,
  sources: ReadonlyMap<Source | typeof OWN, Set<number>>,
  complete?: (filled: OpenedStore) => Promise<void>,
): Promise<OpenedStore> {
  const { first, last } = config.parts;
  const isEmpty = storedParts(present) === undefined;
  if (dataDir !== undefined && !isEmpty) await checkSetAside(dataDir);
  output.note({
    level: "info",
    event: "loading parts",
    fields: { first, last, copies: sources.size - Number(sources.has(OWN)) },
  });
  const place = dataDir && followLink(dataDir);
  const target = place && place + FILLING;
  if (target) await rm(target, { recursive: true, force: true });
  const filled = await openStore(target, config.holdFormat);
  try {
    const filler = new StoreFiller(filled, config);
    const write = async (batches: Iterable<Batch>): Promise<void> => {
      for (const batch of batches) await filled.write(batch);
    };
    for (const [source, wanted] of sources) {
      await write(filler.begin(wanted));
      const records = source === OWN ? storeRecords(present) : source.records();
      for await (const record of records) await write(filler.add(record));
    }
    await write(filler.finish());
    await complete?.(filled);
  } catch (error) {
    await filled.close();
    throw error;
  }
  if (place === undefined) return filled;
  await filled.close();
  await present.close();
  if (isEmpty) await rm(place, { recursive: true });
  else await setAside(place, new Date());
  await renameWhenFree(place + FILLING, place);
  return openStore(dataDir, config.holdFormat);
}

/**
 * Only the operator may delete a folder: a clock also covers entries that were skipped, so it
 * cannot prove that the site has the folder's updates.
 */
async function checkSetAside(dataDir: string): Promise<void> {
  const found = await listSetAside(dataDir);
  if (found.length < SET_ASIDE_MAX) return;
  const message = `this worker must load snapshots and set its data aside, but has ${found.length} earlier data folders already: ${found.join(", ")}`;
  const hint =
    "move them elsewhere, or delete them if the site lacks no updates, and start it again: https://github.com/vclock/vclock/blob/main/docs/operate/site-backups.md#folders-that-were-set-aside";
  throw new SiteFailedError(message, { hint });
}

function isSame(a: PartRange | undefined, b: PartRange): boolean {
  return a?.count === b.count && a.first === b.first && a.last === b.last;
}
