/** A connected client as a user. Without an access file, its requests and replies pass through unchanged. */
import { isDeepStrictEqual } from "node:util";
import { VersionVector } from "@vclock/clock";
import type { ClientReply, ClientRequest, ErrorReply } from "@vclock/protocol";
import { failure } from "../clients/failure.js";
import type { Access, Asker } from "./access.js";
import { UNRESTRICTED, type User } from "./user.js";
import { narrow, visible, whyDenied } from "./visible.js";

/** A client that may connect. */
export interface Guest extends Asker {
  readonly agent: string;
  /** Whether it has sent credentials, and so understands denials. */
  readonly hasCredentials: boolean;
}

export interface VisitorParts {
  readonly access: Access;
  /** The name of this server. */
  readonly server: string;
  readonly guest: Guest;
}

/** A request above the rate of its user waits at most this long. */
const DELAY_MS_MAX = 1_000;

/** What new permissions mean for a client. */
export type Renewal = "must-leave" | "same" | "changed";

export class Visitor {
  readonly #parts: VisitorParts;
  #user: User;

  constructor(parts: VisitorParts) {
    this.#parts = parts;
    this.#user = parts.guest.user;
    parts.access.limits.connected(this.#user);
  }

  /**
   * Counts a request, and checks whether its user may make it.
   *
   * @returns how many milliseconds it has to wait, or the reply if the user may not make it
   */
  admit(request: ClientRequest): number | ErrorReply {
    const user = this.#user;
    if (user === UNRESTRICTED) return 0;
    const { access, guest } = this.#parts;
    const waitMs = access.limits.waitMs(user);
    const isTooLate = waitMs > 0 && "timeoutMs" in request && waitMs >= request.timeoutMs;
    if (isTooLate || waitMs > DELAY_MS_MAX) return this.#overload(request, user);
    access.limits.requested(user);
    const why = whyDenied(user, request);
    // Clients ask for the status to see whether a silent server still answers; a denial is answer enough.
    const isPing = request.type === "status" && why !== undefined;
    if (!isPing) access.note({ user, caller: guest.caller }, request.type, why === undefined);
    return why === undefined ? waitMs : this.#denial(request, why);
  }

  /** An allowed request, as the replica gets it. */
  narrow(request: ClientRequest): ClientRequest {
    return this.#user === UNRESTRICTED ? request : narrow(this.#user, request);
  }

  /** A reply, as the client gets it. @param request as the client sent it */
  show(request: ClientRequest, reply: ClientReply): ClientReply {
    if (this.#user === UNRESTRICTED || reply.type === "writeReply") return reply;
    if (reply.type === "errorReply") return visible(this.#user, request, reply) ?? reply;
    // The request may have waited for long, and the user's permissions may have changed.
    const why = whyDenied(this.#user, request);
    const shown = why === undefined ? visible(this.#user, request, reply) : undefined;
    return shown ?? this.#denial(request, why ?? "permissions have changed: list the keys again");
  }

  /** A reply in words that the client knows. */
  translate(reply: ClientReply): ClientReply {
    if (reply.type !== "errorReply" || reply.reason === undefined) return reply;
    if (this.#parts.guest.hasCredentials) return reply;
    const { reason: _, ...known } = reply;
    return known;
  }

  /** Takes new permissions from the access file. */
  renew(): Renewal {
    const { access, guest } = this.#parts;
    const former = this.#user;
    const user = access.userOf(guest.caller);
    if (user === undefined) return "must-leave";
    access.limits.disconnected(former);
    access.limits.connected(user);
    this.#user = user;
    return isDeepStrictEqual(user, former) ? "same" : "changed";
  }

  /**
   * The reply to a request that waits for something new, after a change of permissions. `undefined`: it can go on waiting.
   *
   * The replica looks for changes within the former permissions. So the client gets an empty reply, and asks again.
   */
  interrupt(request: ClientRequest): ClientReply | undefined {
    if (request.type !== "changes" && request.type !== "trace") return undefined;
    const why = whyDenied(this.#user, request);
    if (why !== undefined) return this.#denial(request, why);
    if (request.type === "trace" || request.since === undefined) return undefined;
    const { id, since, session } = request;
    const clock = session === undefined ? since : since.merge(session);
    const { server } = this.#parts;
    const floor = VersionVector.empty;
    return { type: "changesReply", id, changes: [], next: since, clock, floor, server };
  }

  leave(): void {
    this.#parts.access.limits.disconnected(this.#user);
  }

  #overload({ id }: ClientRequest, { name, requestsPerSecond }: User): ErrorReply {
    const message = `${name} has reached its limit of ${requestsPerSecond} requests per second`;
    return failure(this.#parts.server, { id, code: "overloaded", message });
  }

  #denial({ id }: ClientRequest, message: string): ErrorReply {
    const denial = failure(this.#parts.server, { id, code: "bad-request", message });
    return { ...denial, reason: "not-allowed" };
  }
}
