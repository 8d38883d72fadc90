/** What the servers say of each other, put together. */
import type { Cluster, Clock, Member } from "../api/types.js";

/** Whether the user may not see the status of the servers. */
export function isHidden({ members }: Cluster): boolean {
  return members.some(({ isHidden }) => isHidden === true);
}

/** Changes whenever what the servers hold, or whether they can be asked, may have changed. */
export function pulseOf({ members }: Cluster): string {
  return JSON.stringify(members.map(({ status }) => [status?.clock, status?.phase]));
}

/** Two servers, and whether they are connected. */
export interface Wire {
  readonly a: string;
  readonly b: string;
  readonly isUp: boolean;
}

/**
 * Each pair of members. They are connected when both that can be asked say so, and at least one
 * can.
 */
export function wiresOf({ members }: Cluster): Wire[] {
  const wires: Wire[] = [];
  for (const [i, a] of members.entries()) {
    for (const b of members.slice(i + 1)) {
      const said = [says(a, b.name), says(b, a.name)].filter((up) => up !== undefined);
      wires.push({ a: a.name, b: b.name, isUp: said.length > 0 && said.every(Boolean) });
    }
  }
  return wires;
}

function says({ status }: Member, peer: string): boolean | undefined {
  return status?.peers.find(({ name }) => name === peer)?.up;
}

/**
 * A server's node id and clock: its own word, or what this page's server last heard of one that has
 * no page.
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
  /** The most that any server has of each. */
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

/** How many updates that some server has this one lacks. */
export function lagOf(clock: Clock, newest: Clock): number {
  return Object.entries(newest).reduce(
    (lag, [node, counter]) => lag + Math.max(0, counter - (clock[node] ?? 0)),
    0,
  );
}

/** A state for people, and how it is to be taken. */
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
