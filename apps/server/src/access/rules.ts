/**
 * What each request and each route needs. The server asks this table, a test walks it, and SECURITY.md shows it.
 */
import type { ClientRequest } from "@vclock/protocol";
import { type KeyPermission, may, type User, visibleParts } from "./user.js";

/** `nothing`: all who reach the port. `user`: all users of the access file. */
export type Need = "nothing" | "user" | KeyPermission | "monitor" | "administer";

/** Whether a user has a permission. @param key without one: whether they have it for any key at all */
export function isAllowed(user: User, need: Need, key?: string): boolean {
  if (need === "nothing" || need === "user") return true;
  if (need === "monitor") return user.monitor || user.administer;
  if (need === "administer") return user.administer;
  return key === undefined ? visibleParts(user, need, "").length > 0 : may(user, need, key);
}

/** Requests on the port for clients. */
export const REQUEST_NEEDS: Readonly<Record<ClientRequest["type"], Need>> = {
  read: "read",
  update: "write",
  delete: "write",
  keys: "list",
  changes: "watch",
  status: "monitor",
  trace: "administer",
};

/** Routes on the port of the page. Every other path is one of the page's files, which need nothing. */
export const ROUTE_NEEDS: Readonly<Record<string, Need>> = {
  "GET /healthz": "nothing",
  "GET /readyz": "nothing",
  "GET /clock": "nothing",
  "GET /status": "monitor",
  "GET /metrics": "monitor",
  "GET /api/me": "user",
  "GET /api/cluster": "monitor",
  "GET /api/self": "monitor",
  "GET /api/events": "user",
  "GET /api/keys": "list",
  "GET /api/key": "read",
  "GET /api/trace": "administer",
  "POST /api/update": "write",
  "POST /api/delete": "write",
  "POST /api/resolve": "write",
  "POST /api/playground/cut": "administer",
  "POST /api/playground/heal": "administer",
  "POST /api/playground/pause": "administer",
  "POST /api/playground/resume": "administer",
  "POST /api/playground/restart": "administer",
  "GET /v1/keys/{key}": "read",
  "PUT /v1/keys/{key}": "write",
  "DELETE /v1/keys/{key}": "write",
  "POST /v1/counters/{key}": "write",
  "GET /v1/keys": "list",
  "POST /v1/batch": "read",
  "GET /v1/changes": "watch",
  "GET /v1/status": "monitor",
  "GET /v1/openapi.json": "nothing",
  "GET /v1/backup": "administer",
};

const ADMINISTRATIVE: ReadonlySet<string> = new Set(
  Object.entries({ ...REQUEST_NEEDS, ...ROUTE_NEEDS })
    .filter(([, need]) => need === "monitor" || need === "administer")
    .map(([operation]) => operation),
);

/** Whether only operators need this. @param operation a request or a route of the tables above */
export function isAdministrative(operation: string): boolean {
  return ADMINISTRATIVE.has(operation);
}
