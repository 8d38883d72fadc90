/** Which logs a worker reads, and how. */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { LogInput, Stamp } from "@vclock/replica/site";
import type { Nats } from "./connection.js";
import type { LogRewoundError, LogTrimmedError, LogUnreadableError } from "./errors.js";
import type { Range } from "./names.js";

/** A log that the workers of a site read: the site's own, or the copy of another site's. */
export interface Log {
  readonly site: NodeId;
  /** The name of that site. */
  readonly name: string;
  readonly stream: string;
}

/** What a worker needs of its logs. */
export interface LogOptions {
  /** The parts that the worker serves. */
  readonly range: Range;
  /** What the worker has on disk. The logs are read from there on. */
  readonly clock: VersionVector;
  /**
   * What `storedStamps` finds on that disk. Without them, a rewound log is only noticed while it is
   * too short.
   */
  readonly stamps?: readonly Stamp[] | undefined;
  /** The clock of the replica's steps, in milliseconds. */
  readonly now: () => number;
  /** Takes the inputs of the replica. `epoch` makes its wall clock that of the site's log. */
  readonly put: (input: LogInput | { readonly type: "epoch"; readonly epochMs: number }) => void;
  /** A log cannot be read any further. Stop the worker; the error's `hint` says what to do. */
  readonly failed: (error: LogTrimmedError | LogRewoundError | LogUnreadableError) => void;
  /** If it is given, a gap in the copy of another site's log ends only the reading of that copy. */
  readonly stalled?: ((error: LogTrimmedError) => void) | undefined;
}

/**
 * The first log is the site's own.
 *
 * @internal
 */
export interface LogSetup extends LogOptions {
  readonly nats: Nats;
  readonly logs: readonly Log[];
  readonly parts: number;
}
