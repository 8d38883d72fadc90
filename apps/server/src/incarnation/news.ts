/** Log lines that take more than one call to build. */
import { placeholderIn } from "@vclock/protocol/internal";
import type { NodeId } from "@vclock/clock";
import { formatAddress } from "@vclock/protocol/internal";
import type { Note } from "@vclock/replica";
import type { LostBatch } from "@vclock/store-lmdb";
import { listSetAside } from "./data-dir.js";
import type { Log } from "../log/log.js";
import type { Settings } from "../config/options.js";
import { warnIfOpen } from "../trust/protection.js";

/** How many of the directories that were set aside a log line names. */
const NAMED_MAX = 3;

/** Logs where a new incarnation serves, and warns of open ports and of old data directories. */
export function logListening(
  log: Log,
  settings: Settings,
  { node, port, adminPort }: { node: NodeId; port: number; adminPort: number | undefined },
): void {
  const { listen, dataDir, cluster, holdFormat } = settings;
  const at = formatAddress({ host: listen.host, port });
  log.info(
    { event: "listening", cluster, node, at, adminPort, dataDir: dataDir ?? null },
    `${node} of ${cluster} listens at ${at}; data in ${dataDir ?? "memory only"}`,
  );
  if (holdFormat !== undefined)
    log.info({ event: "format-held", holdFormat }, `writes no format newer than ${holdFormat}`);
  warnIfOpen(log, settings);
  for (const prefix of Object.keys(settings.mergeRules).filter(placeholderIn)) {
    const message = `the merge rule for ${JSON.stringify(prefix)} covers only keys that start with exactly this text: a prefix is no pattern`;
    log.warn({ event: "literal-prefix", prefix }, message);
  }
  if (dataDir !== undefined) void logSetAside(log, dataDir);
}

async function logSetAside(log: Log, dataDir: string): Promise<void> {
  const found = await listSetAside(dataDir);
  if (found.length === 0) return;
  const what = found.length === 1 ? "directory" : "directories";
  const named = found.slice(-NAMED_MAX).join(", ");
  log.warn(
    { event: "set-aside-found", count: found.length },
    `found ${found.length} earlier data ${what}, the latest ${named}. They may have updates that no other server has. Get these, and then delete them: https://github.com/vclock/vclock/blob/main/docs/operate/disks.md#get-keys-from-a-folder-that-was-set-aside`,
  );
}

/** The first byte of the store's keys that hold users' values; the user's key follows. */
const USER_KEY = 0x63;
/** How many lost keys one line names. */
const LOST_KEYS_MAX = 100;

/**
 * Logs that the last updates before a crash are damaged on disk: their keys, and where they may
 * still be.
 */
export function logLostBatch(log: Log, { keys }: LostBatch, isAlone: boolean): void {
  const decoder = new TextDecoder("utf-8", { ignoreBOM: true });
  const lost = keys.filter(([first]) => first === USER_KEY);
  const named = lost.slice(0, LOST_KEYS_MAX).map((key) => decoder.decode(key.subarray(1)));
  const hint = isAlone
    ? "write these keys again"
    : "the other servers still have them, unless they were written at level one";
  log.error(
    { event: "updates-lost", keys: named, more: lost.length - named.length, hint },
    `the last updates before the crash are damaged on disk: ${hint}`,
  );
}

/** Passes a note of the replica on. */
export function logNote(log: Log, { level, event, fields }: Note): void {
  if (!log.isLevelEnabled(level)) return;
  const pairs = Object.entries(fields).map(([field, value]) => `${field}=${String(value)}`);
  log[level]({ ...fields, event: event.replaceAll(" ", "-") }, [event, ...pairs].join(" "));
}
