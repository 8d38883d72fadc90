import { count } from "@vclock/toolkit/text";

import { UsageError } from "../cli/errors.js";
import { parsePort, type ServerAddress } from "./address.js";

/** How far the HTTP port of a server is below its port, unless it is given. */
export const ADMIN_PORT_BELOW = 1_000;

/**
 * The HTTP port of each server, by default 1000 below the port of the server.
 *
 * @param flag the values of `--http-ports`
 * @throws UsageError when they do not fit the servers
 */
export function adminPortsOf(
  servers: readonly ServerAddress[],
  flag: readonly string[] | undefined,
): readonly (number | undefined)[] {
  if (flag?.length === 1 && flag[0] === "none") return servers.map(() => undefined);
  if (flag === undefined) {
    return servers.map(
      ({ port, httpPort }) =>
        httpPort ?? (port > ADMIN_PORT_BELOW ? port - ADMIN_PORT_BELOW : undefined),
    );
  }
  const ports = flag.map((text) => {
    if (text === "none") return undefined;
    const port = parsePort(text);
    if (port !== undefined) return port;
    throw new UsageError(
      `--http-ports: ${JSON.stringify(text)} is not a port`,
      "Use a number from 1 to 65535, or none.",
    );
  });
  if (ports.length !== servers.length) {
    throw new UsageError(
      `--http-ports has ${count(ports.length, "value")} for ${count(servers.length, "server")}`,
      "Give a port or none for each server, or a single none for all.",
    );
  }
  return ports;
}
