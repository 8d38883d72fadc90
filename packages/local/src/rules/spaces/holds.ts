/**
 * Which changes of a space are _held_: they stay pending, and all others pass them.
 *
 * Ann has removed Bob, and the servers are then restored to a backup in which he is a member. Cat's
 * device saw the removal, so it holds her changes until an admin removes or confirms Bob. It does
 * the same if the servers have lost her own role. A user's leaving is held too, while it waits for
 * their files.
 *
 * @see SPEC.md A-11
 */
import {
  isMembership,
  isWeaker,
  JOIN,
  memberOf,
  type SpaceKey,
  spaceKeyOf,
  weakestRole,
} from "@vclock/protocol/internal";
import type { FileJob } from "../../device/meta.js";
import { keyStem } from "../../device/outbox/dependencies.js";
import type { Hold, Holds } from "../../device/rules.js";
import { type Change, type Failure, groupsOf, type StateChanges } from "../../device/state.js";
import { goesFirst, isRemoval } from "./changes.js";
import { findAwaitedJobs } from "./leaving.js";
import { type LostMembership, lostRole } from "./losses.js";

type Group = [Change, ...Change[]];

/** The reason for each held space. */
type HeldSpaces = ReadonlyMap<string, Failure>;

export function findHolds(delta: StateChanges): Holds | undefined {
  const spaces = findHeldSpaces(delta);
  const awaited = findAwaitedJobs(delta);
  if (spaces.size + awaited.size === 0) return undefined;
  return {
    findError: (key) => findHoldOnKey(spaces, key),
    listGroups: () => withHolds(delta, spaces, awaited),
  };
}

export function findHeldSpaces(delta: StateChanges): HeldSpaces {
  const holds = new Map<string, Failure>();
  for (const key of delta.accessKeys()) {
    const member = delta.row(key).lost.length > 0 ? memberOf(key) : undefined;
    if (member === undefined) continue;
    const { space, owner } = spaceKeyOf(key) as SpaceKey;
    if (member !== delta.meta.owner.user) {
      if (lacksRemoval(delta, key) && !holds.has(space))
        holds.set(space, lostRemoval(member, space));
    } else if (member !== owner && lacksRole(delta, key, space))
      holds.set(space, lostOwnRole(member, space));
  }
  return holds;
}

/** Why a key cannot be written now. The key may also be that of a file, or of presence. */
export function findHoldOnKey(holds: HeldSpaces, key: string): Failure | undefined {
  const at = holds.size === 0 ? undefined : spaceKeyOf(key);
  const hold = at && holds.get(at.space);
  // A join, or a decision about the members, can end the wait, and reveals no data.
  const passes = at?.path === JOIN || (hold?.detail === "lost-removal" && isMembership(key));
  return passes ? undefined : hold;
}

function* withHolds(
  delta: StateChanges,
  spaces: HeldSpaces,
  awaited: ReadonlyMap<number, FileJob[]>,
): Generator<[Group, Hold | undefined]> {
  // One atomic group can change a held space and Ann's private note. Her later changes of that note
  // may build on it, so they are held too. `keyStem` gives all keys of a record the same name.
  const byStem = new Map<string, Hold>();
  const bySeries = new Map<string | undefined, Hold>();
  const findHoldForFiles = ({ serial }: Change): Hold | undefined => {
    // Leaving waits for the user's uploads, but not for those that are held themselves. The device
    // stops following the space, so it would never learn that their hold is over.
    const jobs = awaited.get(serial)?.filter(({ file }) => !findHoldOnKey(spaces, file.key)) ?? [];
    if (jobs.length === 0) return undefined;
    return { error: jobs.find(({ error }) => error?.detail === "quota")?.error };
  };
  const findHold = (change: Change): Hold | undefined => {
    const error = findHoldOnKey(spaces, change.key);
    if (error !== undefined) return { error };
    return (
      byStem.get(keyStem(change.key)) ?? bySeries.get(change.series) ?? findHoldForFiles(change)
    );
  };
  for (const group of groupsOf(delta.unsent())) {
    const hold = group.map(findHold).find(Boolean);
    for (const { key, series, serial } of group) {
      if (hold === undefined || findHoldOnKey(spaces, key) !== undefined) continue;
      byStem.set(keyStem(key), hold);
      // The space must stay in the user's list until the servers have accepted the leaving.
      if (key === series && awaited.has(serial)) bySeries.set(series, hold);
    }
    yield [group, hold];
  }
}

/**
 * Whether the servers have lost this member's removal, and the outbox does not have it. If it does,
 * no hold is needed, because a removal is sent first. A member who left by choice needs none.
 */
function lacksRemoval(delta: StateChanges, key: string): boolean {
  const { lost, changes } = delta.row(key);
  const isLost = lost.some((each: LostMembership) => lostRole(each) === "none" && !each.isChoice);
  return (
    isLost &&
    !changes.some((change) => goesFirst(delta.meta, change) && isRemoval(delta.meta, change))
  );
}

/** Whether the servers would refuse changes that the user's lost role allows. */
function lacksRole(delta: StateChanges, key: string, space: string): boolean {
  const { lost, versions } = delta.row(key);
  const role = weakestRole(versions) ?? "none";
  if (!lost.some((each) => isWeaker(role, lostRole(each)))) return false;
  // A writer needs the lost role only to manage the members.
  const isPending = (each: string): boolean =>
    each !== key && each.startsWith(space) && delta.row(each).changes.length > 0;
  return role !== "writer" || [...delta.accessKeys()].some(isPending);
}

function lostRemoval(member: string, space: string): Failure {
  const message = `The servers have lost the removal of ${member} from ${space}. Changes in that space wait until an admin removes or confirms this member`;
  return { code: "VC_BEHIND", detail: "lost-removal", message };
}

function lostOwnRole(user: string, space: string): Failure {
  const message = `The servers have lost the role of ${user} in ${space}. Changes in that space wait until an admin confirms this member`;
  return { code: "VC_BEHIND", detail: "lost-role", message };
}
