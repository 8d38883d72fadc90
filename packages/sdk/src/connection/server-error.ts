/** Converts servers' errors, and decides whether another server may do better. */
import type { ErrorCode, ErrorReply, Refusal } from "@vclock/protocol";
import { isJwt, NO_AUTHORS, spaceKeyOf, withDetail } from "@vclock/protocol/internal";
import * as errors from "../api/errors.js";
import type { ErrorDetailCode, ErrorDetails, VclockError } from "../api/errors.js";
import { outdatedWithout } from "./outdated.js";
import { refusalError } from "./refusal.js";

interface Meaning {
  readonly Error: new (message: string, details: ErrorDetails) => VclockError;
  readonly hint: string | undefined;
}

const meanings = {
  unavailable: {
    Error: errors.UnavailableError,
    hint: 'Try again when more servers are up, or use consistency "one".',
  },
  behind: { Error: errors.BehindError, hint: "Try again in a moment, or ask another server." },
  lost: { Error: errors.LostError, hint: "Read again for a new context." },
  "catching-up": {
    Error: errors.CatchingUpError,
    hint: "Try again in a moment, or ask another server.",
  },
  overloaded: {
    Error: errors.OverloadedError,
    hint: "Try again later, with fewer concurrent requests.",
  },
  "store-full": {
    Error: errors.StoreFullError,
    hint: "Free some space on the server's disk. Reads still work.",
  },
  "store-failed": {
    Error: errors.StoreFailedError,
    hint: "Check the server's disk and log.",
  },
  "too-many-siblings": {
    Error: errors.TooManySiblingsError,
    hint: "Update the key with the context of a read: this replaces the values that it showed.",
  },
  "too-large": { Error: errors.TooLargeError, hint: undefined },
  "bad-request": { Error: errors.BadRequestError, hint: undefined },
  // The client has tried its other servers, and those of a cluster that has moved all say the same.
  stopped: { Error: errors.StoppedError, hint: undefined },
} satisfies Record<ErrorCode, Meaning>;

const SITE_HINT = "Try again when all workers of the site are up, and NATS.";

/** For errors where the hint of the code would not help. */
const DETAIL_HINTS: Readonly<Partial<Record<string, string>>> = {
  "part-unavailable": SITE_HINT,
  "log-unconfirmed": SITE_HINT,
  "log-full": 'Raise the storage limit in NATS. Until then, only reads at consistency "one" work.',
  quota: "Delete some of the user's data, or raise `storageBytes`.",
};

const SPACE_HINT = "Ask the owner or an admin of the space.";
const JWT_HINT = "The JWT's `iss`, `aud` and key must match an issuer in the servers' access file.";

const denial: Meaning = {
  Error: errors.NotAllowedError,
  hint: "Check the user's permissions in the servers' access file.",
};

/**
 * Converts an error reply.
 * @param writes whether the request was a write
 * @param key the request's key
 */
export function errorOfReply(reply: ErrorReply, writes: boolean, key?: string): VclockError {
  const { server, answered, unreachable, dot } = reply;
  const isDenial = reply.reason === "not-allowed";
  const detail = isDenial ? (reply.detail ?? "no-permission") : withDetail(reply).detail;
  if (detail === "no-keep-ttl") return outdatedWithout("keepTtl", server);
  if ((detail === "no-receipts" || detail === NO_AUTHORS) && reply.code === "bad-request")
    return new errors.OutdatedServerError(reply.message, { server, detail });
  const { Error, hint }: Meaning = isDenial ? denial : meanings[reply.code];
  const applied = writes ? reply.applied : "no";
  const spread =
    "The update may have been applied, and may still spread. Read the key before you write again.";
  const usual = isDenial && reply.detail ? SPACE_HINT : (DETAIL_HINTS[detail ?? ""] ?? hint);
  // At level `one`, a removed member could read the write.
  const needsMajority = usual === meanings.unavailable.hint && writes && spaceKeyOf(key ?? "");
  const safe = needsMajority ? "Try again when more servers are up." : usual;
  const advice = applied === "unknown" ? spread : safe;
  const message =
    key === undefined
      ? reply.message
      : reply.message.replace(/^the key(?= has )/, () => JSON.stringify(key));
  return new Error(message, { applied, detail, server, answered, unreachable, dot, hint: advice });
}

