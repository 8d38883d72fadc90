/**
 * What a user is in a space, according to its keys. Servers, devices and commands all ask here.
 *
 * @see SPEC.md
 */
import { type Dot, formatDot } from "@vclock/clock";
import type { Value } from "../messages/value.js";
import { DELETED, MEMBERS, type SpaceKey, STEPPED_DOWN } from "./keys.js";
import { type Role, roleIn, ROLES, weakestRole } from "./roles.js";
import { textIn, textValue } from "./text.js";

type Valued = { readonly value: Value };
type Dotted = Valued & { readonly dot: Dot };

export interface Standing {
  /** `undefined` for a user who has never been a member. */
  readonly role: Role | undefined;
  /** Whether the user has the owner's rights. After a step-down, each admin has. */
  readonly isOwner: boolean;
  readonly isDeleted: boolean;
  readonly hasSteppedDown: boolean;
}

/** The keys that {@link standingOf} reads. */
export function standingKeys({ space }: Pick<SpaceKey, "space">, user: string): string[] {
  return [space + MEMBERS + user, space + DELETED, space + STEPPED_DOWN];
}

export function standingOf(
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

/** Says that a member wrote the version with this dot, and how far a link may raise them. */
export function choiceValue(ceiling: Role, dot: Dot): Value {
  return textValue(`${ceiling} ${formatDot(dot)}`);
}

/**
 * The strongest role that a link can give a user: the weakest that an admin has set, even if the
 * user has left or joined since.
 *
 * @param versions of the member's key
 * @param choices the versions of their `choiceKey`
 */
export function ceilingOf(versions: readonly Dotted[], choices: readonly Valued[]): Role {
  const chosen = new Set(choices.map(({ value }) => textIn(value)));
  const ceilingOfOne = ({ dot, value }: Dotted): Role =>
    ROLES.find((role) => chosen.has(`${role} ${formatDot(dot)}`)) ?? roleIn(value) ?? "none";
  const ceilings = new Set(versions.map(ceilingOfOne));
  return ROLES.find((role) => ceilings.has(role)) ?? "admin";
}

/** Whether a user has left, and was not removed. */
export function hasLeft(versions: readonly Dotted[], choices: readonly Valued[]): boolean {
  return weakestRole(versions) === "none" && ceilingOf(versions, choices) !== "none";
}
