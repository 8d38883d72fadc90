/** Whose changes a copy has, and under which name they may be sent. @see SPEC.md D-12 */
import { claimsOf, Fingerprint } from "@vclock/protocol/internal";
import type { Meta, Owner } from "./meta.js";
import type { StateChanges, Lost, StoredVersion } from "./state.js";

/** The user of a connection without a token. */
export const ANONYMOUS = "anonymous";

/** Starts the subject of a JWT. Other tokens can change although their user does not. */
const OF_JWT = "jwt ";

/** Names the user of a token, without giving the token away. */
export function subjectOf(token: string | undefined): string | undefined {
  if (token === undefined) return undefined;
  const { iss, sub } = claimsOf(token);
  const fingerprint = new Fingerprint().add(sub === undefined ? [token] : [iss, sub], undefined);
  return `${sub === undefined ? "" : OF_JWT}${fingerprint.value}`;
}

export function isOfJwt(subject: string | undefined): boolean {
  return subject?.startsWith(OF_JWT) === true;
}

/** Whether the owner's changes may be sent over a connection. */
export function mayActFor(owner: Owner, { subject, user }: Owner): boolean {
  if ((owner.subject ?? owner.user) === undefined) return true;
  if (subject !== undefined && subject === owner.subject) return true;
  // The server has no users, or its release does not name them.
  if (user === undefined) return !(isOfJwt(subject) && isOfJwt(owner.subject));
  return user === owner.user;
}

export function isOfOwner(owner: Owner, { user }: StoredVersion): boolean {
  return (user ?? ANONYMOUS) === (owner.user ?? ANONYMOUS);
}

/** Whether the servers have lost a version of the owner. A spare is only a copy. */
export function isOwnLoss({ owner }: Meta, { version, isSpare }: Lost): boolean {
  return !isSpare && isOfOwner(owner, version);
}

/** Whether the outbox has a change up to this serial. */
export function hasChanges(delta: StateChanges, serial: number = Infinity): boolean {
  const [unsent] = delta.unsent();
  return [unsent, delta.sent()[0]].some(
    (change) => change !== undefined && change.serial <= serial,
  );
}

/**
 * The app has returned a token. Its user takes over the copy, unless another's changes are pending.
 * @param serial later changes were made by this user
 */
export function signIn(delta: StateChanges, subject: string, serial: number): void {
  const { owner } = delta.meta;
  const isTaken = (owner.subject ?? owner.user) !== undefined && hasChanges(delta, serial);
  if (owner.subject === subject || isTaken) return;
  delta.setMeta({ owner: { subject, user: isOfJwt(subject) ? undefined : owner.user } });
}

/** A server has accepted a user. */
export function admitted(delta: StateChanges, user: Owner): void {
  if (mayActFor(delta.meta.owner, user) || !hasChanges(delta)) delta.setMeta({ owner: user });
}

/** Earlier releases name the user only in the versions that the device has written. */
export function learnName(delta: StateChanges, { user = ANONYMOUS }: StoredVersion): void {
  const { owner } = delta.meta;
  if (owner.subject !== undefined && user !== owner.user && user !== ANONYMOUS)
    delta.setMeta({ owner: { ...owner, user } });
}

/** A server has refused a token. Unless it is a JWT, it no longer identifies the copy's owner. */
export function turnedAway(delta: StateChanges, subject: string): void {
  const { owner } = delta.meta;
  if (owner.subject === subject && !isOfJwt(subject))
    delta.setMeta({ owner: { user: owner.user } });
}
