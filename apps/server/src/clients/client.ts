/** A client as the admission sees it, whatever its transport, and its requests that wait. */
import type { VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import type { ClientHandle, Input } from "@vclock/replica";
import type { Session } from "../access/session.js";
import type { BriefMap } from "./brief-map.js";
import type { Pool } from "./pool.js";
import type { Outlet, Stream } from "./stream.js";

/** How the requests of each kind of client differ. */
export const KINDS = {
  /** Replies are encoded once. */
  socket: { replyCopies: 1, isInternal: false },
  /** Replies become base64, then JSON, then bytes. */
  http: { replyCopies: 3, isInternal: false },
  /** Another worker, which has admitted the request for its user. */
  worker: { replyCopies: 2, isInternal: true },
  /** This worker, for a part of a request that is admitted and counted already. */
  part: { replyCopies: 0, isInternal: true },
} as const;

/** Parses a client's requests, and formats their replies. */
export interface Transport {
  readonly kind: keyof typeof KINDS;
  /** @returns the reply, or the error that was sent instead */
  send(request: ClientRequest, reply: ClientReply): ClientReply;
  /** Called when a request starts or stops waiting. */
  changed?(): void;
  /** Called when the permissions of its user have changed, or the user is gone. */
  renewed?(): void;
  /** Set if it can carry streams of changes. */
  readonly outlet?: Outlet;
  /** If set, the client's requests go here instead of to the server's `Front`. */
  readonly put?: ((input: Input) => void) | undefined;
}

export interface Client {
  readonly handle: ClientHandle;
  readonly session: Session;
  readonly transport: Transport;
  readonly waiting: BriefMap<number, Waiting>;
  /** The memory for its waiting requests and their expected replies. */
  requestBytes: number;
  /** The memory that its transport holds: unread replies, and requests that are arriving. */
  heldBytes: number;
  /** How many of its requests are delayed by its user's rate limit. */
  delayed: number;
  /** Why its requests are rejected: it should continue at another server. */
  dismissed: string | undefined;
  /** Stops waiting for its token to expire. */
  readonly cancelExpiry: (() => void) | undefined;
}

/** A request that waits for its reply. */
export interface Waiting {
  /** As the client sent it, with its timeout capped. In a stream, that for the next reply. */
  request: ClientRequest;
  readonly at: VersionVector | undefined;
  since: number;
  stream: Stream | undefined;
  /** Where it is counted. */
  readonly pool: Pool | undefined;
  readonly requestBytes: number;
  /** The memory that is reserved for its reply. */
  replyBytes: number;
  /** Under this handle, the replica gets the steps of a request that needs a role in a space. */
  check: ClientHandle | undefined;
  /**
   * Cancels the wait. Set only while the request waits outside the replica: for the rate limit,
   * memory, credit or trace events.
   */
  giveUp: (() => void) | undefined;
}
