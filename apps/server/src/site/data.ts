/**
 * Opens the data of a worker. The parts that it lacks come from copies that other workers have saved, and the logs have everything since
 * then.
 */
import { mkdir, rename, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Site, type Snapshot, SnapshotGoneError } from "@vclock/nats";
import type { Store } from "@vclock/replica";
import { inspectIdentity } from "@vclock/replica/inspect";
import { fillStore, type PartRange, type SiteConfig, storedParts } from "@vclock/replica/site";
import { loadCopy } from "@vclock/store-lmdb";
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
const COPIES = ".copies";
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
  const copies = newestWith(await site.snapshots.list(), config.parts, stored);
  if (stored === undefined && copies.length === 0) return undefined;
  output.note({
    level: "info",
    event: "loading parts",
    fields: { first, last, copies: copies.length },
  });
  const place = dataDir && followLink(dataDir);
  const folder = place === undefined ? join(tmpdir(), `vclock-${config.run}`) : place + COPIES;
  const target = place && place + FILLING;
  const opened: OpenedStore[] = [];
  const open = async (directory: string | undefined): Promise<OpenedStore> => {
    const store = await openStore(directory);
    opened.push(store);
    return store;
  };
  try {
    for (const path of [folder, target]) if (path) await rm(path, { recursive: true, force: true });
    await mkdir(folder, { recursive: true });
    const sources: Store[] = stored === undefined ? [] : [present];
    for (const copy of copies) {
      const directory = join(folder, `${copy.first}-${copy.last}`);
      await loadCopy(directory, site.snapshots.load(copy.id));
      sources.push(await open(directory));
    }
    const filled = await open(target);
    await fillStore(filled, sources, config);
    if (place === undefined) return opened.pop();
  } finally {
    for (const store of opened) await store.close();
    await rm(folder, { recursive: true, force: true });
  }
  await present.close();
  if (stored === undefined) await rm(place, { recursive: true });
  else await setAside(place, new Date());
  await rename(place + FILLING, place);
  return openStore(dataDir);
}

/** For each part that a worker is to have and has not, the newest copy that has it. @param copies the newest first */
function newestWith(
  copies: readonly Snapshot[],
  { first, last }: PartRange,
  stored: PartRange | undefined,
): Snapshot[] {
  const found = new Set<Snapshot>();
  for (let part = first; part <= last; part++) {
    const newest = copies.find((copy) => has(copy, part));
    if (newest !== undefined && !(stored && has(stored, part))) found.add(newest);
  }
  return [...found];
}

function isSame(a: PartRange | undefined, b: PartRange): boolean {
  return a?.count === b.count && a.first === b.first && a.last === b.last;
}
