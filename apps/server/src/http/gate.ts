/**
 * The check before every HTTP route: whether the request is for this server, which user makes it,
 * and whether that user may.
 */
import type { IncomingMessage } from "node:http";
import { JWT_BYTES_MAX } from "@vclock/protocol/internal";
import type { Access, Asker, Caller } from "../access/access.js";
import { type Guarded, isAllowed } from "../access/rules.js";
import { spaceFor } from "../access/spaces.js";
import { denial } from "../access/visible.js";
import type { Complaints } from "../telemetry/complaints.js";
import type { Proxies } from "../trust/proxies.js";
import { certificateName, ipOf } from "../trust/tls.js";
import type { Guard } from "./guard.js";
import { HttpError } from "./http-error.js";

const BEARER = /^Bearer +([!-~]+) *$/i;

export class Gate {
  readonly #guard: Guard;
  readonly #access: Access;
  readonly #proxies: Proxies;
  readonly #complaints: Complaints;

  constructor(guard: Guard, access: Access, proxies: Proxies, complaints: Complaints) {
    this.#guard = guard;
    this.#access = access;
    this.#proxies = proxies;
    this.#complaints = complaints;
  }

  /**
   * Checks the host and the origin of a request for the public API or a WebSocket. It logs a
   * rejected origin, because a browser hides the response from its page.
   *
   * @throws HttpError
   */
  checkOrigin(request: IncomingMessage): void {
    const { origin } = request.headers;
    try {
      this.#guard.checkProgram(request.headers);
    } catch (error) {
      if (origin !== undefined && !this.#guard.isAllowed(origin))
        this.#complaints.rejectedOrigin(origin, this.#addressOf(request));
      throw error;
    }
  }

  /**
   * Lets a request pass if the rules allow it, and counts it for its user's rate.
   *
   * @returns the user, who may do it with some keys at least; see {@link checkKey}. A promise only
   *   if a JWT has to be verified
   */
  enter(request: IncomingMessage, route: Guarded): Asker | Promise<Asker> {
    const { headers, socket } = request;
    this.#guard.checkVisit(headers);
    const { authorization } = headers;
    const token = authorization === undefined ? undefined : BEARER.exec(authorization)?.[1];
    if (authorization !== undefined && token === undefined) {
      throw HttpError.unauthorized("Send the token in the header Authorization: Bearer TOKEN");
    }
    if (token !== undefined && token.length > JWT_BYTES_MAX) {
      throw HttpError.unauthorized(`The token is too long: at most ${JWT_BYTES_MAX} characters.`);
    }
    const address = this.#addressOf(request);
    const caller = { token, certificate: certificateName(socket), address };
    const verifying = this.#access.verify(token);
    if (verifying === undefined) return this.#admit(caller, route);
    return verifying.then((jwt) => this.#admit({ jwt, ...caller }, route));
  }

  /**
   * Checks the permission for the key of a request, even if it will be forwarded: the other member
   * may have no access file yet.
   * @throws HttpError
   */
  checkKey(asker: Asker, route: Guarded, key: unknown): void {
    // The admission step checks the role in a space.
    if (typeof key === "string" && !spaceFor(asker.user, key)) this.#demand(asker, route, key);
  }

  #addressOf(request: IncomingMessage): string {
    return this.#proxies.clientOf(request) ?? ipOf(request.socket);
  }

  #demand(asker: Asker, route: Guarded, key?: string): void {
    const { need } = route;
    const mayPass = isAllowed(asker.user, need, key);
    if (!mayPass || key === undefined) this.#access.note(asker, route, mayPass);
    if (!mayPass) throw HttpError.notAllowed(asker.user, denial(asker.user, need, key));
  }

  #admit(caller: Caller, route: Guarded): Asker {
    const identified = this.#access.identify(caller, route.name);
    if (identified.type !== "user") {
      if (identified.code === "busy") throw new HttpError(503, "unavailable", identified.message);
      if (identified.detail === "banned") throw HttpError.banned(identified.message);
      throw HttpError.unauthorized(identified.message);
    }
    const asker = { user: identified.user, caller };
    const waitMs = this.#access.limits.waitMs(asker.user);
    if (waitMs > 0) throw HttpError.tooMany(asker.user, waitMs);
    this.#access.limits.requested(asker.user);
    this.#demand(asker, route);
    return asker;
  }
}
