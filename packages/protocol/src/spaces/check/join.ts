/**
 * Turns the secret of an invitation into a role.
 *
 * @see SPEC.md A-5
 */
import { CausalContext } from "@vclock/clock";
import type { WriteRequest } from "../../messages/client-requests.js";
import type { ErrorReply, UpdateRequest } from "../../messages/client-messages.js";
import type { Version } from "../../messages/value.js";
import {
  ceilingKey,
  INVITATIONS,
  isMemberName,
  MEMBERS,
  type SpaceKey,
  STEPPED_DOWN,
} from "../keys.js";
import { canLoseLinks } from "../members.js";
import { isWeaker, type Role, weakestRole } from "../roles.js";
import { ceilingOf, findStanding, standingKeys } from "../standing.js";
import { textIn, textValue } from "../text.js";
import { changesOf } from "./changes.js";
import { deletion, type Guard, removal, type View } from "./guard.js";
import type { SpaceSteps } from "./steps.js";
import { apply, noteOfCeiling } from "./write.js";

/** `undefined` unless the request is nothing but an update with a short text. */
export function secretIn(request: WriteRequest): string | undefined {
  const [{ value, ttlMs } = {}, ...others] = changesOf(request);
  return ttlMs === undefined && others.length === 0 ? textIn(value) : undefined;
}

/** A link never lowers a role, and never raises one above what an admin has set. */
export function* join(
  guard: Guard,
  asked: UpdateRequest,
  key: SpaceKey,
  secret: string,
): SpaceSteps {
  const { user, hash } = guard.applicant;
  const { space } = key;
  const invitation = space + INVITATIONS + hash(secret);
  const keys = [...standingKeys(key, user), ceilingKey(space, user), invitation];
  const view = yield* guard.look(keys, asked.session, asked.consistency);
  if ("type" in view) return view;
  const { role = "none", isDeleted, hasSteppedDown } = findStanding(key, user, view.versionsOf);
  if (user === key.owner && !hasSteppedDown)
    return guard.error({ message: "the owner of a space need not join it" });
  if (isDeleted) return guard.deny(deletion(space));
  const offers = view.versionsOf(invitation);
  const offered = weakestRole(offers) ?? "none";
  const isInForce = offered !== "none" && (yield* areAdmins(guard, key, offers, view));
  if (typeof isInForce === "object") return isInForce;
  if (!isInForce) {
    const message = "the invitation is unknown, has expired, or was withdrawn";
    return guard.deny({ message, detail: "not-a-member" });
  }
  const ceiling = ceilingOf(space, user, view.versionsOf);
  const allowed = weakerOf(offered, ceiling);
  if (allowed === "none") return guard.deny(removal(user, space));
  const value = textValue(isWeaker(role, allowed) ? allowed : role);
  const own = { key: space + MEMBERS + user, value, context: CausalContext.of(view.clock) };
  const note = noteOfCeiling(key, user, ceiling, view);
  return yield* apply(guard, { ...asked, ...own }, view, [note]);
}

/**
 * A link ends when the end user who made it is banned, removed or demoted, but not if they leave.
 */
function* areAdmins(
  guard: Guard,
  key: SpaceKey,
  offers: readonly Version[],
  { clock, versionsOf }: View,
): SpaceSteps<boolean | ErrorReply> {
  const { space, owner } = key;
  const authors = offers.flatMap(({ user = "" }) => (isMemberName(user) ? user : []));
  if (authors.some(guard.applicant.isBanned)) return false;
  const hasSteppedDown = versionsOf(space + STEPPED_DOWN).length > 0;
  const members = authors.filter((author) => canLoseLinks(author, owner, hasSteppedDown));
  const keys = members.flatMap((author) => [space + MEMBERS + author, ceilingKey(space, author)]);
  const view = yield* guard.look(keys, clock, "one");
  if ("type" in view) return view;
  return members.every((author) => ceilingOf(space, author, view.versionsOf) === "admin");
}

function weakerOf(role: Role, other: Role): Role {
  return isWeaker(role, other) ? role : other;
}
