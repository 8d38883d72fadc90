/**
 * Tells which servers are on this machine.
 */
import { hostname, networkInterfaces } from "node:os";

import type { ServerAddress } from "./address.js";

/** Whether only this machine can reach the host. */
export function isLoopback(host: string): boolean {
  return host === "localhost" || host === "::1" || host.startsWith("127.");
}

/** Compares the host with the names and addresses of this machine, without DNS. */
export function isOnThisMachine({ host }: ServerAddress): boolean {
  if (isLoopback(host)) return true;
  if (host.toLowerCase() === hostname().toLowerCase()) return true;
  const addresses = Object.values(networkInterfaces()).flatMap((all) => all ?? []);
  return addresses.some(({ address }) => address === host);
}
