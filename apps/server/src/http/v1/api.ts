/**
 * The public API under `/v1/`, for programs in any language. `docs/guides/http.md` describes it.
 *
 * It has the page's gate and guard: the same users, permissions, limits and protection from other sites.
 */
import { once } from "node:events";
import type { IncomingMessage, ServerResponse } from "node:http";
import type { Access } from "../../access/access.js";
import type { Guard } from "../guard.js";
import { PageError } from "../http-error.js";
import type { WorkerStatus } from "../../site/status.js";
import { runBatch } from "./batch.js";
import { type ApiParts, type Call, sendJson } from "./call.js";
import { Changes } from "./changes.js";
import { Keys } from "./keys.js";
import { KnownKeys } from "./known-keys.js";
import { listKeys } from "./listing.js";
import { openApi } from "./openapi.js";
import { queryOf } from "./parameters.js";
import { PROBLEM_TYPE, problemOf } from "./problem.js";
import { methodsOf, PARAMETERS, routeOf, type RouteName } from "./routes.js";

export interface PublicApiParts extends ApiParts {
  readonly access: Access;
  readonly guard: Guard;
  readonly status: () => WorkerStatus;
}

/** A stored value is never a page of this server. Proxies neither keep nor compress it. */
const HEADERS = {
  "cache-control": "no-store, no-transform",
  "content-security-policy": "default-src 'none'; frame-ancestors 'none'",
  "cross-origin-resource-policy": "same-origin",
  vary: "Accept, Origin",
  "x-content-type-options": "nosniff",
} as const;
/** A reader that takes nothing for so long is disconnected. */
const STALLED_MS = 70_000;

export class PublicApi {
  readonly #parts: PublicApiParts;
  readonly #changes: Changes;
  readonly #handlers: Readonly<Record<RouteName, (call: Call) => Promise<void> | void>>;

  constructor(parts: PublicApiParts) {
    this.#parts = parts;
    const { access, gate, status } = parts;
    const keys = new Keys(parts);
    const changes = (this.#changes = new Changes(parts, access));
    const listing = { ...parts, known: new KnownKeys(parts.client) };
    access.onChange(() => changes.review((asker) => gate.isCurrent(asker)));
    this.#handlers = {
      "GET /v1/keys/{key}": (call) => keys.read(call),
      "PUT /v1/keys/{key}": (call) => keys.update(call),
      "DELETE /v1/keys/{key}": (call) => keys.delete(call),
      "POST /v1/counters/{key}": (call) => keys.add(call),
      "GET /v1/keys": (call) => listKeys(listing, call),
      "POST /v1/batch": (call) => runBatch(parts, call),
      "GET /v1/changes": (call) => changes.follow(call),
      "GET /v1/status": (call) => sendJson(call, 200, {}, status()),
      "GET /v1/openapi.json": (call) => sendJson(call, 200, {}, openApi()),
    };
  }

  async answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = "" } = request;
    // A client need not wait for an answer before it sends the next request, which must see its updates. @see RFC 9112 §9.3.2
    if (response.socket === null) await once(response, "socket");
    for (const [name, value] of Object.entries(HEADERS)) response.setHeader(name, value);
    response.setTimeout(STALLED_MS, () => response.destroy());
    try {
      await this.#answer(request, response);
    } catch (error) {
      if (!(error instanceof PageError)) throw error;
      if (response.headersSent) {
        // The rest is missing, and the client must notice.
        response.destroy();
        return;
      }
      const document = problemOf(error, method !== "GET" && method !== "HEAD");
      const { allow } = error.details;
      if (typeof allow === "string") response.setHeader("allow", allow);
      const headers = { ...error.headers, "content-type": PROBLEM_TYPE };
      sendJson({ request, response }, document.status, headers, document);
    }
  }

  close(): void {
    this.#changes.close();
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { guard, gate } = this.#parts;
    const { method = "", headers, url = "/" } = request;
    guard.checkProgram(headers);
    this.#allowOrigin(request, response);
    const [path = ""] = url.split("?", 1);
    if (method === "OPTIONS") {
      response.writeHead(204, { allow: methodsOf(path).join(", ") }).end();
      return;
    }
    const route = routeOf(method, path);
    if (route.name === "GET /v1/openapi.json") {
      // Needs no user.
      sendJson({ request, response }, 200, {}, openApi());
      return;
    }
    const asker = gate.enter(request, route.name);
    if (route.key !== "") gate.checkKey(asker, route.name, route.key);
    const query = queryOf(url, PARAMETERS[route.name]);
    await this.#handlers[route.name]({ asker, request, response, key: route.key, query });
  }

  /** Lets the pages of configured origins read the answer. */
  #allowOrigin({ headers }: IncomingMessage, response: ServerResponse): void {
    const { origin } = headers;
    if (origin === undefined || !this.#parts.guard.isAllowed(origin)) return;
    response.setHeader("access-control-allow-origin", origin);
    response.setHeader(
      "access-control-expose-headers",
      "Vclock-Context, Vclock-Session, Vclock-Ttl, Retry-After",
    );
    if (headers["access-control-request-method"] === undefined) return;
    response.setHeader("access-control-allow-methods", "GET, HEAD, PUT, DELETE, POST");
    response.setHeader(
      "access-control-allow-headers",
      "Authorization, Content-Type, Idempotency-Key, Last-Event-ID, Vclock-Context, Vclock-Session",
    );
    response.setHeader("access-control-max-age", "600");
  }
}
