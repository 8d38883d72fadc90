import type { NodeId } from "@vclock/clock";
import type { Backoff } from "./backoff.js";
import type { Connection } from "../net/connection.js";
import type { Member } from "../config/options.js";
import type { Traffic } from "../telemetry/metrics/tallies.js";
import type { Secret } from "../trust/cluster-secrets.js";

/** The state of the connection to one peer. */
export interface Link {
  readonly member: Member;
  readonly traffic: Traffic;
  readonly backoff: Backoff;
  readonly dialsIt: boolean;
  connection: Connection | undefined;
  /** The node id at the other end. */
  node: NodeId | undefined;
  /** The secrets that prove who is at the other end, if there are any. */
  secrets: readonly Secret[];
  upSinceMs: number;
  heardAtMs: number;
  /** Cancels the current attempt to connect, or the pause before the next. */
  giveUp: (() => void) | undefined;
  /** Since when there is no connection, and whether that was logged. */
  downSinceMs: number;
  told: boolean;
  /** The last logged failure, which is not logged again. */
  lastFailure: string | undefined;
}

export function newLink(
  fixed: Pick<Link, "member" | "traffic" | "backoff" | "dialsIt">,
  nowMs: number,
): Link {
  return {
    ...fixed,
    connection: undefined,
    node: undefined,
    secrets: [],
    upSinceMs: 0,
    heardAtMs: 0,
    giveUp: undefined,
    downSinceMs: nowMs,
    told: false,
    lastFailure: undefined,
  };
}
