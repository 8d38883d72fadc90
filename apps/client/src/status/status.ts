/**
 * The state of every server, side by side.
 */
import type { Client, ServerReport, ServerStatus, VclockError } from "@vclock/sdk";
import type { WorkerSite } from "@vclock/toolkit/workers";

import { formatAddress } from "../settings/address.js";
import { openClient } from "../settings/connect.js";
import type { Settings } from "../settings/settings.js";
import { isSdkError, type Trouble } from "../cli/failure.js";

export type ServerState =
  | {
      readonly up: true;
      readonly name: string;
      readonly address: string;
      readonly status: ServerStatus;
      /** How many operations other servers have and this one does not. For a worker: how many entries of logs it has still to read. */
      readonly lag: number;
      /** What a worker of a site says of it. */
      readonly site?: WorkerSite;
    }
  | (Trouble & {
      readonly up: false;
      readonly name: string;
      readonly address: string;
      readonly reason: string;
    });

export interface ClusterState {
  readonly cluster: string;
  readonly servers: readonly ServerState[];
}

/**
 * Asks all servers at once. A server that does not answer in time is down.
 *
 * @throws NotAllowedError when no server shows its state to this user
 */
export async function clusterState(
  client: Pick<Client, "statusAll">,
  cluster: string,
  options: { readonly timeoutMs: number; readonly signal: AbortSignal },
): Promise<ClusterState> {
  const reports = await client.statusAll(options);
  const errors = reports.flatMap((report) => (report.type === "down" ? [report.error] : []));
  const denied = errors.find(({ code }) => code === "VC_NOT_ALLOWED");
  if (denied !== undefined && errors.length === reports.length) throw denied;
  return describeReports(reports, cluster);
}

/**
 * The state of a cluster when connecting to every server failed.
 *
 * @throws the error itself when it has another reason
 */
export function unreachableState(error: unknown, cluster: string): ClusterState {
  if (!isSdkError(error) || !("attempts" in error)) throw error;
  const attempts = error.attempts as readonly {
    readonly address: string;
    readonly name: string;
    readonly error: VclockError;
  }[];
  const reports = attempts.map(({ address, name, error: reason }, index) => ({
    type: "down" as const,
    server: { index, address, name, node: undefined },
    error: reason,
  }));
  return describeReports(reports, cluster);
}

/** Asks each server over a connection of its own: some may reject this user, and others not. */
export async function statesAlone(settings: Settings): Promise<ClusterState> {
  const { cluster, timeoutMs, servers } = settings;
  const signal = new AbortController().signal;
  const states = await Promise.all(
    servers.map(async (server): Promise<readonly ServerState[]> => {
      let client: Client | undefined;
      try {
        client = await openClient({ ...settings, server }, signal);
        return (await clusterState(client, cluster, { timeoutMs, signal })).servers;
      } catch (error) {
        if (isSdkError(error) && "attempts" in error) {
          return unreachableState(error, cluster).servers;
        }
        if (!isSdkError(error)) throw error;
        const { code, detail, user, message: reason } = error;
        const { name } = server;
        return [{ up: false, name, address: formatAddress(server), code, detail, user, reason }];
      } finally {
        await client?.close();
      }
    }),
  );
  return { cluster, servers: states.flat() };
}

/** The names of the servers that are connected to a server. */
export function connectedTo(server: string, states: readonly ServerState[]): readonly string[] {
  return states.flatMap((state) => {
    const isConnected =
      state.up && state.status.peers.some(({ name, up }) => name === server && up);
    return isConnected ? [state.name] : [];
  });
}

/** Adds to the SDK's reports how far each server lags behind the others. */
export function describeReports(reports: readonly ServerReport[], cluster: string): ClusterState {
  const newest = new Map<string, number>();
  for (const report of reports) {
    if (report.type === "down") continue;
    for (const [node, counter] of report.status.clock) {
      newest.set(node, Math.max(newest.get(node) ?? 0, counter));
    }
  }
  return {
    cluster,
    servers: reports.map((report): ServerState => {
      const { name, address } = report.server;
      if (report.type === "down") {
        const { code, detail, user, message } = report.error;
        return { up: false, name, address, code, detail, user, reason: message };
      }
      return { up: true, name, address, status: report.status, lag: lagOf(report.status, newest) };
    }),
  };
}

function lagOf({ clock }: ServerStatus, newest: ReadonlyMap<string, number>): number {
  const own = new Map<string, number>(clock);
  let lag = 0;
  for (const [node, counter] of newest) lag += counter - (own.get(node) ?? 0);
  return lag;
}
