/** The steps that disturb servers and the network, and undo that. */
import type { Cluster } from "../cluster/cluster.js";
import type { FaultStep, HealStep, PartitionStep, Position } from "../scenario/types.js";
import { names } from "../show.js";
import type { Handler } from "./state.js";

/** What a fault does to one server, and how that is reported. */
const FAULTS: Readonly<
  Record<
    FaultStep["type"],
    readonly [act: (cluster: Cluster, position: Position) => unknown, did: string]
  >
> = {
  pause: [(cluster, position) => cluster.pause(position), "is paused"],
  resume: [(cluster, position) => cluster.resume(position), "runs again"],
  kill: [(cluster, position) => cluster.end(position, "kill"), "was killed"],
  stop: [(cluster, position) => cluster.end(position, "stop"), "has stopped"],
  restart: [(cluster, position) => cluster.restart(position), "listens again"],
  "lose-disk": [(cluster, position) => cluster.loseDisk(position), "has no data"],
};

export const fault: Handler<FaultStep> = async ({ type, servers }, { cluster }) => {
  const [act, did] = FAULTS[type];
  await actOnAll(servers, (position) => act(cluster, position));
  return `${names(servers)}${servers.length === 1 ? "" : ": each"} ${did}`;
};

export const partition: Handler<PartitionStep> = async ({ cuts, how }, { cluster }) => {
  cluster.network.partition(cuts, how);
  return how === "reset"
    ? "connections are reset, and new ones are rejected"
    : "messages between them are lost";
};

export const heal: Handler<HealStep> = async (_step, { cluster }) => {
  cluster.network.heal();
  return "all servers can reach each other";
};

/**
 * Acts on servers at the same time. Waits for all of them even if one fails, so that none starts
 * while the cluster is closed.
 */
export async function actOnAll(
  servers: readonly Position[],
  act: (position: Position) => unknown,
): Promise<void> {
  const all = await Promise.allSettled(servers.map(async (position) => act(position)));
  const failed = all.find((each) => each.status === "rejected");
  if (failed !== undefined) throw failed.reason;
}
