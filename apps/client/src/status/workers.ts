/**
 * The status that workers report about their site. Workers are not members of a cluster: each has
 * some parts of the keys, and none knows the others.
 */
import { ENTRY_CHANGES_MAX } from "@vclock/protocol";
import { escapeInLine } from "@vclock/toolkit/text";
import { isWorker, type NatsHealth, type WorkerSite } from "@vclock/toolkit/workers";

import { formatAddress, type ServerAddress } from "../settings/address.js";
import { readCredentials } from "../settings/credentials.js";
import { FROM_DEFAULT, type Settings } from "../settings/settings.js";
import { askPage } from "./ask-page.js";
import type { ClusterState, ServerState, UpServer } from "./status.js";
import type { WorkerStart } from "../cli/suggestions.js";
import { adminPortsOf } from "../settings/http-ports.js";

/** What a worker says if NATS does not answer. */
const DISCONNECTED = "disconnected";

export function workersIn({ servers }: ClusterState): readonly UpServer[] {
  return servers.filter((server): server is UpServer => server.up && isWorker(server.status));
}

/** Up to which entry a worker has read a log. */
export function entryOf(counter: number): number {
  return Math.floor(counter / ENTRY_CHANGES_MAX);
}

/** What a worker serves: `eu, parts 0-31 of 64` */
export function partsText({ name, parts, first, last, patterns }: WorkerSite): string {
  const share = `${escapeInLine(name)}, parts ${first}-${last} of ${parts}`;
  return patterns === undefined ? share : `${share}, by ${escapeInLine(patterns.join(" "))}`;
}

/** What a worker says if NATS has no room for its updates. */
export function fullStore(
  sites: readonly (WorkerSite | undefined)[],
): NatsHealth["warnings"][number] | undefined {
  return sites
    .flatMap((site) => site?.nats?.warnings ?? [])
    .find(({ reason }) => reason === "refusing");
}

/** The addresses of NATS, if it does not answer a worker, and not because it is full. */
export function lostNats(sites: readonly (WorkerSite | undefined)[]): string | undefined {
  if (fullStore(sites)) return undefined;
  const lost = sites.find((site) => site?.nats?.warnings.some(({ code }) => code === DISCONNECTED));
  return lost?.nats && escapeInLine(lost.nats.addresses.join(", "));
}

/** The servers whose state this is, in the same order. */
export function serversIn(
  state: ClusterState,
  servers: readonly ServerAddress[],
): readonly ServerAddress[] {
  const addresses = new Set(state.servers.map(({ address }) => address));
  return servers.filter((server) => addresses.has(formatAddress(server)));
}

/**
 * Workers of earlier releases describe their site only on their HTTP port. Asks them at the default
 * one.
 */
export async function withSites(state: ClusterState, settings: Settings): Promise<ClusterState> {
  const workers = workersIn(state);
  if (workers.length === 0) return state;
  const { servers, security } = settings;
  const credentials = readCredentials(security);
  const ports = adminPortsOf(servers, undefined);
  const sites = await Promise.all(
    servers.map(async (server, i) => {
      const port = ports[i];
      const worker = workers.find(({ address }) => address === formatAddress(server));
      if (worker === undefined || worker.site || port === undefined) return undefined;
      const page = (await askPage({ host: server.host, port }, credentials))?.status;
      return page?.node === worker.status.node ? page.site : undefined;
    }),
  );
  return describeWorkers(state, settings, sites);
}

/**
 * Adds to each worker what it says of its site, and counts its lag in entries. Servers of the
 * default list that do not run are left out: a site has as many workers as it needs.
 *
 * @param sites in the order of `servers`
 */
export function describeWorkers(
  state: ClusterState,
  { servers, serversSource }: Pick<Settings, "servers" | "serversSource">,
  sites: readonly (WorkerSite | undefined)[],
): ClusterState {
  if (workersIn(state).length === 0) return state;
  const described = state.servers.map((server): ServerState => {
    if (!server.up || !isWorker(server.status)) return server;
    const at = servers.findIndex((each) => formatAddress(each) === server.address);
    const site = sites[at] ?? server.site;
    if (site === undefined) return { ...server, lag: entryOf(server.lag) };
    return { ...server, site, lag: site.logs.reduce((sum, { lag }) => sum + lag, 0) };
  });
  const isExpected = (server: ServerState): boolean =>
    serversSource !== FROM_DEFAULT || server.up || server.detail !== "connection-refused";
  return { ...state, servers: described.filter(isExpected) };
}

/**
 * If no server answers where workers ran, only these are missing, and not the other servers of the
 * default list.
 *
 * @param workers how they were started
 */
export function onlyWorkers(
  state: ClusterState,
  { serversSource }: Pick<Settings, "serversSource">,
  workers: readonly WorkerStart[] = [],
): ClusterState {
  if (workers.length === 0 || serversSource !== FROM_DEFAULT) return state;
  const names = new Set(workers.map(({ name }) => name));
  return { ...state, servers: state.servers.filter(({ name }) => names.has(name)) };
}
