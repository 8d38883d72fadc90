/**
 * Messages between clients and servers. Each request carries an `id` that its reply repeats;
 * replies come in any order.
 */
import type { CausalContext, Dot, NodeId, VersionVector } from "@vclock/clock";
import type { DetailCode } from "./detail.js";
import type { TracedEvent } from "./traced-event.js";
import type { Value, Version } from "./value.js";

/** How many servers must take part before a request is answered: one, a majority, or all. */
export type Consistency = "one" | "quorum" | "all";

export interface ReadRequest {
  readonly type: "read";
  readonly id: number;
  readonly key: string;
  readonly consistency: Consistency;
  /**
   * The clock that this client last saw. The reply covers it, or is an error with code `behind`.
   */
  readonly session: VersionVector | undefined;
  readonly timeoutMs: number;
  /**
   * More keys, which the server reads at the same moment. If given, even as an empty array, the
   * reply includes TTLs.
   */
  readonly others?: readonly string[] | undefined;
  /** Whether to show the siblings that a merge rule would merge. */
  readonly unmerged?: boolean | undefined;
  /**
   * Reads a page of the keys that start with `key`, instead of `key` itself. The reply has them in
   * `others`.
   */
  readonly page?: KeyPage | undefined;
  /** With `page`: the reply's values may be empty. Older servers send them whole. */
  readonly keysOnly?: boolean | undefined;
  /** Asks for a part of one value of `key`, in place of all its versions. */
  readonly slice?: Slice | undefined;
}

/** Bytes of a value that a reply to a device has left out (SPEC.md R-21). */
export interface Slice {
  /** A hash of the whole value. */
  readonly print: number;
  readonly offset: number;
  readonly length: number;
}

/** Part of a listing, in the order of the keys' UTF-8 bytes. */
export interface KeyPage {
  /** Start after this key. */
  readonly after: string | undefined;
  readonly limit: number;
}

export interface UpdateRequest {
  readonly type: "update";
  readonly id: number;
  readonly key: string;
  readonly value: Value;
  /**
   * What the writer has seen. `undefined`: all that the server holds; the empty context: nothing.
   */
  readonly context: CausalContext | undefined;
  readonly consistency: Consistency;
  readonly session: VersionVector | undefined;
  readonly timeoutMs: number;
  /** Whether the reply lists the live versions, or only counts them. */
  readonly returnVersions: boolean;
  /** After this time, the cluster deletes the value, unless another update replaced it. */
  readonly ttlMs?: number | undefined;
  /** Adds to the key's counter instead of writing `value`. */
  readonly add?: Addition | undefined;
  /** More keys that change with this one: readers at any server see all of the changes, or none. */
  readonly others?: readonly KeyChange[] | undefined;
  /**
   * Applies the request once, however often it is sent. Only for servers with the capability
   * `receipts`.
   */
  readonly writer?: Writer | undefined;
  /**
   * With a writer: whether the sender keeps the request, so that replies on its connection can
   * leave out its keys and values (SPEC.md R-21).
   */
  readonly isKept?: boolean | undefined;
  /**
   * For each change, the stamp to store in place of the sender's name and the present time, or
   * `undefined` for no stamp. Only for administrators, and servers with the capability `authors`.
   */
  readonly stamps?: readonly (Stamp | undefined)[] | undefined;
}

/** When a version was written, and by which user (SPEC.md R-18). */
export interface Stamp {
  readonly writtenAtMs: number;
  readonly user: string | undefined;
}

/** Names a write, so that a server can recognise a repeat by its receipt (SPEC.md R-17). */
export interface Writer {
  /** Private to the user. */
  readonly id: string;
  /** Counts the writer's requests from 1. A single id sends only 1. */
  readonly number: number;
  /**
   * Whether the request may have been sent before. The server then asks as many others as the level
   * needs before it decides.
   */
  readonly isRepeat: boolean;
  /**
   * The earlier receipts that the new one supersedes. `undefined` for a single id, whose receipt
   * stays for a day instead of 90.
   */
  readonly handled: CausalContext | undefined;
  /** For each change, how long ago the user made it. */
  readonly agesMs: readonly number[] | undefined;
}

