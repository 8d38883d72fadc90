/**
 * All errors of this package. `applied` answers the first question of a caller: was the write
 * certainly not applied, or may it have been?
 */
import type { Dot } from "@vclock/clock";
import type { DetailCode } from "@vclock/protocol";
import type { ConflictRead } from "./read-result.js";

/**
 * The reason for an error, where its `code` covers several: one that a server reports, or one of
 * these. Later releases may add names.
 *
 * - `connection-refused`: nothing listens at the address.
 * - `no-answer`: the server did not complete the connection in time.
 * - `device-full`: a local copy has no room on its device.
 * - `damaged`: a local copy has lost a change with a damaged part of its storage.
 * - `outdated`: a later release of the app has taken over the storage of a local copy.
 * - `changes-pending`: a local copy has changes that no server has yet.
 * - `maybe-applied`: a local copy cannot discard a change, because a server may have applied it.
 * - `other-user`: a local copy has pending changes of another user than that of the token.
 * - `not-signed-in`: the server requires a token, or another one.
 * - `token-failed`: a server answers, but the `token` function failed. Its error is the `cause`.
 * - `no-permission`: the user may not make this request.
 * - `no-tls`: the client uses TLS, but the server's port does not.
 * - `unknown-authority`, `wrong-host`, `certificate-expired`, `certificate-not-yet-valid`: faults
 *   of the server's certificate.
 * - `tls-failed`: any other fault of TLS.
 */
export type ErrorDetailCode =
  | DetailCode
  | "connection-refused"
  | "no-answer"
  | "device-full"
  | "changes-pending"
  | "maybe-applied"
  | "other-user"
  | "not-signed-in"
  | "no-permission"
  | "no-tls"
  | "unknown-authority"
  | "wrong-host"
  | "certificate-expired"
  | "certificate-not-yet-valid"
  | "tls-failed"
  | "token-failed"
  | "damaged"
  | "outdated";

/** The properties of an error. */
export interface ErrorDetails {
  /** Default `"no"`. */
  readonly applied?: "no" | "unknown" | undefined;
  readonly detail?: ErrorDetailCode | undefined;
  readonly user?: string | undefined;
  readonly hint?: string | undefined;
  readonly server?: string | undefined;
  readonly answered?: readonly string[] | undefined;
  readonly unreachable?: readonly string[] | undefined;
  readonly dot?: Dot | undefined;
  readonly cause?: unknown;
}

/** The base of all errors of this package. */
export abstract class VclockError extends Error {
  /** Stable across releases: `"VC_UNAVAILABLE"`, … */
  abstract readonly code: string;
  /** The reason, where `code` covers several. Decide by these two, never by `message` or `hint`. */
  declare readonly detail?: ErrorDetailCode;
  /** With the detail `connection-limit`: the name of the user. */
  declare readonly user?: string;
  /**
   * `"no"`: nothing was changed. `"unknown"`: the write may have been applied, and may still
   * spread.
   */
  readonly applied: "no" | "unknown";
  /** What to do next, for people. */
  readonly hint: string | undefined;
  /** The name of the server that answered or failed, or its address if the name is unknown. */
  readonly server: string | undefined;
  /** The names of the servers that took part. */
  readonly answered: readonly string[];
  /** The names of the servers that did not. */
  readonly unreachable: readonly string[];
  /** The dot of a write that one server applied but too few confirmed. */
  readonly dot: Dot | undefined;

  constructor(message: string, details: ErrorDetails = {}) {
    super(message, details.cause === undefined ? undefined : { cause: details.cause });
    this.name = new.target.name;
    this.applied = details.applied ?? "no";
    if (details.detail !== undefined) this.detail = details.detail;
    if (details.user !== undefined) this.user = details.user;
    this.hint = details.hint;
    this.server = details.server;
    this.answered = details.answered ?? [];
    this.unreachable = details.unreachable ?? [];
    this.dot = details.dot;
  }
}

// Errors that a server reports.

/** Too few servers took part in time. */
export class UnavailableError extends VclockError {
  readonly code = "VC_UNAVAILABLE";
}

/** The server did not catch up in time with the context or the session. */
export class BehindError extends VclockError {
  readonly code = "VC_BEHIND";
}

/**
 * The context or session names an update that the servers have lost. Read again for a new context.
 * A session throws this once, and then starts over with an empty clock.
 */
export class LostError extends VclockError {
  readonly code = "VC_LOST";
}

/** The server has joined without data and does not answer yet. */
export class CatchingUpError extends VclockError {
  readonly code = "VC_CATCHING_UP";
}

/** Too many requests are waiting at the server. */
export class OverloadedError extends VclockError {
  readonly code = "VC_OVERLOADED";
}

/** The server's disk has no room for updates; reads continue. */
export class StoreFullError extends VclockError {
  readonly code = "VC_STORE_FULL";
}

/** The server's disk could not be read. */
export class StoreFailedError extends VclockError {
  readonly code = "VC_STORE_FAILED";
}

/** The key has as many siblings as allowed. Resolve its conflict first. */
export class TooManySiblingsError extends VclockError {
  readonly code = "VC_TOO_MANY_SIBLINGS";
}

/** The key, the value or the siblings exceed a limit. */
export class TooLargeError extends VclockError {
  readonly code = "VC_TOO_LARGE";
}

/** The server cannot honour a field of the request. */
export class BadRequestError extends VclockError {
  readonly code = "VC_BAD_REQUEST";
}

/**
 * The user has no permission for the request, or the server rejected the connection: it requires a
 * token, or another one.
 */
