/**
 * Notes what a restore has undone in the membership of spaces. These lost versions are never sent
 * by `resend`: `review.ts` decides about them, when the cut shows what the servers have now.
 *
 * @see SPEC.md A-11
 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import {
  DELETED,
  hasPath,
  INVITATIONS,
  isWeaker,
  isWithin,
  memberOf,
  MEMBERS,
  type Role,
  roleIn,
  spaceKeyOf,
  STEPPED_DOWN,
  weakestRole,
} from "@vclock/protocol/internal";
import { isIn, isSameVersion, returned } from "../../device/cut/compare.js";
import { type Meta, timeOf } from "../../device/meta.js";
import type { Restored } from "../../device/rules.js";
import type { Change, StateChanges, Lost, StoredVersion } from "../../device/state.js";
import { isRemoval } from "./changes.js";

/** Beyond this many, the device forgets its oldest step-down, or its oldest removal. */
const SPACE_STATES_MAX = 100;
/** By how much the clocks of two servers may differ. */
const SKEW_MS = 30_000;

/** What these rules store in the device's meta. Earlier releases ignore it. */
export interface SpacesMeta extends Meta {
  /**
   * The latest step-downs that this device has sent, and removals in spaces that it has dropped.
   */
  readonly spaceStates?: readonly { readonly key: string; readonly version: StoredVersion }[];
}

/** What they store in a lost version. */
export interface LostMembership extends Lost {
  /** Whether it is a role that the member has chosen, by joining or leaving. */
  readonly isChoice?: boolean | undefined;
  /** Whether it is an invitation that has come back: the servers have lost its delete. */
  readonly isWithdrawn?: boolean | undefined;
}

/** The role in a lost version of a member's key. */
export function lostRole({ version }: Lost): Role {
  return roleIn(version.value) ?? "none";
}

/**
 * Whether it is the key with which the creator gives up a space. If it is lost, it is sent
 * again. The lock of a deleted space is not: an operator may have lifted it on purpose, which looks
 * the same to a device.
 */
export function isStepDown(key: string): boolean {
  return hasPath(key, STEPPED_DOWN);
}

/**
 * Remembers a confirmed step-down. Ann usually leaves the space next, and her device drops its
 * keys. Without this note, it could not notice that a restore has made her the owner again.
 */
export function rememberSpaceState(delta: StateChanges, { key, value, dot, atMs }: Change): void {
  if (value === undefined || dot === undefined || !isStepDown(key)) return;
  remember(delta, key, { dot, value, writtenAtMs: atMs, user: delta.meta.owner.user });
}

/**
 * Remembers the removals in a space that is about to leave the device. Otherwise Ann could open it
 * again after a restore, and write to Bob, whom she has removed.
 */
export function rememberRemovals(delta: StateChanges, space: string): void {
  for (const key of delta.keys(space + MEMBERS)) {
    const removal = delta
      .row(key)
      .versions.find(
        ({ value, user }) => isRemoval(delta.meta, { key, value }) && user !== memberOf(key),
      );
    if (removal === undefined) continue;
    const { dot, value, writtenAtMs, user } = removal;
    remember(delta, key, { dot, value, writtenAtMs, user });
  }
}

function remember(delta: StateChanges, key: string, version: StoredVersion): void {
  const { spaceStates = [] }: SpacesMeta = delta.meta;
  const all = [...spaceStates.filter((each) => each.key !== key), { key, version }];
  all.sort((a, b) => (a.version.writtenAtMs ?? 0) - (b.version.writtenAtMs ?? 0));
  const latest = (areStepDowns: boolean): typeof all =>
    all.filter((each) => isStepDown(each.key) === areStepDowns).slice(-SPACE_STATES_MAX);
  delta.setMeta<SpacesMeta>({ spaceStates: [...latest(true), ...latest(false)] });
}

