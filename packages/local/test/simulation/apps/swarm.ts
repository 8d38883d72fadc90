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

/** Only the seeds from {@link LATER_FEATURES_FROM} on have these. */
const LATER_CHANCES = {
  /** A backend works on the records through a client of the SDK. */
  backend: 0.4,
  /** Each user has several tabs on one storage. */
  tabs: 0.35,
  /** Only its author may edit a record, and an admin may delete it. */
  authors: 0.25,
} as const;

/** Tests and canaries name lower seeds, whose stories must not change. */
export const LATER_FEATURES_FROM = 200_000;

export type Swarm = Readonly<Record<keyof typeof CHANCES | keyof typeof LATER_CHANCES, boolean>>;

export function drawSwarm(random: Random, seed: number): Swarm {
  const isLater = seed >= LATER_FEATURES_FROM;
  const drawn = Object.fromEntries([
    ...Object.entries(CHANCES).map(([name, chance]) => [name, random.chance(chance)]),
    ...Object.entries(LATER_CHANCES).map(([name, chance]) => [
      name,
      isLater && random.chance(chance),
    ]),
  ]) as Swarm;
  return {
    ...drawn,
    // A backend keeps no copy, so a restore loses its saves by design.
    restores: drawn.restores && !drawn.backend,
    // The release knows no authors.
    oldRelease: drawn.oldRelease && !drawn.authors,
  };
}

export type Choice<T> = readonly [weight: number | false, item: T];

export function choose<T>(random: Random, choices: readonly Choice<T>[]): T {
  let dice = random.below(choices.reduce((sum, [weight]) => sum + (weight || 0), 0));
  return (choices.find(([weight]) => (dice -= weight || 0) < 0) as Choice<T>)[1];
}
