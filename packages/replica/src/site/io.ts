/** The inputs of a worker's replica, and what the caller must do after each step. */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { LogEntry } from "@vclock/protocol";
import type { Tuning } from "../config.js";
import type { Effects, Input, RequestInput } from "../io.js";
import type { MergeRules } from "../values/merge-rules.js";

/** Names a worker and what it serves, and sets its limits. */
export interface SiteConfig {
  readonly cluster: string;
  /** The worker's name. */
  readonly name: string;
  /**
   * The boot id: names this start of the process. At least 64 random bits, never the same twice.
   */
  readonly run: string;
  /** The id of this worker's site. */
  readonly site: NodeId;
  /** The logs that the worker reads, this site's among them. */
  readonly logs: readonly NodeId[];
  /** How many parts the site has, and the first and the last that this worker serves. */
  readonly parts: PartRange;
  readonly tuning: Tuning;
  /**
   * The wall clock when `nowMs` was 0, in milliseconds since 1970. Values expire by it. 0 if it is
   * left out.
   */
  readonly epochMs?: number | undefined;
  /**
   * How siblings are merged for readers, by the prefix of the key. Give all workers the same rules.
   */
  readonly mergeRules?: MergeRules | undefined;
  /** See `ReplicaConfig.countsUsage`. */
  readonly countsUsage?: boolean | undefined;
  /** The newest format of stored data to write (SPEC.md R-19). Default: all that it knows. */
  readonly holdFormat?: number | undefined;
  /**
   * Whether each step reports what it did, in `Effects.events`. Costs an object for each operation.
   */
  readonly events?: boolean | undefined;
}

/** Successive parts. */
export interface PartRange {
  /** The number of parts of the site: a power of two. */
  readonly count: number;
  /** The patterns of the site, if it has any. A key's match counts as its tag (SPEC.md S-15). */
  readonly patterns?: readonly string[] | undefined;
  readonly first: number;
  readonly last: number;
}

/** What a worker asks of a log. */
export type LogCommand =
  /**
   * Append the entry to this site's log. Repeat it with the same id until `untilMs`; the log drops
   * duplicates.
   */
  | {
      readonly type: "publish";
      readonly id: string;
      readonly part: number;
      /** For a batch: its keys are in the parts from `part` to this one. */
      readonly lastPart?: number;
      readonly entry: LogEntry;
      /** By the `nowMs` of the steps. */
      readonly untilMs: number;
    }
  /** Ask where the log ends. Answer with `looked`, however long that takes, or with `notLooked`. */
  | {
      readonly type: "look";
      readonly site: NodeId;
      /**
       * Nothing needs the newest entry, so the answer may lack some that were just acknowledged.
       */
      readonly isRough?: boolean;
    };

/** What a log tells a worker. */
export type LogInput =
  /** The next entry of a log. Entries of other parts are left out. */
  | {
      readonly type: "entry";
      readonly site: NodeId;
      readonly sequence: number;
      /** When the log took it: see `Stamp`. */
      readonly timeMs?: number | undefined;
      /** The id that the entry was published with. */
      readonly id: string | undefined;
      /** If it is a batch, it may also have keys of other parts. */
      readonly entry: LogEntry;
    }
  | {
      readonly type: "looked";
      readonly site: NodeId;
      /** The newest sequence of the log at some time after the position check; 0 for none. */
      readonly last: number;
      /** When the log took that entry. */
      readonly timeMs?: number | undefined;
      /** The oldest sequence that is left. */
      readonly first: number;
      /**
       * Whether every entry up to `last` that concerns this worker was delivered before this input.
       */
      readonly passed: boolean;
    }
  /** The log cannot answer a position check that is not rough, and will not soon. */
  | {
      readonly type: "notLooked";
      readonly site: NodeId;
      readonly detail: "log-full";
      readonly message: string;
    }
  /** The site that wrote this log was retired. No site has or gets an entry after `last`. */
  | { readonly type: "ended"; readonly site: NodeId; readonly last: number }
  /**
   * The site's log takes batches of up to so many bytes from now on. With 0, as at the start, it
   * takes none.
   */
  | { readonly type: "batches"; readonly bytesMax: number }
  /** Whether new versions get a time and a user from now on. At the start they do not. */
  | { readonly type: "stamps"; readonly isOn: boolean }
  /** The newest format that each of the other workers accepts, as far as they are known. */
  | {
      readonly type: "formats";
      readonly others: readonly { readonly server: string; readonly format: number }[];
    }
  /**
   * An entry was not published. A successful publish has no input of its own: the entry just
   * arrives.
   */
  | {
      readonly type: "notPublished";
      readonly id: string;
      /** `no`: the entry is not in the log, and never will be. */
      readonly applied: "no" | "unknown";
      readonly message: string;
      /** `too-large`: the log never takes an entry of this size. By default, `unavailable`. */
      readonly code?: "too-large" | undefined;
      readonly detail?: "log-full" | undefined;
    };

/** A request that may be one of several to different workers, whose answers are to be one cut. */
export interface RequestAt extends RequestInput {
  /**
   * For a read: the clock of this worker's last reply to it. If nothing that it asks for has
   * changed since, the reply has the same clock again, although the worker has all that the session
   * names.
   */
  readonly at?: VersionVector | undefined;
}

export type SiteInput =
  | Exclude<Input, { readonly type: "request" | "peerUp" | "peerDown" | "message" }>
  | RequestAt
  | LogInput;

/** What the caller must do. `messages` are always empty. */
export interface SiteEffects extends Effects {
  /** For the logs, in this order. They never depend on a batch that is not durable yet. */
  readonly log: readonly LogCommand[];
  /**
   * Logs that are far ahead of others that they depend on. Deliver none of their entries until a
   * step no longer lists them.
   */
  readonly paused: readonly NodeId[];
}
