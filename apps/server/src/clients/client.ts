/** A client as the admission sees it, whatever its transport. */
import type { ClientReply, ClientRequest } from "@vclock/protocol";
import type { ClientHandle, Input } from "@vclock/replica";
import type { Session } from "../access/session.js";
import type { BriefMap } from "./brief-map.js";
import type { Outlet } from "./stream.js";
import type { Waiting } from "./waiting.js";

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
