import type { NodeId } from "@vclock/clock";
import type { KeyParts } from "@vclock/protocol";
import type { OpenedStore } from "./data-dir.js";
import type { Front, Loop, LoopOutput, WallTime } from "./loop.js";
import type { Metrics } from "../telemetry/metrics/metrics.js";
import type { SiteWorkers } from "../site/roll-call.js";
import type { SiteDocument } from "../site/status.js";

/** One incarnation of a server: its store, the replica on it, and the loop that drives them. */
export interface Life {
  readonly node: NodeId;
  /** The replica takes this id if it needs a new one. */
  readonly freshNode: NodeId;
  readonly run: string;
  /** What a worker has of the keys. */
  readonly parts?: KeyParts;
  readonly store: OpenedStore;
  readonly loop: Pick<Loop, "status" | "writingMs">;
  readonly front: Front;
  /** Takes the first step. */
  start(): void;
  /** What a worker says of its site. */
  describeSite?(): SiteDocument;
  /** How far the clock of a worker's log is ahead of this machine's. */
  skewsMs?(): Record<string, number>;
  /** What the workers of its site say of themselves. */
  askWorkers?(): Promise<SiteWorkers>;
  /** Hands over what a worker does for others. Called before a planned stop. */
  retire?(graceMs: number): Promise<void>;
  /** Takes no further step, and releases the store when no batch is under way. */
  close(): Promise<void>;
}

/** What an incarnation uses, and where its effects go. */
export interface Edge {
  readonly now: () => number;
  readonly wall: () => WallTime;
  readonly metrics: Metrics;
  readonly output: LoopOutput;
  /** Whether the process does nothing but run this server. */
  readonly ownsProcess: boolean;
}
