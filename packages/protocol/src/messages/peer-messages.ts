/**
 * Messages between servers. Each may be lost, duplicated or late, and the protocol allows for that.
 */
import type { Dot, NodeId, VectorClock, VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest, Phase } from "./client-messages.js";
import type { Value } from "./value.js";

/** An update or delete that is replicated to the other servers. */
export interface Operation {
  readonly key: string;
  readonly dot: Dot;
  /** `undefined` for a delete. */
  readonly value: Value | undefined;
  /** The live versions that it replaces: those that the writer's context covered. */
  readonly supersedes: readonly Dot[];
  /**
   * The coordinator's clock before this operation. `undefined`: that of the previous operation in
   * the message, and that operation's dot.
   */
  readonly deps: VersionVector | undefined;
}

/**
 * Announces the sender's state. The first message in each direction on a connection, sent again
 * whenever its content changes. A server sends a peer nothing else before it has the peer's
 * announcement.
 */
export interface Greet {
  readonly type: "greet";
  /** The sender's whole durable clock, finalised ids included. */
  readonly clock: VersionVector;
  readonly phase: Phase;
  /**
   * Whether the sender has ever served. Servers that join without data may skip one that has not.
   */
  readonly everServed: boolean;
  /** Ids that a newer incarnation of their server has replaced; their operations are rejected. */
  readonly retired: readonly NodeId[];
  /** Finalised ids: retired ids whose last counter all members agree on, with that counter. */
  readonly closed: VersionVector;
  /** Whether the sender has the receiver's announcement. If not, the receiver sends it again. */
  readonly greeted: boolean;
  /**
   * What the sender knows of the receiver's own dots. A receiver that disagrees has lost part of
   * its disk.
   */
  readonly known: KnownOfYou;
}

export interface KnownOfYou {
  /** The counter of the receiver's newest dot that the sender has; 0 for none. */
  readonly counter: number;
  /** The boot id of the process that issued that dot; empty for none. */
  readonly run: string;
  /** Whether the sender considers the receiver's id retired. */
  readonly retired: boolean;
}

/** Operations of one coordinator, in the order of their dots. */
export interface Operations {
  readonly type: "operations";
  /** The boot id of the process that issued them. */
  readonly run: string;
  readonly operations: readonly Operation[];
}

/**
 * The sender's durable clock. Acknowledges what it covers, keeps the connection alive, and answers
 * {@link AskClock}.
 */
export interface ClockMessage {
  readonly type: "clock";
  readonly clock: VersionVector;
  readonly phase: Phase;
  /**
   * What the sender knows of the receiver's own dots. An acknowledgement counts only if both agree
   * on them.
   */
  readonly known: KnownOfYou;
  /** The round that this answers; `undefined` if it answers none. */
  readonly round: number | undefined;
  /** The sender works through a large transfer, and asks the receiver to pace its writers. */
  readonly fetching?: boolean | undefined;
}

/** Asks for the receiver's durable clock at the time of arrival, or a newer one. */
export interface AskClock {
  readonly type: "askClock";
  readonly round: number;
}

/**
 * Asks for what the sender lacks. A transfer that is too large for one reply takes several passes.
 * Each pass covers the changes between `since` and the source's clock at the start of the pass.
 */
export interface Pull {
  readonly type: "pull";
  /** Identifies this request; replies to others are ignored. */
  readonly request: number;
  /**
   * The sender's whole durable clock, finalised ids included. The reply omits values that it
   * covers.
   */
  readonly clock: VersionVector;
  /** Where this pass starts: `clock` in the first pass, the previous pass's clock in later ones. */
  readonly since: VersionVector;
  /** Where to continue the pass; `undefined` begins one. */
  readonly cursor: PullCursor | undefined;
}

export interface PullCursor {
  /** The source's clock at the start of the pass. */
  readonly until: VersionVector;
  /** The pass continues with the keys after this one… */
  readonly key: string | undefined;
  /** …or with the dots after this one, from `since` on. */
  readonly dot: Dot | undefined;
}

/**
 * A version in a transferred container. Its value is omitted if the receiver's clock covers the
 * dot.
 */
export interface CarriedVersion {
  readonly dot: Dot;
  readonly value: Value | undefined;
}

export interface CarriedContainer {
  readonly key: string;
  /** All live versions of the key at the source; may be empty. */
  readonly versions: readonly CarriedVersion[];
}

export interface CarriedDelete {
  readonly dot: Dot;
  readonly key: string;
}

export interface Pulled {
  readonly type: "pulled";
  /** The request that this answers. */
  readonly request: number;
  /**
   * - `whole`: containers, deletes and `clock` are one state. With the staging area, they are
   *   everything.
   * - `chunk`: part of a pass; ask again with `cursor`.
   * - `pass`: the end of a pass; ask again since `clock`.
   * - `restart`: the source can no longer complete this transfer; begin a new one.
   * - `refused`: the source answers no pulls at present.
   */
  readonly part: "whole" | "chunk" | "pass" | "restart" | "refused";
  /**
   * The source's durable clock: the current one for `whole`, otherwise that at the start of the
   * pass. Includes finalised ids.
   */
  readonly clock: VersionVector;
  /** Whether the transfer lists every key of the source, so that the source lacks all others. */
  readonly everyKey: boolean;
  readonly cursor: PullCursor | undefined;
  readonly containers: readonly CarriedContainer[];
  readonly deletes: readonly CarriedDelete[];
  /** The delete horizon: the clock of the deletes that the source has forgotten. */
  readonly floor: VersionVector;
  /** The boot id that issued each id's newest dot in `clock`. */
  readonly runs: readonly (readonly [NodeId, string])[];
  readonly retired: readonly NodeId[];
  readonly closed: VersionVector;
}

/** A client's request that a server forwards while it is catching up. */
export interface Forward {
  readonly type: "forward";
  readonly forward: number;
  readonly request: ClientRequest;
  /** The user who sent it. Only for servers with the capability `stamps`. */
  readonly user?: string | undefined;
  /** That user's quota. A server without quotas ignores it. */
  readonly storageBytes?: number | undefined;
}

export interface Forwarded {
  readonly type: "forwarded";
  readonly forward: number;
  readonly reply: ClientReply;
}

/** Another process uses the receiver's id. Both stop. */
export interface Twin {
  readonly type: "twin";
}

export type PeerMessage =
  | Greet
  | Operations
  | ClockMessage
  | AskClock
  | Pull
  | Pulled
  | Forward
  | Forwarded
  | Twin;

/**
 * A message with a stamp: the events that the sender knew of when it left. A server that does not
 * trace sends the bare message.
 */
export interface Traced {
  readonly type: "traced";
  /** Counts events, not updates: see `TracedEvent`. */
  readonly stamp: VectorClock;
  readonly message: PeerMessage;
}

/** The content of one frame between servers. */
export interface PeerFrame {
  readonly message: PeerMessage;
  readonly stamp: VectorClock | undefined;
}
