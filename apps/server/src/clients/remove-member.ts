/**
 * Takes an end user out of a space for an operator, even if they own it.
 *
 * @see SPEC.md R-23
 */
import type { KeyChange } from "@vclock/protocol";
import { ceilingKey, MEMBERS, nameRole, STEPPED_DOWN, textValue } from "@vclock/protocol/internal";
import { type Ask, Operations } from "./operations.js";
import { membersOf, TERMS, type UserSpace } from "./user-spaces.js";

/**
 * Withdraws the user's links, and removes the user. An owner steps down first, unless the space has
 * no other members. It is safe to repeat.
 *
 * @param heir becomes an admin if members would otherwise be left without one
 */
export async function removeMember(
  ask: Ask,
  found: UserSpace,
  user: string,
  heir?: string,
): Promise<void> {
  const operations = new Operations(ask);
  const [first, ...others] = changesToRemove(found, user, heir);
  if (first !== undefined) await operations.changeMany(first, others, TERMS);
  for (const link of found.links) await operations.delete(link, { ...TERMS, context: undefined });
}

/** Whether the members of a space would be left without an admin. */
export function needsHeir(found: UserSpace): boolean {
  const members = membersOf(found);
  return members.length > 0 && members.every(([, role]) => role !== "admin" && role !== "owner");
}

function changesToRemove(found: UserSpace, user: string, heir: string | undefined): KeyChange[] {
  const { space, standing } = found;
  const members = membersOf(found);
  const isStepDown = nameRole(standing) === "owner";
  if (isStepDown && members.length === 0) return [];
  const admin = members.find(([, role]) => role === "admin")?.[0];
  const changes: KeyChange[] = [];
  const set = (key: string, text?: string): void => {
    const value = text === undefined ? undefined : textValue(text);
    changes.push({ key, value, context: undefined, ttlMs: undefined });
  };
  if (heir !== undefined && needsHeir(found)) set(space + MEMBERS + heir, "admin");
  if (isStepDown) set(space + STEPPED_DOWN, admin ?? heir ?? user);
  // Even after leaving, because a link would bring the user back.
  set(space + MEMBERS + user, "none");
  set(ceilingKey(space, user));
  return changes;
}