/** Notes the lost roles and step-downs. Runs before the rows get their new versions. */
export function keepLostMembership(delta: StateChanges, restored: Restored): void {
  for (const [key, fresh] of restored.fresh) {
    const isLost = (version: StoredVersion): boolean =>
      !isIn(restored.safe, version) && !fresh.some((each) => isSameVersion(each, version));
    const member = memberOf(key);
    if (member !== undefined) keepRole(delta, key, member, isLost, restored);
    else if (isStepDown(key)) keepState(delta, key, delta.row(key).versions.find(isLost));
  }
  const { spaceStates = [] }: SpacesMeta = delta.meta;
  const kept = spaceStates.filter(({ version }) => isIn(restored.safe, version));
  if (kept.length === spaceStates.length) return;
  for (const each of spaceStates) {
    // If the space is back on the device, its keys have told the member's latest role.
    const isOutdated = !isStepDown(each.key) && isWithin(delta.meta.copied, each.key);
    if (!kept.includes(each) && !isOutdated) keepState(delta, each.key, each.version);
  }
  delta.setMeta<SpacesMeta>({ spaceStates: kept });
}

/** Finds the invitations that have come back, although the device saw them deleted. */
export function keepLostWithdrawals(delta: StateChanges, { fresh, safe }: Restored): void {
  const { copied, seen, syncedAtMs = 0 } = delta.meta;
  // A server that was rolled back issues dots again, so a new invitation can have the dot of a
  // withdrawn one. Only their times differ.
  const isOld = (version: StoredVersion): boolean =>
    isIn(safe, version) || (version.writtenAtMs ?? 0) < timeOf(delta.meta, syncedAtMs) + SKEW_MS;
  for (const [key, versions] of fresh) {
    const { space, path } = (key.includes(INVITATIONS) && spaceKeyOf(key)) || {};
    if (!path?.startsWith(INVITATIONS) || !isWithin(copied, key)) continue;
    // In a deleted space, the emptying has removed the invitation. That is never sent again.
    if (delta.row(space + DELETED).versions.length > 0) continue;
    const row = delta.row(key);
    const version = returned(row.versions, versions, seen).find(isOld);
    if (version === undefined || row.versions.length > 0) continue;
    const context = CausalContext.empty.add(version.dot);
    keep(delta, key, { version: { ...version, user: undefined }, context, isWithdrawn: true });
  }
}

/** Among concurrent roles of a member, the weakest counts. So only that one is kept as lost. */
function keepRole(
  delta: StateChanges,
  key: string,
  member: string,
  isLost: (version: StoredVersion) => boolean,
  { fresh, safe }: Restored,
): void {
  const { versions, lost, changes } = delta.row(key);
  const role = weakestRole(versions);
  const deciding = versions.filter(({ value }) => (roleIn(value) ?? "none") === role);
  // If Ann removed Bob while he left, keep her removal: unlike a leaving, it forbids a new join.
  const version = deciding.find(({ user }) => user !== member) ?? deciding[0];
  if (role === undefined || version === undefined || !deciding.every(isLost)) return;
  const isSentAgain = changes.some(({ dot }) => dot && dotsEqual(dot, version.dot));
  if (isSentAgain || lost.some((each) => isWeaker(lostRole(each), role))) return;
  const isChoice = version.user === member;
  const old = (fresh.get(key) ?? []).filter((each) => isIn(safe, each)).map(({ dot }) => dot);
  const context = CausalContext.of(VersionVector.empty, old);
  const isReplaced = changes.some((each) => each.context.covers(version.dot));
  keep(delta, key, { version, context, isChoice, isReplaced });
}

function keepState(delta: StateChanges, key: string, version: StoredVersion | undefined): void {
  if (version !== undefined && delta.row(key).changes.length === 0)
    keep(delta, key, { version, context: CausalContext.empty });
}

function keep(delta: StateChanges, key: string, lost: Omit<LostMembership, "serial">): void {
  const serial = delta.meta.serial + 1;
  delta.setMeta({ serial });
  delta.setRow(key, { lost: [{ ...lost, serial }] });
}
