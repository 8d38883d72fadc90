/**
 * Runs one simulated cluster. During the faults, only safety is checked. Then everything heals, and
 * the cluster must come to rest with all servers equal and nothing left over.
 *
 * @example
 * const result = simulate(42n);
 * result.violation?.message
 */
import { checkAgreement, checkQuiescence } from "./checks/quiescence.js";
import { Safety } from "./checks/safety.js";
import { checkSmallDisks } from "./checks/small-disk.js";
import { checkSustainedLoad } from "./checks/sustained-load.js";
import { SimulatedCluster } from "./cluster/cluster.js";
import { FOLLOW_TIMEOUT_MS } from "./cluster/followers.js";
import { heal, outlast, settle } from "./cluster/heal.js";
import { perform } from "./cluster/perform.js";
import { LEASE } from "./cluster/requests.js";
import { type ActionSource, play } from "./play.js";
import { Random } from "./random.js";
import type { SimulationOptions, SimulationResult } from "./result.js";
import type { Schedule } from "./schedule/action.js";
import { Generator } from "./schedule/generator.js";
import { keysOf } from "./schedule/names.js";
import { smallDiskActions, smallDiskSetup } from "./schedule/small-disk.js";
import { sustainedLoadSetup } from "./schedule/sustained-load.js";
import { drawSwarm } from "./schedule/swarm.js";
import { hasDataTypes, REPLICA } from "./system.js";
import { replaySites, simulateSites } from "./sites/run.js";

/** About 200 requests of clients. */
export const ACTIONS_DEFAULT = 1_200;
const MIXED_ACTIONS_DEFAULT = 300;

/** Enough for all keys of a cluster, however tight its limits. */
const FINAL_ANSWERS = 40;

/**
 * Draws a run from a seed and runs it.
 *
 * @param seed 0 to 2^64 − 1; the same seed gives the same run, in every detail
 */
export function simulate(seed: bigint, options: SimulationOptions = {}): SimulationResult {
  const { actions: plain = ACTIONS_DEFAULT, system = REPLICA, sites = false } = options;
  // Sites always support the mixed requests, even if the system does not declare `dataTypes`.
  const isMixed = options.actions === undefined && (sites || hasDataTypes(system));
  const { mixedActions = isMixed ? MIXED_ACTIONS_DEFAULT : 0 } = options;
  if (sites) return simulateSites(seed, { plain, mixed: mixedActions }, options);
  const random = new Random(seed);
  const swarm = drawSwarm(random);
  const isUsual = options.actions === undefined && system.open === REPLICA.open;
  if (options.smallDisk ?? (isUsual && seed % 10n === 9n)) {
    const setup = smallDiskSetup(swarm.setup);
    return run({ seed, setup }, options, (cluster) => {
      const next = smallDiskActions(random, { ...swarm, setup }, cluster);
      return (index) => (index < plain + mixedActions ? next(index, index >= plain) : undefined);
    });
  }
  const isLoaded = options.sustainedLoad ?? (isUsual && seed % 10n === 8n);
  const setup = isLoaded ? sustainedLoadSetup(swarm.setup) : swarm.setup;
  return run({ seed, setup }, options, (cluster) => {
    const generator = new Generator(random, { ...swarm, setup }, cluster);
    return (index) => (index < plain + mixedActions ? generator.next(index >= plain) : undefined);
  });
}

/** Runs a schedule, drawn or written by hand. */
export function replay(schedule: Schedule, options: SimulationOptions = {}): SimulationResult {
  if (schedule.setup.sites !== undefined) return replaySites(schedule, options);
  return run(schedule, options, () => (index) => schedule.actions[index]);
}

function run(
  { seed, setup }: Pick<Schedule, "seed" | "setup">,
  { system = REPLICA, trace = false, model = true }: SimulationOptions,
  source: (cluster: SimulatedCluster) => ActionSource,
): SimulationResult {
  let safety: Safety | undefined;
  const cluster = new SimulatedCluster(setup, { system, trace }, (watched) => {
    safety = model ? new Safety(watched) : undefined;
    return safety;
  });
  return play({ seed, setup }, cluster, {
    begin: () => {
      for (const { label } of cluster.servers()) cluster.start(label);
      if (setup.connected) heal(cluster);
      return source(cluster);
    },
    perform: (action) => perform(cluster, action),
    heal: () => {
      checkSmallDisks(cluster);
      return heal(cluster);
    },
    finish: () => {
      outlast(cluster, LEASE);
      checkSustainedLoad(cluster);
      readFinally(cluster);
      followFinally(cluster);
      checkAgreement(cluster);
      if (safety !== undefined) checkQuiescence(safety);
    },
  });
}

/** Sends the remaining changes to each client that follows them. */
function followFinally(cluster: SimulatedCluster): void {
  const [server] = cluster.servers().map(({ label }) => label);
  if (server === undefined) return;
  for (const client of cluster.followers.names) {
    for (let answers = 0; answers < FINAL_ANSWERS; answers++) {
      perform(cluster, { type: "watch", client, server, limit: 1_000 });
      settle(cluster);
    }
  }
  // A follower that has seen a lost disk's update waits for it, and may fill a tight request limit.
  if (!cluster.followers.isAnyWaiting) return;
  cluster.pass(FOLLOW_TIMEOUT_MS);
  heal(cluster);
}

/** Reads every key at every server, for the history. */
function readFinally(cluster: SimulatedCluster): void {
  for (const instance of cluster.servers()) {
    for (const key of keysOf(cluster.setup)) {
      cluster.request(instance, cluster.clients.askFinally(instance.label, key, cluster.time));
      settle(cluster);
    }
  }
}
