/**
 * Finds the keys of a request that need a role in a space. This file does not check the roles:
 * `checkSpaces` does.
 *
 * @see SPEC.md A-4
 */
import { createHash } from "node:crypto";
import type { ClientRequest } from "@vclock/protocol";
import {
  type Applicant,
  isMembership,
  isWrite,
  prefixesOf,
  type SpaceKey,
  spaceKeyOf,
} from "@vclock/protocol/internal";
import type { IssuerEntry } from "./access-list.js";
import { REQUEST_NEEDS } from "./rules.js";
import { type KeyPermission, may, type User } from "./user.js";
import { keysOf } from "./visible.js";

/** The parts of the access file that are about end users. */
interface Issued {
  readonly issuers: ReadonlyMap<string, IssuerEntry>;
  readonly banned: ReadonlySet<string>;
}

/** The prefix of all spaces that a user owns. */
export function ownSpaces(spaces: string, user: string): string {
  return `${spaces}{${user}/`;
}

/** An end user can list and watch all spaces that they created. The check hides those they left. */
export function withOwnSpaces(user: User): User {
  if (user.spaces === undefined) return user;
  const own = ownSpaces(user.spaces, user.name);
  const { read, list, watch } = user;
  return { ...user, read: [...read, own], list: [...list, own], watch: [...watch, own] };
}

/** `undefined` unless the key is in a space of the kind that the user's issuer allows. */
export function spaceFor({ spaces }: User, key: string): SpaceKey | undefined {
  const found = spaces !== undefined && key.startsWith(spaces) ? spaceKeyOf(key) : undefined;
  return found?.stem === spaces ? found : undefined;
}

/** The user, as if they had all permissions in these spaces. A check of the roles must follow. */
export function asMember(user: User, keys: Iterable<SpaceKey>): User {
  const areas = [...new Set([...keys].map(({ area }) => area))];
  const { write, list, watch } = user;
  return {
    ...user,
    write: [...write, ...areas],
    list: [...list, ...areas],
    watch: [...watch, ...areas],
  };
}

/** The space of a key for which the user lacks one of these permissions, unless a role gives it. */
export function guardedSpace(
  user: User,
  needs: readonly KeyPermission[],
  key: string,
): SpaceKey | undefined {
  const found = spaceFor(user, key);
  if (found === undefined) return undefined;
  // The creator may have stepped down and left, so their own prefix grants nothing here.
  const own = ownSpaces(found.stem, user.name);
  const grants = (prefix: string): boolean => prefix !== own && key.startsWith(prefix);
  const isGranted = (need: KeyPermission): boolean =>
    user[need].some(grants) || (need === "read" && user.write.some(grants));
  return needs.every(isGranted) ? undefined : found;
}

/** The keys and prefixes of a request that need a role. `undefined` if there are none. */
export function spaceKeysOf(user: User, request: ClientRequest): Map<string, SpaceKey> | undefined {
  if (user.spaces === undefined) return undefined;
  return spacesIn(request, (key) => guardedSpace(user, needsOf(request), key));
}

/** Whether a listing or a watch can show several of the spaces that the user created. */
export function spansOwnSpaces(user: User, request: ClientRequest): boolean {
  if (user.spaces === undefined || ("key" in request && !isPage(request))) return false;
  const own = ownSpaces(user.spaces, user.name);
  return namesIn(request).some(
    (prefix) => own.startsWith(prefix) || (prefix.startsWith(own) && !spaceFor(user, prefix)),
  );
}

/** For the check of a request that needs a role, or writes to a space; else `undefined`. */
export function applicantOf(
  { issuers, banned }: Issued,
  user: User,
  request: ClientRequest,
  { server, isAlone, ruled }: Pick<Applicant, "server" | "isAlone" | "ruled">,
): Applicant | undefined {
  const keys = spaceKeysOf(user, request);
  const needsRound = !isAlone && "consistency" in request && request.consistency !== "one";
  const grantedSpace = (key: string): SpaceKey | undefined => {
    const isChecked = !keys?.has(key) && (needsRound ? key.includes("{") : isMembership(key));
    const found = isChecked ? spaceKeyOf(key) : undefined;
    const isSpace = found && [...issuers.values()].some(({ spaces }) => spaces === found.stem);
    return isSpace ? found : undefined;
  };
  const granted = isWrite(request) ? spacesIn(request, grantedSpace) : undefined;
  const spanned = spansOwnSpaces(user, request)
    ? (key: string) => guardedSpace(user, needsOf(request), key)
    : undefined;
  if ((keys ?? granted ?? spanned) === undefined) return undefined;
  return {
    user: user.name,
    server,
    isAlone,
    ruled,
    keys: keys ?? new Map(),
    granted,
    spanned,
    hash,
    mayWrite: (prefix) => may(user, "write", prefix),
    isBanned: (name) => banned.has(name),
  };
}

function spacesIn(
  request: ClientRequest,
  find: (key: string) => SpaceKey | undefined,
): Map<string, SpaceKey> | undefined {
  let keys: Map<string, SpaceKey> | undefined;
  for (const key of namesIn(request)) {
    const found = find(key);
    if (found !== undefined) (keys ??= new Map()).set(key, found);
  }
  return keys;
}

function isPage(request: ClientRequest): boolean {
  return request.type === "read" && request.page !== undefined;
}

function needsOf(request: ClientRequest): readonly KeyPermission[] {
  return isPage(request) ? ["read", "list"] : [REQUEST_NEEDS[request.type] as KeyPermission];
}

function namesIn(request: ClientRequest): readonly string[] {
  if ("key" in request) return keysOf(request);
  if (request.type === "changes") return prefixesOf(request);
  return request.type === "keys" ? [request.prefix] : [];
}

function hash(secret: string): string {
  return createHash("sha256").update(secret).digest("hex");
}
