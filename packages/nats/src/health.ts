/** What NATS tells about the servers and the logs of a site. */
import type { StreamInfo } from "@nats-io/jetstream";
import { millis } from "@nats-io/transport-node";
import { isNoStream } from "./attempts.js";
import type { Nats } from "./connection.js";
import { type Copier, copiersOf, unreadCopies } from "./copies.js";
import { LOST_LOG_HINT } from "./errors.js";
import { BUCKET, parseDescription } from "./names.js";
import { isClosed, recordedEnd } from "./retire/closed-copy.js";
import { askServers } from "./servers.js";
import type { Log } from "./log-options.js";
import { accountStorage, storageWarnings } from "./storage.js";
import { checkServers, type Unchecked, type Warning } from "./warnings.js";

/** How NATS serves a site. */
export interface SiteHealth {
  /** The server that we are connected to; `undefined` if none answers. */
  readonly server: { readonly name: string; readonly version: string } | undefined;
  /**
   * What the site's account may use on the disks of NATS. Without a limit, only the size of the
   * disks limits it.
   */
  readonly storage: { readonly usedBytes: number; readonly limitBytes: number | undefined };
  /** The logs that answer: the site's own, and the copies of others. */
  readonly logs: readonly LogHealth[];
  readonly warnings: readonly Warning[];
  /** Set if the servers do not show their settings. */
  readonly unchecked?: Unchecked;
}

export interface LogHealth extends Log {
  readonly first: number;
  readonly last: number;
  readonly bytes: number;
  /** The server that leads the log. */
  readonly leader: string | undefined;
  /** The servers that have it besides the leader. */
  readonly replicas: readonly ReplicaHealth[];
  /** For the copy of another site's log. */
  readonly copy: CopyHealth | undefined;
}

export interface ReplicaHealth {
  readonly server: string;
  /** Whether it has all entries. */
  readonly isCurrent: boolean;
  /** How many entries it lacks. */
  readonly lag: number;
}

export interface CopyHealth {
  /** How many entries are still to be copied, as far as is known. */
  readonly lag: number;
  /** For how long nothing was heard from the other site; `undefined` if nothing ever was. */
  readonly silentMs: number | undefined;
  /** Entries that were removed there before they were copied. */
  readonly missing: number;
}

/** The other site sends at least a heartbeat every second. */
const SILENT_MS = 5_000;
const RETURNED_URL =
  "https://github.com/vclock/vclock/blob/main/docs/operate/several-sites.md#if-a-retired-site-returns";

/** Answers within seconds, whatever is wrong. */
export async function healthOf(nats: Nats, logs: readonly Log[]): Promise<SiteHealth> {
  const { connection, manager } = nats;
  const lost = new Set<Log>();
  const [copiers, account, servers, bucket, ...infos] = await Promise.all([
    copiersOf(nats, logs[0] as Log).catch(() => []),
    manager.getAccountInfo().catch(() => undefined),
    askServers(nats),
    manager.streams.info(`OBJ_${BUCKET}`).catch(() => undefined),
    ...logs.map((log) =>
      manager.streams.info(log.stream).catch((error: unknown) => {
        if (isNoStream(error)) lost.add(log);
        return undefined;
      }),
    ),
  ]);
  const { info } = connection;
  const server = account && info && { name: info.server_name, version: info.version };
  const found = logs.flatMap((log, at) => (infos[at] ? [{ log, info: infos[at] }] : []));
  const health = {
    server,
    storage: accountStorage(account, infos[0]?.config.num_replicas ?? 1),
    logs: found.map(({ log, info }) => logHealth(log, info)),
  };
  if (server === undefined) {
    const message = "NATS does not answer, so updates fail";
    return {
      ...health,
      warnings: [{ code: "disconnected", message, hint: "check the servers of NATS" }],
    };
  }
  const replicas = Math.min(...found.map(({ info }) => info.config.num_replicas));
  const checked = checkServers(info, servers, replicas);
  const streams = [...infos, bucket].filter((each) => each !== undefined);
  const own = parseDescription(infos[0]?.config.description);
  const warnings = [
    ...checked.warnings,
    ...logs
      .filter((_, at) => infos[at] === undefined)
      .map((log) => unavailable(log, lost.has(log))),
    ...health.logs.filter(({ name }) => own?.copiers?.[name] !== null).flatMap(logWarnings),
    ...found
      .filter(({ log }) => log !== logs[0])
      .flatMap(({ log, info }) => halfRetired(log, info)),
    ...(await unreadCopies(manager, logs).catch(() => [])),
    ...copiers.flatMap((copier) => holding(copier, logs[0] as Log)),
    ...found.flatMap((each) => unpurgeable(each.info)),
    ...storageWarnings(health.storage, servers, streams),
  ];
  return { ...health, ...checked, warnings };
}

