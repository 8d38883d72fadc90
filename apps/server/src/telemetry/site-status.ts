/** What `/status` and the metrics say of a worker's site. */
import type { NodeId } from "@vclock/clock";
import type { Retention, SiteHealth } from "@vclock/nats";
import type { ServerStatus } from "@vclock/protocol";
import { nameOfNode } from "@vclock/replica";
import type { LogStatus, SiteStatus } from "@vclock/replica/site";

export interface SiteDocument {
  readonly name: string;
  readonly id: NodeId;
  /** How many parts the site has, and the first and the last of this worker. */
  readonly parts: number;
  readonly first: number;
  readonly last: number;
  /** The keys that start with the same match of a pattern are in one part. Absent if none. */
  readonly patterns?: readonly string[] | undefined;
  /** How many keys clients have changed through this worker since it started. */
  readonly updates: number;
  /** The site's own log, then the copies of others'. */
  readonly logs: readonly LogDocument[];
  /**
   * Gaps in copies of other sites' logs. The worker has stopped at them, and waits for a snapshot.
   */
  readonly gaps?: readonly string[];
  /**
   * Whether the logs remove old entries: only if all parts have recent snapshots. `undefined` until
   * the worker has checked.
   */
  readonly retention: Retention | undefined;
  /**
   * What NATS said of its health within the last half minute, and how this worker connects to it.
   */
  readonly nats: (SiteHealth & NatsConnection) | undefined;
}

interface NatsConnection {
  readonly addresses: readonly string[];
  /** Whether it uses a file with credentials. */
  readonly hasCredentials: boolean;
  /** Which files it has for TLS: `ca`, `cert`, `key`. */
  readonly tlsFiles?: readonly string[];
}

/** How far this worker has come in a log. Positions are sequence numbers of NATS. */
export interface LogDocument extends Omit<LogStatus, "waitsFor"> {
  /** The name of the site whose updates it has. */
  readonly name: string;
  /**
   * The ids of sites on whose updates those in this log depend, but whose logs this worker does not
   * read.
   */
  readonly lacks: readonly NodeId[];
  /** The names of the sites for whose updates the next entry of this log waits. */
  readonly blockedBy?: readonly string[];
}

/** The status of a server. Only workers have a `site`. */
export type WorkerStatus = ServerStatus & { readonly site?: SiteDocument | undefined };

export function siteDocument(
  {
    name,
    id,
    logs,
  }: { name: string; id: NodeId; logs: readonly Pick<LogDocument, "name" | "site">[] },
  status: SiteStatus,
): Omit<SiteDocument, "updates" | "retention" | "nats"> {
  const { count: parts, first, last, patterns } = status.parts;
  const nameOf = (site: NodeId): string => logs.find((log) => log.site === site)?.name ?? site;
  const isRead = (site: NodeId): boolean => logs.some((log) => log.site === site);
  const described = status.logs.map(({ waitsFor, ...log }) => ({
    name: nameOf(log.site),
    ...log,
    lacks: [...(waitsFor ?? [])].flatMap(([site]) => (isRead(site) ? [] : site)),
    blockedBy: [...(waitsFor ?? [])].map(([site]) => nameOfNode(site)),
  }));
  return { name, id, parts, first, last, ...(patterns && { patterns }), logs: described };
}

/** The status that a worker reports to other workers. */
export interface WorkerDocument {
  readonly name: string;
  /** Its boot id, because several workers may have one name. */
  readonly run: string;
  /** The URL of its dashboard. */
  readonly page: string | undefined;
  /** Whether it keeps its events. */
  readonly isTracing: boolean;
  /** The newest format that it accepts. Releases up to 403efd15 omit it. */
  readonly format?: number;
  readonly status: WorkerStatus;
}

export interface OtherWorker extends Omit<WorkerDocument, "run" | "format" | "status"> {
  /** `undefined`: it does not answer. */
  readonly status: WorkerStatus | undefined;
}

export interface SiteWorkers {
  /** Whether NATS is reachable. If not, the status of the other workers is unknown. */
  readonly isNatsUp: boolean;
  /** Those that have answered within the last minute, without this one. */
  readonly others: readonly OtherWorker[];
}
