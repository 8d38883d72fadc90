/** What the dashboard shows of a space: its name, its members and its collections. */
import {
  encodeRoles,
  findStanding,
  isObject,
  listMembers,
  MEMBERS,
  profileOf,
  type Role,
  type ShownRole,
  type SpaceKey,
  spaceKeyOf,
  standingKeys,
} from "@vclock/protocol/internal";
import { type Client, type ReadResult } from "@vclock/sdk";
import type { Me } from "../../api/types.js";
import { shortParts } from "../../ui/short-ids.js";
import { LABEL_FIELDS } from "../../values/label.js";
import { mayKey, useMe } from "../../user/me.js";
import { openRecords, useClient } from "../common/client.js";
import { labelOf, lineOf } from "../common/fields.js";
import { LOOKING } from "../common/scan.js";
import { type Read, useRead } from "../common/work.js";
import { type Contents, readContents } from "./contents.js";

/** A space has no name of its own. Apps often keep one in a record of these collections. */
const ABOUT = ["about/", "info/", "meta/", "settings/"];
/** A member has up to three keys. */
const MEMBER_KEYS_MAX = 1_500;
/** How many of an end user's own keys are searched for their list of spaces. */
const OWN_KEYS_MAX = 20_000;

export interface Space {
  readonly name: string | undefined;
  readonly contents: Contents;
  /** With those who have left or were removed. The creator is the first. */
  readonly members: ReadonlyMap<string, ShownRole>;
  readonly hasMoreMembers: boolean;
  /** The names in the members' profiles. */
  readonly profiles: ReadonlyMap<string, string>;
  readonly isLocked: boolean;
  /** The role of the dashboard's user. */
  readonly role: Role | undefined;
}

interface Extent {
  readonly memberKeysMax?: number;
  readonly restMs?: number;
}

/** The space that a prefix is in. Its value is `undefined` outside spaces. */
export function useSpace(prefix: string, extent: Extent = {}): Read<Space | undefined> {
  const client = useClient();
  const { user } = useMe();
  const { memberKeysMax = MEMBER_KEYS_MAX, restMs } = extent;
  const key = spaceKeyOf(prefix);
  const read = async (signal: AbortSignal): Promise<Space | undefined> => {
    if (key === undefined) return undefined;
    const [contents, reads] = await Promise.all([
      readContents({ source: client, prefix: key.space, signal }),
      readMembers(client, key, { user, memberKeysMax, signal }),
    ]);
    const name = await nameOf(client, key.space, contents);
    return { name, contents, ...membersIn(key, user, reads) };
  };
  return useRead(key?.space ?? "", read, restMs);
}

/** The creator and the id, which name a space whatever the app calls it. */
export function idOfSpace({ space, stem }: SpaceKey): string {
  return shortParts(space.slice(stem.length + 1, -2));
}

interface MemberReads {
  readonly reads: ReadonlyMap<string, ReadResult<unknown>>;
  readonly hasMore: boolean;
}

async function readMembers(
  client: Client,
  key: SpaceKey,
  { user, memberKeysMax, signal }: { user: string; memberKeysMax: number; signal: AbortSignal },
): Promise<MemberReads> {
  const needed = new Set([...standingKeys(key, user), ...standingKeys(key, key.owner)]);
  const reads: ReadResult<unknown>[] = [...(await client.readMany([...needed], { signal }))];
  let hasMore = false;
  for await (const read of client.entries(key.space + MEMBERS, { signal })) {
    hasMore = reads.length - needed.size === memberKeysMax;
    if (hasMore) break;
    reads.push(read);
  }
  return { reads: new Map(reads.map((read) => [read.key, read])), hasMore };
}

function valuesOf({ versions }: ReadResult<unknown>): unknown[] {
  return versions
    .toSorted((a, b) => Number(a.writtenAt ?? 0) - Number(b.writtenAt ?? 0))
    .map((version) => (version.type === "value" ? version.value : undefined));
}

function membersIn(
  key: SpaceKey,
  user: string,
  { reads, hasMore }: MemberReads,
): Omit<Space, "name" | "contents"> {
  const versionsOf = (name: string) => encodeRoles(reads.get(name)?.versions);
  const members = listMembers(key, reads.keys(), versionsOf);
  const profiles = new Map<string, string>();
  for (const [name, read] of reads) {
    const member = profileOf(name);
    const profile = valuesOf(read).at(-1);
    const given = isObject(profile) ? profile["name"] : undefined;
    if (member !== undefined && typeof given === "string") profiles.set(member, lineOf(given));
  }
  const { role, isDeleted } = findStanding(key, user, versionsOf);
  return { members, hasMoreMembers: hasMore, profiles, isLocked: isDeleted, role };
}

async function nameOf(
  client: Client,
  space: string,
  { keys, collections }: Contents,
): Promise<string | undefined> {
  const key = LABEL_FIELDS.map((field) => space + field).find((each) => keys.includes(each));
  const name = key === undefined ? undefined : valuesOf(await client.read(key)).at(-1);
  if (typeof name === "string" && name.trim() !== "") return lineOf(name);
  const about = ABOUT.map((path) => space + path).find((each) => collections.includes(each));
  if (about === undefined) return undefined;
  const query = { ...LOOKING, limit: 1 };
  const first = await openRecords(client, about).list(query).next();
  return first.done ? undefined : labelOf(first.value);
}

/**
 * The spaces in an end user's own list (SPEC.md A-7). A listing of keys shows only those that they
 * have created. It reads changes, because apps need no permission to list the user's own keys.
 */
export async function listedSpaces(client: Client, me: Me, signal: AbortSignal): Promise<string[]> {
  const { spaces: stem, may } = me;
  if (stem === undefined) return [];
  const spaces: string[] = [];
  for (const prefix of may.watch.filter((each) => mayKey(me, "write", each))) {
    let left = OWN_KEYS_MAX;
    for await (const change of client.changes(prefix, { since: "beginning", once: true, signal })) {
      if (left-- === 0) break;
      if (change.type !== "changed") continue;
      const space = change.key.slice(change.key.lastIndexOf(`${stem}{`));
      const isListed = change.versions.some((each) => each.type === "value" && each.value === true);
      if (isListed && spaceKeyOf(space)?.space === space) spaces.push(space);
    }
  }
  return spaces;
}
