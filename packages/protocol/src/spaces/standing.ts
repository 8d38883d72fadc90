/**
 * What a user is in a space, according to its keys. Servers, devices and commands all ask here.
 *
 * @see SPEC.md
 */
import type { Value } from "../messages/value.js";
import {
  CEILING_SUFFIX,
  ceilingKey,
  DELETED,
  isCeiling,
  MEMBERS,
  type SpaceKey,
  STEPPED_DOWN,
} from "./keys.js";
import { isWeaker, type Role, roleIn, ROLES, weakestRole } from "./roles.js";
import { textIn, textValue } from "./text.js";

type Valued = { readonly value: Value };
type Stamped = Valued & { readonly user?: string | undefined };

export interface Standing {
  /** `undefined` for a user who has never been a member. */
  readonly role: Role | undefined;
  /** Whether the user has the owner's rights. After a step-down, each admin has. */
  readonly isOwner: boolean;
  readonly isDeleted: boolean;
  readonly hasSteppedDown: boolean;
}

/** The keys that {@link findStanding} reads. */
export function standingKeys({ space }: Pick<SpaceKey, "space">, user: string): string[] {
  return [space + MEMBERS + user, space + DELETED, space + STEPPED_DOWN];
}

export function findStanding(
  { space, owner }: Pick<SpaceKey, "space" | "owner">,
  user: string,
  versionsOf: (key: string) => readonly Valued[],
): Standing {
  const isDeleted = versionsOf(space + DELETED).length > 0;
  const hasSteppedDown = versionsOf(space + STEPPED_DOWN).length > 0;
  const state = { isDeleted, hasSteppedDown };
  // An owner who watches all their spaces sees the keys of a deleted one go.
  if (user === owner && !hasSteppedDown)
    return { role: isDeleted ? "reader" : "admin", isOwner: !isDeleted, ...state };
  const withoutKey = user === owner ? "admin" : undefined;
  const role = isDeleted ? "none" : (weakestRole(versionsOf(space + MEMBERS + user)) ?? withoutKey);
  return { role, isOwner: hasSteppedDown && role === "admin", ...state };
}

/** Not the bare role: an app of release c9607f31 would show the key as one more member. */
export function ceilingValue(ceiling: Role): Value {
  return textValue(ceilingText(ceiling));
}

/**
 * The strongest role that a link can give a user: the weakest that an admin has set, even if the
 * user has left or joined since.
 */
export function ceilingOf(
  space: string,
  user: string,
  versionsOf: (key: string) => readonly Stamped[],
): Role {
  const notes = new Set(versionsOf(ceilingKey(space, user)).map(({ value }) => textIn(value)));
  const noted = ROLES.find((role) => notes.has(ceilingText(role)));
  const ceilingOfOne = (version: Stamped): Role => {
    const role = roleIn(version.value) ?? "none";
    // A note below the role is from a self-demotion that has not been applied.
    return version.user === user && noted !== undefined && isWeaker(role, noted) ? noted : role;
  };
  const ceilings = new Set(versionsOf(space + MEMBERS + user).map(ceilingOfOne));
  return ROLES.find((role) => ceilings.has(role)) ?? "admin";
}

/** Whether an update notes the ceiling of a user who has a role. It fits wherever leaving does. */
export function notesCeiling(key: string, value: Value, exists: (key: string) => boolean): boolean {
  const isNote = isCeiling(key) && ROLES.some((role) => textIn(value) === ceilingText(role));
  return isNote && exists(key.slice(0, -CEILING_SUFFIX.length));
}

function ceilingText(ceiling: Role): string {
  return `up to ${ceiling}`;
}
