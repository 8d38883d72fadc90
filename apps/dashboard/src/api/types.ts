/** What the page reads of the server's answers: JSON, as `apps/server/src/http` writes it. */
import type { KeyEntry, Phase } from "@vclock/protocol";
import type { Role } from "@vclock/protocol/internal";
import type { WorkerSite } from "@vclock/toolkit/workers";

export type { Consistency, KeyEntry } from "@vclock/protocol";

/** Counters by node id. */
export type Clock = Readonly<Record<string, number>>;

export interface PeerStatus {
  readonly name: string;
  readonly node?: string;
  readonly up: boolean;
  readonly phase?: string;
  readonly watermark: Clock;
}

export interface ServerStatus {
  readonly name: string;
  readonly node: string;
  readonly cluster: string;
  readonly phase: Phase;
  readonly clock: Clock;
  readonly keys: number;
  readonly conflicts: number;
  readonly storeFull: boolean;
  readonly peers: readonly PeerStatus[];
  /** Set only if the server is a worker of a site. */
  readonly site?: WorkerSite;
}

/** One server of the cluster: what it says of itself, or why it cannot be asked. */
export interface Member {
  readonly name: string;
  readonly isSelf: boolean;
  readonly page?: string;
  readonly status?: ServerStatus;
  /** Whether it keeps its events for the space–time diagram. */
  readonly isTracing?: boolean;
  readonly why?: string;
  /** Whether this page's server is connected to it, even though its HTTP port does not answer. */
  readonly isConnected?: boolean;
  /** Whether the user may not see its status. */
  readonly isHidden?: boolean;
}

export type KeyPermission = "read" | "write" | "list" | "watch";

/** The user of this page. */
export interface Me {
  readonly user: string;
  /** Whether the servers know users at all. Otherwise everybody may do everything. */
  readonly isProtected: boolean;
  /** For an end user: the prefix of the spaces that they can own and join. */
  readonly spaces?: string;
  /** For keys: the prefixes of those that are allowed. */
  readonly may: Readonly<Record<KeyPermission, readonly string[]>> & {
    readonly administer: boolean;
    readonly monitor: boolean;
  };
}

/** Where a user's data is. */
export interface UserPlaces {
  /** The prefixes that only this user can write; `null` unless it is an end user. */
  readonly prefixes: readonly string[] | null;
  readonly hasSpaces: boolean;
}

export interface UserSpaces {
  readonly spaces: readonly { readonly prefix: string; readonly role: Role | "owner" }[];
}

export type ServerState = "running" | "paused" | "starting" | "stopped";

export interface PlaygroundState {
  readonly cuts: readonly (readonly [string, string])[];
  readonly servers: readonly { readonly name: string; readonly state: ServerState }[];
}

export interface Cluster {
  readonly self: string;
  readonly cluster: string;
  /** Only if the members are workers of a site. Without NATS, nothing is known of the others. */
  readonly site?: { readonly isNatsUp: boolean };
  readonly atMs: number;
  readonly members: readonly Member[];
  readonly playground: PlaygroundState | null;
  /** Set while this page's server does not answer. The data is then its last known state. */
  readonly isOld?: boolean;
}

export interface KeyPage {
  readonly keys: readonly KeyEntry[];
  readonly after: string | null;
}

/** Keys with a common prefix that ends in a separator. */
export interface Branch {
  readonly prefix: string;
  readonly keys: number;
  readonly conflicts: number;
  readonly first: string;
  readonly last: string;
  /** Whether it may have keys after `last`, which are not counted. */
  readonly isPartial?: boolean;
}

/** One level of the tree of keys. */
export interface LevelPage extends KeyPage {
  readonly branches: readonly Branch[];
  /** Of all keys with the prefix, in all levels. A skimmed level has none. */
  readonly total?: { readonly keys: number; readonly conflicts: number };
}

/** A value's bytes, and how to read them. */
export interface RawValue {
  readonly tag: number;
  readonly base64: string;
}

export interface Version {
  readonly dot: string;
  readonly node: string;
  readonly counter: number;
  readonly value: RawValue;
  /** The remaining TTL when the server answered; left out if the value does not expire. */
  readonly ttlMs?: number;
  /** When it was written, and by which user, as far as the servers have recorded it. */
  readonly writtenAtMs?: number;
  readonly user?: string;
  /**
   * For a counter: the servers that accepted increments. Servers of earlier releases leave it out.
   */
  readonly countedBy?: readonly string[];
  /** When it expires, by the browser's clock. */
  readonly expiresAtMs?: number | undefined;
}

export interface Reading<V = Version> {
  readonly key: string;
  readonly versions: readonly V[];
  /** The dots of the siblings that a merge rule made the value of. */
  readonly merged?: readonly string[];
  readonly context: string;
  readonly clock: Clock;
  readonly server: string;
}

export interface Written {
  readonly dot: string | null;
  readonly context: string;
}

/** An event as a server traced it. */
export interface TracedEvent {
  readonly n: number;
  readonly clock: Clock;
  readonly kind: string;
  readonly text: string;
  readonly fields: Readonly<Record<string, string>>;
  readonly atMs: number;
}

export interface TraceNews {
  readonly server: string;
  readonly host: string;
  readonly events: readonly TracedEvent[];
}
