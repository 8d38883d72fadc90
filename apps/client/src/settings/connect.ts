/**
 * Connects to the cluster.
 */
import type { Client } from "@vclock/sdk";

import { formatAddress } from "./address.js";
import { latestToken, readCredentials } from "./credentials.js";
import { serversToAsk, type Settings } from "./settings.js";

/** With several servers, the next one is tried after this time at the latest. */
const CONNECT_TIMEOUT_MS = 1_500;

/** Connects to the server in the settings, or to the first that answers. */
export async function openClient(settings: Settings, signal: AbortSignal): Promise<Client> {
  const credentials = readCredentials(settings.security);
  const { connect } = await import("@vclock/sdk");
  const servers = serversToAsk(settings);
  return connect({
    servers: servers.map(formatAddress),
    serverNames: servers.map((server) => server.name),
    cluster: settings.cluster,
    ...credentials,
    readToken: latestToken(settings.security, credentials.token),
    consistency: settings.consistency,
    timeoutMs: settings.timeoutMs,
    connectTimeoutMs: connectTimeoutMs(settings.timeoutMs, servers.length),
    agent: `vc (${process.platform}, node ${process.versions.node})`,
    signal,
  });
}

/**
 * How long one server may take: a fraction of the timeout, because a silent server must leave time
 * for the others.
 */
export function connectTimeoutMs(timeoutMs: number, servers: number): number {
  const partMs = Math.ceil(timeoutMs / (servers + 1));
  return servers === 1 ? partMs : Math.min(CONNECT_TIMEOUT_MS, partMs);
}
