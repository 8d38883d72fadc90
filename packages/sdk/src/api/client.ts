/** The public interfaces of a connection to a cluster. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { Consistency, KeyEntry, ServerStatus } from "@vclock/protocol";
import type { Changes, ChangesOptions } from "./change.js";
import type { Counter, StoredMap, StoredSet } from "./collections.js";
import type { VclockError } from "./errors.js";
import type {
  EntriesOptions,
  GetOptions,
  KeysOptions,
  KeyUpdate,
  ReadManyOptions,
  ReadOptions,
  RequestOptions,
  Resolver,
  Storable,
  UpdateFunction,
  UpdateManyOptions,
  UpdateOptions,
  WriteOptions,
} from "./options.js";
import type { Data, Entry, ReadResult } from "./read-result.js";
import type { SchemaOf } from "./schema.js";
import type {
  ServerEvent,
  ServerInfo,
  TraceAllOptions,
  TraceItem,
  TraceOptions,
} from "./server-info.js";
import type { DeleteResult, UpdateResult, Written } from "./write-result.js";

/** Certificates and keys in PEM format: their contents, not the paths of files. */
export interface TlsOptions {
  /**
   * The authorities that may have signed the servers' certificates; default: those that Node
   * trusts.
   */
  readonly ca?: string | Uint8Array | undefined;
  /** The client's own certificate. It can name a user, so that no token is needed. */
  readonly cert?: string | Uint8Array | undefined;
  /** The private key of `cert`. */
  readonly key?: string | Uint8Array | undefined;
}

/**
 * Options of `connect`.
 *
 * @typeParam T the type of the values that `resolver` merges; not checked
 */
export interface ConnectOptions<T = Data> {
  /**
   * `"host:port"` of each server, or `"[::1]:9990"` for IPv6. `"ws://host:port"` and `"wss://host"`
   * reach the HTTP port by a WebSocket, as browsers must. The client tries them in this order, and
   * keeps the first that answers.
   */
  readonly servers: readonly string[];
  /** The cluster's name; default `"vclock"`. Servers of other clusters reject the client. */
  readonly cluster?: string | undefined;
  /** The token of a user, for servers that require one. It appears in no error, event or log. */
  readonly token?: string | undefined;
  /**
   * Returns the token, if it can change: each new connection calls this function. It replaces
   * `token`.
   */
  readonly readToken?: (() => string | undefined) | undefined;
  /** Encrypts the connections, and checks the servers' certificates. `true` is the same as `{}`. */
  readonly tls?: TlsOptions | boolean | undefined;
  /**
   * Names for {@link Access.at}, until a server has sent its own; default `s1`, `s2`, … in the
   * order of `servers`.
   */
  readonly serverNames?: readonly string[] | undefined;
  /** The default for all requests; `"quorum"` if not given. */
  readonly consistency?: Consistency | undefined;
  /** The default for all requests, and the limit for connecting; 5,000 ms if not given. */
  readonly timeoutMs?: number | undefined;
  /**
   * How long to wait for one server to accept the connection before trying the next; default 1,500
   * ms, or 4,000 ms for a single WebSocket address.
   */
  readonly connectTimeoutMs?: number | undefined;
  /** The most requests in flight per server; further ones are queued. Default 1,024. */
  readonly inFlightMax?: number | undefined;
  /**
   * The largest value, in bytes; larger ones are rejected before anything is sent. Default 1 MiB,
   * as at the servers.
   */
  readonly valueBytesMax?: number | undefined;
  /**
   * Resolves conflicts in `get`, `getMany`, `update(key, fn)` and `read(key, { resolve: true })`,
   * for every key. If your keys hold different types, pass a resolver to each call instead, or look
   * at the key.
   */
  readonly resolver?: Resolver<T> | undefined;
  /**
   * Leaves out properties that are `undefined`, as JSON does. By default, `update` rejects them.
   */
  readonly omitUndefined?: boolean | undefined;
  /**
   * Returns the schema for the values of a key: of Zod, Valibot, ArkType or any other library that
   * follows Standard Schema. `update` rejects other values. A read returns what the schema makes of
   * the stored value, and `undecodable` if it is not valid.
   */
  readonly schema?: SchemaOf | undefined;
  /** Identifies this client in the servers' logs. */
  readonly agent?: string | undefined;
  /** Aborts connecting. It has no effect on a connected client. */
  readonly signal?: AbortSignal | undefined;
  /**
   * How long to wait for the first server, in milliseconds, if none can be reached yet. Default 0:
   * the client tries each server once. Servers that reject the client, or have another certificate,
   * are not waited for.
   */
  readonly waitMs?: number | undefined;
}