function logHealth(log: Log, { state, cluster, mirror }: StreamInfo): LogHealth {
  const replicas = (cluster?.replicas ?? []).map(({ name, current, offline, lag }) => ({
    server: name,
    isCurrent: current && !offline,
    // NATS leaves out 0.
    lag: lag ?? 0,
  }));
  const copy = mirror && {
    lag: mirror.lag,
    silentMs: mirror.active < 0 ? undefined : millis(mirror.active),
    missing: state.num_deleted ?? 0,
  };
  const { first_seq: first, last_seq: last, bytes } = state;
  return { ...log, first, last, bytes, leader: cluster?.leader, replicas, copy };
}

function logWarnings({ name, stream, replicas, copy }: LogHealth): Warning[] {
  const warnings: Warning[] = replicas
    .filter(({ isCurrent }) => !isCurrent)
    .map(({ server, lag }) => ({
      code: "replica-behind",
      message: `the NATS server ${server} is down or lacks ${lag === 0 ? "" : `${lag} `}entries of ${stream}`,
      hint: `start ${server}, or wait until it has caught up`,
    }));
  if (copy !== undefined && (copy.silentMs ?? SILENT_MS) >= SILENT_MS) {
    warnings.push({
      code: "copy-behind",
      message: `nothing comes from site ${name}, so its updates are missing here`,
      hint: `check the NATS servers of site ${name}, and the connection to them`,
    });
  }
  if (copy !== undefined && copy.missing > 0) {
    warnings.push({
      code: "copy-incomplete",
      message: `${copy.missing} entries of site ${name} were removed there before they were copied`,
      hint: `if workers of the first release have read past them, export the keys at site ${name}, and import those that are missing here`,
    });
  }
  return warnings;
}

function unavailable({ stream }: Log, isLost: boolean): Warning {
  const code = "log-unavailable";
  if (isLost)
    return {
      code,
      detail: "log-lost",
      message: `NATS has lost the log ${stream}`,
      hint: LOST_LOG_HINT,
    };
  return {
    code,
    message: `the log ${stream} does not answer`,
    hint: "check that a majority of its NATS servers runs",
  };
}

function unpurgeable({ config }: StreamInfo): Warning[] {
  if (!config.deny_purge) return [];
  const message = `the log ${config.name} keeps all entries and grows, because the release that created it forbade purging`;
  const hint =
    "convert it with vc site backup and vc site restore: https://github.com/vclock/vclock/blob/main/docs/operate/upgrades.md#convert-a-log-that-cannot-be-trimmed";
  return [{ code: "old-snapshots", message, hint }];
}

function halfRetired({ name }: Log, { config }: StreamInfo): Warning[] {
  if (!isClosed(config) || recordedEnd(config) !== undefined) return [];
  const message = `site ${name} is not completely retired, so some of its updates may be missing here`;
  return [{ code: "copy-behind", message, hint: `run vc site retire ${name} again` }];
}

function holding({ name, active, hasRetired }: Copier, own: Log): Warning[] {
  if (hasRetired) {
    const message = `site ${name} has retired site ${own.name}, so updates that are made here reach no other site`;
    const hint = `move the clients to another site, and stop this one: ${RETURNED_URL}`;
    return [{ code: "copy-behind", isRetired: true, message, hint }];
  }
  if (active >= 0 && millis(active) < SILENT_MS) return [];
  const message = `site ${name} has stopped copying the log of site ${own.name}, which keeps all entries for it and grows`;
  const hint = `restore the connection. If the site is gone for good, run vc site retire ${name}`;
  return [{ code: "copy-behind", message, hint }];
}
