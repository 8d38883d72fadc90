/** Chooses the data directories whose membership a restore can carry over. */
import type { VersionVector } from "@vclock/clock";
import type { StoredMembership } from "./membership.js";

interface Skipped {
  readonly path: string;
  readonly problem: string;
}

interface Readable {
  readonly path: string;
  readonly membership: StoredMembership;
  /** Whether the operator has named it. */
  readonly isRequired?: boolean;
  /** Whether an earlier restore has given it the members of a backup. It may have updates since. */
  readonly wasReset?: boolean;
}

/** A data directory with its membership, or the reason why it has none to give. */
export type Replaced = Readable | Skipped;

export interface Sources {
  readonly memberships: readonly StoredMembership[];
  /** The paths of `memberships`. */
  readonly from: readonly string[];
  readonly skipped: readonly Skipped[];
}

/** Why the restore must stop, if it cannot use a directory that the operator has named. */
export function refusalOf(
  replaced: readonly Replaced[],
  { skipped }: Pick<Sources, "skipped">,
): string | undefined {
  const required = new Set(
    replaced.flatMap((each) => ("isRequired" in each && each.isRequired ? each.path : [])),
  );
  const unused = skipped.find(({ path }) => required.has(path));
  return unused && `cannot take members from ${unused.path}: ${unused.problem}`;
}

/** @param isOurs whether a store belongs to the backup's cluster or site */
export function sourcesAmong(
  replaced: readonly Replaced[],
  backup: VersionVector,
  isOurs: (membership: StoredMembership) => boolean,
): Sources {
  const memberships: StoredMembership[] = [];
  const from: string[] = [];
  const skipped: Skipped[] = [];
  for (const each of replaced) {
    const { path } = each;
    if ("problem" in each) {
      skipped.push(each);
    } else if (!isOurs(each.membership)) {
      skipped.push({ path, problem: "its data is from another cluster or site" });
    } else if (each.membership.clock.compare(backup) === "before") {
      skipped.push({ path, problem: "its data is older than the backup" });
    } else if (each.wasReset && backup.dominates(each.membership.clock)) {
      skipped.push({ path, problem: "it is an earlier restore of this backup" });
    } else {
      memberships.push(each.membership);
      from.push(path);
    }
  }
  return { memberships, from, skipped };
}
