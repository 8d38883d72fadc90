/**
 * Decides which changes give a backup the membership of the data that it replaces.
 *
 * @see SPEC.md A-11
 */
import { dotsEqual } from "@vclock/clock";
import type { Value, Version } from "@vclock/protocol";
import { DELETED, INVITATIONS, type SpaceKey, spaceKeyOf } from "@vclock/protocol/internal";
import { compareBytes } from "../bytes/compare-bytes.js";
import { type Container, hasDot } from "../state/container.js";
import type { Membership, StoredMembership } from "./membership.js";

/** An update, or a delete without a value. Values keep their time, user and expiry. */
export interface CarriedChange {
  readonly key: string;
  readonly value: Value | undefined;
  /** Whether it replaces nothing. Otherwise it replaces all versions of the key. */
  readonly isSibling: boolean;
}

export interface CarriedSummary {
  /** How many keys of members and invitations differ from the backup. */
  readonly changes: number;
  /** The spaces that were deleted since the backup. */
  readonly locked: readonly string[];
}

/** @param replaced the stores of one or more servers, which may lag behind each other */
export function planCarry(
  backup: Membership,
  replaced: readonly StoredMembership[],
): CarriedChange[] {
  const keys = new Set(
    [backup, ...replaced].flatMap(({ containers }) => Array.from(containers.keys())),
  );
  return [...keys].sort().flatMap((key): CarriedChange[] => {
    const versions = survivors(key, backup, replaced);
    if (isSame(versions, backup.containers.get(key))) return [];
    if (versions.length === 0) return [{ key, value: undefined, isSibling: false }];
    return versions.map(({ value }, at) => ({ key, value, isSibling: at > 0 }));
  });
}

export function summarise(changes: readonly CarriedChange[]): CarriedSummary {
  const keys = changes.filter(({ isSibling }) => !isSibling);
  const locked: string[] = [];
  let count = 0;
  for (const { key, value } of keys) {
    const { space, path = "" } = spaceKeyOf(key) as SpaceKey;
    if (path === DELETED && value !== undefined) locked.push(space);
    // A ceiling is part of the change to its member's role.
    if (path.split("/").length === 2) count++;
  }
  return { changes: count, locked };
}

/** The versions of a key that no store has seen replaced (SPEC.md R-3). */
function survivors(
  key: string,
  backup: Membership,
  replaced: readonly StoredMembership[],
): Container {
  const { space, path } = spaceKeyOf(key) as SpaceKey;
  const isLink = path?.startsWith(INVITATIONS) === true;
  const witnesses = replaced.flatMap((store) => {
    const clock = store.clockOf(key);
    const versions = store.containers.get(key) ?? [];
    const isSilent = versions.length === 0 && !isLink && store.isEmptied(space);
    return clock === undefined || isSilent || backup.clock.dominates(clock)
      ? []
      : { clock, versions };
  });
  // A link that no newer store has may have been withdrawn before an earlier restore.
  if (isLink && witnesses.length > 0 && witnesses.every(({ versions }) => versions.length === 0))
    return [];
  const all = [...witnesses, { clock: backup.clock, versions: backup.containers.get(key) ?? [] }];
  const kept: Version[] = [];
  for (const version of all.flatMap(({ versions }) => versions)) {
    const { dot } = version;
    const isLive = all.every(({ clock, versions }) => !clock.covers(dot) || hasDot(versions, dot));
    if (isLive && !hasDot(kept, dot)) kept.push(version);
  }
  if (kept.length > 0 || witnesses.some(({ versions }) => versions.length === 0)) return kept;
  // After an earlier restore, a site has issued dots twice, so the backup only seems to cover them.
  return witnesses.flatMap(({ versions }) => versions);
}

function isSame(a: Container, b: Container = []): boolean {
  const isInB = ({ dot, value }: Version): boolean =>
    b.some((other) => dotsEqual(dot, other.dot) && isSameValue(value, other.value));
  return a.length === b.length && a.every(isInB);
}

function isSameValue(a: Value, b: Value): boolean {
  return a.tag === b.tag && compareBytes(a.bytes, b.bytes) === 0;
}