/** {@link ConnectOptions} with `servers` in any form, or without. */
export interface ClientOptions<T = Data> extends Omit<ConnectOptions<T>, "servers"> {
  /**
   * An array as in {@link ConnectOptions}, or a comma-separated string. Each address may have the
   * server's name before it: `"s1=host:port"`.
   *
   * Without `servers`, the environment describes the cluster, as for `vc`: `VC_SERVERS` (default:
   * the servers of `vc serve` on this machine), and where the options are missing, `VC_CLUSTER`,
   * `VC_TOKEN` or `VC_TOKEN_FILE`, `VC_TLS_CA`, `VC_TLS_CERT` and `VC_TLS_KEY`.
   */
  readonly servers?: string | readonly string[] | undefined;
}

export type TokenSource = () => string | undefined | Promise<string | undefined>;

/** The options of `connect`, where `token` may also be a function. */
export type Given<T> = Omit<ClientOptions<T>, "token"> & {
  token?: string | TokenSource | undefined;
};

/** A configured server's status, or why it cannot be reached. */
export type ServerReport =
  | {
      readonly type: "up";
      readonly server: ServerInfo;
      readonly status: ServerStatus;
      /** What a worker says of its site, in JSON. @internal */
      readonly site?: string | undefined;
      /** Its version and capabilities. @internal */
      readonly release?: string | undefined;
      /** The formats of its data, in JSON. @internal */
      readonly format?: string | undefined;
    }
  | { readonly type: "down"; readonly server: ServerInfo; readonly error: VclockError };

/** An event of the client's connections. */
export type ClientEvent =
  | { readonly type: "connected"; readonly server: ServerInfo }
  | { readonly type: "unreachable"; readonly server: ServerInfo; readonly error: VclockError }
  | {
      readonly type: "disconnected";
      readonly server: ServerInfo;
      readonly error: VclockError | undefined;
    }
  | { readonly type: "using"; readonly server: ServerInfo; readonly before: ServerInfo | undefined }
  | { readonly type: "closed" };

/** Reads and writes: through any server, through one, or in a session. */
export interface Access {
  /** Reads a key. @throws a {@link VclockError}; docs/reference/errors.md lists them */
  read<T = Data>(key: string, options?: ReadOptions<T>): Promise<ReadResult<T>>;

  /**
   * Returns the value of a key, `undefined` if the key is absent, or what the resolver makes of a
   * conflict; without a resolver, siblings that differ throw.
   *
   * @throws {ConflictError} with the siblings
   * @throws {UnresolvableError} if a version cannot be decoded
   */
  get<T = Data>(key: string, options?: GetOptions<T>): Promise<T | undefined>;

  /**
   * Does the same as {@link get} for up to 1,000 keys. The values are in the order of the keys, and
   * may be from different moments.
   */
  getMany<T = Data>(
    keys: readonly string[],
    options?: GetOptions<T>,
  ): Promise<readonly (T | undefined)[]>;

  /**
   * Reads the key, resolves a conflict, computes the new value, and writes it with exactly the
   * context that was read. If a concurrent update arrives in between, the resolver merges it
   * afterwards. Without a resolver, or if concurrent updates keep arriving, the result has
   * `conflict: true`.
   *
   * Calls of one client for the same key run one after the other.
   *
   * @throws {UnresolvableError} if the key has a schema, and a value that does not fit it
   */
  update<T = Data>(
    key: string,
    compute: UpdateFunction<T>,
    options?: UpdateOptions<T>,
  ): Promise<UpdateResult<T>>;
  /** Writes a value. It supersedes the versions that the context covers. */
  update<T = Data>(key: string, value: Storable, options?: WriteOptions): Promise<Written<T>>;

  /**
   * Reads up to 1,000 keys from one cut: if another client changes several of them with one
   * {@link updateMany}, the results show all of its changes, or none.
   *
   * @returns one result for each key, in their order
   * @throws {OutdatedServerError} if the server runs an earlier release
   */
  readMany<T = Data>(
    keys: readonly string[],
    options?: ReadManyOptions,
  ): Promise<readonly ReadResult<T>[]>;

