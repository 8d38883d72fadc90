/**
 * After a restore, the changes of a space are _held_ while an admin has to act: they stay pending,
 * and all others pass them. The user's leaving is held too, while it waits for their files.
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
import { stemOf } from "../outbox/dependencies.js";
import { goesFirst, isRemoval } from "../outbox/removals.js";
import { type Change, StateChanges, type Failure, groupsOf, type State } from "../state.js";
import { awaitedJobs } from "./leaving.js";
import { lostRole } from "./losses.js";

type Group = [Change, ...Change[]];

/** The reason for a hold that ends by itself. It is no error to report. */
const FOR_FILES = "files";
type Hold = Failure | typeof FOR_FILES;

/** The reason for each held space. */
export type Holds = ReadonlyMap<string, Failure>;

export function holdsOf(delta: StateChanges): Holds {
  const holds = new Map<string, Failure>();
  for (const key of delta.membershipKeys()) {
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
export function holdOn(holds: Holds, key: string): Failure | undefined {
  const at = holds.size === 0 ? undefined : spaceKeyOf(key);
  const hold = at && holds.get(at.space);
  // A join, or a decision about the members, can end the wait, and reveals no data.
  const passes = at?.path === JOIN || (hold?.detail === "lost-removal" && isMembership(key));
  return passes ? undefined : hold;
}

export function isHeld(state: State, key: string): boolean {
  return holdOn(holdsOf(new StateChanges(state)), key) !== undefined;
}

/** The unsent groups that may be sent, oldest first. Lazy. */
export function* freeGroups(delta: StateChanges): Generator<Group> {
  for (const [group, hold] of withHolds(delta)) if (hold === undefined) yield group;
}

/** The serials of the held changes, each with its error if it has one. */
export function heldChanges(delta: StateChanges): Map<number, Failure | undefined> {
  const held = new Map<number, Failure | undefined>();
  if (holdsOf(delta).size + awaitedJobs(delta).size === 0) return held;
  for (const [group, hold] of withHolds(delta))
    for (const { serial } of group) if (hold !== undefined) held.set(serial, errorOf(hold));
  return held;
}

/** Whether the outbox has a change that may be sent. */
export function hasFreeChanges(state: State): boolean {
  if (state.editedMembers.size === 0) return state.unsent.size > 0;
  return freeGroups(new StateChanges(state)).next().done !== true;
}

/** Why the oldest held change or upload waits. */
export function firstHold(state: State): Failure | undefined {
  const { editedMembers, unsent, meta } = state;
  if (editedMembers.size === 0 || unsent.size + meta.files.length === 0) return undefined;
  const delta = new StateChanges(state);
  const holds = holdsOf(delta);
  if (holds.size + awaitedJobs(delta).size === 0) return undefined;
  for (const [, hold] of withHolds(delta)) if (errorOf(hold)) return errorOf(hold);
  const uploads = meta.files.filter(({ type }) => type === "upload");
  return uploads.map(({ file }) => holdOn(holds, file.key)).find(Boolean);
}

function errorOf(hold: Hold | undefined): Failure | undefined {
  return hold === FOR_FILES ? undefined : hold;
}

function* withHolds(delta: StateChanges): Generator<[Group, Hold | undefined]> {
  const holds = holdsOf(delta);
  const awaited = awaitedJobs(delta);
  // A held group can have keys outside its space. Later changes of those may build on it.
  const byStem = new Map<string, Hold>();
  const forFiles = ({ serial }: Change): Hold | undefined => {
    // Held uploads could wait for ever, because the copy no longer follows their space.
    const jobs = awaited.get(serial)?.filter(({ file }) => !holdOn(holds, file.key)) ?? [];
    if (jobs.length === 0) return undefined;
    return jobs.find(({ error }) => error?.detail === "quota")?.error ?? FOR_FILES;
  };
  const bySeries = new Map<string | undefined, Hold>();
  const holdOf = (change: Change): Hold | undefined =>
    holdOn(holds, change.key) ??
    byStem.get(stemOf(change.key)) ??
    bySeries.get(change.series) ??
    forFiles(change);
  for (const group of groupsOf(delta.unsent())) {
    const hold = holds.size + awaited.size === 0 ? undefined : group.map(holdOf).find(Boolean);
    for (const { key, series, serial } of group) {
      if (hold === undefined || holdOn(holds, key) !== undefined) continue;
      byStem.set(stemOf(key), hold);
      // The space must stay in the user's list until the servers have accepted the leaving.
      if (key === series && awaited.has(serial)) bySeries.set(series, hold);
    }
    yield [group, hold];
  }
}

/** A removal in the outbox needs no hold, because nothing overtakes it. */
function lacksRemoval(delta: StateChanges, key: string): boolean {
  const { lost, changes } = delta.row(key);
  const isLost = lost.some((each) => lostRole(each) === "none" && !each.isChoice);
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
  return role !== "writer" || [...delta.membershipKeys()].some(isPending);
}

function lostRemoval(member: string, space: string): Failure {
  const message = `The servers have lost the removal of ${member} from ${space}. Changes in that space wait until an admin removes or confirms this member`;
  return { code: "VC_BEHIND", detail: "lost-removal", message };
}

function lostOwnRole(user: string, space: string): Failure {
  const message = `The servers have lost the role of ${user} in ${space}. Changes in that space wait until an admin confirms this member`;
  return { code: "VC_BEHIND", detail: "lost-role", message };
}
