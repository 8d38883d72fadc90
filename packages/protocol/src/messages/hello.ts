/** The first frame in each direction on every connection. */
import type { NodeId } from "@vclock/clock";
import type { DetailCode } from "./detail.js";

export const PROTOCOL_VERSION = 1;

export interface ClientHello {
  readonly type: "hello";
  readonly version: number;
  readonly cluster: string;
  readonly role: "client";
  /** Identifies the client in logs. */
  readonly agent: string;
  /** The names of the features that the sender understands. Only after credentials of version 4. */
  readonly capabilities?: readonly string[] | undefined;
}

export interface ServerHello {
  readonly type: "hello";
  readonly version: number;
  readonly cluster: string;
  readonly role: "server";
  readonly name: string;
  readonly node: NodeId;
  /** The boot id: new each time the process starts. */
  readonly run: string;
  /** What a worker of a site tells clients with the capability `parts`. */
  readonly parts?: KeyParts | undefined;
  /** With `parts`: the patterns of the site, if it has any. A key's match counts as its tag. */
  readonly patterns?: readonly string[] | undefined;
  /** For a client that lists capabilities: the name of its user, if there is an access file. */
  readonly user?: string | undefined;
  /** The rate limit of that user, rounded up, if there is one. */
  readonly requestsPerSecond?: number | undefined;
  /** With a rate limit: how many keys of a write count as one request. Absent: each key counts. */
  readonly keysPerRequest?: number | undefined;
  /** With a rate limit: how many requests the user has saved up for pushes (SPEC.md D-3). */
  readonly savedRequests?: number | undefined;
  /** The names of the features that the sender understands. Only after credentials of version 4. */
  readonly capabilities?: readonly string[] | undefined;
}

/** The parts of the keys that a worker has. Without patterns, `partOf` tells the part of a key. */
export interface KeyParts {
  /** How many parts the site has. */
  readonly count: number;
  readonly first: number;
  readonly last: number;
}

export type Hello = ClientHello | ServerHello;

/** Rejects a hello. The connection closes after it. */
export interface Refusal {
  readonly type: "refusal";
  readonly code: "version" | "cluster" | "role" | "unknown-member" | "self" | "busy" | "stopping";
  readonly message: string;
  /** The reason, where `code` covers several. */
  readonly detail?: DetailCode | undefined;
  /** With `connection-limit`: the name of the user. */
  readonly user?: string | undefined;
}

/**
 * The answer to a client without TLS on a port that requires it. It has no `detail`, because the
 * caller's capabilities are unknown.
 */
export const TLS_REQUIRED: Refusal = {
  type: "refusal",
  code: "role",
  message: "This port requires TLS.",
};
