/** Recognises the changes of membership whose order matters. @see SPEC.md A-6 */
import {
  CONTENTS,
  DELETED,
  hasPath,
  isSpaceState,
  JOIN,
  memberOf,
  roleIn,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import type { Meta } from "../../device/meta.js";
import type { Change, Edit } from "../../device/state.js";
import { isWrittenBackBy } from "../reasons.js";

/**
 * Whether an edit removes another member. Leaving a space does not count, because the user's
 * earlier changes must arrive first.
 */
export function isRemoval({ owner }: Meta, { key, value }: Pick<Edit, "key" | "value">): boolean {
  const member = value && roleIn(value) === "none" ? memberOf(key) : undefined;
  return member !== undefined && member !== owner.user;
}

/** Whether it repeats a change that lowered access, and that a restore has undone. */
export function isRestriction(change: Edit): boolean {
  return isWrittenBackBy(change, "restriction");
}

/** Whether it is the request that empties a deleted space. */
export function isEmptying({ key }: Pick<Edit, "key">): boolean {
  return hasPath(key, CONTENTS);
}

/**
 * Whether it is one of the two requests of `space.delete()`: the _lock_, which ends all roles, or
 * the _emptying_, which removes the keys. A plain write of those keys has no series.
 */
export function isDeletion({ key, series }: Edit): boolean {
  const { space, path } = (series === undefined ? undefined : spaceKeyOf(key)) ?? {};
  return series === space + DELETED && (path === DELETED || path === CONTENTS);
}

export function isJoin({ key }: Pick<Edit, "key">): boolean {
  return hasPath(key, JOIN);
}

/**
 * Whether its group needs a push of its own. The servers check a request against what they had
 * before it. So they would refuse Ann's step-down in one push with the promotion of her successor.
 */
export function goesAlone(change: Edit): boolean {
  return isSpaceState(change.key) || isEmptying(change) || isJoin(change);
}

/**
 * When Ann removes Bob or deletes a space, that passes her older changes, so that Bob loses access
 * soon. But a removal in a larger group keeps its place, since its other keys may have earlier
 * changes. So does a change of her own role: her older changes need the role that she had.
 */
export function goesFirst(meta: Meta, change: Change): boolean {
  if (isRestriction(change)) return memberOf(change.key) !== meta.owner.user;
  return change.group[1] === 1 && (isRemoval(meta, change) || isDeletion(change));
}
