/** The cluster and the server that a store belongs to. */
import { VersionVector } from "@vclock/clock";
import { nameOfNode, type ReplicaConfig } from "../config.js";
import { InvalidConfigError } from "../errors.js";
import type { Identity } from "./layout/records.js";

/** The identity on an empty store. */
export function freshIdentity(config: ReplicaConfig): Identity {
  return {
    cluster: config.cluster,
    node: config.freshNode,
    // A cluster of one has no other server to catch up with.
    everServed: config.members.length === 1,
    ids: new Map(),
    retired: new Set(),
    closed: VersionVector.empty,
    ownRuns: [],
  };
}

/** @throws InvalidConfigError when the store belongs to another cluster or server. */
export function checkIdentity({ cluster, node }: Identity, config: ReplicaConfig): void {
  if (cluster !== config.cluster) {
    throw new InvalidConfigError(
      `cluster: the store belongs to cluster ${cluster}, not ${config.cluster}`,
    );
  }
  if (nameOfNode(node) !== config.name) {
    throw new InvalidConfigError(
      `name: the store belongs to server ${nameOfNode(node)}, not ${config.name}`,
    );
  }
}
