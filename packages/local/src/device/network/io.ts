/** What the machine that syncs a device takes, and what it asks its caller to do. */
import type { ServerHello } from "@vclock/protocol";
import type { Partitioning } from "@vclock/protocol/internal";
import type { StateChanges, Failure } from "../state.js";

export interface MachineConfig {
  /** How many addresses the device has. */
  readonly servers: number;
  /** How long a server may be silent. */
  readonly timeoutMs: number;
  /** The longest pause after servers could not be reached. By default, as after other failures. */
  readonly reconnectMsMax?: () => number | undefined;
  readonly valueBytesMax: number;
  /** The most that one pull may hold. */
  readonly pullBytesMax: number;
  /** Whether the app can return another token later. */
  readonly canSignIn: boolean;
  /** Whether to send lost versions again at once. */
  readonly resends: boolean;
  /**
   * The last serial that the storage had, if the copy has just been opened. Later changes belong to
   * the user of the first token.
   */
  readonly openedAt: number | undefined;
  /** From 0 to 1. */
  readonly random: () => number;
}

export interface Now {
  /** The id of the monotonic clock, which is different each time that a copy is opened. */
  readonly clock: string;
  /** The monotonic clock. It never goes back, but may stop during a suspend. */
  readonly nowMs: number;
  /** The device's clock, which can jump. */
  readonly wallMs: number;
}

/**
 * The answers to effects. No input about a connection follows the effect `close`, or the next
 * `dial`.
 */
export type RunnerInput =
  /** The time has come, or the state has changed. */
  | { readonly type: "tick" }
  | TokenInput
  | { readonly type: "opened"; readonly hello: ServerHello }
  /** Bytes have arrived. `bodies` are those of the frames that they complete. */
  | { readonly type: "received"; readonly bodies: readonly Uint8Array[] }
  /** The connection has failed or ended, or the device is offline. */
  | { readonly type: "closed"; readonly failure: Failure }
  | { readonly type: "stored"; readonly id: number; readonly outcome: Outcome<unknown> };

export type Input =
  | RunnerInput
  /** An edit is about to be stored. A step that is asked for now shares its entry. */
  | { readonly type: "editing" }
  /** The network may be back, or the user may have signed in. */
  | { readonly type: "retry" }
  /** The app has read these prefixes while they were loading, the latest first. */
  | { readonly type: "prefer"; readonly prefixes: readonly string[] }
  /** The state was replaced by one that may be older. */
  | { readonly type: "rewound" }
  /** The app waits until these prefixes are current, and nothing is pending. */
  | { readonly type: "wait"; readonly id: number; readonly prefixes: readonly string[] }
  | { readonly type: "cancel"; readonly id: number };

export interface TokenInput {
  readonly type: "token";
  readonly token?: string | undefined;
  /** When to ask for the next one. */
  readonly renewMs?: number | undefined;
  readonly failure?: Failure | undefined;
}

export type Outcome<R> =
  | { readonly result: R; readonly failure?: undefined }
  | { readonly result?: undefined; readonly failure: Failure };

/** The caller carries out the effects in order. */
export type Effect =
  /** Calls the app's token function. The input `token` must follow. */
  | { readonly type: "askToken" }
  /** The input `opened` or `closed` must follow. */
  | { readonly type: "dial"; readonly server: number; readonly token: string | undefined }
  | { readonly type: "send"; readonly frame: Uint8Array }
  | { readonly type: "close" }
  /** Runs a step, after those before it. The input `stored` must follow. */
  | { readonly type: "store"; readonly id: number; readonly step: (delta: StateChanges) => unknown }
  /** Ends a `wait`. */
  | { readonly type: "synced"; readonly id: number; readonly failure: Failure | undefined };

/** How much of a long download has arrived. */
export interface Progress {
  readonly keys: number;
  readonly bytes: number;
}

/** How the sync is doing. */
export interface SyncStatus {
  /** Whether the last pull succeeded, and its connection has not failed since. */
  readonly online: boolean;
  readonly error: Failure | undefined;
  readonly progress: Progress | undefined;
  /** The prefixes that need a worker which does not answer, if there are any. */
  readonly unreachable?: readonly string[];
  /** How the connected server divides the keys. */
  readonly parts?: Partitioning;
  /** Whether it is connected to a server from before profiles and step-downs. */
  readonly hasOlderServer?: true;
}

export interface RunnerEffects {
  readonly effects: readonly Effect[];
  /** When the machine needs a `tick`, by `nowMs`. */
  readonly wakeAtMs: number;
}

export interface Effects extends RunnerEffects {
  readonly syncStatus: SyncStatus;
}
