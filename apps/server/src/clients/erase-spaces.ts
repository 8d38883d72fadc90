/**
 * What the erasure of an end user does to each of their spaces.
 *
 * @see SPEC.md R-23
 */
import {
  ceilingKey,
  DELETED,
  presencePrefix,
  profileKey,
  textValue,
} from "@vclock/protocol/internal";
import { type Ask, Operations } from "./operations.js";
import { removeMember } from "./remove-member.js";
import { entriesOf, membersOf, TERMS, type UserSpace } from "./user-spaces.js";

/** What becomes of the user's own spaces that have other members. */
export type SharedSpaces = "keep" | "delete";

/**
 * - `deleted`: the user's own space goes, with all its keys
 * - `kept`: the user has created it, and it goes on without them
 * - `joined`: another user's space
 */
export type Fate = "deleted" | "kept" | "joined";

export function fateOf(found: UserSpace, user: string, shared: SharedSpaces): Fate {
  if (found.owner !== user) return "joined";
  if (found.standing.hasSteppedDown) return "kept";
  return shared === "keep" && membersOf(found).length > 0 ? "kept" : "deleted";
}

/**
 * Does all but delete the keys of the `deleted` spaces. Step-downs come first: they can fail.
 *
 * @returns the spaces that it has locked
 */
export async function prepareSpaces(
  ask: Ask,
  spaces: readonly UserSpace[],
  user: string,
  shared: SharedSpaces,
): Promise<ReadonlySet<string>> {
  const withFate = (fate: Fate) => spaces.filter((each) => fateOf(each, user, shared) === fate);
  for (const found of withFate("kept")) await removeMember(ask, found, user);
  const locked = new Set<string>();
  for (const found of withFate("deleted"))
    if (await lock(ask, found, user)) locked.add(found.space);
  const operations = new Operations(ask);
  for (const { space } of [...withFate("kept"), ...withFate("joined")]) {
    const presence = await entriesOf(ask, `${presencePrefix(space)}${user}/`);
    const own = [profileKey(space, user), ceilingKey(space, user)];
    for (const key of [...own, ...presence.map((each) => each.key)])
      await operations.delete(key, { ...TERMS, context: undefined });
  }
  return locked;
}

/**
 * The lock makes the devices of other users remove their copies, whenever they connect.
 *
 * @returns whether it has written one
 */
async function lock(
  ask: Ask,
  { space, others, isLocked }: UserSpace,
  user: string,
): Promise<boolean> {
  if (isLocked || others.size === 0) return false;
  const terms = { ...TERMS, context: undefined, ttlMs: undefined };
  try {
    await new Operations(ask).update(space + DELETED, textValue(user), terms);
    return true;
  } catch (error) {
    // Servers at an older format refuse locks. That must not prevent an erasure.
    if ((error as { readonly reason?: unknown }).reason !== "bad-request") throw error;
    return false;
  }
}