export class NotAllowedError extends VclockError {
  readonly code = "VC_NOT_ALLOWED";
}

/** The server is stopping, or takes no further part. */
export class StoppedError extends VclockError {
  readonly code = "VC_STOPPED";
}

// Errors between client and server.

/**
 * The connection broke before the reply arrived. `applied` is `"unknown"` for a write that was
 * sent.
 */
export class ConnectionLostError extends VclockError {
  readonly code = "VC_CONNECTION_LOST";
}

/** No reply arrived in time. `applied` is `"unknown"` for a write that was sent. */
export class TimeoutError extends VclockError {
  readonly code = "VC_TIMEOUT";
}

/**
 * The caller's `AbortSignal` fired; its reason is the `cause`. `applied` is `"unknown"` for a write
 * that was sent. Its `name` is `"AbortError"`, as is usual in JavaScript.
 */
export class AbortedError extends VclockError {
  override readonly name = "AbortError";
  readonly code = "VC_ABORTED";
}

/**
 * The client was closed before or during the call. `applied` is `"unknown"` for a write that was
 * sent.
 */
export class ClosedError extends VclockError {
  readonly code = "VC_CLOSED";
}

/** The server broke the protocol. The client has closed the connection. */
export class ProtocolViolationError extends VclockError {
  readonly code = "VC_PROTOCOL_VIOLATION";
}

/**
 * The server runs an earlier release that does not know the request. Nothing was sent. Update the
 * servers first.
 */
export class OutdatedServerError extends VclockError {
  readonly code = "VC_OUTDATED_SERVER";
}

// Errors while connecting.

/** A server that the client tried, and why it failed. */
export interface ServerAttempt {
  readonly address: string;
  readonly name: string;
  readonly error: VclockError;
}

/** No configured server can be used; `attempts` says why. */
export class NoServerError extends VclockError {
  readonly code = "VC_NO_SERVER";
  constructor(
    message: string,
    readonly attempts: readonly ServerAttempt[],
    details?: ErrorDetails,
  ) {
    super(message, details);
  }
}

/** The server could not be reached, or TLS failed; the socket's error is the `cause`. */
export class ConnectFailedError extends VclockError {
  readonly code = "VC_CONNECT_FAILED";
}

/** The server belongs to another cluster. */
export class WrongClusterError extends VclockError {
  readonly code = "VC_WRONG_CLUSTER";
}

/** The server speaks another version of the protocol. */
export class VersionMismatchError extends VclockError {
  readonly code = "VC_VERSION_MISMATCH";
}

/** The server at this address has another name than the requested one. */
export class WrongServerError extends VclockError {
  readonly code = "VC_WRONG_SERVER";
}

/** The server rejected the connection for another reason. */
export class RefusedError extends VclockError {
  readonly code = "VC_REFUSED";
}

// Mistakes of the caller; nothing was sent.

/**
 * The value is not plain data, or is nested too deeply; `path` names the part. Or a resolver
 * returned something else than a value.
 */
export class InvalidValueError extends VclockError {
  readonly code = "VC_INVALID_VALUE";
  constructor(
    message: string,
    /** Such as `"items[3].price"`; empty for the whole value. */
    readonly path: string,
    details?: ErrorDetails,
  ) {
    super(message, details);
  }
}

/** A key is 1 to 1,024 bytes of well-formed Unicode. */
export class InvalidKeyError extends VclockError {
  readonly code = "VC_INVALID_KEY";
}

/** The context or session token is invalid; `cause` says why. */
export class InvalidContextError extends VclockError {
  readonly code = "VC_INVALID_CONTEXT";
}

/** An option has an invalid value. */
export class InvalidOptionError extends VclockError {
  readonly code = "VC_INVALID_OPTION";
}

/** No configured server has this index, name or address. */
export class UnknownServerError extends VclockError {
  readonly code = "VC_UNKNOWN_SERVER";
}

/**
 * Siblings cannot be resolved: one cannot be decoded, or a built-in resolver does not fit their
 * types.
 */
export class UnresolvableError extends VclockError {
  readonly code = "VC_UNRESOLVABLE";
}

/**
 * `get` or `getMany` met a conflict, and there is no resolver. `read` has the siblings, and the
 * context to resolve them with.
 */
export class ConflictError extends VclockError {
  readonly code = "VC_CONFLICT";
  /** Private, because loggers print the properties of errors. */
  readonly #read: ConflictRead<unknown>;

  constructor(read: ConflictRead<unknown>) {
    const { key, siblings, server, answered, unreachable } = read;
    super(`${JSON.stringify(key)} has ${siblings.length} conflicting values`, {
      server,
      answered,
      unreachable,
      hint: "Pass a `resolver`, or use `read` to see the values.",
    });
    this.#read = read;
  }

  get read(): ConflictRead<unknown> {
    return this.#read;
  }
}

/**
 * `updateMany` failed after some updates were applied, or may have been. The first error is the
 * `cause`.
 */
export class PartlyAppliedError extends VclockError {
  readonly code = "VC_PARTLY_APPLIED";

  constructor(
    /** The keys whose updates were not confirmed. */
    readonly failed: readonly string[],
    count: number,
    cause: unknown,
  ) {
    super(`${failed.length} of ${count} updates were not confirmed: ${(cause as Error).message}`, {
      applied: "unknown",
      detail: (cause as VclockError).detail,
      cause,
      hint: "Read the keys in `failed` before you write them again.",
    });
  }
}
