/** The errors of this package. */

/** What to do if NATS has lost the log of a site, for people. Its workers still have the keys. */
export const LOST_LOG_HINT =
  "start NATS with the data folder that it had. If that is lost, first save the keys that the workers have: https://github.com/vclock/vclock/blob/main/docs/guides/sites.md#if-nats-loses-its-data";

/** The base of this package's errors. */
export abstract class SiteError extends Error {
  /** Stable across releases: `"VC_SITE_MISSING"`, … */
  abstract readonly code: string;
  /** What to do next, for people. */
  readonly hint: string | undefined;

  constructor(
    message: string,
    { hint, ...options }: ErrorOptions & { readonly hint?: string } = {},
  ) {
    super(message, options);
    this.name = new.target.name;
    this.hint = hint;
  }
}

/** NATS cannot be reached, rejects the credentials, or has no JetStream. See `cause`. */
export class NatsUnavailableError extends SiteError {
  readonly code = "VC_NATS_UNAVAILABLE";
}

/** NATS refused a request. See `cause`. */
export class NatsRefusedError extends SiteError {
  readonly code = "VC_NATS_REFUSED";
}

/** An option is not valid, such as the name of a site. */
export class SiteOptionError extends SiteError {
  readonly code = "VC_SITE_OPTION";
}

/** The site has no log yet. `initSite` creates it. */
export class SiteMissingError extends SiteError {
  readonly code = "VC_SITE_MISSING";
  /** The names of the sites that exist, if they are known. */
  readonly sites: readonly string[];

  constructor(
    message: string,
    {
      sites = [],
      ...options
    }: ConstructorParameters<typeof SiteError>[1] & {
      readonly sites?: readonly string[];
    } = {},
  ) {
    super(message, options);
    this.sites = sites;
  }
}

/**
 * What exists does not fit what is wanted: another number of parts, or a stream of another program.
 * Nothing was changed.
 */
export class SiteMismatchError extends SiteError {
  readonly code = "VC_SITE_MISMATCH";
}

/**
 * The log no longer has the entries that a worker needs next. Start the worker from a newer
 * snapshot.
 */
export class LogTrimmedError extends SiteError {
  readonly code = "VC_LOG_TRIMMED";

  /**
   * @param stream the log
   * @param wanted the sequence that the worker needs next
   * @param first the oldest sequence that is left
   */
  constructor(
    readonly stream: string,
    readonly wanted: number,
    readonly first: number,
  ) {
    super(`${stream} no longer has the entries from ${wanted} to ${first - 1}`, {
      hint: "start the worker from a newer snapshot",
    });
  }
}

/**
 * The log has lost entries that a worker has already applied. NATS was restored from an older copy,
 * lost its disk, or was not synced.
 */
export class LogRewoundError extends SiteError {
  readonly code = "VC_LOG_REWOUND";

  /**
   * @param stream the log
   * @param known the newest sequence that the worker has seen
   * @param last where the log ends
   */
  constructor(
    readonly stream: string,
    readonly known: number,
    readonly last: number,
  ) {
    const what =
      last < known
        ? `it is at ${last}, but had ${known} before`
        : "it was restored from an older copy or created again, and has others in their place";
    super(`${stream} has lost entries: ${what}`, { hint: LOST_LOG_HINT });
  }
}

/** An entry of the log cannot be read. A newer version of this package may have written it. */
export class LogUnreadableError extends SiteError {
  readonly code = "VC_LOG_UNREADABLE";
}

/** A message is larger than the servers of NATS accept. */
export class MessageTooLargeError extends SiteError {
  readonly code = "VC_NATS_MESSAGE_TOO_LARGE";

  constructor(
    readonly what: "entry" | "request" | "reply",
    readonly bytes: number,
    readonly bytesMax: number,
  ) {
    super(`the ${what} has ${bytes} bytes, but NATS accepts at most ${bytesMax}`, {
      hint: "raise max_payload in the configuration of all NATS servers",
    });
  }
}

/**
 * No worker serves a part at the moment, or it did not answer in time. A write may have been made.
 */
export class WorkerUnavailableError extends SiteError {
  readonly code = "VC_WORKER_UNAVAILABLE";

  /** @param applied `no`: no worker received the request */
  constructor(
    readonly part: number,
    readonly applied: "no" | "unknown",
    options?: ErrorOptions,
  ) {
    const why = applied === "no" ? "no worker serves it" : "its worker did not answer in time";
    super(`part ${part} is unavailable: ${why}`, options);
  }
}

/** There is no such snapshot, or newer ones have replaced it. Take the newest one. */
export class SnapshotGoneError extends SiteError {
  readonly code = "VC_SNAPSHOT_GONE";
}
