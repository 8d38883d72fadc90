import type { ErrorReply } from "@vclock/protocol";
import { ANONYMOUS } from "../access/access-list.js";
import type { User } from "../access/user.js";
import { ServerError } from "../errors/errors.js";

/** Why an HTTP request is rejected or fails, as its response says it. */
export class HttpError extends ServerError {
  readonly code = "VC_PAGE";

  constructor(
    readonly status: number,
    /**
     * For programs: `bad-request`, `forbidden`, `unauthorized`, `not-allowed`, or the code of an
     * error reply.
     */
    readonly reason: string,
    message: string,
    /** Further fields of the response. */
    readonly details: Readonly<Record<string, unknown>> = {},
  ) {
    super(message);
  }

  get headers(): Readonly<Record<string, string>> {
    if (this.status === 401) return { "www-authenticate": "Bearer" };
    return this.status === 429 ? { "retry-after": String(this.details["retryAfterS"]) } : {};
  }

  /** The answer's body. */
  get document(): unknown {
    return { error: { ...this.details, reason: this.reason, message: this.message } };
  }

  static badRequest(message: string): HttpError {
    return new HttpError(400, "bad-request", message);
  }

  static unauthorized(message: string): HttpError {
    return new HttpError(401, "unauthorized", message);
  }

  /** Not 401, because another token would not help. */
  static banned(message: string): HttpError {
    return new HttpError(403, "banned", message);
  }

  /**
   * The user has no permission. The status is 401 for an anonymous user, because a token may help.
   */
  static notAllowed({ name }: User, message: string): HttpError {
    return new HttpError(name === ANONYMOUS ? 401 : 403, "not-allowed", message);
  }

  /** The user has reached their limit of requests per second. */
  static tooMany({ name, requestsPerSecond }: User, waitMs: number): HttpError {
    const message = `${name} may make ${requestsPerSecond} requests per second`;
    return new HttpError(429, "busy", message, { retryAfterS: Math.ceil(waitMs / 1_000) });
  }

  static ofReply(reply: ErrorReply): HttpError {
    const { code, message, applied, server, answered, unreachable } = reply;
    const details = { applied, server, answered, unreachable };
    if (reply.detail === "id-reused") return new HttpError(422, "id-reused", message, details);
    if (reply.detail === "quota") return new HttpError(507, "quota", message, details);
    const status = code === "bad-request" || code === "too-large" ? 400 : 503;
    return new HttpError(status, code, message, details);
  }
}

export function cancelled(): HttpError {
  return new HttpError(503, "stopped", "the request was cancelled");
}
