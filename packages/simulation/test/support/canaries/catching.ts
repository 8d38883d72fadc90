/** Runs canaries until a seed shows their fault. */
import { isClean } from "@vclock/checker";
import { judgeClients } from "../../../src/judge.js";
import { ACTIONS_DEFAULT, simulate } from "../../../src/run.js";
import { REPLICA, type System } from "../../../src/system.js";
import type { Seed } from "./canary.js";

/** @returns the first fault of a system with a seed; `undefined` if there is none */
export type Look = (system: System, seed: number, actions?: number) => string | undefined;

/** With the model, which has the exact causal histories. */
export const asSimulator: Look = (system, seed, actions = ACTIONS_DEFAULT) =>
  simulate(BigInt(seed), { system, actions }).violation?.message;

/** Only with the clients' history, and whether the cluster comes to rest. */
export const asOutsider: Look = (system, seed, actions = ACTIONS_DEFAULT) => {
  const result = simulate(BigInt(seed), { system, actions, model: false });
  if (result.violation !== undefined) return result.violation.message;
  const verdict = judgeClients(result);
  const [first] = verdict.findings;
  return isClean(verdict) ? undefined : `${first?.rule}: ${first?.message}`;
};

/** Results of the real replica. */
const intact = new Map<string, boolean>();

function isIntact(look: Look, seed: number, actions: number): boolean {
  const name = `${look === asSimulator} ${seed} ${actions}`;
  const known = intact.get(name) ?? look(REPLICA, seed, actions) === undefined;
  intact.set(name, known);
  return known;
}

/** Enough for most canaries. */
const ACTIONS = 500;
const SEEDS_MAX = 300;

/**
 * The first seed, from a known one on, that shows a fault of the system, but none of the real
 * replica.
 */
export function firstCaught(system: System, look: Look, known: Seed): number | undefined {
  const [from, actions] =
    typeof known === "number" ? [known, ACTIONS] : [known.rare, ACTIONS_DEFAULT];
  for (let seed = from; seed < from + SEEDS_MAX; seed++)
    if (look(system, seed, actions) !== undefined && isIntact(look, seed, actions)) return seed;
  return undefined;
}
