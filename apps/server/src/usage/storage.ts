/**
 * Finds where a user's bytes are, with ordinary requests, so it works in clusters and sites.
 * Servers keep no index by user. So it reads where the user can write, and all keys only if much is
 * missing.
 *
 * @see SPEC.md R-22
 */
import { setImmediate } from "node:timers/promises";
import { hasPrefix, nameRole, spaceKeyOf } from "@vclock/protocol/internal";
import type { AccessList } from "../access/access-list.js";
import { prefixesOwnedBy } from "../access/owned.js";
import { claimIn, textBeforePlaceholder } from "../access/subject.js";
import { outermost } from "../access/user.js";
import { lastKey } from "../access/visible.js";
import { receiptKeysOf } from "../clients/erase.js";
import type { Ask } from "../clients/operations.js";
import { pagesOf, spacesOf, stemOf, TERMS } from "../clients/user-spaces.js";
import type { Others } from "./largest.js";
import { chargeOfVersion, type Place, Tally } from "./tally.js";

/** Counters and expired values can explain this much, so it is not worth reading all keys. */
const MISSING_SHARE_MAX = 0.01;
const MISSING_BYTES_MAX = 1_024;
const PAGE_KEYS = 1_000;

export interface StorageQuestion {
  readonly user: string;
  readonly placesMax: number;
  /** The figure that the user's quota uses. */
  readonly total: () => Promise<number>;
  /** Gets the number of keys that were read so far. */
  readonly progress: (keys: number) => void;
}

/** `places`, `otherPlaces`, `receipts` and `rest` add up to `bytes`. */
export interface Storage {
  readonly bytes: number;
  /** In how many spaces the user has each role. */
  readonly roles: Readonly<Record<string, number>>;
  readonly places: readonly (Place & Position)[];
  readonly otherPlaces: Others;
  readonly receipts: number;
  /** Negative if the user has freed bytes after they were counted. */
  readonly rest: number;
}

interface Position {
  readonly kind: "space" | "private" | "other";
  /** Only in a space that has a key for the user, or is theirs. */
  readonly role?: string;
  readonly isLocked?: boolean;
}

/** @param ask sends requests with the server's own permissions */
export async function storageOf(
  ask: Ask,
  list: AccessList,
  question: StorageQuestion,
): Promise<Storage> {
  const { user, placesMax, total } = question;
  const spaces = await rolesOf(ask, list, user);
  const { own, shared } = writablePrefixes(list, user);
  const prefixes = [...own, ...shared];
  const receipts = await receiptBytesOf(ask, user);
  let keys = 0;
  const count = async (ranges: readonly string[]): Promise<Tally> => {
    const tally = new Tally({ user, spaces: new Set(spaces.keys()), prefixes, placesMax });
    for await (const range of ranges.includes("") ? initialsOf(ask) : ranges) {
      for await (const page of pagesOf(ask, range, { limit: PAGE_KEYS, unmerged: true })) {
        for (const entry of page) tally.add(entry);
        keys += page.length;
        question.progress(keys);
        // A server answers its own reads at once, which would keep its clients waiting.
        await setImmediate();
      }
    }
    return tally;
  };

  // Without its slash, the prefix of a space also covers its files and presence.
  const ofSpaces = [...spaces.keys()].map((space) => space.slice(0, -1));
  const likely = outermost([...prefixes, ...ofSpaces]);
  let tally = await count(likely);
  let bytes = await total();
  const tolerance = Math.max(MISSING_BYTES_MAX, MISSING_SHARE_MAX * bytes);
  if (bytes - receipts - tally.bytes > tolerance && !likely.includes("")) {
    tally = await count([""]);
    bytes = await total();
  }

  const { places, otherPlaces } = tally.finish();
  const positionOf = (prefix: string): Position => {
    if (spaceKeyOf(prefix) !== undefined) return { kind: "space", ...spaces.get(prefix) };
    return { kind: own.includes(prefix) ? "private" : "other" };
  };
  const roles: Record<string, number> = {};
  for (const { role } of spaces.values()) roles[role] = (roles[role] ?? 0) + 1;
  return {
    bytes,
    roles,
    places: places.map((place) => Object.assign(place, positionOf(place.prefix))),
    otherPlaces,
    receipts,
    rest: bytes - receipts - tally.bytes,
  };
}

/** By the prefix of the space. Those that the user has left have the role `none`. */
async function rolesOf(
  ask: Ask,
  list: AccessList,
  user: string,
): Promise<Map<string, { readonly role: string; readonly isLocked: boolean }>> {
  const stem = stemOf(list, user);
  const spaces = stem === undefined ? [] : await spacesOf(ask, stem, user);
  return new Map(
    spaces.map((found) => [
      found.space,
      { role: nameRole(found.standing), isLocked: found.isLocked },
    ]),
  );
}

/** Outside spaces. For a prefix with a claim, it is the text before that. */
function writablePrefixes(list: AccessList, user: string): Record<"own" | "shared", string[]> {
  const stem = stemOf(list, user);
  const owned = prefixesOwnedBy(list, user) ?? [];
  const own = owned.filter((prefix) => stem === undefined || !hasPrefix(prefix, `${stem}{`));
  const ofIssuer = (list.issuerOf(user)?.write ?? [])
    .filter((prefix) => claimIn(prefix) !== "sub")
    .map(textBeforePlaceholder);
  const ofUsers = [list.users.get(user), list.anonymous].flatMap((each) => each?.write ?? []);
  return { own, shared: [...ofIssuer, ...ofUsers] };
}

/** The characters that keys start with. A read cannot have the empty prefix, but a listing can. */
async function* initialsOf(ask: Ask): AsyncGenerator<string> {
  const listing = { prefix: "", limit: 1, conflictsOnly: false, timeoutMs: TERMS.timeoutMs };
  let after: string | undefined;
  do {
    const reply = await ask({ type: "keys", ...listing, after });
    const [initial] = reply.keys[0]?.key ?? "";
    if (initial !== undefined) yield initial;
    after = initial === undefined ? reply.after : lastKey(initial);
  } while (after !== undefined);
}

async function receiptBytesOf(ask: Ask, user: string): Promise<number> {
  let bytes = 0;
  for await (const keys of receiptKeysOf(ask, user)) {
    const charges = keys.map(async (key) => {
      const { versions } = await ask({ type: "read", key, others: [], unmerged: true, ...TERMS });
      return versions.flatMap((each) => (each.user === user ? chargeOfVersion(key, each) : []));
    });
    for (const charge of (await Promise.all(charges)).flat()) bytes += charge;
  }
  return bytes;
}