/** The record of a write with a {@link Writer}. */
export interface Receipt {
  /** The last dot of the write's atomic group: a clock that covers it covers the changes. */
  readonly dot: Dot;
  readonly number: number;
  /** A hash of the keys, the values and the amount. */
  readonly print: number;
  /**
   * One for each change; `undefined` for a delete that found nothing, and for an increment. After a
   * write with `isKept`, two dots of which the second is `dot` stand for all from the first up to
   * it.
   */
  readonly dots: readonly (Dot | undefined)[];
}

/** Stands for keys whose only version is from a write with `isKept` (SPEC.md R-21). */
export interface OwnVersions {
  readonly runs: readonly OwnRun[];
  /** A hash of the keys and values. */
  readonly print: number;
}

/** Successive changes of one write, with successive dots, and the same stamp and TTL. */
export interface OwnRun {
  /** The `number` of the write's {@link Writer}. */
  readonly number: number;
  /** The position of the first change in the write, from 0. */
  readonly index: number;
  readonly count: number;
  /** Of the first change. */
  readonly dot: Dot;
  readonly ttlMs: number | undefined;
  readonly writtenAtMs: number | undefined;
  readonly user: string | undefined;
}

/** An increment to a counter. */
export interface Addition {
  /** A safe integer; negative to subtract. */
  readonly amount: number;
  /**
   * Names the increment, so that it counts once, however often it is sent and to whichever servers.
   * At least 64 random bits. `undefined`: it is sent only once.
   */
  readonly id: string | undefined;
  /**
   * An earlier increment to this key that was sent once, to this server, and answered. The server
   * forgets its id.
   */
  readonly settled: string | undefined;
}

/** A change of one key among several that happen together. */
export interface KeyChange {
  readonly key: string;
  /** `undefined` for a delete. */
  readonly value: Value | undefined;
  /** What the writer has seen of this key. */
  readonly context: CausalContext | undefined;
  readonly ttlMs: number | undefined;
}

export interface DeleteRequest {
  readonly type: "delete";
  readonly id: number;
  readonly key: string;
  readonly context: CausalContext | undefined;
  readonly consistency: Consistency;
  readonly session: VersionVector | undefined;
  readonly timeoutMs: number;
  readonly returnVersions: boolean;
  /** More keys that change with this one, as with an update. */
  readonly others?: readonly KeyChange[] | undefined;
  /** As with an update, like the next two fields. */
  readonly writer?: Writer | undefined;
  readonly isKept?: boolean | undefined;
  readonly stamps?: readonly (Stamp | undefined)[] | undefined;
}

/** Asks for one page of the keys that start with `prefix`, in the order of their UTF-8 bytes. */
export interface KeysRequest {
  readonly type: "keys";
  readonly id: number;
  readonly prefix: string;
  /** Start after this key. */
  readonly after: string | undefined;
  readonly limit: number;
  readonly conflictsOnly: boolean;
  readonly timeoutMs: number;
}

export interface StatusRequest {
  readonly type: "status";
  readonly id: number;
}

/**
 * Asks for the keys with an operation that `since` does not cover. The server answers once its
 * clock covers `since` and `session`.
 */
