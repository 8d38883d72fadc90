/**
 * Which role each change of a key in a space needs, and what it may replace.
 * @see SPEC.md
 */
import { CausalContext, type VersionVector } from "@vclock/clock";
import type { WriteRequest } from "../messages/client-requests.js";
import type { KeyChange } from "../messages/client-messages.js";
import {
  INVITATIONS,
  isMemberName,
  JOIN,
  memberOf,
  type Role,
  roleIn,
  type SpaceKey,
} from "./keys.js";

/** An increment has no value here. */
export function changesOf(request: WriteRequest): readonly KeyChange[] {
  const { key, context, others = [] } = request;
  const update = request.type === "update" ? request : undefined;
  const value = update?.add === undefined ? update?.value : undefined;
  return [{ key, value, context, ttlMs: update?.ttlMs }, ...others];
}

/** Why no member may make a change. */
export function faultOf(change: KeyChange, { owner, path }: SpaceKey): string | undefined {
  const { key, value, ttlMs } = change;
  const member = memberOf(key);
  const role = value && roleIn(value);
  if (path === JOIN)
    return "to join another's space, update this key alone with the secret as text, without a TTL";
  if (member === owner) return "the owner of a space has no other role, and cannot be removed";
  if (member !== undefined && !isMemberName(member))
    return `${JSON.stringify(member)} is not the name of an end user, such as app:ann`;
  if (member !== undefined && (role === undefined || ttlMs !== undefined))
    return 'the key of a member holds "reader", "writer" or "admin", without a TTL. To remove the member, write "none"';
  if (value === undefined || !path?.startsWith(INVITATIONS)) return undefined;
  const isValid =
    /^[\da-f]{64}$/.test(path.slice(INVITATIONS.length)) && (role ?? "none") !== "none";
  return isValid
    ? undefined
    : 'an invitation is named by a SHA-256 in hexadecimal, and holds "reader", "writer" or "admin"';
}

/**
 * @param isRepeat whether the request is a retry: a member who retries leaving may have left
 *   already
 */
export function roleNeeded(
  { key, value }: KeyChange,
  { path }: SpaceKey,
  user: string,
  isRepeat: boolean,
): Role {
  const member = memberOf(key);
  if (member === user && value && roleIn(value) === "none") return isRepeat ? "none" : "reader";
  return member !== undefined || path?.startsWith(INVITATIONS) ? "admin" : "writer";
}

/**
 * A removal replaces all siblings, so that the limit on siblings never blocks it. Any other role
 * replaces only what the check has seen: a removal that arrives after the check must stay.
 *
 * @param checked the clock of the check, which covers the change's own context
 */
export function contextFor(change: KeyChange, checked: VersionVector): CausalContext | undefined {
  const { key, value, context } = change;
  if (memberOf(key) === undefined) return context;
  return value && roleIn(value) === "none" ? undefined : (context ?? CausalContext.of(checked));
}
