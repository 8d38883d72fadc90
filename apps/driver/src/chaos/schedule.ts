/**
 * The faults of a chaos run and their times, in milliseconds since the beginning of the load.
 * Servers are positions from 0.
 */
import type { FrameFaults } from "../cluster/frames.js";
import type { Direction, DisconnectStyle } from "../cluster/network.js";
import type { Position } from "../scenario/types.js";

/** What each kind of fault has. `forMs` is the time until it is undone. */
interface FaultFields {
  kill: { server: Position; downMs: number };
  stop: FaultFields["kill"];
  /** `downMs` is by position. */
  "kill-all": { downMs: readonly number[] };
  pause: { forMs: number; server: Position };
  partition: { forMs: number; groups: readonly (readonly Position[])[]; how: DisconnectStyle };
  "partial-partition": {
    forMs: number;
    between: readonly [Position, Position];
    how: DisconnectStyle;
  };
  "one-way": { forMs: number; from: Position; to: readonly Position[]; how: DisconnectStyle };
  /** The connection is cut for `everyMs`, and then healed for as long, again and again. */
  flap: {
    forMs: number;
    between: readonly [Position, Position];
    how: DisconnectStyle;
    everyMs: number;
  };
  delay: FrameFields;
  reorder: FrameFields;
  drop: FrameFields;
  double: FrameFields;
  /** The server is killed again `againMs` after it has started without data. */
  "lose-disk": { server: Position; downMs: number; againMs: number | undefined };
  join: FaultFields["lose-disk"];
  /**
   * The server ends by `copyAfter`, and its data is copied. `ageMs` later, the copy replaces the
   * data.
   */
  "restore-disk": { server: Position; copyAfter: "kill" | "stop"; ageMs: number };
  "fill-disk": { forMs: number; server: Position };
  /** The clock is `seconds` ahead, or behind if that is negative. */
  "jump-clock": { forMs: number; server: Position; seconds: number };
  /** It dials `server`, and uses the name of `as`. */
  intruder: { forMs: number; server: Position; as: Position };
}

type FrameFields = Direction & { forMs: number; faults: FrameFaults };

export type FaultKind = keyof FaultFields;

/** A fault of one of these kinds. */
export type Fault<Kind extends FaultKind = FaultKind> = {
  [K in Kind]: Readonly<{ kind: K; atMs: number } & FaultFields[K]>;
}[Kind];

export interface LoadPlan {
  readonly clients: number;
  readonly keys: number;
  /** The most operations per second, of all clients together. */
  readonly rate: number;
}

export interface ChaosSchedule {
  /** From 0 to 2^64 − 1. Also decides what the clients do. */
  readonly seed: bigint;
  readonly servers: number;
  readonly durationMs: number;
  readonly load: LoadPlan;
  /** Changes to the replica's default tuning. */
  readonly tuning: Readonly<Record<string, number>>;
  /** The run ends early after this many kills. */
  readonly killsMax: number | undefined;
  /** In the order of their times. */
  readonly faults: readonly Fault[];
}

/** How many SIGKILLs a fault has when it is not skipped. */
export function killsOf(fault: Fault): number {
  switch (fault.kind) {
    case "kill":
      return 1;
    case "kill-all":
      return fault.downMs.length;
    case "lose-disk":
      return fault.againMs === undefined ? 1 : 2;
    case "join":
      return fault.againMs === undefined ? 0 : 1;
    case "restore-disk":
      return fault.copyAfter === "kill" ? 2 : 1;
    default:
      return 0;
  }
}