export interface ChangesRequest {
  readonly type: "changes";
  readonly id: number;
  readonly prefix: string;
  /**
   * `next` of the previous reply. Empty: report every key; `undefined`: report only what changes
   * after this request.
   */
  readonly since: VersionVector | undefined;
  /** `clock` of the previous reply, which its changes were read at. */
  readonly session: VersionVector | undefined;
  readonly limit: number;
  /** How long to wait for a first change. After that, the reply is empty. */
  readonly waitMs: number;
  readonly timeoutMs: number;
  /**
   * Whether to show the siblings that a merge rule would merge. If given, even `false`, the reply
   * includes TTLs.
   */
  readonly unmerged?: boolean | undefined;
  /**
   * With `unmerged`, and without a `device`: the reply needs only the records of this pattern, and
   * the locks of their spaces (SPEC.md C-10). Older servers send all keys with the prefix.
   */
  readonly pattern?: string | undefined;
  /** Only for servers with the capability `receipts`. */
  readonly device?: Device | undefined;
  /**
   * For a device, like the fields below (SPEC.md R-21): about how long the reply may be. It has
   * stubs for longer values.
   */
  readonly bytesMax?: number | undefined;
  /** The reply has stubs for the values whose dots this clock covers. */
  readonly known?: VersionVector | undefined;
  /** Whether the reply has a `digest` in place of its changes. */
  readonly wantsDigest?: boolean | undefined;
  /** Whether the reply has all receipts of the device, changed or not. */
  readonly wantsReceipts?: boolean | undefined;
  /**
   * With `wantsReceipts`, in a site with patterns: the device expects only the receipts in the
   * parts of its prefixes (SPEC.md S-15).
   */
  readonly knowsPatterns?: boolean | undefined;
  /**
   * Asks for a stream of replies, each of which continues the one before (SPEC.md R-24). The server
   * pauses while the device has not taken this many bytes. Only for servers with the capability
   * `streams`.
   */
  readonly window?: number | undefined;
  /** Whether a long reply may be a `compressedReply`. It then has more keys within `bytesMax`. */
  readonly wantsCompression?: boolean | undefined;
  /**
   * In a listing that started with an empty `since`: the clock of its first reply. The reply leaves
   * out the deletes that this covers. A stream sets it by itself.
   */
  readonly begun?: VersionVector | undefined;
}

/** A writer that follows several prefixes, and its own receipts, at one clock. */
export interface Device {
  /** The `id` of its {@link Writer}. */
  readonly writer: string;
  /** At most 255 beside the request's `prefix`, or 15 without the capability `devices`. */
  readonly prefixes: readonly string[];
}

/**
 * Asks for the recent events of the server's process. The process answers in every phase, since its
 * replica takes no part.
 */
export interface TraceRequest {
  readonly type: "trace";
  readonly id: number;
  /**
   * The process whose events `after` counts. Any other process sends its own events from the
   * beginning; `undefined`: any process.
   */
  readonly host: NodeId | undefined;
  /** Only events with a larger number. 0: all that are kept. */
  readonly after: number;
  /** The most events to send; the server may send fewer. */
  readonly limit: number;
  /** How long to wait for a first event. After that, the reply is empty. */
  readonly waitMs: number;
}

export type ClientRequest =
  | ReadRequest
  | UpdateRequest
  | DeleteRequest
  | KeysRequest
  | StatusRequest
  | TraceRequest
  | ChangesRequest;

/** The servers that took part in an answer, and those that did not. */
export interface Participation {
  /** The server that answers. */
  readonly server: string;
  readonly answered: readonly string[];
  readonly unreachable: readonly string[];
}

export interface ReadReply extends Participation {
  readonly type: "readReply";
  readonly id: number;
  /** The live versions, in order of their dots; none when the key is absent. */
  readonly versions: readonly Version[];
  /** The clock that was read: the context of the answer, and the session's next clock. */
  readonly clock: VersionVector;
  /** The other keys of the request, in its order, or the keys of its page. */
  readonly others?: readonly ChangedKey[] | undefined;
  /** Where the next page starts; `undefined` on the last one. */
  readonly after?: string | undefined;
}