  /**
   * Writes up to 1,000 keys and 16 MiB, such as `Object.entries({ a: 1, b: 2 })` or a `Map`. All
   * values are checked before the first one is sent.
   *
   * Updates of up to 1.25 MiB together are atomic: all of them are applied, or none, and no reader
   * sees only some. Larger ones are written one by one, and so are all if the server runs an
   * earlier release, or if a site has the keys in different parts. With `atomic: true`, these calls
   * fail instead.
   *
   * @returns one result for each key, in their order
   * @throws {PartlyAppliedError} if some updates were applied, or may have been, and others were
   *   not
   */
  updateMany<T = Data>(
    updates: Iterable<readonly [key: string, value: Storable]>,
    options?: WriteOptions,
  ): Promise<readonly Written<T>[]>;
  /**
   * Writes several keys like the first overload, and can also delete keys. Each key can have its
   * own context and TTL.
   *
   * @example
   * await client.updateMany([["a", 1], ["b", remove], ["c", 2, { ttlMs: 60_000 }]], { atomic: true });
   */
  updateMany<T = Data>(
    updates: Iterable<KeyUpdate>,
    options?: UpdateManyOptions,
  ): Promise<readonly (Written<T> | DeleteResult<T>)[]>;
  /** Repeats the first overload, because `ReturnType` and `Parameters` use the last one. */
  updateMany<T = Data>(
    updates: Iterable<readonly [key: string, value: Storable]>,
    options?: WriteOptions,
  ): Promise<readonly Written<T>[]>;

  /** Returns the counter that a key holds. Sends nothing. */
  counter(key: string): Counter;

  /**
   * Returns the set whose members are the keys below `name`, such as `cart:42/apples`. Sends
   * nothing.
   */
  set(name: string): StoredSet;

  /**
   * Returns the map whose entries are the keys below `name`, such as `cart:42/apples`. Sends
   * nothing.
   */
  map<T = Data>(name: string): StoredMap<T>;

  /** Deletes the versions that the context covers. */
  delete<T = Data>(key: string, options?: WriteOptions): Promise<DeleteResult<T>>;

  /**
   * Lists the keys that start with `prefix` (default: all), in the order of their UTF-8 bytes.
   * Continues at another server if one fails. This is not a snapshot: keys that are created or
   * deleted meanwhile may be missing.
   */
  keys(prefix?: string, options?: KeysOptions): AsyncIterableIterator<KeyEntry>;

  /**
   * Lists like {@link keys}, and reads each key. An entry is what `read` returns, so it shows
   * conflicts, and has the context to update the key with. Keys are read at different moments, so
   * the entries can show half of an `updateMany`; {@link readMany} cannot.
   */
  entries<T = Data>(prefix?: string, options?: EntriesOptions): AsyncIterableIterator<Entry<T>>;

  /**
   * Follows the keys that start with `prefix` (default: all), from now on or from a token. Skips no
   * change when connections break or another server answers, but may repeat some, and report
   * several updates of a key as one.
   *
   * @throws {LostError} if earlier changes existed only on a lost disk: start again without a token
   */
  changes<T = Data>(prefix?: string, options?: ChangesOptions): Changes<T>;

  /**
   * Follows the events of the server that answers, each stamped with a vector clock. Use it with
   * `client.at(server).trace()`: if another server takes over, its events are reported from the
   * beginning.
   *
   * @throws {BadRequestError} if the server does not trace
   */
  trace(options?: TraceOptions): AsyncIterableIterator<ServerEvent>;

  /** Returns the status of the server that answers. */
  status(options?: RequestOptions): Promise<ServerStatus>;

  /**
   * Returns the same access through one server only, without failover. Shares the client's
   * connections.
   *
   * @param server its index in `servers`, from 0, or its name or address
   */
  at(server: number | string): Access;

  /** Starts a session, or continues one. */
  session(from?: string | VersionVector | CausalContext): Session;
}

/**
 * Reads and writes that see each other at any server: read your writes, monotonic reads, monotonic
 * writes, writes follow reads. A server that lacks what the session has seen catches up first, or
 * answers `behind`. Does not cover `keys` and `status`.
 */
export interface Session extends Access {
  /** What the session has seen. */
  readonly clock: VersionVector;
  /** Returns `clock` as printable text, with which another process can continue the session. */
  toToken(): string;
  /** The same session, through one server only. */
  at(server: number | string): Session;
}

/** A connection to a cluster. */
export interface Client extends Access {
  /** The configured servers, in order. */
  readonly servers: readonly ServerInfo[];
  /** The server in use; `undefined` if there is none. */
  readonly using: ServerInfo | undefined;
  /**
   * Asks all configured servers at once, in the order of `servers`. Reports servers that fail
   * instead of throwing.
   */
  statusAll(options?: RequestOptions): Promise<readonly ServerReport[]>;
  /**
   * Follows the events of all configured servers, each server's in their order. A server that
   * cannot be reached is reported once, and retried until `signal` fires or the client is closed.
   */
  traceAll(options?: TraceAllOptions): AsyncIterableIterator<TraceItem>;
  /** Follows the client's own events until `close`. A slow consumer misses the oldest. */
  events(options?: {
    readonly signal?: AbortSignal | undefined;
  }): AsyncIterableIterator<ClientEvent>;
  /** Closes all connections. Requests in flight fail with a `ClosedError`. */
  close(): Promise<void>;
  [Symbol.asyncDispose](): Promise<void>;
}