/** Converts a refusal. @param token the one that the client has sent */
export function errorOfRefusal(sent: Refusal, server: string, token?: string): VclockError {
  const refusal = withDetail(sent);
  return refusalError(refusal, server, hintOf(refusal, token));
}

function hintOf({ code, detail }: Refusal, token: string | undefined): string | undefined {
  if (code === "cluster") return "Check `cluster` and the server's address.";
  if (code === "version") return "Install the same release of client and servers.";
  if (code !== "role" || detail === "banned") return undefined;
  if (detail === "token-expired") return "Pass a function as `token` that returns a current token.";
  return isJwt(token) ? JWT_HINT : "Pass the `token` of a user in the servers' access file.";
}

/** Details of TLS errors: a certificate is wrong, or only one side uses TLS. */
const OF_TLS: ReadonlySet<ErrorDetailCode | undefined> = new Set([
  "tls-required",
  "no-tls",
  "unknown-authority",
  "wrong-host",
  "certificate-expired",
  "certificate-not-yet-valid",
  "tls-failed",
] as const);

/** Errors of a server that is reachable, but may be unable to serve requests for a long time. */
export const UNFIT: readonly Meaning["Error"][] = [
  errors.UnavailableError,
  errors.BehindError,
  errors.CatchingUpError,
  errors.StoreFullError,
  errors.StoreFailedError,
];

/**
 * Errors of one server or its connection. Any other error is one of the request, and would occur at
 * every server.
 */
const TROUBLE_OF_SERVER = [
  ...UNFIT,
  errors.OverloadedError,
  errors.StoppedError,
  errors.ConnectionLostError,
  errors.TimeoutError,
  errors.ProtocolViolationError,
  errors.NoServerError,
  errors.ConnectFailedError,
  errors.WrongClusterError,
  errors.VersionMismatchError,
  errors.WrongServerError,
  errors.RefusedError,
];

const RESTART = [
  errors.StoppedError,
  errors.CatchingUpError,
  errors.ConnectionLostError,
  errors.ConnectFailedError,
  errors.NoServerError,
];

/**
 * Whether another server or a later attempt may do better. A token function may fail only for a
 * while.
 */
export function isTroubleOfServer(error: unknown): error is VclockError {
  if (error instanceof errors.NotAllowedError) return error.detail === "token-failed";
  if (error instanceof errors.StoreFullError) return error.detail !== "quota";
  return TROUBLE_OF_SERVER.some((trouble) => error instanceof trouble);
}

/**
 * Whether nothing was applied because servers are restarting or cannot be reached, which may be
 * temporary.
 */
export function isOfRestart(error: unknown): boolean {
  return RESTART.some((kind) => error instanceof kind) && maySucceedElsewhere(error);
}

/**
 * Whether no server could be used, but one may soon be ready. A wrong address looks the same; a
 * wrong certificate does not.
 */
export function mayBeStarting(error: unknown): boolean {
  if (error instanceof errors.TimeoutError) return true;
  if (!(error instanceof errors.NoServerError)) return false;
  return error.attempts.some((each) => isOfRestart(each.error) && !OF_TLS.has(each.error.detail));
}

/**
 * Whether another server may accept the client. One that rejects it may have an older access file.
 */
export function mayConnectElsewhere(error: unknown): error is VclockError {
  return error instanceof errors.NotAllowedError || maySucceedElsewhere(error);
}

/** Whether another server can try the request without a risk of applying it twice. */
export function maySucceedElsewhere(error: unknown): error is VclockError {
  return (
    isTroubleOfServer(error) && error.applied === "no" && !(error instanceof errors.TimeoutError)
  );
}
