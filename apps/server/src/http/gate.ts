/** Asks at every route of this port: is the request for this server, who makes it, and may they? */
import type { IncomingMessage } from "node:http";
import type { Access, Asker } from "../access/access.js";
import { isAllowed, type Need, ROUTE_NEEDS } from "../access/rules.js";
import { denial } from "../access/visible.js";
import { certificateName, ipOf } from "../trust/tls.js";
import type { Guard } from "./guard.js";
import { PageError } from "./http-error.js";

const BEARER = /^Bearer +([\x21-\x7E]{1,4096}) *$/i;

export class Gate {
  readonly #guard: Guard;
  readonly #access: Access;

  constructor(guard: Guard, access: Access) {
    this.#guard = guard;
    this.#access = access;
  }

  /**
   * Lets a request pass if the rules allow it, and counts it for its user's rate.
   *
   * @param route the name of a route that needs a user, such as `GET /metrics`
   * @returns the user, who may do it with some keys at least; see {@link checkKey}
   */
  enter(request: IncomingMessage, route: string): Asker {
    this.#guard.checkVisit(request.headers);
    const asker = this.#identify(request, route);
    const waitMs = this.#access.limits.waitMs(asker.user);
    if (waitMs > 0) throw PageError.tooMany(asker.user, waitMs);
    this.#access.limits.requested(asker.user);
    this.#demand(asker, route);
    return asker;
  }

  /** Checks the key of a request. Another member that gets the request may know no users yet. @throws PageError */
  checkKey(asker: Asker, route: string, key: unknown): void {
    if (typeof key === "string") this.#demand(asker, route, key);
  }

  #demand(asker: Asker, route: string, key?: string): void {
    const need = needOf(route);
    const mayPass = isAllowed(asker.user, need, key);
    if (!mayPass || key === undefined) this.#access.note(asker, route, mayPass);
    if (!mayPass) throw PageError.notAllowed(asker.user, denial(asker.user, need, key));
  }

  #identify({ headers, socket }: IncomingMessage, route: string): Asker {
    const { authorization } = headers;
    const token = authorization === undefined ? undefined : BEARER.exec(authorization)?.[1];
    if (authorization !== undefined && token === undefined) {
      throw PageError.unauthorized("Send the token in the header Authorization: Bearer TOKEN");
    }
    const caller = { token, certificate: certificateName(socket), address: ipOf(socket) };
    const identified = this.#access.identify(caller, route);
    if (identified.type === "rejected") throw PageError.unauthorized(identified.message);
    return { user: identified.user, caller };
  }
}

/** Routes that are not in the table are the page's files, and what does not exist. */
function needOf(route: string): Need {
  const need = Object.hasOwn(ROUTE_NEEDS, route) ? ROUTE_NEEDS[route] : undefined;
  return need ?? (route.includes(" /api/") ? "administer" : "nothing");
}
