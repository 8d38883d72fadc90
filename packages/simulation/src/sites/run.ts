/** Runs simulated sites, as `run.ts` runs clusters. */
import { type ActionSource, play } from "../play.js";
import { Random } from "../random.js";
import type { SimulationOptions, SimulationResult } from "../result.js";
import type { Schedule } from "../schedule/action.js";
import { keysOf } from "../schedule/names.js";
import { drawSiteSwarm, SiteGenerator, withBatches, withLostSite } from "./generator.js";
import { checkAgreement, heal, settle } from "./heal.js";
import { perform } from "./perform.js";
import { SiteSafety } from "./safety.js";
import { SimulatedSites } from "./sites.js";
import { SITE_REPLICA } from "./system.js";

/**
 * Draws and runs a simulation of sites.
 *
 * @param actions how many to draw: first `plain` ones, then `mixed` ones with all kinds of requests
 */
export function simulateSites(
  seed: bigint,
  actions: { readonly plain: number; readonly mixed: number },
  options: SimulationOptions,
): SimulationResult {
  const random = new Random(seed);
  const drawn = drawSiteSwarm(random);
  let swarm = drawn;
  if (seed % 2n === 0n) swarm = withBatches(random, drawn);
  else if (seed % 10n === 5n) swarm = withLostSite(random, drawn);
  const { plain, mixed } = actions;
  return runSites({ seed, setup: swarm.setup }, options, (sites) => {
    const generator = new SiteGenerator(random, swarm, sites);
    return (index) => (index < plain + mixed ? generator.next(index >= plain) : undefined);
  });
}

export function replaySites(schedule: Schedule, options: SimulationOptions): SimulationResult {
  return runSites(schedule, options, () => (index) => schedule.actions[index]);
}

function runSites(
  { seed, setup }: Pick<Schedule, "seed" | "setup">,
  { system, trace = false, model = true }: SimulationOptions,
  source: (sites: SimulatedSites) => ActionSource,
): SimulationResult {
  let safety: SiteSafety | undefined;
  const sites = new SimulatedSites(
    setup,
    { system: system?.site ?? SITE_REPLICA, trace },
    (watched) => {
      safety = model ? new SiteSafety(watched) : undefined;
      return safety;
    },
  );
  const result = play({ seed, setup }, sites, {
    begin: () => {
      for (const worker of sites.workers.values()) sites.start(worker);
      settle(sites);
      return source(sites);
    },
    perform: (action) => perform(sites, action),
    heal: () => heal(sites),
    finish: () => {
      readFinally(sites);
      if (safety !== undefined) checkAgreement(safety);
    },
  });
  const { operations } = result.history;
  return { ...result, history: { servers: undefined, before: undefined, sites: true, operations } };
}

/** Reads every key at every worker that serves it, for the history. */
function readFinally(sites: SimulatedSites): void {
  for (const worker of sites.workers.values()) {
    for (const key of keysOf(sites.setup)) {
      if (!sites.serves(worker, key)) continue;
      sites.request(worker, sites.clients.askFinally(worker.label, key, sites.time));
      settle(sites);
    }
  }
}
