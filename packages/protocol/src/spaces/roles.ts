/**
 * The roles in the keys of members and invitations.
 *
 * @see SPEC.md A-2
 */
import { ValueTag, type Value } from "../messages/value.js";
import { isCeiling, isSpaceState, memberOf } from "./keys.js";

/** From the weakest to the strongest. */
export const ROLES = ["none", "reader", "writer", "admin"] as const;
export type Role = (typeof ROLES)[number];

/** `undefined` unless the value is the name of a role, in the shortest form of msgpack. */
export function roleIn({ tag, bytes }: Value): Role | undefined {
  const isShortText =
    tag === ValueTag.msgpack && bytes.length < 8 && bytes[0] === 0x9f + bytes.length;
  const text = isShortText && String.fromCharCode(...bytes.subarray(1));
  return ROLES.find((role) => role === text);
}

/**
 * Returns the weakest role among the siblings. A value that is not a role counts as `none`.
 * `undefined` for an absent key.
 */
export function weakestRole(versions: readonly { readonly value: Value }[]): Role | undefined {
  let weakest: Role | undefined;
  for (const { value } of versions) {
    const role = roleIn(value) ?? "none";
    if (weakest === undefined || isWeaker(role, weakest)) weakest = role;
  }
  return weakest;
}

export function isWeaker(role: Role, other: Role): boolean {
  return ROLES.indexOf(role) < ROLES.indexOf(other);
}

/**
 * Whether a value gives a member a weaker role than the key's versions do. A user at the quota may
 * still write it (SPEC.md A-3).
 *
 * @param before is called only for a role
 */
export function lowersRole(
  key: string,
  value: Value,
  before: () => readonly { readonly value: Value }[],
): boolean {
  const role = memberOf(key) === undefined ? undefined : roleIn(value);
  return role !== undefined && isWeaker(role, weakestRole(before()) ?? role);
}

/**
 * Whether a user writes this to leave, hand over or delete a space, or to remove a member. It may
 * exceed the quota by its reserve, even if the key is new.
 */
export function endsAccess(key: string, value: Value): boolean {
  if (memberOf(key) !== undefined) return roleIn(value) === "none";
  return isSpaceState(key) || isCeiling(key);
}
