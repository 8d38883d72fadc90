/** Each run has only some of the features and faults, so that those meet more often. */
import type { Random } from "@vclock/simulation";

/** The share of the runs that have each. */
const CHANCES = {
  drafts: 0.6,
  tanstack: 0.4,
  deletes: 0.85,
  purges: 0.4,
  upserts: 0.25,
  oneKey: 0.25,
  merges: 0.4,
  /** The schema demands `start < end`, which two valid edits can break. */
  ranges: 0.25,
  olderSchema: 0.5,
  oldRelease: 0.3,
  text: 0.35,
  files: 0.2,
  /** A device goes offline again after each sync. */
  mostlyOffline: 0.4,
  reopening: 0.5,
  months: 0.4,
  rejections: 0.3,
  quota: 0.25,
  restores: 0.35,
  threeServers: 0.15,
} as const;

export type Swarm = Readonly<Record<keyof typeof CHANCES, boolean>>;

export function drawSwarm(random: Random): Swarm {
  const drawn = Object.entries(CHANCES).map(([name, chance]) => [name, random.chance(chance)]);
  return Object.fromEntries(drawn) as Swarm;
}

export type Choice<T> = readonly [weight: number | false, item: T];

export function choose<T>(random: Random, choices: readonly Choice<T>[]): T {
  let dice = random.below(choices.reduce((sum, [weight]) => sum + (weight || 0), 0));
  return (choices.find(([weight]) => (dice -= weight || 0) < 0) as Choice<T>)[1];
}
