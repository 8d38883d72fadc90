/** The removals of members in the outbox, which nothing may overtake. @see SPEC.md A-6 */
import { memberOf, roleIn } from "@vclock/protocol/internal";
import { type Meta, union } from "../meta.js";
import { bySerial, type Change, type Draft, type Edit } from "../state.js";

/**
 * Whether an edit removes another member. Leaving a space does not count, because the user's
 * earlier changes must arrive first.
 */
export function isRemoval({ owner }: Meta, { key, value }: Pick<Edit, "key" | "value">): boolean {
  const member = value && roleIn(value) === "none" ? memberOf(key) : undefined;
  return member !== undefined && member !== owner.user;
}

/** A removal in a larger group keeps its place, since its other keys may have earlier changes. */
export function goesFirst(meta: Meta, change: Change): boolean {
  return change.group[1] === 1 && isRemoval(meta, change);
}

/** Oldest first. */
export function unsentRemovals(draft: Draft): Change[] {
  return union(draft.base.editedMembers, draft.rows.keys())
    .flatMap((key) => draft.row(key).changes)
    .filter((change) => change.push === undefined && isRemoval(draft.meta, change))
    .sort(bySerial);
}
