/**
 * Erases an end user's keys and receipts with ordinary requests, so it works in clusters and sites.
 *
 * @see SPEC.md R-23
 */
import {
  erasureNotice,
  isSpaceState,
  mayBeHead,
  receiptsListing,
  receiptsOf,
  receiptValue,
  spaceKeyOf,
  pastPrefix,
  textValue,
} from "@vclock/protocol/internal";
import { contextOf } from "@vclock/replica/internal";
import { type Ask, Operations } from "./operations.js";
import { PAGE_KEYS, TERMS } from "./user-spaces.js";

/** Each pass finds what was written during the one before. */
const PASSES_MAX = 4;
const NOTICE_TTL_MS = 60_000;

/** How many keys were erased. */
export interface Erased {
  readonly prefixes: readonly { readonly prefix: string; readonly keys: number }[];
  readonly receipts: number;
  /** False if clients kept writing, so that the last pass still found something. */
  readonly isComplete: boolean;
}

interface EraseOptions {
  /** Spaces whose keys stay. */
  readonly kept?: ReadonlySet<string>;
  /** Only count. */
  readonly isDryRun?: boolean;
}

/**
 * Erases an end user's data.
 *
 * @param ask sends requests with the server's own permissions
 * @param prefixes all keys with these prefixes are deleted, even those that other users wrote. The
 *   locks of spaces stay
 */
export async function erase(
  ask: Ask,
  user: string,
  prefixes: readonly string[],
  options: EraseOptions = {},
): Promise<Erased> {
  const counts = prefixes.map((prefix) => ({ prefix, keys: 0 }));
  let receipts = 0;
  let isComplete = false;
  for (let pass = 0; pass < PASSES_MAX && !isComplete; pass++) {
    let found = 0;
    for (const count of counts) {
      const fields = await deleteKeys(ask, count.prefix, (key) => !mayBeHead(key), options);
      const keys = fields + (await deleteKeys(ask, count.prefix, mayBeHead, options));
      count.keys += keys;
      found += keys;
    }
    const blanked = await blankReceipts(ask, user, options);
    receipts += blanked;
    isComplete = found + blanked === 0 || options.isDryRun === true;
  }
  return { prefixes: counts, receipts, isComplete };
}

/**
 * Makes every server remove a user's name and prefixes from its prefix indexes. The notices are
 * deletes, so they reach a server that is down now, and leave no key behind.
 *
 * @param parts how many the site has; 1 in a cluster
 */
export async function eraseFromIndexes(
  ask: Ask,
  user: string,
  prefixes: readonly string[],
  parts: number,
): Promise<void> {
  const operations = new Operations(ask);
  const terms = { ...TERMS, context: undefined };
  const notify = async (key: string): Promise<void> => {
    // A delete that finds nothing is not replicated. If this server stops in between, the TTL ends.
    const { clock: session } = await operations.update(key, textValue(""), {
      ...terms,
      ttlMs: NOTICE_TTL_MS,
    });
    await operations.delete(key, { ...terms, session });
  };
  const own = `${user}/`;
  for (const name of [own, ...prefixes.filter((prefix) => !prefix.includes(own))])
    await Promise.all(
      Array.from({ length: parts }, (_, part) => notify(erasureNotice(name, part, parts))),
    );
}

async function deleteKeys(
  ask: Ask,
  prefix: string,
  isMeant: (key: string) => boolean,
  { kept, isDryRun }: EraseOptions,
): Promise<number> {
  const operations = new Operations(ask);
  const keptSpaceOf = (key = ""): string | undefined => {
    const space = spaceKeyOf(key)?.space;
    return space !== undefined && kept?.has(space) ? space : undefined;
  };
  const stays = (key: string): boolean => keptSpaceOf(key) !== undefined || isSpaceState(key);
  let deleted = 0;
  let after: string | undefined;
  do {
    // A paged read, because a listing has no consistency level.
    const page = { after, limit: PAGE_KEYS };
    const reply = await ask({ type: "read", key: prefix, others: [], page, ...TERMS });
    const { others = [], clock: session } = reply;
    const terms = { ...TERMS, session, context: undefined };
    const keys = others.map(({ key }) => key).filter((key) => isMeant(key) && !stays(key));
    // The keys of a page are deleted at the same time.
    if (!isDryRun) await Promise.all(keys.map((key) => operations.delete(key, terms)));
    deleted += keys.length;
    const skipped = keptSpaceOf(reply.after);
    after = skipped === undefined ? reply.after : pastPrefix(skipped);
  } while (after !== undefined);
  return deleted;
}

/** Yields the keys that have receipts of a user, a page at a time. */
export async function* receiptKeysOf(ask: Ask, user: string): AsyncGenerator<string[]> {
  const listing = { prefix: receiptsListing(user), limit: PAGE_KEYS, conflictsOnly: false };
  let after: string | undefined;
  do {
    const reply = await ask({ type: "keys", ...listing, after, timeoutMs: TERMS.timeoutMs });
    yield reply.keys.map(({ key }) => key);
    after = reply.after;
  } while (after !== undefined);
}

async function blankReceipts(ask: Ask, user: string, options: EraseOptions): Promise<number> {
  const operations = new Operations(ask);
  let blanked = 0;
  for await (const keys of receiptKeysOf(ask, user)) {
    const counts = await Promise.all(keys.map((key) => blank(operations, key, user, options)));
    for (const count of counts) blanked += count;
  }
  return blanked;
}

/**
 * Replaces the receipts of one writer with the last of them, without its user and dots. Without any
 * receipt, a device would conclude that the servers have lost its data, and could send it again.
 *
 * @returns how many it has replaced
 */
async function blank(
  operations: Operations,
  key: string,
  user: string,
  { isDryRun }: EraseOptions,
): Promise<number> {
  const { versions } = await operations.read(key, { ...TERMS, others: [], unmerged: true });
  const [last] = receiptsOf(versions).toSorted((a, b) => b.number - a.number);
  const named = versions.filter((version) => version.user === user);
  if (last === undefined || named.length === 0) return 0;
  if (isDryRun) return named.length;
  const value = receiptValue(
    last.number,
    last.print,
    last.dots.map(() => 0),
  );
  await operations.update(key, value, {
    ...TERMS,
    context: contextOf(versions),
    ttlMs: Math.max(1, ...versions.map(({ ttlMs = 0 }) => ttlMs)),
  });
  return named.length;
}
