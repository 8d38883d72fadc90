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
import { hasLeader, repeat } from "./attempts.js";
import type { Nats } from "./connection.js";
import { copiersOf, enrol } from "./copies.js";
import { describe, keepingAll, KEPT_MS, parseDescription } from "./names.js";
import { ENTRY_STAYS_MS } from "./reader.js";
import type { Log } from "./log-options.js";
import { PLACES, type Snapshot } from "./snapshots.js";

/** Whether the snapshots of a site let its logs be trimmed. */
export interface Retention {
  /** False as long as a part has no snapshot that is young enough. The logs then only grow. */
  readonly isTrimming: boolean;
  /**
   * The time of the snapshot whose part has waited the longest for another, in milliseconds since
   * 1970; 0 if a part has none.
   */
  readonly oldestMs: number;
}

const OVERDUE_MS = 3.5 * 24 * 60 * 60 * 1000;
/** Entries that may be appended between reading a log's length and limiting it. */
const APPENDED_MAX = 10_000;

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
  const [own, ownInfo] = [logs[0] as Log, infos[0] as StreamInfo];
  // A site that is cut off is asked again the next time.
  await Promise.allSettled(infos.slice(1).map(({ config }) => enrol(nats, own.name, config)));
  const snapshots = await list();
  const positions = (await repeat(() => copiersOf(nats, own))).map(({ last }) => last);
  for (const [at, log] of logs.entries()) {
    const copied = log === own ? positions : [];
    const last = removable(log.site, { parts, snapshots, snapshotsMin: PLACES, copied });
    if (last > (infos[at] as StreamInfo).state.first_seq) await trim(manager, log, last);
  }
  const oldestMs = Math.min(
    ...Array.from({ length: parts }, (_, part) => newestOf(part, snapshots)),
  );
  // A new site has no snapshots yet, and needs none.
  const sinceMs = Math.max(oldestMs, Date.parse(ownInfo.created));
  return { isTrimming: Date.now() - sinceMs < OVERDUE_MS, oldestMs };
}

/** Whether NATS may remove entries by itself, or a worker of the first release may tell it to. */
export function isLimited({ config }: StreamInfo): boolean {
  const keptMs = parseDescription(config.description)?.keptMs;
  return config.max_age !== 0 || config.discard !== DiscardPolicy.New || keptMs !== KEPT_MS;
}

export async function unlimit(
  { streams }: JetStreamManager,
  { config }: StreamInfo,
): Promise<void> {
  const found = parseDescription(config.description);
  if (found)
    await streams.update(config.name, { ...keepingAll(config), description: describe(found) });
}

/** Removes the entries before one. */
async function trim(manager: JetStreamManager, { site, stream }: Log, seq: number): Promise<void> {
  const { streams } = manager;
  await delay(ENTRY_STAYS_MS);
  const info = await repeat(() => streams.info(stream));
  const { config, state, mirror } = info;
  // The log was created again, or has lost its end.
  if (parseDescription(config.description)?.site !== site || seq > state.last_seq) return;
  if (!config.deny_purge) return void (await streams.purge(stream, { seq }));
  // Logs of the first release can never be purged, but a limit that is set for a moment drops the
  // oldest entries, too.
  const max_msgs = state.last_seq - seq + 1 + APPENDED_MAX;
  // A follower may not know the length, and a copy that catches up outgrows it.
  const isKnown = hasLeader(info) && (mirror?.lag ?? 0) < APPENDED_MAX / 2;
  if (state.messages <= max_msgs || !isKnown) return;
  try {
    await streams.update(stream, { max_msgs, discard: DiscardPolicy.Old });
  } finally {
    await repeat(() => streams.update(stream, keepingAll(config)));
  }
}

function newestOf(part: number, snapshots: readonly Snapshot[]): number {
  const having = snapshots.filter((range) => hasPart(range, part));
  return Math.max(0, ...having.map(({ savedMs }) => savedMs));
}
