import type { VersionVector } from "@vclock/clock";
import type { ChangesRequest, ClientRequest, ReadRequest } from "@vclock/protocol";
import { isWrite, type WriteRequest } from "@vclock/protocol/internal";
import type { ClientHandle } from "../io.js";
import type { Coordinated, Failure } from "./outcome.js";

/**
 * Where the answer goes: to a client of this server, or to a peer that forwarded the request of one
 * of its own.
 */
export type Origin = {
  readonly user?: string | undefined;
  readonly storageBytes?: number | undefined;
} & (
  | {
      readonly type: "client";
      readonly client: ClientHandle;
      readonly mayStand?: boolean | undefined;
    }
  | {
      readonly type: "peer";
      readonly peer: string;
      /** The boot id of its process: the next one starts to number its forwards again. */
      readonly boot: string;
      readonly forward: number;
    }
);

/** What a request waits for. It decides which reply the client gets on a timeout. */
export type Wait =
  /** Waits for its turn: nothing was done yet. */
  | { readonly type: "start" }
  /** Waits for the write limit, while a peer catches up. */
  | { readonly type: "pacing" }
  /** Waits for this server to serve. */
  | { readonly type: "serving" }
  /** Waits for the clock to cover the context and the session. */
  | { readonly type: "clock"; readonly needed: VersionVector }
  /** Waits for the others to confirm this server's id, or for a new id. */
  | { readonly type: "confirmation"; readonly missing: () => readonly string[] }
  /** Waits for enough peers to be up. */
  | { readonly type: "peers" }
  /** Waits for the clocks of enough servers, and for the durable clock to cover them. */
  | { readonly type: "round"; readonly answered: () => readonly string[] }
  /** Waits for a moment when no batch is in flight. */
  | { readonly type: "idleStore" }
  /** Waits for a change beyond `since`. The client has everything up to there. */
  | { readonly type: "change"; readonly since: VersionVector }
  /** Waits for its batch, and for acknowledgements. */
  | { readonly type: "acknowledgements"; readonly coordinated: Coordinated }
  /** Waits for enough servers to have the receipts of a repeat on disk. */
  | { readonly type: "receipts"; readonly failure: Failure }
  /** Waits for the log of a site. */
  | { readonly type: "log"; readonly failure: Failure }
  /** Waits for the reply of the peer that it was forwarded to. */
  | { readonly type: "forwarded"; readonly peer: string; readonly forward: number };

export interface WaitingRequest {
  readonly origin: Origin;
  readonly request: ClientRequest;
  readonly arrivedMs: number;
  deadlineMs: number;
  wait: Wait;
  /** Answered or given up: lists that still have it skip it. */
  done: boolean;
  /** Set by {@link whenDone}. */
  onDone: (() => void) | undefined;
  /** Its neighbours in the `RequestList`. */
  previous: WaitingRequest | undefined;
  next: WaitingRequest | undefined;
}

export type DataRequest = ReadRequest | WriteRequest;
/** Requests that may depend on what a client has seen. */
export type CausalRequest = DataRequest | ChangesRequest;

/**
 * Calls back when the request is answered or given up.
 *
 * V8 puts a function that is written as `waiting.onDone = () => …` into the old generation, where
 * it keeps the request alive.
 */
export function whenDone(waiting: WaitingRequest, call: () => void): void {
  waiting.onDone = call;
}

/** The clock that a server must cover before it may answer the request. */
export function neededClock(request: CausalRequest): VersionVector | undefined {
  const { session } = request;
  const context = contextClock(request);
  if (context === undefined || session === undefined) return context ?? session;
  return context.merge(session);
}

function contextClock(request: CausalRequest): VersionVector | undefined {
  if (request.type === "changes") return request.since;
  if (!isWrite(request)) return undefined;
  const own = request.context?.ceiling();
  if (request.others === undefined) return own;
  const all = [own, ...request.others.map(({ context }) => context?.ceiling())];
  return all.reduce((merged, clock) => (clock && merged ? merged.merge(clock) : (merged ?? clock)));
}
