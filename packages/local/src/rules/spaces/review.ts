/**
 * Decides about lost membership after each pull. It forgets what is settled, and sends the
 * _restrictions_ again: the lost changes that lower access. What raises access is only listed,
 * because the device may have missed a later removal.
 *
 * @see SPEC.md A-11
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import {
  DELETED,
  findStanding,
  isMembership,
  isWeaker,
  isWithin,
  memberOf,
  MEMBERS,
  type Role,
  type SpaceKey,
  spaceKeyOf,
  STEPPED_DOWN,
  textIn,
  weakestRole,
} from "@vclock/protocol/internal";
import { edit } from "../../device/outbox/edit.js";
import type { StateChanges, StoredVersion } from "../../device/state.js";
import { isStepDown, type LostMembership, lostRole } from "./losses.js";

interface Loss {
  readonly key: string;
  readonly at: SpaceKey;
  readonly lost: LostMembership;
}

/** A role that an admin can confirm. */
export interface LostRole {
  readonly id: number;
  readonly user: string;
  readonly role: Role;
}

export function reviewMembership(delta: StateChanges, pulledKeys: Iterable<string>): void {
  const losses = listLosses(delta);
  if (losses.length === 0) return;
  const changed = new Set(
    [...pulledKeys].filter(isMembership).map((key) => spaceKeyOf(key)?.space),
  );
  for (const loss of losses.sort((a, b) => rankLoss(a) - rankLoss(b))) {
    const { key, at, lost } = loss;
    if (isSettled(delta, loss)) {
      delta.setRow(key, { lost: delta.row(key).lost.filter((each) => each !== lost) });
      continue;
    }
    // `send` sets `isReplaced`. If that change has left the outbox and the loss is still listed, it
    // was refused. Another attempt then makes sense only when the members have changed.
    const isDue =
      !lost.isReplaced || (delta.row(key).changes.length === 0 && changed.has(at.space));
    if (isDue && lowersAccess(delta, loss) && maySend(delta, loss)) send(delta, loss);
  }
}

/** The lost roles in a space about which no change is pending. */
export function listLostRoles(delta: StateChanges, space: string): LostRole[] {
  return listLosses(delta).flatMap(({ key, at, lost }) => {
    const user = memberOf(key);
    const isOpen = user !== undefined && at.space === space && delta.row(key).changes.length === 0;
    return isOpen ? [{ id: lost.serial, user, role: lostRole(lost) }] : [];
  });
}

function listLosses(delta: StateChanges): Loss[] {
  return [...delta.accessKeys()]
    .sort()
    .flatMap((key) =>
      delta.row(key).lost.map((lost) => ({ key, at: spaceKeyOf(key) as SpaceKey, lost })),
    );
}

/** A step-down comes last, because it takes the sender's own rights away. */
function rankLoss({ at }: Loss): number {
  return at.path === STEPPED_DOWN ? 1 : 0;
}

/** Whether the device can forget a loss: the servers have it again, or a later decision. */
function isSettled(delta: StateChanges, loss: Loss): boolean {
  const { key, at, lost } = loss;
  const { versions } = delta.row(key);
  // A lock is never sent again. Only earlier releases have kept one as lost.
  if (at.path === DELETED) return true;
  if (!isWithin(delta.meta.copied, key)) return false;
  if (lost.isWithdrawn) return !versions.some(({ dot }) => lost.context.covers(dot));
  if (isStepDown(key)) return versions.length > 0;
  if (memberOf(key) === undefined) return false;
  // If Bob joined and left after the backup, it is fine that the servers have no role for him.
  const role = roleNow(delta, loss) ?? (lost.isChoice ? "none" : undefined);
  return role === lostRole(lost) || versions.some((each) => isNewDecision(each, loss));
}

/**
 * Whether the role was decided again after the restore. If Ann had removed Bob, his own join with
 * an old link is no such decision.
 */
function isNewDecision(
  { dot, user, writtenAtMs = 0 }: StoredVersion,
  { key, lost }: Loss,
): boolean {
  const isNew = !lost.context.covers(dot) && writtenAtMs > (lost.version.writtenAtMs ?? 0);
  return isNew && (lost.isChoice === true || user !== memberOf(key));
}

/** The member's role in the cut. The creator of a space is an admin if their key has no value. */
function roleNow(delta: StateChanges, { key, at }: Loss): Role | undefined {
  return weakestRole(delta.row(key).versions) ?? (memberOf(key) === at.owner ? "admin" : undefined);
}

function lowersAccess(delta: StateChanges, loss: Loss): boolean {
  const { key, lost } = loss;
  if (memberOf(key) === undefined) return lost.isWithdrawn === true || isStepDown(key);
  // Send a removal even if the servers do not know the user, who could otherwise join with a link.
  return lostRole(lost) === "none" || isWeaker(lostRole(lost), roleNow(delta, loss) ?? "none");
}

/** Whether the servers will accept it, as far as the cut shows. */
function maySend(delta: StateChanges, { key, at, lost }: Loss): boolean {
  const { owner, copied } = delta.meta;
  const { user = "" } = owner;
  if (isStepDown(key) && !isWithin(copied, key)) return lost.version.user === user;
  const versionsOf = (each: string): readonly StoredVersion[] => delta.row(each).versions;
  const { role, isOwner, hasSteppedDown } = findStanding(at, user, versionsOf);
  if (at.path === STEPPED_DOWN) {
    const successor = at.space + MEMBERS + textIn(lost.version.value);
    return user === at.owner && isOwner && weakestRole(versionsOf(successor)) === "admin";
  }
  return role === "admin" && (hasSteppedDown || memberOf(key) !== at.owner);
}

/**
 * The version stays in the list until the change is confirmed. It keeps its time, or other devices
 * would take it for a new decision.
 */
function send(delta: StateChanges, { key, lost }: Loss): void {
  const { versions, lost: all } = delta.row(key);
  const { value, writtenAtMs: atMs = 0 } = lost.version;
  const dots = versions.map(({ dot }) => dot);
  const context = CausalContext.of(VersionVector.empty, dots);
  const change = { key, context, atMs, wasSent: true, writeBack: { by: "restriction" } } as const;
  edit(delta, [lost.isWithdrawn ? change : { ...change, value }]);
  delta.setRow(key, {
    lost: [...all.filter((each) => each !== lost), { ...lost, isReplaced: true }],
  });
}
