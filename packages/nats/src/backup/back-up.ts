/**
 * Copies a running site into a folder: the newest snapshot of each part, and then the logs, which
 * continue them.
 *
 * @see SPEC.md S-14
 */
import { VersionVector } from "@vclock/clock";
import { hasPart } from "@vclock/protocol/internal";
import { sequenceOf } from "@vclock/replica/site";
import { attemptsWithin } from "../attempts.js";
import { type Nats, type NatsOptions, openNats } from "../connection.js";
import { NatsUnavailableError, SiteMismatchError } from "../errors.js";
import type { Log } from "../log-options.js";
import { checkName } from "../names.js";
import { Site } from "../site.js";
import type { Snapshot } from "../snapshots.js";
import { archive, ARCHIVE_PING_MS } from "./archive.js";
import { saveEntries } from "./entries.js";
import {
  type BackupSummary,
  type Contents,
  Folder,
  type SavedEntries,
  type SavedLog,
  type SavedSnapshot,
  summaryOf,
} from "./folder.js";

const ARCHIVES_MAX = 3;

/**
 * @param path of a new or empty folder
 * @throws {SiteError}, or an error of the file system
 */
export async function backUpSite(
  options: NatsOptions & { readonly site: string; readonly compress?: boolean },
  path: string,
): Promise<BackupSummary> {
  const name = checkName(options.site);
  const nats = await openNats(options, `vclock backup ${name}`, ARCHIVE_PING_MS);
  try {
    const site = await Site.find(nats, name, attemptsWithin());
    const folder = new Folder(path, options.compress);
    await folder.create();
    const contents = await copy(nats, site, folder);
    await folder.complete(contents);
    return summaryOf(contents);
  } finally {
    await nats.connection.close();
  }
}

async function copy(nats: Nats, site: Site, folder: Folder): Promise<Contents> {
  const all = await site.snapshots.list();
  const newest = Array.from({ length: site.parts }, (_, part) =>
    all.find((snapshot) => hasPart(snapshot, part)),
  );
  const snapshots: SavedSnapshot[] = [];
  for (const snapshot of all.filter((each) => newest.includes(each)).toReversed()) {
    const { id, first, last, clock, skippedFrom, skippedTo } = snapshot;
    const clocks = [clock, skippedFrom, skippedTo].map((each) => (each ? Array.from(each) : null));
    const saved = await folder.write(`parts-${first}-${last}`, site.snapshots.load(id));
    snapshots.push({ ...saved, first, last, clocks });
  }
  const logs: SavedLog[] = [];
  for (const log of site.logs) logs.push(await copyLog(nats, log, folder));
  const common = newest.map(clockOf).reduce((all, clock) => all.meet(clock));
  for (const [at, log] of logs.entries())
    logs[at] = { ...log, entries: await copyEntries(nats, log, common, folder) };
  // A log may have been trimmed since the snapshots were listed.
  checkContinued(newest, await site.trimmed());
  return { logs: logs as [SavedLog, ...SavedLog[]], snapshots };
}

/** If a log is trimmed meanwhile, NATS leaves entries out of its archive and reports no error. */
async function copyLog(nats: Nats, log: Log, folder: Folder): Promise<SavedLog> {
  for (let count = 0; count < ARCHIVES_MAX; count++) {
    const { chunks, ...archived } = await archive(nats, log.stream);
    // NATS has compressed the archive, and disconnects a reader that is slow.
    const saved = await folder.writeAsIs(log.stream, chunks);
    const { state } = await attemptsWithin()(() => nats.manager.streams.info(log.stream));
    if (state.first_seq === archived.state.first_seq) return { ...log, ...archived, ...saved };
  }
  const message = `the backup is incomplete: ${log.stream} was trimmed during each of ${ARCHIVES_MAX} attempts to copy it`;
  const hint = "try again in a new folder, over a faster link or while the workers are stopped";
  throw new NatsUnavailableError(message, { hint });
}

/** @param common what all snapshots have */
async function copyEntries(
  nats: Nats,
  log: SavedLog,
  common: VersionVector,
  folder: Folder,
): Promise<SavedEntries> {
  const after = Math.max(sequenceOf(common.get(log.site)), log.state.first_seq - 1);
  const entries = await saveEntries(nats, log, after, folder);
  if (entries !== undefined) return entries;
  const message = `the backup is incomplete: NATS has stopped sending ${log.stream}`;
  throw new NatsUnavailableError(message, { hint: "try again in a new folder" });
}

function clockOf(snapshot: Snapshot | undefined): VersionVector {
  return snapshot?.clock ?? VersionVector.empty;
}

/** @param newest the snapshot of each part */
function checkContinued(newest: readonly (Snapshot | undefined)[], trimmed: VersionVector): void {
  const part = newest.findIndex((each) => !clockOf(each).dominates(trimmed));
  if (part === -1) return;
  const message = `the backup is incomplete: the logs have lost entries that the snapshot of part ${part} lacks`;
  const hint = "check that a worker of this release serves the part, and try again in a new folder";
  throw new SiteMismatchError(message, { hint });
}
