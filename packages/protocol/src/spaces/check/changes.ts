/**
 * Which changes of a key in a space are valid, and which role each needs.
 * @see SPEC.md
 */
import { incrementIn } from "../../devices/batches.js";
import type { WriteRequest } from "../../messages/client-requests.js";
import type { KeyChange } from "../../messages/client-messages.js";
import {
  DELETED,
  INVITATIONS,
  isCeiling,
  isMemberName,
  isMembership,
  JOIN,
  memberOf,
  MEMBERS,
  PRESENCE_BYTES_MAX,
  PRESENCE_SLOTS,
  PROFILE_BYTES_MAX,
  profileOf,
  type SpaceKey,
  STEPPED_DOWN,
} from "../keys.js";
import { type Role, roleIn } from "../roles.js";
import { textIn } from "../text.js";

/** A role, or the owner's rights. */
export type Need = Role | "owner";

/** Without a value, it is a delete or an increment. */
export interface Change extends KeyChange {
  readonly isIncrement?: boolean;
}

const MEMBER_VALUES =
  'the key of a member holds "reader", "writer" or "admin", without a TTL. To remove the member, write "none"';
const INVITATION_VALUES =
  'an invitation is named by a SHA-256 in hexadecimal, and holds "reader", "writer" or "admin"';

export function changesOf(request: WriteRequest): readonly Change[] {
  const { key, context, others = [] } = request;
  const update = request.type === "update" ? request : undefined;
  const isIncrement = update?.add !== undefined;
  const value = isIncrement ? undefined : update?.value;
  return [{ key, value, context, ttlMs: update?.ttlMs, isIncrement }, ...others.map(asChange)];
}

function asChange(change: KeyChange): Change {
  return incrementIn(change.value) ? { ...change, value: undefined, isIncrement: true } : change;
}

export function isLeaving({ key, value }: KeyChange, user: string): boolean {
  return memberOf(key) === user && value !== undefined && roleIn(value) === "none";
}

/** Why this user may not make a change, whatever their role. */
export function faultOf(change: Change, key: SpaceKey, user: string): string | undefined {
  const { path = "" } = key;
  if (key.part === "presence") return faultOfPresence(change, key, user);
  if (path === JOIN)
    return "to join another's space, update this key alone with the secret as text, without a TTL";
  if (path.startsWith(INVITATIONS)) return faultOfInvitation(change, path);
  if (!path.startsWith(MEMBERS)) return undefined;
  if (path === STEPPED_DOWN || path === DELETED) return faultOfState(change, key, user);
  const whose = profileOf(change.key);
  if (whose !== undefined) return faultOfOwn(change, whose === user, "profile", PROFILE_BYTES_MAX);
  if (isCeiling(change.key)) return "only the servers write this key";
  if (memberOf(change.key) === undefined)
    return `${JSON.stringify(path.slice(MEMBERS.length))} is not the name of an end user, such as app:ann`;
  const isRole = change.value !== undefined && roleIn(change.value) !== undefined;
  return isRole && change.ttlMs === undefined ? undefined : MEMBER_VALUES;
}

/**
 * Why a user who needs no role may not make a change. Any value that is not a role would remove a
 * member, so a typo must not pass.
 */
export function faultOfBackend(change: Change, { path }: SpaceKey): string | undefined {
  if (isDelete(change)) return undefined;
  if (path?.startsWith(INVITATIONS)) return faultOfInvitation(change, path);
  const isRole = change.value !== undefined && roleIn(change.value) !== undefined;
  return memberOf(change.key) === undefined || isRole ? undefined : MEMBER_VALUES;
}

/**
 * @param isRepeat whether the request is a retry: a member who retries leaving may have left
 *   already
 */
export function roleNeeded(change: Change, key: SpaceKey, user: string, isRepeat: boolean): Need {
  if (isLeaving(change, user)) return isRepeat ? "none" : "reader";
  if (key.path === STEPPED_DOWN && isRepeat) return "none";
  if (key.path === DELETED) return "owner";
  const whose = key.part === "presence" ? presenceOf(change, key).user : profileOf(change.key);
  if (whose !== undefined) return whose === user ? "reader" : "admin";
  return isMembership(change.key) ? "admin" : "writer";
}

function faultOfInvitation(change: Change, path: string): string | undefined {
  if (isDelete(change)) return undefined;
  const role = (change.value && roleIn(change.value)) ?? "none";
  const isValid = /^[\da-f]{64}$/.test(path.slice(INVITATIONS.length)) && role !== "none";
  return isValid ? undefined : INVITATION_VALUES;
}

function faultOfState(change: Change, key: SpaceKey, user: string): string | undefined {
  if (key.path === STEPPED_DOWN && user !== key.owner) return `only ${key.owner} can step down`;
  const isName = isMemberName(textIn(change.value) ?? "") && change.ttlMs === undefined;
  const whom = key.path === DELETED ? "the user who deletes the space" : "another admin";
  return isName
    ? undefined
    : `${key.path} holds the name of ${whom}, without a TTL, and only a backend can delete it`;
}

function faultOfPresence(change: Change, key: SpaceKey, user: string): string | undefined {
  const { user: whose, slot } = presenceOf(change, key);
  if (!(isMemberName(whose) && /^\d$/.test(slot) && Number(slot) < PRESENCE_SLOTS))
    return `a key of presence ends with a user's name, a slash, and a digit below ${PRESENCE_SLOTS}`;
  return faultOfOwn(change, whose === user, "presence", PRESENCE_BYTES_MAX);
}

/** For the keys that each member has for themselves. Admins can only delete those of others. */
function faultOfOwn(
  change: Change,
  isOwn: boolean,
  what: string,
  bytesMax: number,
): string | undefined {
  if (isDelete(change)) return undefined;
  if (!isOwn) return `no user can write the ${what} of another`;
  const bytes = change.value?.bytes.length ?? Infinity;
  return bytes <= bytesMax && change.ttlMs === undefined
    ? undefined
    : `a member's ${what} is a value of at most ${bytesMax} bytes, without a TTL`;
}

function presenceOf({ key }: KeyChange, { area }: SpaceKey): { user: string; slot: string } {
  const [user = "", ...rest] = key.slice(area.length).split("/");
  return { user, slot: rest.join("/") };
}

function isDelete({ value, isIncrement }: Change): boolean {
  return value === undefined && isIncrement !== true;
}
