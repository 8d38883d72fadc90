/**
 * Erases an end user's keys and receipts with ordinary requests, so it works in clusters and sites.
 *
 * @see SPEC.md R-23
 */
import { mayBeHead, receiptsListing, receiptsOf, receiptValue } from "@vclock/protocol/internal";
import { contextOf } from "@vclock/replica/internal";
import { type Ask, Operations } from "./operations.js";

/** The keys of a page are changed at the same time. */
const PAGE_KEYS = 200;
const TERMS = { consistency: "quorum", timeoutMs: 30_000, session: undefined } as const;
/** Each pass finds what was written during the one before. */
const PASSES_MAX = 4;

/** How many keys were erased. */
export interface Erased {
  readonly prefixes: readonly { readonly prefix: string; readonly keys: number }[];
  readonly receipts: number;
  /** False if clients kept writing, so that the last pass still found something. */
  readonly isComplete: boolean;
}

/**
 * Erases an end user's data.
 *
 * @param ask sends requests with the server's own permissions
 * @param prefixes all keys with these prefixes are deleted, even those that other users wrote
 */
export async function erase(ask: Ask, user: string, prefixes: readonly string[]): Promise<Erased> {
  const counts = prefixes.map((prefix) => ({ prefix, keys: 0 }));
  let receipts = 0;
  let isComplete = false;
  for (let pass = 0; pass < PASSES_MAX && !isComplete; pass++) {
    isComplete = true;
    for (const count of counts) {
      const fields = await deleteKeys(ask, count.prefix, (key) => !mayBeHead(key));
      const keys = fields + (await deleteKeys(ask, count.prefix, mayBeHead));
      count.keys += keys;
      isComplete &&= keys === 0;
    }
    const blanked = await blankReceipts(ask, user);
    receipts += blanked;
    isComplete &&= blanked === 0;
  }
  return { prefixes: counts, receipts, isComplete };
}

async function deleteKeys(
  ask: Ask,
  prefix: string,
  isMeant: (key: string) => boolean,
): Promise<number> {
  const operations = new Operations(ask);
  let deleted = 0;
  let after: string | undefined;
  do {
    // A paged read, because a listing has no consistency level.
    const page = { after, limit: PAGE_KEYS };
    const reply = await ask({ type: "read", key: prefix, others: [], page, ...TERMS });
    const { others = [], clock: session } = reply;
    const terms = { ...TERMS, session, context: undefined };
    const keys = others.map(({ key }) => key).filter(isMeant);
    await Promise.all(keys.map((key) => operations.delete(key, terms)));
    deleted += keys.length;
    after = reply.after;
  } while (after !== undefined);
  return deleted;
}

async function blankReceipts(ask: Ask, user: string): Promise<number> {
  const listing = { prefix: receiptsListing(user), limit: PAGE_KEYS, conflictsOnly: false };
  const operations = new Operations(ask);
  let blanked = 0;
  let after: string | undefined;
  do {
    const reply = await ask({ type: "keys", ...listing, after, timeoutMs: TERMS.timeoutMs });
    const counts = await Promise.all(reply.keys.map(({ key }) => blank(operations, key, user)));
    for (const count of counts) blanked += count;
    after = reply.after;
  } while (after !== undefined);
  return blanked;
}

/**
 * Replaces the receipts of one writer with the last of them, without its user and dots. Without any
 * receipt, a device would conclude that the servers have lost its data, and could send it again.
 *
 * @returns how many it has replaced
 */
async function blank(operations: Operations, key: string, user: string): Promise<number> {
  const { versions } = await operations.read(key, { ...TERMS, others: [], unmerged: true });
  const [last] = receiptsOf(versions).toSorted((a, b) => b.number - a.number);
  const named = versions.filter((version) => version.user === user);
  if (last === undefined || named.length === 0) return 0;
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
