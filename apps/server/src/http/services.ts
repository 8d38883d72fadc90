/**
 * What the handlers of routes work with. Routes are constants, so all state of the HTTP port is
 * here.
 */
import type { IncomingMessage } from "node:http";
import type { ServerStatus } from "@vclock/protocol";
import { formatAddress } from "@vclock/protocol/internal";
import type { Access } from "../access/access.js";
import { Backup, type BackupParts } from "./backup.js";
import type { Admission } from "../clients/admission.js";
import type { Settings } from "../config/options.js";
import type { SiteWorkers } from "../telemetry/site-status.js";
import type { SiteDocument, WorkerStatus } from "../telemetry/site-status.js";
import type { Complaints } from "../telemetry/complaints.js";
import type { Departure } from "../incarnation/departure.js";
import type { FormatDocument } from "../incarnation/formats.js";
import type { WallClocks } from "./wall-clocks.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import { protectionOf } from "../trust/protection.js";
import type { Trust } from "../trust/trust.js";
import type { Usage } from "../usage/usage.js";
import type { AskForUsage } from "../telemetry/usage.js";
import { Gate } from "./gate.js";
import { Guard } from "./guard.js";
import { askAsServer } from "./http-client.js";
import { Neighbours } from "./page/neighbours.js";
import { parentPlayground, type Playground } from "./page/playground.js";
import { Streams } from "./stream.js";
import { KnownKeys } from "./v1/tree/known-keys.js";

/** What the HTTP port gets from its server. */
export interface HttpParts extends Pick<BackupParts, "store" | "lastBackup" | "log"> {
  readonly settings: Settings;
  readonly access: Access;
  readonly trust: Trust;
  readonly metrics: Metrics;
  readonly complaints: Complaints;
  readonly admission: Admission;
  readonly status: () => ServerStatus;
  /** `undefined` if this server is no worker of a site. */
  readonly site: () => SiteDocument | undefined;
  /** Asks the workers of this server's site; `undefined` if it has none. */
  readonly workers: () => Promise<SiteWorkers> | undefined;
  readonly usage: Usage;
  /** Asks the workers of this server's site for their usage. */
  readonly askForUsage: (...asked: Parameters<AskForUsage>) => ReturnType<AskForUsage> | undefined;
  readonly format: () => FormatDocument;
  readonly wallClock: WallClocks["report"];
  readonly skewsMs: () => Record<string, number>;
  /**
   * How long the disk has been writing the current batch. `undefined` once the server has stopped.
   */
  readonly writingMs: () => number | undefined;
  /** Whether the server has caught up with the peers that it can reach, since its start. */
  readonly hasCaughtUp: () => boolean;
  readonly isStopping: () => boolean;
  /** `undefined` for a worker, and for a server in memory. */
  readonly departure: Departure | undefined;
  /** Takes over a request for a WebSocket. */
  readonly upgrade: (request: IncomingMessage, head: Buffer) => Promise<void>;
}

export interface Services extends HttpParts {
  readonly guard: Guard;
  readonly gate: Gate;
  readonly knownKeys: KnownKeys;
  readonly knownConflicts: KnownKeys;
  /** The open streams of `/v1/changes` and of `/api/events`. */
  readonly changes: Streams;
  readonly events: Streams;
  readonly backup: Backup;
  readonly neighbours: Neighbours;
  readonly playground: Playground | undefined;
  /** The status, with the settings that should be the same at all servers. */
  readonly describe: () => WorkerStatus;
}

const PAGES_MAX = 16;

export function createServices(parts: HttpParts): Services {
  const { settings, access, trust, admission } = parts;
  const { name, members, mergeRules } = settings;
  const guard = new Guard(settings, trust.certificates);
  const describe = () => ({
    ...parts.status(),
    site: parts.site(),
    format: parts.format(),
    protection: protectionOf(settings, access),
    mergeRules,
    members: members.map((member) => ({ name: member.name, address: formatAddress(member) })),
    clockSkewMs: parts.skewsMs(),
  });
  const isProtected = settings.accessFile !== undefined;
  return {
    ...parts,
    guard,
    gate: new Gate(guard, access, trust.proxies, parts.complaints),
    changes: new Streams(access, settings.limits.clientsMax, "streams of changes are open"),
    events: new Streams(access, PAGES_MAX, "pages are open. Close one first"),
    describe,
    knownKeys: new KnownKeys(askAsServer(admission)),
    knownConflicts: new KnownKeys(askAsServer(admission), { conflictsOnly: true }),
    backup: new Backup({ ...parts, name, isProtected, status: describe }),
    neighbours: new Neighbours(members, name, trust),
    playground: settings.playground ? parentPlayground() : undefined,
  };
}
