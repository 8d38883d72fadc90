/**
 * The inputs of a replica, and what the caller must do after each step.
 */
import type { CausalContext, Dot, NodeId, VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest, PeerMessage, Value } from "@vclock/protocol";
import type { Batch } from "./store.js";

/** A client's connection, or any other number by which the caller routes replies. */
export type ClientHandle = number;

export type Input =
  /** A request of a client. It gets exactly one last reply, or none after `clientGone`. */
  | {
      readonly type: "request";
      readonly client: ClientHandle;
      readonly request: ClientRequest;
      /** The user whose name is stored with the request's values: at most 255 bytes. */
      readonly user?: string | undefined;
      /** That user's quota, for this request. Without it, there is no limit. */
      readonly storageBytes?: number | undefined;
      /**
       * Lets a request that waits for changes go on waiting after a complete reply, from that
       * reply's `next`. It ends with a reply that is not standing, or with `clientGone`.
       */
      readonly mayStand?: boolean | undefined;
    }
  /** The client does not wait for answers any more. Its writes may still be made. */
  | { readonly type: "clientGone"; readonly client: ClientHandle }
  /**
   * These requests of a client must not take effect. Each fails with `stopped`, unless it is a
   * write that may have been made.
   */
  | { readonly type: "cancel"; readonly client: ClientHandle; readonly ids: readonly number[] }
  /**
   * A peer is connected, after both sides said hello. Replaces an earlier connection to that name.
   * `run` is the peer's boot id.
   */
  | {
      readonly type: "peerUp";
      readonly peer: string;
      readonly node: NodeId;
      readonly run: string;
      /** The capabilities that the peer listed in its hello. */
      readonly capabilities?: readonly string[] | undefined;
    }
  | { readonly type: "peerDown"; readonly peer: string }
  /** A message from a connected peer. Messages may be lost, doubled or reordered. */
  | { readonly type: "message"; readonly peer: string; readonly message: PeerMessage }
  /** The last batch is durable. */
  | { readonly type: "durable" }
  /** The store was too full for the last batch, and nothing of it was written. */
  | { readonly type: "storeFull" }
  /**
   * The wall clock was changed, or `nowMs` stood still: `epochMs` of the configuration has this
   * value now.
   */
  | {
      readonly type: "epoch";
      readonly epochMs: number;
      /**
       * How far the wall clock is ahead of the slowest member's. Values are hidden that much later.
       * 0 if it is left out.
       */
      readonly leadMs?: number | undefined;
      /** How far the wall clock is ahead of the time for stamps. `leadMs` if it is left out. */
      readonly stampLeadMs?: number | undefined;
    }
  /** Time has passed. */
  | { readonly type: "tick" };

export type RequestInput = Extract<Input, { readonly type: "request" }>;

/**
 * What the caller must do. Messages and replies can be sent at once: they never depend on a batch
 * that is not durable yet.
 */
export interface Effects {
  /**
   * Make this durable, then step `durable`, or `storeFull` if there was no room. The next batch
   * comes only after that.
   */
  readonly batch: Batch | undefined;
  /** To connected peers; keep their order for each peer. A lost message is repaired later. */
  readonly messages: readonly Envelope[];
  readonly replies: readonly Reply[];
  /** Step a `tick` at this time, or as soon after it as possible. Any other input will do, too. */
  readonly wakeAtMs: number;
  /** Set when this replica ends: it takes no further input. */
  readonly end: End | undefined;
  /** Lines for a log. */
  readonly notes: readonly Note[];
  /**
   * What the step did, in order, for checks and diagrams. Empty unless the configuration asks for
   * `events`.
   */
  readonly events: readonly ReplicaEvent[];
}

/** What a replica did within a step. None of it is durable yet. */
export type ReplicaEvent =
  /** A client's update, or a delete (without a value), got its dot. */
  | {
      readonly type: "coordinated";
      readonly key: string;
      readonly dot: Dot;
      readonly value: Value | undefined;
      readonly supersedes: readonly Dot[];
      /** The coordinator's clock before the operation. */
      readonly deps: VersionVector;
      /** What the writer had seen, and the operation's own dot. */
      readonly context: CausalContext;
    }
  /** Another server's operation was applied. */
  | { readonly type: "applied"; readonly key: string; readonly dot: Dot }
  /** Another server's operation waits for others that it depends on. */
  | {
      readonly type: "held";
      readonly key: string;
      readonly dot: Dot;
      /** The operations that are missing: for each node, the newest of them. */
      readonly lacks: VersionVector;
    }
  /** Everything that another server had is here, or is being installed. */
  | { readonly type: "pulled"; readonly source: string; readonly clock: VersionVector }
  /** A key has several live versions, and had at most one before. */
  | { readonly type: "conflict"; readonly key: string; readonly dots: readonly Dot[] }
  /** A key has at most one live version, and had several before. */
  | { readonly type: "resolved"; readonly key: string; readonly dots: readonly Dot[] };

export interface Envelope {
  readonly to: string;
  readonly message: PeerMessage;
}

export interface Reply {
  readonly client: ClientHandle;
  readonly reply: ClientReply;
  /** Whether its request goes on waiting: see `mayStand` of a request. */
  readonly isStanding?: boolean;
}

export interface End {
  /**
   * - `new-life`: this server needs a new incarnation, because its storage went back in time or its
   *   id was retired. Set the directory aside, and open a replica on an empty store with a fresh
   *   id.
   * - `new-id`: the id in the store could not be confirmed, and was replaced by a fresh one. Open a
   *   replica on the same store, with the same `freshNode` and a new `run`. Connect to the peers
   *   again; clients can stay connected.
   * - `twin`: a duplicate id: two processes run under the id of this server. Stop, and ask the
   *   operator which one to keep.
   */
  readonly type: "new-life" | "new-id" | "twin";
  readonly reason: string;
  /** With `new-id`: requests that were not processed yet. Step them into the next replica. */
  readonly requests?: readonly RequestInput[] | undefined;
  /**
   * With `new-life` of a worker: a log has lost entries up to here. The store is intact, so keep it
   * until copies have replaced it.
   */
  readonly gap?: VersionVector | undefined;
}

/** One line for a log. */
export interface Note {
  readonly level: "debug" | "info" | "warn";
  readonly event: string;
  readonly fields: Readonly<Record<string, unknown>>;
}
