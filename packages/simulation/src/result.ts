/** Options and results of a simulation. */
import type { History } from "@vclock/checker";
import type { Schedule } from "./schedule/action.js";
import type { System } from "./system.js";
import type { TraceEntry } from "./trace.js";
import type { Violation } from "./violation.js";

export interface SimulationOptions {
  /** The system to simulate; the real replica by default. */
  readonly system?: System;
  /** The number of actions that a seed draws before everything heals. */
  readonly actions?: number;
  /**
   * The number of further actions, in which clients also change several keys at once, add to a
   * counter and write values that expire. Default: 300, or none if `actions` is given or the system
   * does not declare `dataTypes`.
   */
  readonly mixedActions?: number;
  /**
   * Whether one server has a small disk, which clients fill and empty in turns. Default: for the
   * real replica with every tenth seed, unless `actions` is given.
   */
  readonly smallDisk?: boolean;
  /**
   * Whether the run ends with a restart under a load that outruns a transfer. Default: for the real
   * replica with every tenth seed, unless `actions` is given.
   */
  readonly sustainedLoad?: boolean;
  /**
   * Whether to simulate sites, whose workers have logs between them, instead of a cluster of
   * servers.
   */
  readonly sites?: boolean;
  /** Whether to keep a trace, which costs more than the simulation itself. */
  readonly trace?: boolean;
  /**
   * Whether to check against the exact causal histories; on by default. When off, only the history
   * shows faults.
   */
  readonly model?: boolean;
}

export interface SimulationResult {
  /** All actions. A replay gives the same result. */
  readonly schedule: Schedule;
  /** The first broken rule. */
  readonly violation: Violation | undefined;
  /**
   * The number of the action that showed the violation, counted from 1; one more than the last if
   * it showed after healing.
   */
  readonly violatedAt: number | undefined;
  /** Empty without the option `trace`. */
  readonly trace: readonly TraceEntry[];
  /** What the clients did and saw. */
  readonly history: History;
  readonly statistics: Statistics;
}

export interface Statistics {
  readonly actions: number;
  /** Requests of clients. */
  readonly operations: number;
  readonly messages: number;
  readonly batches: number;
  /** The number of disks that were lost, replaced by an old copy, or removed with their server. */
  readonly disksLost: number;
  /** Heartbeats until all servers agreed; `undefined` if they did not. */
  readonly healingRounds: number | undefined;
  /** How often each kind of fault happened, such as `lose` or `disk full`. */
  readonly faults: Readonly<Record<string, number>>;
  /** How often the replicas reported each event, such as `id retired` or `pull complete`. */
  readonly events: Readonly<Record<string, number>>;
}
