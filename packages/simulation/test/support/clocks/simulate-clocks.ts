/**
 * Runs the measuring of clocks in a cluster or a site from a seed: first with steps, drift,
 * suspends, partitions and restarts, and then healed.
 */
import { Clocks } from "@vclock/replica/internal";
import { Random } from "../../../src/random.js";
import { asViolation, type Violation } from "../../../src/violation.js";
import { checkExact, checkSafe } from "./checks.js";
import type { Machine } from "./machine.js";
import { type ClockSystem, ClockWorld } from "./world.js";

const ACTIONS = 300;
/** Servers need one round for their corrections, and one to learn those of the others. */
const HEALING_ROUNDS = 2;

type Action = (world: ClockWorld, random: Random) => void;

const measure: Action = (world, random) => {
  const process = random.pick(world.processes);
  if (process.round === undefined) world.ask(process, () => random.chance(0.1));
  else world.hear(process);
};

const FAULTS: Readonly<Record<string, Action>> = {
  step: onWrongMachine(
    (machine, random) => (machine.aheadMs += random.pick([-1, 1]) * longMs(random)),
  ),
  correct: onWrongMachine((machine) => (machine.aheadMs = 0)),
  drift: onWrongMachine((machine, random) => (machine.drift = (random.fraction() - 0.5) / 10)),
  wait: (world, random) => world.pass(random.below(600_000)),
  suspend: (world, random) =>
    world.suspend(random.pick(world.machines), longMs(random), random.pick(["known", "unknown"])),
  freeze: (world, random) => {
    const machine = world.machines.find(({ mayBeWrong }) => mayBeWrong);
    if (machine !== undefined) world.suspend(machine, longMs(random), "frozen");
  },
  partition: (world, random) => void (random.pick(world.processes).isIsolated = random.chance(0.5)),
  restart: (world, random) => world.restart(random.pick(world.processes)),
};

/** @returns the first broken rule */
export function simulateClocks(
  seed: bigint,
  system: ClockSystem = (kind, now) => new Clocks(kind, now),
): Violation | undefined {
  const random = new Random(seed);
  const world = new ClockWorld(random, system);
  const faults = Object.values(FAULTS).filter(() => random.chance(0.6));
  try {
    for (let done = 0; done < ACTIONS; done++) {
      const action = faults.length > 0 && random.chance(0.15) ? random.pick(faults) : measure;
      action(world, random);
      world.pass(random.below(100));
      for (const process of world.processes) checkSafe(world, process);
    }
    heal(world);
    for (const process of world.processes) checkExact(world, process);
    return undefined;
  } catch (error) {
    return asViolation(error);
  }
}

/** A wrong clock stays wrong. */
function heal(world: ClockWorld): void {
  for (const process of world.processes) process.isIsolated = false;
  for (let round = 0; round < HEALING_ROUNDS; round++) {
    for (const process of world.processes) {
      world.ask(process, () => false);
      world.hear(process);
    }
  }
}

function onWrongMachine(change: (machine: Machine, random: Random) => unknown): Action {
  return ({ machines }, random) => {
    for (const machine of machines) if (machine.mayBeWrong) change(machine, random);
  };
}

/** From ten seconds to a year. */
function longMs(random: Random): number {
  return Math.floor(10 ** (4 + random.fraction() * 6.5));
}
