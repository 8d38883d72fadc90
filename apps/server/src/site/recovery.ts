/**
 * Finds the snapshots that a worker can continue from, and decides what becomes of its data if
 * there are none.
 *
 * @see SPEC.md S-13
 */
import { stat } from "node:fs/promises";
import type { VersionVector } from "@vclock/clock";
import {
  type Log,
  type Range,
  type Site,
  type Snapshot,
  WorkerUnavailableError,
} from "@vclock/nats";
import { encodeWorkerRequest } from "@vclock/protocol";
import { hasPart } from "@vclock/protocol/internal";
import type { Batch } from "@vclock/replica";
import { clockOfCopy, hasChangesIn, skipEntries } from "@vclock/replica/internal";
import type { SiteConfig } from "@vclock/replica/site";
import { readCopy } from "@vclock/store-lmdb/internal";
import { SiteFailedError } from "../errors/errors.js";
import type { OpenedStore } from "../incarnation/data-dir.js";
import type { LoopOutput } from "../incarnation/loop.js";

export interface DataParts {
  readonly site: Site;
  readonly config: SiteConfig;
  /** `undefined` for a store in memory. */
  readonly dataDir: string | undefined;
  readonly output: Pick<LoopOutput, "note">;
  /** If the previous incarnation stopped at a gap in a log: the end of that gap. */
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
    for (const source of await listedFor(site, log)) {
      if (!left.some((part) => hasPart(source, part)) || (isQuick && !source.clock)) continue;
      if (needed.size > 0 && !(await clockOf(source))?.dominates(needed)) continue;
      found.set(source, new Set(left.filter((part) => hasPart(source, part))));
      left = left.filter((part) => !hasPart(source, part));
    }
    if (left.length === 0 || needed.size === 0) return found;
  }
  return undefined;
}

/**
 * For each part, the snapshot with which it loses the fewest entries. A part is left out if the
 * worker's own store is as good.
 *
 * @param clockOfOwn the clock of a part in that store, if it has the part
 */
export async function bestSourcesOf(
  site: Site,
  parts: readonly number[],
  needed: VersionVector,
  clockOfOwn: (part: number) => VersionVector | undefined,
): Promise<Map<Source, Set<number>>> {
  const best = new Map<number, { readonly source: Source; readonly clock: VersionVector }>();
  const isBetter = (clock: VersionVector, part: number): boolean => {
    const present = best.get(part)?.clock ?? clockOfOwn(part);
    if (present === undefined) return true;
    if (present.dominates(needed)) return false;
    return clock.dominates(needed) || clock.compare(present) === "after";
  };
  for (const log of site.logs) {
    for (const source of await listedFor(site, log)) {
      const having = parts.filter((part) => hasPart(source, part));
      const clock = having.length > 0 ? await clockOf(source) : undefined;
      for (const part of having)
        if (clock && isBetter(clock, part)) best.set(part, { source, clock });
    }
  }
  const found = new Map<Source, Set<number>>();
  for (const [part, { source }] of best)
    found.set(source, (found.get(source) ?? new Set()).add(part));
  return found;
}

export function partsOf({ first, last }: Range): number[] {
  return Array.from({ length: last - first + 1 }, (_, at) => first + at);
}

/** Lets a store that no snapshot can replace continue after the lost entries. */
export async function skipLost(
  { site, config, output }: DataParts,
  store: OpenedStore,
  needed: VersionVector,
): Promise<void> {
  const { clock, skippedFrom } = await skipEntries(store, config, needed);
  const fields = { from: skippedFrom.toString(), to: clock.toString() };
  output.note({ level: "warn", event: "skipping entries that the log has lost", fields });
  // Other workers of these parts must continue from the same data.
  if (store.copyData)
    await site.snapshots.save({ ...config.parts, clock, skippedFrom }, store.copyData());
}

/** @throws SiteFailedError if the site went on without updates that this store has */
export async function checkSkips({ site, config }: DataParts, store: OpenedStore): Promise<void> {
  for (const snapshot of await site.snapshots.list()) {
    const { first, last, skippedFrom: from, clock, skippedTo: to = clock } = snapshot;
    if (!from || !to || !hasChangesIn(store, { ...config.parts, first, last }, { from, to }))
      continue;
    const message = `this worker has updates that the log has lost, and another worker of the parts ${first} to ${last} went on without them`;
    const hint =
      "export its keys, start it with an empty data folder, and import those that are missing: https://github.com/vclock/vclock/blob/main/docs/operate/site-backups.md#if-nats-loses-its-data";
    throw new SiteFailedError(message, { hint });
  }
}

/**
 * Whether the site's own log has expired while the site was off, and nothing shows that another
 * worker has more of these parts. An update is on its worker's disk before it is acknowledged, so
 * the only worker of a part lacks nothing but the log's marks and the entries of other parts.
 */
export async function isNewest(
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

/**
 * The snapshots of the site that writes a log. For another site that cannot be reached, the list is
 * empty.
 */
function listedFor(site: Site, log: Log): Promise<Source[]> {
  if (log.site === site.id) return listed(site.snapshots);
  return site
    .snapshotsOf(log)
    .then(listed)
    .catch(() => []);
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
