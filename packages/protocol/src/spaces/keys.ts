/**
 * The names of the keys of a space. Stored data has these forms, so they never change.
 *
 * @see SPEC.md A-1
 */
import { spaceKeyOf, USER } from "../base/space-key.js";

export { JOIN, type SpaceKey, spaceKeyOf } from "../base/space-key.js";

const MEMBER_NAME = new RegExp(`^${USER}$`);
const PROFILE = new RegExp(`^members/(${USER})/profile$`);
/** Follows the key of a member in the key of their ceiling. */
export const CEILING_SUFFIX = "/ceiling";
const CEILING = new RegExp(`^members/${USER}${CEILING_SUFFIX}$`);

export const MEMBERS = "members/";
export const INVITATIONS = "invitations/";
/** With this key, the creator is an ordinary member, and the admins have the owner's rights. */
export const STEPPED_DOWN = "members/.stepped-down";
/** With this key, no member has a role. It holds the name of the user who may empty the space. */
export const DELETED = "members/.deleted";
/** A delete of this path empties a deleted space. */
export const CONTENTS = "members/.contents";

export const PROFILE_BYTES_MAX = 16_384;
export const PRESENCE_BYTES_MAX = 2_048;
/** How many keys of presence a member has: `USER/0` and so on. */
export const PRESENCE_SLOTS = 8;

export function filesPrefix(space: string): string {
  return `${space.slice(0, -1)}+files/`;
}

export function presencePrefix(space: string): string {
  return `${space.slice(0, -1)}+presence/`;
}

/**
 * Where a listing continues after all keys with this prefix, without naming one. The files and the
 * presence of a space sort before its keys, so past the space is past them too.
 */
export function pastPrefix(prefix: string): string {
  return `${prefix.slice(0, -1)}0`;
}

export function profileKey(space: string, user: string): string {
  return `${space}${MEMBERS}${user}/profile`;
}

/** Keeps the role that an admin has set, when the member replaces it by joining or leaving. */
export function ceilingKey(space: string, user: string): string {
  return `${space}${MEMBERS}${user}${CEILING_SUFFIX}`;
}

/** Whether a text is the name of an end user, as `app:ann` is. */
export function isMemberName(name: string): boolean {
  return MEMBER_NAME.test(name);
}

/** The user whose role a key holds; `undefined` for any other key. */
export function memberOf(key: string): string | undefined {
  const name = pathAmongMembers(key)?.slice(MEMBERS.length);
  return name !== undefined && isMemberName(name) ? name : undefined;
}

/** The user whose profile a key holds; `undefined` for any other key. */
export function profileOf(key: string): string | undefined {
  return PROFILE.exec(pathAmongMembers(key) ?? "")?.[1];
}

/** Whether a key needs format 6 (SPEC.md R-19). */
export function needsSpaceFormat(key: string): boolean {
  return isSpaceState(key) || isCeiling(key);
}

export function isCeiling(key: string): boolean {
  return CEILING.test(pathAmongMembers(key) ?? "");
}

/**
 * Whether a listing leaves a key out. A backend that lists `members/` would count a ceiling as a
 * second member. Any other prefix has them, so that an export of a space is complete.
 */
export function isUnlisted(key: string, prefix: string): boolean {
  return hasPath(prefix, MEMBERS) && isCeiling(key);
}

/** Whether a key is this path in a space. Most keys cost no match. */
export function hasPath(key: string, path: string): boolean {
  return key.endsWith(path) && spaceKeyOf(key)?.path === path;
}

/** Whether a key decides who may do what in its space. */
export function isMembership(key: string): boolean {
  if (pathAmongMembers(key) !== undefined) return profileOf(key) === undefined;
  return key.includes(INVITATIONS) && spaceKeyOf(key)?.path?.startsWith(INVITATIONS) === true;
}

/** Whether a key says that the owner has stepped down, or that the space is deleted. */
export function isSpaceState(key: string): boolean {
  const path = pathAmongMembers(key);
  return path === STEPPED_DOWN || path === DELETED;
}

function pathAmongMembers(key: string): string | undefined {
  const path = key.includes(MEMBERS) ? spaceKeyOf(key)?.path : undefined;
  return path?.startsWith(MEMBERS) ? path : undefined;
}
