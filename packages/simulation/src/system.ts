/** The system to simulate: the replica of `@vclock/replica`, or one with the same interface. */
import type { NodeId } from "@vclock/clock";
import type { ReadReply, ReadRequest, ServerStatus } from "@vclock/protocol";
import { type Effects, type Input, Replica, type ReplicaConfig, type Store } from "@vclock/replica";
import type { SimulatedDisk } from "./cluster/disk.js";
import type { SiteSystem } from "./sites/system.js";

/** A running replica. */
export interface Process {
  readonly node: NodeId;
  /** Whether it has caught up with its peers since it started, if it can tell. */
  readonly hasCaughtUp?: boolean;
  step(nowMs: number, inputs: readonly Input[]): Effects;
  status(nowMs: number): ServerStatus;
  /**
   * The size of a value. A server that has this is asked for it before each read, as
   * `@vclock/server` does.
   */
  valueBytes?(key: string): number;
  /** Answers a read without a step if it can. `@vclock/server` tries this before a step. */
  readNow?(nowMs: number, request: ReadRequest): ReadReply | undefined;
}

/** A replica and the disk under it. */
export interface System {
  /** Starts a replica with the content of the store. */
  open(config: ReplicaConfig, store: Store): Process;
  /** Returns an empty disk; by default one that is atomic and durable. */
  newDisk?(): SimulatedDisk;
  /**
   * Whether its processes handle counters, TTLs and requests with several keys. Seeds draw these
   * requests only for such a system. Default: true only if `open` is that of {@link REPLICA}.
   */
  readonly dataTypes?: boolean;
  /** The workers of simulated sites; by default the real ones. */
  readonly site?: SiteSystem;
}

/** The real replica. */
export const REPLICA: System = { open: (config, store) => Replica.open(config, store) };

/** `REPLICA` does not declare it, because `{ ...REPLICA, open }` would inherit the claim. */
export function hasDataTypes(system: System): boolean {
  return system.dataTypes ?? system.open === REPLICA.open;
}
