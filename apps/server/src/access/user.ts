/** What a user may do. */
import { isWithin } from "@vclock/protocol/internal";

/** Permissions for keys, each with a list of prefixes. The empty prefix means all keys. */
export const KEY_PERMISSIONS = ["read", "write", "list", "watch"] as const;
export type KeyPermission = (typeof KEY_PERMISSIONS)[number];

/** Who may write the keys under a path. */
export interface WriteRule {
  /** Only the user in a record's id may set its keys. An admin may delete them too. */
  readonly write?: "author";
  /** The weakest role that may write; default `writer`. `backend` allows no end user. */
  readonly role?: "reader" | "writer" | "admin" | "backend";
}

/** The write rules of an issuer, prepared for one of its end users. */
export interface UserRules {
  readonly byPath: ReadonlyMap<string, WriteRule>;
  /** Matches a key that contains one of the paths. */
  readonly anyPath: RegExp;
  /** The prefixes that the user may write, and that have their subject in them. */
  readonly privatePrefixes: readonly string[];
}

export interface User {
  readonly name: string;
  readonly read: readonly string[];
  /** Includes permission to read. */
  readonly write: readonly string[];
  /** See the names of keys, and how many values each has. */
  readonly list: readonly string[];
  /** Follow changes, values included. */
  readonly watch: readonly string[];
  /** Status, metrics, traces and the playground. */
  readonly administer: boolean;
  /** Status and metrics. */
  readonly monitor: boolean;
  /** The prefix of the spaces that the user can own and join. */
  readonly spaces?: string | undefined;
  /** The write rules of an end user's issuer. @internal */
  readonly rules?: UserRules | undefined;
  readonly requestsPerSecond?: number | undefined;
  readonly connections?: number | undefined;
  /** The quota: how much the versions with this user's name may take up. */
  readonly storageBytes?: number | undefined;
}

/** Everybody, at a server without an access file. */
export const UNRESTRICTED: User = {
  name: "anyone",
  read: [""],
  write: [""],
  list: [""],
  watch: [""],
  administer: true,
  monitor: true,
};

/**
 * @example
 * const ci = { ...nobody, write: ["flags/"] };
 * may(ci, "write", "flags/dark") //=> true
 * may(ci, "read", "flags/dark") //=> true
 * may(ci, "list", "flags/dark") //=> false
 */
export function may(user: User, permission: KeyPermission, key: string): boolean {
  return isWithin(user[permission], key) || (permission === "read" && isWithin(user.write, key));
}

/**
 * The parts of a range of keys that a user may see: prefixes in the order of their UTF-8 bytes,
 * none within another.
 *
 * @param prefix of all keys in the range
 */
export function visibleParts(
  user: User,
  permission: KeyPermission,
  prefix: string,
): readonly string[] {
  const prefixes = permission === "read" ? [...user.read, ...user.write] : user[permission];
  const parts = prefixes.flatMap((allowed) => {
    if (prefix.startsWith(allowed)) return [prefix];
    return allowed.startsWith(prefix) ? [allowed] : [];
  });
  return outermost(parts);
}

/** The prefixes that are not within another, in the order of their keys. */
export function outermost(prefixes: readonly string[]): string[] {
  const kept: string[] = [];
  // In this order, a prefix comes right before the longer ones within it.
  for (const prefix of prefixes.toSorted(compareKeys)) {
    const last = kept.at(-1);
    if (last === undefined || !prefix.startsWith(last)) kept.push(prefix);
  }
  return kept;
}

/** In the order of listings: by their UTF-8 bytes. */
export function compareKeys(a: string, b: string): number {
  return Buffer.compare(Buffer.from(a), Buffer.from(b));
}
