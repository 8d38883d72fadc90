/**
 * A small world: a few servers, a few requests, and a limit for each kind of fault. The explorer
 * tries everything that can happen within these limits.
 */
import type { Consistency } from "@vclock/checker";
import type { Tuning } from "@vclock/replica";

/** One request of a client. Each update writes a different value. */
export interface SmallRequest {
  readonly operation: "read" | "update" | "delete";
  readonly key: string;
  /** Default: `one`. */
  readonly consistency?: Consistency;
  /**
   * What the client has seen: everything at the server (default), nothing, or the answer to a
   * request, counted from 0.
   */
  readonly context?: "server" | "none" | number;
  /** The earlier request of the same session, counted from 0. This one is sent after its answer. */
  readonly session?: number;
  /** The server that gets the request, counted from 0. Default: any. */
  readonly server?: number;
}

/** How often each fault may happen, for all servers together. */
export interface FaultBudget {
  /** Messages lost. */
  readonly losses: number;
  /** Messages delivered twice. */
  readonly doublings: number;
  /** Crashes, with the last batch written or not. The server restarts at any later time. */
  readonly crashes: number;
  /** Crashes with a lost disk. */
  readonly diskLosses: number;
  /** Batches that a full disk refuses. */
  readonly refusals: number;
  /** Connections broken, with their messages lost. The servers reconnect at any later time. */
  readonly cuts: number;
  /** How often a server's clock advances to its next timer. Otherwise, no time passes. */
  readonly ticks: number;
}

export const FAULT_KINDS: readonly (keyof FaultBudget)[] = [
  "losses",
  "doublings",
  "crashes",
  "diskLosses",
  "refusals",
  "cuts",
  "ticks",
];

export interface SmallWorld {
  readonly name: string;
  /** A phrase that describes the world. */
  readonly explores: string;
  /** 1 to 4. */
  readonly servers: number;
  /** Whether the servers are connected and serve at the start, or have empty disks. */
  readonly start: "serving" | "empty";
  /** Requests before the start. All servers have their results. */
  readonly prepared?: readonly (SmallRequest & { readonly server: number })[];
  /** In the order in which clients send them, each with its alternatives, of which one is sent. */
  readonly requests: readonly (readonly SmallRequest[])[];
  /** Whether messages from one server to another can overtake each other. */
  readonly delivery: "any-order" | "in-order";
  /**
   * Whether to treat servers without events as interchangeable. They differ only in the order of
   * their names, which decides ties, such as the first source of a pull. The explorer then tries
   * one outcome of such a tie.
   */
  readonly symmetry: boolean;
  readonly faults: Partial<FaultBudget>;
  readonly tuning?: Partial<Tuning>;
}

/** Limits of an exploration. */
export interface ExplorationLimits {
  readonly statesMax: number;
  /** The most events from the start. */
  readonly depthMax: number;
}
