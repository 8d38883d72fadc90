/**
 * The public API under `/v1/`, for programs in any language. `docs/services/http.md` describes it.
 */
import { HttpError } from "../http-error.js";
import type { Exchange, Family } from "../router.js";
import { batch } from "./batch.js";
import { followChanges } from "./changes.js";
import { BYTES } from "./content.js";
import { eraseUser } from "./erase.js";
import { addToCounter, deleteKey, readKey, updateKey } from "./keys.js";
import { listKeys } from "./listing.js";
import { closeForMove, moveState } from "./move.js";
import { openApi } from "./openapi.js";
import { PROBLEM_TYPE, problemOf } from "./problem.js";
import { jsonReply, type PublicRoute, publicRoute } from "./route.js";
import { asJson, component, count, listOf, object, string } from "./schemas.js";
import { listSpaces, removeFromSpaces } from "./spaces.js";

/** A client that reads nothing for this long is disconnected. */
const STALLED_MS = 70_000;

const STATUS = component(
  "Status",
  object({ name: string, phase: string, keys: count, conflicts: count, peers: listOf({}) }),
);

const routes: readonly PublicRoute[] = [
  readKey,
  updateKey,
  deleteKey,
  addToCounter,
  listKeys,
  batch,
  followChanges,
  publicRoute("GET /v1/status", {
    id: "getStatus",
    summary: "The state of this server",
    need: "monitor",
    input: {},
    reply: asJson(STATUS),
    run: ({ services }) => jsonReply(services.describe()),
  }),
  publicRoute("GET /v1/openapi.json", {
    id: "getOpenApi",
    summary: "This document",
    need: "nothing",
    input: {},
    ignoresQuery: true,
    reply: asJson({ type: "object" }),
    run: () => jsonReply(openApi(routes)),
  }),
  publicRoute("GET /v1/backup", {
    id: "getBackup",
    summary: "A copy of this server's data",
    description: "For vc backup. The format is internal.",
    need: "administer",
    input: {},
    ignoresQuery: true,
    reply: { [BYTES]: {} },
    run: ({ services, request, response }) => services.backup.answer(request, response),
  }),
  publicRoute("POST /v1/backup/saved", {
    id: "confirmBackup",
    summary: "Report that a backup is saved",
    description: "For vc backup. It sets the metric vclock_last_backup_timestamp_seconds.",
    need: "administer",
    input: {},
    reply: asJson(object({ savedAt: string })),
    run: ({ services }) => jsonReply(services.backup.confirm()),
  }),
  eraseUser,
  listSpaces,
  removeFromSpaces,
  moveState,
  closeForMove,
];

/** These reach the data of all users, and no page needs them. */
const NOT_FOR_PAGES = new Set([
  "/v1/backup",
  "/v1/backup/saved",
  "/v1/erase",
  "/v1/move",
  "/v1/spaces",
  "/v1/spaces/remove",
]);

/** What the pages of other origins may send. */
const REQUEST_HEADERS = [
  ...new Set(routes.flatMap(({ input }) => Object.values(input).flatMap((f) => f.header ?? []))),
  "Authorization",
  "Content-Type",
  "Last-Event-ID",
].toSorted();

export const PUBLIC_API: Family = {
  owns: (path) => path.startsWith("/v1/"),
  routes,
  // Browsers must never run a stored value as a page of this server. Proxies must neither cache nor
  // compress it.
  headers: {
    "cache-control": "no-store, no-transform",
    "content-security-policy": "default-src 'none'; frame-ancestors 'none'",
    "cross-origin-resource-policy": "same-origin",
    vary: "Accept, Origin",
    "x-content-type-options": "nosniff",
  },
  guard(exchange) {
    const { services, request, response } = exchange;
    response.setTimeout(STALLED_MS, () => response.destroy());
    if (NOT_FOR_PAGES.has(exchange.path)) return services.guard.checkRead(request.headers);
    services.gate.checkOrigin(request);
    allowOrigin(exchange);
  },
  noRoute({ response, method, path }, methods) {
    if (methods.length === 0) {
      throw new HttpError(404, "unknown-path", `Unknown path: ${path}. /v1/openapi.json lists all`);
    }
    const allow = [...methods, "OPTIONS"].join(", ");
    response.setHeader("allow", allow);
    if (method !== "OPTIONS") {
      throw new HttpError(405, "method-not-allowed", `Use ${allow}`, { allow });
    }
    response.writeHead(204).end();
  },
  formatError(error, method) {
    const problem = problemOf(error, method !== "GET" && method !== "HEAD");
    return jsonReply(problem, { ...error.headers, "content-type": PROBLEM_TYPE }, problem.status);
  },
};

/** Lets the pages of configured origins read the response. */
function allowOrigin({ services, request: { headers }, response }: Exchange): void {
  const { origin } = headers;
  if (origin === undefined || !services.guard.isAllowed(origin)) return;
  response.setHeader("access-control-allow-origin", origin);
  response.setHeader(
    "access-control-expose-headers",
    "Vclock-Context, Vclock-Session, Vclock-Ttl, Vclock-Written-At, Vclock-User, Retry-After",
  );
  if (headers["access-control-request-method"] === undefined) return;
  response.setHeader("access-control-allow-methods", "GET, HEAD, PUT, DELETE, POST");
  response.setHeader("access-control-allow-headers", REQUEST_HEADERS.join(", "));
  response.setHeader("access-control-max-age", "600");
}
