/**
 * Finds the spaces of an end user with ordinary requests. Servers keep no index of members, so this
 * takes time in proportion to the number of all spaces.
 */
import type { Version } from "@vclock/protocol";
import {
  ceilingKey,
  DELETED,
  findStanding,
  INVITATIONS,
  listMembers,
  MEMBERS,
  pastPrefix,
  type ShownRole,
  type SpaceKey,
  spaceKeyOf,
  type Standing,
} from "@vclock/protocol/internal";
import type { AccessList } from "../access/access-list.js";
import type { Ask } from "./operations.js";

export const PAGE_KEYS = 200;
/** A read at `quorum` waits for other servers, so one read looks at this many spaces. */
const SPACES_PER_READ = 200;
/** The page after a space that has filled one. The next space is probably large too. */
const SHORT_PAGE_KEYS = 20;
export const TERMS = { consistency: "quorum", timeoutMs: 30_000, session: undefined } as const;

/** A space that a user has created, or that has a key for them among its members. */
export interface UserSpace extends Pick<SpaceKey, "space" | "owner"> {
  /** The user's. A lock is left out of account, because an operator can lift it. */
  readonly standing: Standing;
  readonly isLocked: boolean;
  /** All other users with a role, `none` included, and the creator. */
  readonly others: ReadonlyMap<string, ShownRole>;
  /** The keys of the invitations that the user has made. */
  readonly links: readonly string[];
}

export interface Entry {
  readonly key: string;
  readonly versions: readonly Version[];
}

/** @param stem the setting `spaces` of the user's issuer */
export async function spacesOf(ask: Ask, stem: string, user: string): Promise<UserSpace[]> {
  const found: UserSpace[] = [];
  // A join that failed can leave the ceiling alone.
  const keysIn = ({ space }: SpaceKey): string[] => [
    space + MEMBERS + user,
    ceilingKey(space, user),
  ];
  for await (const spaces of allSpaces(ask, stem)) {
    const [key = "", ...others] = spaces.flatMap(keysIn);
    const reply = await ask({ type: "read", key, others, unmerged: true, ...TERMS });
    const entries = [{ key, versions: reply.versions }, ...(reply.others ?? [])];
    const present = new Set(entries.flatMap((each) => (each.versions.length > 0 ? each.key : [])));
    for (const each of spaces) {
      if (each.owner === user || keysIn(each).some((own) => present.has(own)))
        found.push(await readSpace(ask, each, user));
    }
  }
  return found;
}

/** The other users who have a role now. */
export function membersOf({ others }: UserSpace): [user: string, role: ShownRole][] {
  return [...others].filter(([, role]) => role !== "none");
}

/** The setting `spaces` of a user's issuer. */
export function stemOf(list: AccessList | undefined, user: string): string | undefined {
  return list?.issuerOf(user)?.spaces;
}

export async function entriesOf(ask: Ask, prefix: string): Promise<Entry[]> {
  const entries: Entry[] = [];
  for await (const page of pagesOf(ask, prefix)) entries.push(...page);
  return entries;
}

/** Reads with pages, because a listing has no consistency level. */
export async function* pagesOf(
  ask: Ask,
  prefix: string,
  { limit = PAGE_KEYS, ...more }: { readonly limit?: number; readonly unmerged?: true } = {},
): AsyncGenerator<readonly Entry[]> {
  let after: string | undefined;
  do {
    const page = { after, limit };
    const reply = await ask({ type: "read", key: prefix, others: [], page, ...more, ...TERMS });
    yield reply.others ?? [];
    after = reply.after;
  } while (after !== undefined);
}

/** Yields some spaces at a time. It reads at most a page of each space's keys, without values. */
async function* allSpaces(ask: Ask, stem: string): AsyncGenerator<SpaceKey[]> {
  const prefix = `${stem}{`;
  // A listing has no consistency level, so this read makes the server catch up first.
  const page = { after: undefined, limit: 1 };
  await ask({ type: "read", key: prefix, others: [], page, ...TERMS });
  const listing = { prefix, conflictsOnly: false, timeoutMs: TERMS.timeoutMs };
  const spaces: SpaceKey[] = [];
  let limit = PAGE_KEYS;
  let after: string | undefined;
  do {
    const reply = await ask({ type: "keys", ...listing, limit, after });
    const keys = reply.keys.flatMap(({ key }) => spaceKeyOf(key) ?? []);
    const inPage = new Map(keys.map((key) => [key.space, key]));
    limit = inPage.size === 1 ? SHORT_PAGE_KEYS : PAGE_KEYS;
    spaces.push(...inPage.values());
    if (spaces.length >= SPACES_PER_READ) yield spaces.splice(0, SPACES_PER_READ);
    const last = spaceKeyOf(reply.after ?? "");
    const isFound = last !== undefined && last.space === keys.at(-1)?.space;
    after = isFound ? pastPrefix(last.space) : reply.after;
  } while (after !== undefined);
  if (spaces.length > 0) yield spaces;
}

async function readSpace(ask: Ask, key: SpaceKey, user: string): Promise<UserSpace> {
  const { space, owner } = key;
  const entries = await entriesOf(ask, space + MEMBERS);
  const stored = new Map(entries.map((each) => [each.key, each.versions]));
  const isLocked = stored.delete(space + DELETED);
  const versionsOf = (name: string): readonly Version[] => stored.get(name) ?? [];
  const standing = findStanding(key, user, versionsOf);
  const others = listMembers(key, stored.keys(), versionsOf);
  others.delete(user);
  // An invitation from before stamps names no user. It may be the creator's.
  const isTheirs = (version: Version): boolean => (version.user ?? owner) === user;
  const invitations = await entriesOf(ask, space + INVITATIONS);
  const links = invitations.flatMap((each) => (each.versions.some(isTheirs) ? each.key : []));
  return { space, owner, standing, isLocked, others, links };
}
