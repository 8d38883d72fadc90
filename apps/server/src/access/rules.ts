/** What each request and each route needs. SECURITY.md shows it. */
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

const routeNeeds: Record<string, Need> = {};
/** Routes on the HTTP port, by name. Their declarations fill this table. */
export const ROUTE_NEEDS: Readonly<Record<string, Need>> = routeNeeds;

export function declareNeed(route: string, need: Need): void {
  routeNeeds[route] = need;
}

/** Whether only operators need this. @param operation the type of a request, or the name of a route */
export function isAdministrative(operation: string): boolean {
  const need = REQUEST_NEEDS[operation as ClientRequest["type"]] ?? ROUTE_NEEDS[operation];
  return need === "monitor" || need === "administer";
}
