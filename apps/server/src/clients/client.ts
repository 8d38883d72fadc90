/** A connected client, and its requests that wait. */
import type { ClientRequest } from "@vclock/protocol";
import type { ClientHandle } from "@vclock/replica";
import type { Visitor } from "../access/session.js";
import type { BriefMap } from "./brief-map.js";
import type { Queued } from "./memory-budget.js";
import type { Connection } from "../net/connection.js";
import type { Quiet } from "../net/quiet.js";

/** A request that waits for its reply. */
export interface Waiting {
  /** As the client sent it. */
  readonly request: ClientRequest;
  readonly since: number;
  /** Its size in memory, with the expected size of its reply. */
  readonly bytes: number;
  /** Cancels the work on its reply, if the replica is not the one that does it. */
  giveUp: (() => void) | undefined;
}

export interface Client extends Queued {
  readonly handle: ClientHandle;
  readonly agent: string;
  readonly visitor: Visitor;
  readonly connection: Connection;
  readonly waiting: BriefMap<number, Waiting>;
  /** Its share of the budget: for its requests, and for unread replies. */
  takenBytes: number;
  requestBytes: number;
  /** Whether memory is reserved for a long request that is arriving. */
  isSending: boolean;
  /** How many of its requests wait because its user makes too many. */
  delayed: number;
  /** Whether it still sends requests. */
  readonly quiet: Quiet;
  /** The request that was answered last. */
  answered: number | undefined;
  /** Why its requests are rejected: it should continue at another server. */
  dismissed: string | undefined;
  /** Whether it was notified of that. */
  isTold: boolean;
}

/** Whether a client has all its replies. */
export function hasAll({ waiting, connection }: Client): boolean {
  return waiting.size === 0 && connection.bufferedBytes === 0;
}
