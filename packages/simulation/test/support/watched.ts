/** Drawn schedules with additional clients that follow the changes. */
import { Random } from "../../src/random.js";
import { replay, simulate } from "../../src/run.js";
import type { SimulationResult } from "../../src/result.js";
import type { Action, Schedule } from "../../src/schedule/action.js";
import type { System } from "../../src/system.js";

const ACTIONS = 500;
/** How many actions there are for one that asks for changes. */
const EVERY = 4;
const FOLLOWERS = 3;

/** The schedule of a seed with followers. */
export function watchedSchedule(seed: bigint): Schedule {
  const { schedule } = simulate(seed, { actions: ACTIONS, model: false });
  const random = new Random(seed + 1n);
  const { servers } = schedule.setup;
  const actions = schedule.actions.flatMap((action): Action[] => {
    if (random.below(EVERY) > 0) return [action];
    const client = `c${1 + random.below(FOLLOWERS)}`;
    const server = `s${1 + random.below(servers)}`;
    return [action, { type: "watch", client, server, limit: 1 + random.below(4) }];
  });
  return { ...schedule, actions };
}

export function simulateWatched(seed: bigint, system?: System): SimulationResult {
  return replay(watchedSchedule(seed), system === undefined ? {} : { system });
}

/** `c` has the counter too, `l` the lease, and `z` nothing. */
const PREFIXES = ["a", "b", undefined, "c", "l", "z"];
/** The second prefixes of those followers that are devices. */
const DEVICES = ["d", "a", "b", undefined, undefined];

/**
 * Runs a seed with followers of prefixes. New ones keep coming, and some stay away for long, so
 * that many are far behind.
 */
export function simulatePrefixes(seed: bigint, sites: boolean, system?: System): SimulationResult {
  const { schedule } = simulate(seed, {
    sites,
    model: false,
    ...(!sites && { actions: ACTIONS, mixedActions: ACTIONS / 4 }),
  });
  const random = new Random(seed + 2n);
  const actions = schedule.actions.flatMap((action, at): Action[] => {
    if (random.below(EVERY) > 0) return [action];
    const number = 1 + random.below(2 + Math.floor(at / 25));
    const watch = {
      type: "watch",
      client: `c${number}`,
      server: `s${1 + random.below(schedule.setup.servers)}`,
      limit: 1 + random.below(2),
      prefix: PREFIXES[number % PREFIXES.length],
      device: DEVICES[number % DEVICES.length],
    } as const;
    const ask = (): Action => (random.below(3) === 0 ? { ...watch, asks: "digest" } : watch);
    return [action, ...Array.from({ length: 1 + random.below(4) }, ask)];
  });
  return replay({ ...schedule, actions }, system === undefined ? {} : { system });
}
