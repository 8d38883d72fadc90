/** What the workers of a site say, for the commands and the page. */

/**
 * A log that has not answered for this long has a problem, because workers check each log every 5
 * seconds.
 */
export const SILENT_MS = 15_000;

/** A range of parts, including the last one. */
export interface Range {
  readonly first: number;
  readonly last: number;
}

/** The field `site` of a worker's status, as far as it is used. */
export interface WorkerSite extends Range {
  readonly name: string;
  /** How many parts the site has. The range is that of this worker. */
  readonly parts: number;
  readonly patterns?: readonly string[] | undefined;
  /** How many keys clients have changed through this worker since it started. */
  readonly updates: number;
  /** The site's own log first. */
  readonly logs: readonly WorkerLog[];
  /** Why the worker has stopped reading copies of other sites' logs. */
  readonly gaps?: readonly string[];
  readonly retention?: { readonly isTrimming: boolean };
  /** Left out until NATS has answered. A page has it only of its own worker. */
  readonly nats?: NatsHealth;
}

/** How far a worker has come in the log of a site. */
export interface WorkerLog {
  readonly name: string;
  /** The newest entry that the worker knows of. */
  readonly end: number;
  readonly lag: number;
  /**
   * The ids of sites on whose updates those in this log depend, but whose logs the site does not
   * copy.
   */
  readonly lacks?: readonly string[];
  /** The names of the sites for whose updates the next entry waits. */
  readonly blockedBy?: readonly string[];
  /** Since when the log has not answered; left out if it never did. */
  readonly silentMs?: number;
}

export interface NatsHealth {
  readonly addresses: readonly string[];
  /** Whether this worker has a file with credentials for NATS. */
  readonly hasCredentials?: boolean;
  /** Which files it has for TLS with NATS: `ca`, `cert`, `key`. */
  readonly tlsFiles?: readonly string[];
  readonly server?: { readonly name: string; readonly version: string };
  readonly logs: readonly {
    readonly name: string;
    /** The servers that have the log besides the leader. */
    readonly replicas: readonly unknown[];
    /** For a mirror of another site's log: since when that is silent, unless it always was. */
    readonly copy?: { readonly silentMs?: number };
  }[];
  readonly warnings: readonly {
    readonly code: string;
    readonly message: string;
    readonly hint: string;
    readonly reason?: string;
    readonly isRetired?: boolean;
  }[];
  readonly unchecked?: { readonly message: string; readonly hint: string };
}

/** A worker has the id of its site. The id of any other server starts with its name. */
export function isWorker({ name, node }: Readonly<Record<"name" | "node", string>>): boolean {
  return node !== "" && !node.startsWith(`${name}~`);
}

/**
 * Picks workers that together cover as many parts as possible, and lists the parts that none has.
 */
export function coverOf<T extends Pick<WorkerSite, "first" | "last" | "parts">>(
  sites: readonly T[],
): { readonly workers: readonly T[]; readonly gaps: readonly Range[] } {
  const workers: T[] = [];
  const gaps: Range[] = [];
  let next = 0;
  // Of workers that start with the same part, the one with the most comes first.
  for (const site of [...sites].sort((a, b) => a.first - b.first || b.last - a.last)) {
    if (site.last < next) continue;
    if (site.first > next) gaps.push({ first: next, last: site.first - 1 });
    workers.push(site);
    next = site.last + 1;
  }
  const parts = sites[0]?.parts ?? 0;
  if (next < parts) gaps.push({ first: next, last: parts - 1 });
  return { workers, gaps };
}

/** `32 to 63` */
export function rangeText({ first, last }: Range): string {
  return first === last ? String(first) : `${first} to ${last}`;
}