/** The reply to an update or delete. */
export interface WriteReply extends Participation {
  readonly type: "writeReply";
  readonly id: number;
  /** The dot of the operation; `undefined` for a delete of an absent key. */
  readonly dot: Dot | undefined;
  /** The request's context and the new dot. */
  readonly context: CausalContext;
  /** The session's next clock: it covers the operation. */
  readonly clock: VersionVector;
  /** The number of live versions after the operation. */
  readonly siblings: number;
  /** The live versions after the operation, if the request asked for them. */
  readonly versions: readonly Version[] | undefined;
  /** What became of the other keys of the request, in its order. */
  readonly others?: readonly KeyOutcome[] | undefined;
  /**
   * For a request with a writer: its new receipt, or the one that shows that it was applied before.
   */
  readonly receipt?: Receipt | undefined;
}

/** What a change of one key among several did. */
export interface KeyOutcome {
  /** `undefined` for a delete of an absent key. */
  readonly dot: Dot | undefined;
  /** The context of this change and the new dot. */
  readonly context: CausalContext;
  /** The number of live versions after it. */
  readonly siblings: number;
  /** The live versions after it, if the request asked for them. */
  readonly versions: readonly Version[] | undefined;
}

export interface KeyEntry {
  readonly key: string;
  /** The number of live versions; more than one is a conflict. */
  readonly siblings: number;
}

export interface KeysReply {
  readonly type: "keysReply";
  readonly id: number;
  readonly keys: readonly KeyEntry[];
  /** Where the next page starts; `undefined` on the last page. Other pages may be empty, too. */
  readonly after: string | undefined;
  readonly server: string;
}

/**
 * Why a request failed.
 *
 * - `unavailable`: too few servers took part in time.
 * - `behind`: this server did not catch up with the context or session in time.
 * - `lost`: the context names an update that existed only on a destroyed disk.
 * - `catching-up`: this server has joined without data and does not answer yet.
 * - `overloaded`: too many requests are waiting.
 * - `store-full`: the disk has no room for updates; reads continue.
 * - `store-failed`: the disk could not be read.
 * - `too-many-siblings`: the key has as many live versions as allowed; resolve its conflict first.
 * - `too-large`: the key, the value or the versions exceed a limit.
 * - `bad-request`: a field of the request cannot be honoured.
 * - `stopped`: this server is stopping, or takes no further part.
 */
export const ERROR_CODES = [
  "unavailable",
  "behind",
  "lost",
  "catching-up",
  "overloaded",
  "store-full",
  "store-failed",
  "too-many-siblings",
  "too-large",
  "bad-request",
  "stopped",
] as const;
export type ErrorCode = (typeof ERROR_CODES)[number];

export interface ErrorReply extends Participation {
  readonly type: "errorReply";
  readonly id: number;
  readonly code: ErrorCode;
  /**
   * `not-allowed`: a `bad-request` that the user has no permission for. Only clients that sent
   * credentials learn the reason; others see just a `bad-request`.
   */
  readonly reason?: "not-allowed" | undefined;
  /** The reason, where `code` covers several. */
  readonly detail?: DetailCode | undefined;
  readonly message: string;
  /**
   * `no`: the operation was certainly not applied anywhere. `unknown`: it may have been applied,
   * and may still spread.
   */
  readonly applied: "no" | "unknown";
  /** The dot of an operation that this server applied but too few servers confirmed. */
  readonly dot: Dot | undefined;
}

export interface StatusReply {
  readonly type: "statusReply";
  readonly id: number;
  readonly status: ServerStatus;
  /** Only of a worker: the field `site` of its HTTP route `/v1/status`, in JSON. */
  readonly site?: string | undefined;
  /** The server's version and capabilities, as `1.2.0+denials.details`. Older servers omit it. */
  readonly release?: string | undefined;
  /** The field `format` of the HTTP route `/v1/status`, in JSON. Older servers omit it. */
  readonly format?: string | undefined;
}

/** A key's state at the reply's clock. */
export interface ChangedKey {
  readonly key: string;
  /** The live versions, in order of their dots; none when the key is absent. */
  readonly versions: readonly Version[];
}

