/**
 * The keys of a space, and the roles in them. Stored data has these forms, so they never change.
 *
 * @see SPEC.md
 */
import { ValueTag, type Value } from "../messages/value.js";

/** From the weakest to the strongest. */
export const ROLES = ["none", "reader", "writer", "admin"] as const;
export type Role = (typeof ROLES)[number];

/** A key, or a prefix, within a space. */
export interface SpaceKey {
  /** The issuer's setting `spaces`. */
  readonly stem: string;
  /** The prefix of the space, as in `spaces/{app:ann/k3q9x7}/`. */
  readonly space: string;
  readonly owner: string;
  /** `space`, or the prefix of its files. */
  readonly area: string;
  /** What follows `space`; `undefined` for a file. */
  readonly path: string | undefined;
}

/** An issuer's name, and a subject, which has any printable characters but the slash. */
const USER = String.raw`[\w.@-]{1,64}:[!-.0-~]{1,190}`;
const SPACE = new RegExp(String.raw`^(([^{]*)\{(${USER})/[\w-]{1,64}\})(\+files)?/`);

export const MEMBERS = "members/";
export const INVITATIONS = "invitations/";
/** An update of this path with the secret of an invitation makes its user a member. */
export const JOIN = "join";

/** `undefined` unless it has the form of a key in a space. */
export function spaceKeyOf(key: string): SpaceKey | undefined {
  const [area, name, stem = "", owner = "", files] = SPACE.exec(key) ?? [];
  if (area === undefined) return undefined;
  return { stem, space: `${name}/`, owner, area, path: files ? undefined : key.slice(area.length) };
}

/** Whether a text is the name of an end user, as `app:ann` is. */
export function isMemberName(name: string): boolean {
  return new RegExp(`^${USER}$`).test(name);
}

/** The user whose role a key holds; `undefined` for any other key. */
export function memberOf(key: string): string | undefined {
  const path = key.includes(MEMBERS) ? spaceKeyOf(key)?.path : undefined;
  return path?.startsWith(MEMBERS) ? path.slice(MEMBERS.length) : undefined;
}

/** `undefined` unless the value is the name of a role, in the shortest form of msgpack. */
export function roleIn({ tag, bytes }: Value): Role | undefined {
  const isShortText =
    tag === ValueTag.msgpack && bytes.length < 8 && bytes[0] === 0x9f + bytes.length;
  const text = isShortText && String.fromCharCode(...bytes.subarray(1));
  return ROLES.find((role) => role === text);
}

/**
 * Returns the weakest role among the siblings. A value that is not a role counts as `none`.
 * `undefined` for an absent key.
 */
export function weakestRole(versions: readonly { readonly value: Value }[]): Role | undefined {
  return ROLES.find((role) => versions.some(({ value }) => (roleIn(value) ?? "none") === role));
}

export function isWeaker(role: Role, other: Role): boolean {
  return ROLES.indexOf(role) < ROLES.indexOf(other);
}

/**
 * Whether a value gives a member a weaker role than the key's versions do. A user at the quota may
 * still write it (SPEC.md A-3).
 *
 * @param before is called only for a role
 */
export function lowersRole(
  key: string,
  value: Value,
  before: () => readonly { readonly value: Value }[],
): boolean {
  const role = memberOf(key) === undefined ? undefined : roleIn(value);
  return role !== undefined && isWeaker(role, weakestRole(before()) ?? role);
}
