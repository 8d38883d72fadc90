/**
 * The actions on a simulated cluster. An action that is impossible in the present state, such as a
 * crash of a stopped server, does nothing, so any part of a schedule is a schedule.
 */
import type { Consistency } from "@vclock/checker";
import type { Tuning } from "@vclock/replica";

/**
 * The context of a request: what the client saw last or earlier of the key, the server's clock, or
 * nothing.
 */
export type ContextChoice = "last" | "old" | "server" | "none";

export type Action =
  | {
      readonly type: "request";
      readonly client: string;
      readonly server: string;
      readonly operation: "read" | "update" | "delete";
      readonly key: string;
      readonly consistency: Consistency;
      readonly context: ContextChoice;
      /** Whether the client sends its session's clock. */
      readonly session: boolean;
    }
  /** Reads all keys from one cut, also those of `add` and `lease`. */
  | {
      readonly type: "readMany";
      readonly client: string;
      readonly server: string;
      readonly consistency: Consistency;
      readonly session: boolean;
    }
  /** Changes all keys at once. With `remove`, the first and the last one are deleted. */
  | {
      readonly type: "updateMany";
      readonly client: string;
      readonly server: string;
      readonly consistency: Consistency;
      readonly session: boolean;
      readonly context: ContextChoice;
      readonly remove: boolean;
    }
  /**
   * Adds to a counter. With `again`, the client sends its last increment once more, if it has one.
   */
  | {
      readonly type: "add";
      readonly client: string;
      readonly server: string;
      readonly consistency: Consistency;
      readonly session: boolean;
      readonly amount: number;
      readonly again: boolean;
    }
  /** Updates a key of its own with a value that expires. */
  | {
      readonly type: "lease";
      readonly client: string;
      readonly server: string;
      readonly consistency: Consistency;
      readonly session: boolean;
      readonly context: ContextChoice;
      readonly ttlMs: number;
    }
  /**
   * A client that follows the changes asks for at most so many keys. If the number is odd, it waits
   * for a first one.
   */
  | {
      readonly type: "watch";
      readonly client: string;
      readonly server: string;
      readonly limit: number;
      /** A client keeps the prefix of its first request. */
      readonly prefix?: string | undefined;
      /** Makes the client a device, which also follows this prefix. */
      readonly device?: string | undefined;
      /** A device that has caught up asks for its next digest instead. */
      readonly asks?: "digest" | undefined;
    }
  /**
   * Delivers the message at this place in the queue. With `copy`, it arrives again after all
   * others.
   */
  | {
      readonly type: "deliver";
      readonly from: string;
      readonly to: string;
      readonly at: number;
      readonly copy: boolean;
    }
  | { readonly type: "lose"; readonly from: string; readonly to: string; readonly at: number }
  /** The disk commits the server's batch. */
  | { readonly type: "commit"; readonly server: string }
  /** The disk has no room for the batch. */
  | { readonly type: "refuse"; readonly server: string }
  /** From now on, the disk has room for only so many bytes more than it holds. */
  | { readonly type: "limit"; readonly server: string; readonly bytes: number }
  /** Time passes. */
  | { readonly type: "pass"; readonly ms: number }
  /** One server's clock jumps ahead, as after a suspended machine wakes. */
  | { readonly type: "jump"; readonly server: string; readonly ms: number }
  | { readonly type: "connect"; readonly a: string; readonly b: string }
  | { readonly type: "disconnect"; readonly a: string; readonly b: string }
  /** Messages in this direction do not arrive, and neither server notices. */
  | { readonly type: "block"; readonly from: string; readonly to: string }
  | { readonly type: "unblock"; readonly from: string; readonly to: string }
  /** The process stops. Its last batch is lost, written, or half written. */
  | {
      readonly type: "crash";
      readonly server: string;
      readonly batch: "lost" | "kept" | "torn";
    }
  | { readonly type: "start"; readonly server: string }
  | { readonly type: "loseDisk"; readonly server: string }
  /** Copies the disk of a server, running or not. */
  | { readonly type: "backup"; readonly server: string }
  /** Replaces the disk of a stopped server with its backup. */
  | { readonly type: "restore"; readonly server: string }
  /** Starts a second process with the same name on a copy of the disk. */
  | { readonly type: "clone"; readonly server: string }
  /** Removes a server from the member list, or adds one. Servers read the list when they start. */
  | { readonly type: "leave"; readonly server: string }
  | { readonly type: "join"; readonly server: string }
  | SiteAction;

/** What only happens in sites, whose servers are workers with logs between them. */
export type SiteAction =
  /**
   * The next entry that a worker has published reaches the log, or not:
   *
   * - `stored`: the log confirms it.
   * - `unheard`: the log stores it, and the confirmation is lost: the worker's link sends it again.
   * - `delayed`: it is lost, and sent again after the others.
   * - `refused`: the link gives up.
   */
  | {
      readonly type: "publish";
      readonly server: string;
      readonly outcome: "stored" | "unheard" | "delayed" | "refused";
    }
  /** The next entries of a log, counted from 1, reach a worker. */
  | {
      readonly type: "receive";
      readonly server: string;
      readonly log: number;
      readonly count: number;
    }
  /** A worker's link connects again, and repeats the last entries. */
  | { readonly type: "repeat"; readonly server: string; readonly log: number }
  /**
   * A log tells a worker where it ends. With `late`, the answer is delayed until the next `look`,
   * and comes from a deposed leader if possible.
   */
  | { readonly type: "look"; readonly server: string; readonly late: boolean }
  /** The next entries of the log of one worker's site reach the site of another. */
  | {
      readonly type: "mirror";
      readonly from: string;
      readonly to: string;
      readonly count: number;
    }
  /** A log drops the entries that all copies have. */
  | { readonly type: "trim"; readonly log: number }
  /** The site that writes a log is lost for good, with its workers and their snapshots. */
  | { readonly type: "loseSite"; readonly log: number }
  /** The command that retires the lost site makes its next step. */
  | { readonly type: "retire" }
  /** A worker starts again with other parts, from 0. */
  | {
      readonly type: "serve";
      readonly server: string;
      readonly first: number;
      readonly last: number;
    };

export type ActionType = Action["type"];

/** The actions with which clients read and write. */
export type ClientAction = Extract<Action, { readonly consistency: Consistency }>;

/** The beginning of a schedule. */
export interface Setup {
  /** Named s1, s2, …, all members. */
  readonly servers: number;
  /** Named a, b, …. */
  readonly keys: number;
  /** Whether all servers are connected before the first action. */
  readonly connected: boolean;
  /**
   * The number of sites. If it is given, the servers are workers: the first one of the first site,
   * the second one of the second, and so on.
   */
  readonly sites?: number;
  /** The number of parts of each site, a power of two. */
  readonly parts?: number;
  /**
   * The largest batch that the logs of sites take, in bytes. Without it, each entry has one
   * request.
   */
  readonly batchBytes?: number;
  /** Differences from the replica's defaults. */
  readonly tuning: Partial<Tuning>;
}

export interface Schedule {
  /** The seed from which it was drawn; `undefined` if it was changed since. 0 to 2^64 − 1. */
  readonly seed: bigint | undefined;
  readonly setup: Setup;
  readonly actions: readonly Action[];
}