export interface ChangesReply {
  readonly type: "changesReply";
  readonly id: number;
  /**
   * Each key once. A key may repeat in later replies. An empty list does not mean that there are no
   * more changes.
   */
  readonly changes: readonly ChangedKey[];
  /** `since` for the next request. If `clock` is ahead of it, more changes are available now. */
  readonly next: VersionVector;
  /** The clock that was read: the context of the changes. */
  readonly clock: VersionVector;
  /**
   * The delete horizon: servers may have forgotten deletes of the followed keys up to this clock. A
   * client that knows less may miss some, and has to list the keys again.
   */
  readonly floor: VersionVector;
  readonly server: string;
  /** As in the request. */
  readonly unmerged?: boolean | undefined;
  /** For a device: all live receipts under each of its receipt keys that has changed. */
  readonly receipts?: readonly Receipt[] | undefined;
  /**
   * For a device, like the fields below (SPEC.md R-21): the server's time, in milliseconds since
   * 1970. A reply without it has ignored the optional fields of the request.
   */
  readonly timeMs?: number | undefined;
  /** A hash of the versions whose dots `next` covers, and `since` does not. */
  readonly digest?: number | undefined;
  /** Without `since` in the request: the present ids of the members of a cluster. */
  readonly nodes?: readonly NodeId[] | undefined;
  /** The keys with a counter or a merged value, and the dots of all that it is made of. */
  readonly merged?: readonly (readonly [key: string, dots: readonly Dot[]])[] | undefined;
  /** More changed keys, which the device has written on this connection. */
  readonly own?: OwnVersions | undefined;
  /** The prefixes that `floor` concerns. Without it, any of them may lack deletes. */
  readonly gaps?: readonly string[] | undefined;
}

export interface TraceReply {
  readonly type: "traceReply";
  readonly id: number;
  readonly server: string;
  /** The process that the events belong to: the server's name and a boot id. */
  readonly host: NodeId;
  /** In order of their numbers, without gaps. */
  readonly events: readonly TracedEvent[];
  /** `after` for the next request. */
  readonly next: number;
  /** The number of the server's newest event. */
  readonly newest: number;
  /**
   * The number of events between `after` and the first of `events` that the server has discarded.
   */
  readonly dropped: number;
}

/**
 * - `catching-up`: a new incarnation that may still lack acknowledged updates; it forwards requests
 *   to its peers.
 * - `serving`: the normal phase.
 * - `applying`: installs a large catch-up transfer; requests wait.
 * - `stopped`: takes no further part; the log says why.
 */
export const PHASES = ["catching-up", "serving", "applying", "stopped"] as const;
export type Phase = (typeof PHASES)[number];

export interface ServerStatus {
  readonly name: string;
  readonly node: NodeId;
  readonly cluster: string;
  readonly phase: Phase;
  readonly clock: VersionVector;
  readonly keys: number;
  readonly conflicts: number;
  /** Deletes that some members may not have yet. */
  readonly rememberedDeletes: number;
  /** Operations that wait for others they depend on. */
  readonly waitingOperations: number;
  readonly waitingRequests: number;
  readonly storeFull: boolean;
  /** Progress of the current transfer, for people. */
  readonly transfer: TransferStatus | undefined;
  readonly peers: readonly PeerStatus[];
}

export interface TransferStatus {
  readonly source: string;
  readonly keysReceived: number;
  readonly bytesReceived: number;
}

export interface PeerStatus {
  readonly name: string;
  readonly node: NodeId | undefined;
  /** Connected, announced, and heard from recently. */
  readonly up: boolean;
  readonly phase: Phase | undefined;
  /** The newest clock heard from it. */
  readonly watermark: VersionVector;
  /** Operations that this server has and the peer may lack. */
  readonly lag: number;
  /** Operations that the peer has and this server lacks. */
  readonly lead: number;
  /** Milliseconds since its last message; `undefined`: no message yet. */
  readonly silentMs: number | undefined;
}

export type ClientReply =
  | ReadReply
  | WriteReply
  | KeysReply
  | ErrorReply
  | StatusReply
  | TraceReply
  | ChangesReply;
