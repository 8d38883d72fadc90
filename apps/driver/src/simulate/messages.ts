/** The messages between the driver and the threads that run clusters. */
import type { Statistics } from "@vclock/simulation";
import type { Evidence, Failure } from "./outcome.js";

/** What a thread gets when it starts. */
export interface ThreadSettings {
  readonly actions: number | undefined;
  /** The URL of a module with another system than the replica. */
  readonly system: string | undefined;
  /** Whether to simulate sites instead of clusters. */
  readonly sites: boolean;
}

export type Job =
  | { readonly type: "run"; readonly seed: bigint }
  | { readonly type: "shrink"; readonly seed: bigint; readonly failure: Failure };

export type Report =
  /** The thread is ready for its first job. */
  | { readonly type: "ready" }
  | {
      readonly type: "ran";
      readonly seed: bigint;
      /** `undefined` after a crash. */
      readonly statistics: Statistics | undefined;
      readonly failure: Failure | undefined;
    }
  | {
      readonly type: "shrinking";
      readonly seed: bigint;
      readonly attempts: number;
      /** The length of the shortest failing schedule so far. */
      readonly actions: number;
    }
  | {
      readonly type: "shrunk";
      readonly seed: bigint;
      /** `undefined` when the seed did not fail again. */
      readonly evidence: Evidence | undefined;
    }
  /** The thread cannot load the system. */
  | { readonly type: "broken"; readonly message: string };
