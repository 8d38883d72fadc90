/**
 * The members of a space, as apps, commands, the dashboard and the servers' routes show them.
 *
 * Ann has created a space, made Bob a writer and removed Cat. Its members are then Ann as `owner`,
 * Bob as `writer` and Cat as `none`, although Ann has no key among them.
 *
 * @see SPEC.md A-2, A-5, A-10
 */
import { type RecordVersion, valueOfVersion } from "../records/layout.js";
import type { Value } from "../messages/value.js";
import { DELETED, isMemberName, memberOf, type SpaceKey } from "./keys.js";
import type { Role } from "./roles.js";
import { findStanding, type Standing } from "./standing.js";
import { textValue } from "./text.js";

/** A role as users see it. No key holds `owner`. */
export type ShownRole = Role | "owner";

/**
 * The creator is the `owner` until they step down. After that, the admins share the owner's rights,
 * and no member has that name. A user without a role has `none`.
 */
export function nameRole({ role = "none", isOwner, hasSteppedDown }: Standing): ShownRole {
  return isOwner && !hasSteppedDown ? "owner" : role;
}

/**
 * Lists the creator, and then the other users by name. Those who have left or were removed have the
 * role `none`.
 *
 * A deleted space is listed as it was before, because an operator can lift its lock.
 *
 * @param keys any keys of the space. They may repeat, or have no versions
 */
export function listMembers(
  key: Pick<SpaceKey, "space" | "owner">,
  keys: Iterable<string>,
  versionsOf: (key: string) => readonly { readonly value: Value }[],
): Map<string, ShownRole> {
  const unlocked: typeof versionsOf = (name) =>
    name === key.space + DELETED ? [] : versionsOf(name);
  const named = [...keys].flatMap((name) => memberOf(name) ?? []).sort();
  const members = new Map<string, ShownRole>();
  for (const user of [key.owner, ...named]) {
    const standing = findStanding(key, user, unlocked);
    if (standing.role !== undefined) members.set(user, nameRole(standing));
  }
  return members;
}

/**
 * Whether a user's links end when the user is removed or demoted. Those of a backend do not, and
 * neither do the owner's.
 */
export function canLoseLinks(user: string, owner: string, hasSteppedDown: boolean): boolean {
  return isMemberName(user) && (user !== owner || hasSteppedDown);
}

/**
 * Turns the versions that a client has read back into the form in which servers judge them. A value
 * that is no text counts as `none`.
 */
export function encodeRoles(
  versions: readonly RecordVersion[] = [],
): { readonly value: Value; readonly user: string | undefined }[] {
  return versions.map((version) => {
    const value = valueOfVersion(version);
    return { value: textValue(typeof value === "string" ? value : "none"), user: version.user };
  });
}
