/** What `vc access test` answers for a key, from the access file and the user's role in a space. */
import {
  encodeRoles,
  faultOf,
  findStanding,
  isSpaceState,
  isWeaker,
  nameRole,
  type Need,
  roleNeeded,
  type SpaceKey,
  type Standing,
  standingKeys,
  textValue,
} from "@vclock/protocol/internal";
import type { Client } from "@vclock/sdk";
import { type KeyPermission, may, type User } from "@vclock/server/access";
import type { Ruling } from "@vclock/server/internal/issuers";

export interface Question {
  readonly user: User;
  readonly action: KeyPermission | "delete";
  readonly key: string;
}

/** The space in which the user's role decides. */
export interface Membership {
  readonly space: SpaceKey;
  readonly standing: Standing;
}

/** @throws VclockError */
export async function readStanding(
  client: Client,
  space: SpaceKey,
  user: string,
  signal: AbortSignal,
): Promise<Standing> {
  const reads = await client.readMany(standingKeys(space, user), { signal });
  return findStanding(space, user, (key) =>
    encodeRoles(reads.find((read) => read.key === key)?.versions),
  );
}

/** The permission in the access file that an action needs. */
export function permissionFor(action: Question["action"]): KeyPermission {
  return action === "delete" ? "write" : action;
}

export function allows(
  question: Question,
  ruling: Ruling | undefined,
  membership: Membership | undefined,
): boolean {
  const { user, action, key } = question;
  if (membership === undefined) {
    const { role, ownRole = "none" } = ruling ?? {};
    const passesRule = ruling === undefined || (role !== undefined && !isWeaker(ownRole, role));
    return passesRule && may(user, permissionFor(action), key);
  }
  const { role = "none", isOwner } = membership.standing;
  const needed = ruling === undefined ? needIn(membership.space, question) : ruling.role;
  if (needed === undefined) return false;
  return needed === "owner" ? isOwner : !isWeaker(role, needed);
}

export function describeStanding(user: string, { space: { space }, standing }: Membership): string {
  if (standing.isDeleted) return `${space} was deleted.`;
  if (standing.role === undefined) return `${user} is not a member of ${space}.`;
  if (standing.role === "none") return `${user} has left ${space}, or was removed.`;
  return `${user} has the role ${nameRole(standing)} in ${space}.`;
}

/** @returns `undefined` if no end user may do it */
function needIn(space: SpaceKey, { user, action, key }: Question): Need | undefined {
  if (permissionFor(action) !== "write") return "reader";
  // The question has no value, so this takes one that the key can hold.
  const valid = textValue(isSpaceState(key) ? user.name : "reader");
  const value = action === "delete" ? undefined : valid;
  const change = { key, value, context: undefined, ttlMs: undefined };
  if (faultOf(change, space, user.name) !== undefined) return undefined;
  return roleNeeded(change, space, user.name, false);
}
