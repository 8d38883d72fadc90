/** Many keys and devices at the server `s1`. */
import { inspectCut } from "../../src/inspect.js";
import { inspectIndexes } from "../../src/state/prefixes/inspect.js";
import type { Cluster } from "./cluster.js";
import { Follower } from "./follower.js";

export function names(prefix: string, count: number): string[] {
  return Array.from({ length: count }, (_, i) => `${prefix}${i}`);
}

export function write(cluster: Cluster, keys: readonly string[]): void {
  for (const key of keys) cluster.askUpdate("s1", key, "v");
  cluster.world.settle();
}

export function remove(cluster: Cluster, keys: readonly string[]): void {
  for (const key of keys) cluster.askDelete("s1", key);
  cluster.world.settle();
}

export function deviceOf(cluster: Cluster, first: string, ...prefixes: string[]): Follower {
  return new Follower(cluster, first, { writer: "phone", prefixes });
}

/** A device that is current. */
export function synced(cluster: Cluster, first: string, ...prefixes: string[]): Follower {
  const device = deviceOf(cluster, first, ...prefixes);
  device.catchUp("s1");
  return device;
}

export function restart({ world }: Cluster, meanwhile = () => {}): void {
  world.crash("s1");
  meanwhile();
  world.start("s1");
  world.heal(3);
}

export function indexesAt({ world }: Cluster, server = "s1"): ReturnType<typeof inspectIndexes> {
  return inspectIndexes(world.disk(server), inspectCut(world.disk(server))!);
}
