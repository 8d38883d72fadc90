/**
 * Gives the copy of a backup the membership of the data that it replaces.
 *
 * @see SPEC.md A-11
 */
import { VersionVector } from "@vclock/clock";
import { nameOfNode, type Store } from "@vclock/replica";
import { inspectIdentity } from "@vclock/replica/inspect";
import {
  carryBatches,
  membershipOf,
  planCarry,
  refusalOf,
  type Replaced,
  sourcesAmong,
  type StoredMembership,
  summarise,
} from "@vclock/replica/internal";
import { freshNode, randomName } from "../config/identity.js";
import { DataDirectoryError } from "../errors/errors.js";

/** What a restore has kept of the members, invitations, step-downs and locks of spaces. */
export interface CarriedMembership {
  /** The directories that it was read from. If there are none, it is as in the backup. */
  readonly from: readonly string[];
  /** The directories that could not be used. */
  readonly skipped: readonly { readonly path: string; readonly problem: string }[];
  /** How many roles, invitations, step-downs and locks differ from the backup. */
  readonly changes: number;
  /** The spaces that were deleted since the backup. They have its data, and are locked. */
  readonly locked: readonly string[];
}

/** @returns `undefined` if neither side has a space with members or invitations */
export async function carryMembership(
  store: Store,
  replaced: readonly Replaced[],
): Promise<CarriedMembership | undefined> {
  const identity = inspectIdentity(store);
  if (identity === undefined) return undefined;
  const backup = membershipOf(store) ?? { clock: VersionVector.empty, containers: new Map() };
  const isOurs = ({ cluster, parts, clock }: StoredMembership): boolean =>
    cluster === identity.cluster &&
    parts === undefined &&
    (backup.clock.size === 0 || backup.clock.meet(clock).size > 0);
  const { memberships, ...paths } = sourcesAmong(replaced, backup.clock, isOurs);
  const refusal = refusalOf(replaced, paths);
  if (refusal !== undefined) throw new DataDirectoryError(refusal);
  if ([backup, ...memberships].every(({ containers }) => containers.size === 0)) return undefined;
  const node = freshNode(nameOfNode(identity.node));
  const changes = planCarry(backup, memberships);
  for (const batch of carryBatches(store, changes, node, randomName())) await store.write(batch);
  return { ...paths, ...summarise(changes) };
}
