/**
 * Finds the snapshots that a worker can continue from, and decides what becomes of its data if
 * there are none.
 *
 * @see SPEC.md S-13
 */
import { stat } from "node:fs/promises";
import type { VersionVector } from "@vclock/clock";
import { type Range, type Site, type Snapshot, WorkerUnavailableError } from "@vclock/nats";
import { encodeWorkerRequest } from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import type { Batch } from "@vclock/replica";
import { clockOfCopy, hasChangesIn, skipEntries } from "@vclock/replica/internal";
import type { SiteConfig } from "@vclock/replica/site";
import { readCopy } from "@vclock/store-lmdb/internal";
import { SiteFailedError } from "../errors.js";
import type { OpenedStore } from "../incarnation/data-dir.js";
import type { LoopOutput } from "../incarnation/loop.js";

export interface DataParts {
  readonly site: Site;
  readonly config: SiteConfig;
  /** `undefined` for a store in memory. */
  readonly dataDir: string | undefined;
  readonly output: Pick<LoopOutput, "note">;
  /** The end of a gap in a log at which the incarnation before has stopped. */
  readonly gap: VersionVector | undefined;
  readonly skipsLostEntries: boolean | undefined;
}

/** A snapshot of this site or another. */
export interface Source extends Snapshot {
  records(): AsyncIterable<Batch>;
}

const ASK_MS = 2_000;

/**
 * For each part, the newest snapshot whose clock covers `needed`. Those of other sites count if
 * this site has none.
 *
 * @param isQuick passes over snapshots that would have to be loaded to know their clock
 * @returns `undefined` if a part has neither a snapshot nor all its entries in the logs
 */
export async function sourcesOf(
  site: Site,
  parts: readonly number[],
  needed: VersionVector,
  isQuick = false,
): Promise<Map<Source, Set<number>> | undefined> {
  const found = new Map<Source, Set<number>>();
  let left = parts;
  for (const log of site.logs) {
    const sources =
      log.site === site.id
        ? await listed(site.snapshots)
        : await site
            .snapshotsOf(log)
            .then(listed)
            .catch(() => []);
    for (const source of sources) {
      if (!left.some((part) => hasPart(source, part)) || (isQuick && !source.clock)) continue;
      if (needed.size > 0 && !(await clockOf(source))?.dominates(needed)) continue;
      found.set(source, new Set(left.filter((part) => hasPart(source, part))));
      left = left.filter((part) => !hasPart(source, part));
    }
    if (left.length === 0 || needed.size === 0) return found;
  }
  return undefined;
}

export function partsOf({ first, last }: Range): number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

/**
 * Lets a store that no snapshot can replace continue after the lost entries, if that is allowed.
 * @returns whether it is
 */
export async function skipLost(
  parts: DataParts,
  store: OpenedStore,
  from: VersionVector,
  needed: VersionVector,
): Promise<boolean> {
  const { site, config, output } = parts;
  if (!parts.skipsLostEntries && !(await isNewest(parts, from, needed))) return false;
  const clock = from.merge(needed);
  const fields = { from: from.toString(), to: clock.toString() };
  output.note({ level: "warn", event: "skipping entries that the log has lost", fields });
  await skipEntries(store, config, clock);
  // Other workers of these parts must continue from the same data.
  if (store.copy)
    await site.snapshots.save({ ...config.parts, clock, skippedFrom: from }, store.copy());
  return true;
}

/** @throws SiteFailedError if the site went on without updates that this store has */
export async function checkSkips({ site, config }: DataParts, store: OpenedStore): Promise<void> {
  for (const snapshot of await site.snapshots.list()) {
    const { first, last, skippedFrom: from, clock, skippedTo: to = clock } = snapshot;
    if (!from || !to || !hasChangesIn(store, { ...config.parts, first, last }, { from, to }))
      continue;
    const message = `this worker has updates that the log has lost, and another worker of the parts ${first} to ${last} went on without them`;
    const hint =
      "export its keys, start it with an empty data folder, and import those that are missing: https://github.com/vclock/vclock/blob/main/docs/guides/sites.md#if-nats-loses-its-data";
    throw new SiteFailedError(message, { hint });
  }
}

/**
 * Whether the site's own log has expired while the site was off, and nothing shows that another
 * worker has more of these parts. An update is on its worker's disk before it is acknowledged, so
 * the only worker of a part lacks just marks and entries of other parts.
 */
async function isNewest(
  { site, config, dataDir, gap }: DataParts,
  clock: VersionVector,
  needed: VersionVector,
): Promise<boolean> {
  const position = clock.get(site.id);
  if (gap || !dataDir || position === 0) return false;
  if (!clock.dominates(needed.filter((log) => log !== site.id))) return false;
  const parts = partsOf(config.parts);
  const { birthtimeMs } = await stat(dataDir);
  for (const source of await listed(site.snapshots)) {
    if (!parts.some((part) => hasPart(source, part))) continue;
    const saved = (await clockOf(source))?.get(site.id) ?? 0;
    // A store that was made from this snapshot has never caught up.
    if (saved > position || (saved === position && birthtimeMs > source.savedMs)) return false;
  }
  const status = encodeWorkerRequest({
    type: "workerRequest",
    request: { type: "status", id: 1 },
    at: undefined,
  });
  const asked = parts.map((part) => site.requests.ask(part, status, { timeoutMs: ASK_MS }));
  const answers = await Promise.all(asked.map((each) => each.catch((error: unknown) => error)));
  return answers.every((each) => each instanceof WorkerUnavailableError && each.applied === "no");
}

async function listed(snapshots: Pick<Site["snapshots"], "list" | "load">): Promise<Source[]> {
  return (await snapshots.list()).map((each) =>
    Object.assign(each, { records: () => readCopy(snapshots.load(each.id)) }),
  );
}

/** A snapshot of the first release has its clock only inside. */
async function clockOf(source: Source): Promise<VersionVector | undefined> {
  return source.clock ?? clockOfCopy(source.records());
}
