/** Combines the statuses of the servers into a picture of the cluster. */
import type { Cluster, Clock, Member } from "../api/types.js";

/** Whether the user may not see the status of the servers. */
export function isHidden({ members }: Cluster): boolean {
  return members.some(({ isHidden }) => isHidden === true);
}

/** A string that changes whenever a server's data or reachability may have changed. */
export function pulseOf({ members }: Cluster): string {
  return JSON.stringify(members.map(({ status }) => [status?.clock, status?.phase]));
}

/** Two servers, and whether they are connected. */
export interface PeerConnection {
  readonly a: string;
  readonly b: string;
  readonly isUp: boolean;
}

/**
 * All pairs of members. A pair is connected if at least one of the two answers, and each that
 * answers reports the connection.
 */
export function connectionsOf({ members }: Cluster): PeerConnection[] {
  const connections: PeerConnection[] = [];
  for (const [i, a] of members.entries()) {
    for (const b of members.slice(i + 1)) {
      const said = [says(a, b.name), says(b, a.name)].filter((up) => up !== undefined);
      connections.push({ a: a.name, b: b.name, isUp: said.length > 0 && said.every(Boolean) });
    }
  }
  return connections;
}

function says({ status }: Member, peer: string): boolean | undefined {
  return status?.peers.find(({ name }) => name === peer)?.up;
}

/**
 * A server's node id and clock, from its own status. For a server without an HTTP port, from this
 * page's server.
 */
export function knownOf(
  { members }: Cluster,
  { name, status, isConnected }: Member,
): { readonly node: string; readonly clock: Clock; readonly phase: string } | undefined {
  if (status !== undefined) return status;
  if (isConnected !== true) return undefined;
  const self = members.find(({ isSelf }) => isSelf);
  const peer = self?.status?.peers.find((peer) => peer.name === name);
  if (peer?.node === undefined) return undefined;
  return { node: peer.node, clock: peer.watermark, phase: peer.phase ?? "serving" };
}

/** The clocks of all servers, side by side. */
export interface ClockTable {
  /** Every node id that some server knows updates of, in order. */
  readonly nodes: readonly string[];
  /** The highest counter of each node id at any server. */
  readonly newest: Clock;
}

export function clockTable(cluster: Cluster): ClockTable {
  const newest = newestOf(cluster.members.map((member) => knownOf(cluster, member)?.clock ?? {}));
  return { nodes: Object.keys(newest).sort(), newest };
}

/** The highest counter of each node id. */
export function newestOf(clocks: readonly Clock[]): Clock {
  const newest: Record<string, number> = {};
  for (const [node, counter] of clocks.flatMap((clock) => Object.entries(clock))) {
    newest[node] = Math.max(newest[node] ?? 0, counter);
  }
  return newest;
}

/** How many updates this clock lacks, compared with `newest`. */
export function lagOf(clock: Clock, newest: Clock): number {
  return Object.entries(newest).reduce(
    (lag, [node, counter]) => lag + Math.max(0, counter - (clock[node] ?? 0)),
    0,
  );
}

/** A state as shown to the user, with its severity. */
export interface State {
  readonly text: string;
  readonly tone: "good" | "warn" | "bad" | "";
}

export function stateOf(cluster: Cluster, member: Member): State {
  const state = lastStateOf(cluster, member);
  return cluster.isOld === true ? { text: `last known: ${state.text}`, tone: "" } : state;
}

function lastStateOf(cluster: Cluster, member: Member): State {
  const { name, status, why } = member;
  const known = knownOf(cluster, member);
  if (known === undefined && cluster.site?.isNatsUp === false) return { text: "unknown", tone: "" };
  if (known === undefined) {
    return { text: (why ?? "unknown").replace(`${name} `, ""), tone: "bad" };
  }
  if (status?.storeFull === true) return { text: "disk full", tone: "bad" };
  if (known.phase === "serving") return { text: "serving", tone: "good" };
  return { text: known.phase, tone: known.phase === "stopped" ? "bad" : "warn" };
}
