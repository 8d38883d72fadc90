/** How a backend shares a space, through a client of the SDK. @see SPEC.md A-7 */
import {
  DELETED,
  isPlainObject,
  MEMBERS,
  type SpaceKey,
  spaceKeyOf,
  STEPPED_DOWN,
} from "@vclock/protocol/internal";
import { BadRequestError, type Client, InvalidOptionError, type Session } from "@vclock/sdk";
import { checkOptions } from "../check-options.js";
import type { AddMembersOptions } from "./api.js";
import { checkLabel, labelKey } from "./list.js";
import { checkRole, checkUser } from "./parts.js";

const SUBJECT = "{sub}";

/**
 * Gives users their roles in a space, and puts it into their lists, so that their devices show it.
 * A space needs nothing else to exist. If the call fails, repeat it.
 *
 * @param client of a user who may write the space and the lists
 * @throws {InvalidOptionError} before anything is written
 * @throws {BadRequestError} if the space was deleted
 */
export async function addMembers(client: Client, options: AddMembersOptions): Promise<void> {
  checkOptions(options, "space", "members", "list", "prefix", "label");
  const { space, members, list, prefix = "spaces/", label } = options ?? {};
  const key = typeof space === "string" ? spaceKeyOf(space) : undefined;
  if (key?.path !== "")
    throw new InvalidOptionError('space must be a prefix such as "spaces/{app:ann/acme}/"');
  if (key.stem !== prefix) {
    const hint = "If the issuer's setting spaces is another, pass it as the option prefix.";
    throw new InvalidOptionError(`${space} is not directly under ${prefix}`, { hint });
  }
  if (typeof list !== "string" || !list.includes(SUBJECT))
    throw new InvalidOptionError(`list must have ${SUBJECT}, as in "users/${SUBJECT}/spaces/"`);
  if (!isPlainObject(members))
    throw new InvalidOptionError('members must be an object such as { "app:bob": "writer" }');
  const entries = Object.entries(members);
  for (const [user, role] of entries) {
    checkUser(user);
    if (role !== "owner" || user !== key.owner) checkRole(role);
  }
  if (label !== undefined) checkLabel(label);
  checkOneIssuer(entries.map(([user]) => user));
  // With a session, a device that finds the space in its list also finds its role.
  const session = client.session();
  await checkStanding(session, key, members[key.owner]);
  const roles = entries.filter(([, role]) => role !== "owner");
  const level = { consistency: "quorum" } as const;
  await session.updateMany(
    roles.map(([user, role]) => [space + MEMBERS + user, role]),
    level,
  );
  if (label !== undefined)
    await session.updateMany(
      entries.map(([user]) => [labelKey(listOf(list, user), space), label]),
      level,
    );
  await session.updateMany(
    entries.map(([user]) => [listOf(list, user) + space, true]),
    level,
  );
}

/** Two issuers never share their users' prefixes, so one `list` cannot fit both. */
function checkOneIssuer(users: readonly string[]): void {
  const issuers = new Set(users.map((user) => user.slice(0, user.indexOf(":"))));
  if (issuers.size <= 1) return;
  const hint = "Check the names, or call addMembers once for each issuer, with its list.";
  const message = `The members have different issuers: ${[...issuers].join(", ")}`;
  throw new InvalidOptionError(message, { hint });
}

/** @param role what the caller gives the creator */
async function checkStanding(
  session: Session,
  { space, owner }: SpaceKey,
  role: string | undefined,
): Promise<void> {
  const keys = [space + DELETED, space + STEPPED_DOWN];
  const reads = await session.readMany(keys, { consistency: "quorum" });
  const [isDeleted, hasSteppedDown] = reads.map(({ type }) => type !== "absent");
  if (isDeleted) throw new BadRequestError(`${space} was deleted`);
  if (role === undefined || (role === "owner") !== hasSteppedDown) return;
  throw new InvalidOptionError(
    hasSteppedDown
      ? `${owner} has stepped down, and can no longer be the owner`
      : `${owner} owns ${space}, so their role must be "owner"`,
  );
}

function listOf(pattern: string, user: string): string {
  return pattern.split(SUBJECT).join(user.slice(user.indexOf(":") + 1));
}
