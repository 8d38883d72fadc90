/**
 * Draws runs in which one server has a small disk. Clients write more than it holds and delete most
 * of that, in turns, under the usual faults.
 */
import type { SimulatedCluster } from "../cluster/cluster.js";
import type { Random } from "../random.js";
import type { Action, Setup } from "./action.js";
import { Generator } from "./generator.js";
import type { Swarm } from "./swarm.js";

const KEYS = 12;
/** The actions of one turn, and the index of the one that limits the disk. */
const TURN_ACTIONS = 375;
const LIMIT_AT = 250;
const FREE_BYTES_MAX = 200;
/** So short that a server tries several transfers within a turn. */
const PULL_TIMEOUT_MS = 600;

/** A server can make room only if the others are a majority. */
export function smallDiskSetup(setup: Setup): Setup {
  return {
    ...setup,
    servers: Math.max(3, setup.servers),
    keys: KEYS,
    tuning: { ...setup.tuning, pullTimeoutMs: PULL_TIMEOUT_MS },
  };
}

export function smallDiskActions(
  random: Random,
  swarm: Swarm,
  cluster: SimulatedCluster,
): (index: number, isMixed: boolean) => Action {
  const turn = (shares: Pick<Swarm, "deletes" | "blind">): Generator =>
    new Generator(random, { ...swarm, ...shares, reads: 0.1, hotKey: false, recovery: 1 }, cluster);
  const filling = turn({ deletes: 0, blind: 0.5 });
  const emptying = turn({ deletes: 0.8, blind: 0 });
  return (index, isMixed) => {
    if (index === LIMIT_AT)
      return { type: "limit", server: "s1", bytes: random.below(FREE_BYTES_MAX) };
    if (Math.floor(index / TURN_ACTIONS) % 2 === 0) return filling.next(false);
    const action = emptying.next(isMixed && random.chance(0.2));
    // Requests at the small server would free its room without a transfer.
    if (action.type !== "request" || action.operation !== "delete") return action;
    return { ...action, server: action.server === "s1" ? "s2" : action.server, context: "server" };
  };
}
