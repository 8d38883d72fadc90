/**
 * Removes the entries of a site's logs that snapshots and other sites have. NATS removes none by
 * itself.
 *
 * @see SPEC.md S-12
 */
import { hasPart } from "@vclock/protocol/internal";
import { setTimeout as delay } from "node:timers/promises";
import { DiscardPolicy, type JetStreamManager, type StreamInfo } from "@nats-io/jetstream";
import { removable } from "@vclock/replica/internal";
import { repeat } from "./attempts.js";
import type { Nats } from "./connection.js";
import { copiersOf, enrol } from "./copies.js";
import { describe, keepingAll, KEPT_MS, parseDescription } from "./names.js";
import type { Log } from "./log-options.js";
import { PLACES, SKEW_MS, type Snapshot } from "./snapshots.js";

/** Whether the snapshots of a site let its logs be trimmed. */
export interface Retention {
  /** False as long as a part has no snapshot that is young enough. The logs then only grow. */
  readonly isTrimming: boolean;
  /**
   * The oldest time among the newest snapshots of all parts, in milliseconds since 1970; 0 if a
   * part has none.
   */
  readonly oldestMs: number;
}

const OVERDUE_MS = 3.5 * 24 * 60 * 60 * 1000;
/** Workers of release 403efd15 rely on an entry staying in its log for so long. */
const ENTRY_STAYS_MS = 2_000;

/** @param logs the site's own first */
export async function guardLogs(
  nats: Nats,
  logs: readonly Log[],
  parts: number,
  list: () => Promise<readonly Snapshot[]>,
): Promise<Retention> {
  const { manager } = nats;
  const infos: StreamInfo[] = [];
  for (const { stream } of logs) {
    const info = await repeat(() => manager.streams.info(stream));
    if (isLimited(info)) await repeat(() => unlimit(manager, info));
    infos.push(info);
  }
  const own = logs[0] as Log;
  const ownInfo = infos[0] as StreamInfo;
  // A site that is cut off is asked again the next time.
  await Promise.allSettled(infos.slice(1).map(({ config }) => enrol(nats, own.name, config)));
  const snapshots = await list();
  const positions = (await repeat(() => copiersOf(nats, own))).map(({ last }) => last);
  for (const [at, log] of logs.entries()) {
    const copied = log === own ? positions : [];
    const last = removable(log.site, { parts, snapshots, snapshotsMin: PLACES, copied });
    const { config, state } = infos[at] as StreamInfo;
    if (last > state.first_seq && !config.deny_purge) await trim(manager, log, last);
  }
  const oldestMs = Math.min(
    ...Array.from({ length: parts }, (_, part) => newestOf(part, snapshots)),
  );
  // A new site has no snapshots yet, and needs none.
  const createdMs = Date.parse(ownInfo.created);
  const sinceMs = Math.max(oldestMs, createdMs > Date.now() + SKEW_MS ? 0 : createdMs);
  return { isTrimming: Date.now() - sinceMs < OVERDUE_MS, oldestMs };
}

/** Whether NATS may remove entries by itself, or a worker of the first release may tell it to. */
export function isLimited({ config }: StreamInfo): boolean {
  const keptMs = parseDescription(config.description)?.keptMs;
  return config.max_age !== 0 || config.discard !== DiscardPolicy.New || keptMs !== KEPT_MS;
}

/**
 * Whether a new entry can push an old one out of the log. Workers of release 403efd15 trim in this
 * way, and leave the limit behind if they are killed.
 */
export function dropsEntries({ config }: StreamInfo): boolean {
  return config.discard !== DiscardPolicy.New;
}

export async function unlimit(
  { streams }: JetStreamManager,
  { config }: StreamInfo,
): Promise<void> {
  const found = parseDescription(config.description);
  if (found)
    await streams.update(config.name, { ...keepingAll(config), description: describe(found) });
}

/**
 * Removes the entries before `seq`. Only a purge is exact: a limit on the log's length or age could
 * also remove later entries, if it took effect late or stayed in place. So a log that cannot be
 * purged, as those of the first release, keeps all entries.
 */
async function trim(manager: JetStreamManager, { site, stream }: Log, seq: number): Promise<void> {
  const { streams } = manager;
  await delay(ENTRY_STAYS_MS);
  const { config, state } = await repeat(() => streams.info(stream));
  // The log was recreated, or has lost its newest entries.
  if (parseDescription(config.description)?.site !== site || seq > state.last_seq) return;
  await streams.purge(stream, { seq });
}

function newestOf(part: number, snapshots: readonly Snapshot[]): number {
  return snapshots.find((range) => hasPart(range, part))?.savedMs ?? 0;
}
