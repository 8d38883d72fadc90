/** Reads a page of keys with their values, so that it never shows a part of an atomic update. */
import type { CausalContext, VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply, KeyEntry, KeysReply, KeysRequest } from "@vclock/protocol";
import { compareKeys, may } from "../../access/user.js";
import { narrow, visible, whyDenied } from "../../access/visible.js";
import { HttpError } from "../http-error.js";
import type { HttpClient, Unfiltered } from "../http-client.js";
import { contextFor } from "./documents.js";

export interface PageRequest {
  readonly client: HttpClient;
  readonly unfiltered: Unfiltered;
  readonly asked: Omit<KeysRequest, "id">;
  readonly session: VersionVector | undefined;
}

export interface KeyValues extends ChangedKey {
  readonly context: CausalContext;
}

/** @template T what the page has of each key */
export interface Page<T> {
  readonly keys: readonly T[];
  /** Where the next page starts; `undefined` on the last one. */
  readonly after: string | undefined;
}

/** How many keys or changes one request to the replica may look at. */
const SCANNED_MAX = 1_000;
/** How many values are read at once. */
const VALUES_AT_ONCE = 16;
/** A page ends once its values exceed this size. */
const PAGE_BYTES = 4 << 20;
/** How many replies with changes may correct a page. This also limits its memory. */
const CORRECTIONS_MAX = 16;

/** One request, which a server answers from one cut. @throws HttpError */
export async function readAtOnce(request: PageRequest): Promise<Page<KeyValues>> {
  const { unfiltered, asked, session } = request;
  const { user } = unfiltered;
  const listing = { ...asked, id: 0 };
  const why = whyDenied(user, listing);
  if (why !== undefined) throw HttpError.notAllowed(user, why);
  const reply = await unfiltered.ask({
    type: "read",
    key: (narrow(user, listing) as KeysRequest).prefix,
    page: { after: asked.after, limit: asked.conflictsOnly ? SCANNED_MAX : asked.limit },
    consistency: "one",
    session,
    timeoutMs: asked.timeoutMs,
  });
  const end = { ...reply, type: "keysReply", keys: [], after: reply.after } as const;
  const { after } = visible(user, listing, end) as KeysReply;
  return pageOf(asked, withContexts(reply.others ?? [], reply.clock), after);
}

/**
 * Reads key by key, and then applies the changes since the start, as an export does. This is for
 * pages that one serving store cannot read as a range of keys. Workers need not agree on a clock,
 * because an atomic update is within one of them.
 *
 * @param listLevel lists the keys of a level of the tree, to which no others are added
 * @throws HttpError
 * @see SPEC.md R-10
 */
export async function readAndCorrect(
  request: PageRequest,
  listLevel?: () => Promise<Page<KeyEntry>>,
): Promise<Page<KeyValues>> {
  const { client, unfiltered, asked } = request;
  let { clock: since } = await changesOf(request, undefined, request.session);
  // `since` is the newest clock of all workers. Waits until each has reached it, before they list
  // their keys.
  await changesOf(request, undefined, since);
  const listed = await (listLevel?.() ?? client.ask(asked));
  const { keys, after } = await readEach({ ...request, session: since }, listed);
  const found = new Map(keys.map((each) => [each.key, each]));
  const isInRange = (key: string): boolean =>
    compareKeys(key, asked.after ?? "") > 0 && compareKeys(key, after ?? key) <= 0;
  const isInPage = ({ key }: ChangedKey): boolean =>
    listLevel === undefined ? isInRange(key) && may(unfiltered.user, "list", key) : found.has(key);
  let session = keys.reduce((all, { context }) => all.merge(context.cut), since);
  for (let round = 0; round < CORRECTIONS_MAX; round++) {
    const { changes, next, clock, floor } = await changesOf(request, since, session);
    // Deletes below the delete horizon are forgotten, so the changes may lack some.
    if (!since.dominates(floor)) break;
    for (const each of withContexts(changes.filter(isInPage), clock)) found.set(each.key, each);
    if (next.dominates(clock)) {
      const all = [...found.values()];
      if (listLevel === undefined) all.sort((a, b) => compareKeys(a.key, b.key));
      return pageOf(asked, all, after);
    }
    since = next;
    session = clock;
  }
  throw new HttpError(503, "unavailable", "The keys change too fast. Use a longer prefix");
}

/**
 * Returns when the server has what the session has seen.
 * @param since `undefined` asks for no changes, only for the clock
 */
export function changesOf(
  { unfiltered, asked: { prefix, timeoutMs } }: PageRequest,
  since: VersionVector | undefined,
  session: VersionVector | undefined,
): Promise<ChangesReply> {
  const terms = { limit: SCANNED_MAX, waitMs: 0, timeoutMs, unmerged: false };
  return unfiltered.ask({ type: "changes", prefix, since, session, ...terms });
}

async function readEach(
  { unfiltered, asked: { timeoutMs }, session }: PageRequest,
  listed: Page<KeyEntry>,
): Promise<Page<KeyValues>> {
  const terms = { type: "read", others: [], consistency: "one", session, timeoutMs } as const;
  const read = async ({ key }: KeyEntry): Promise<KeyValues> => {
    const { versions, clock } = await unfiltered.ask({ ...terms, key });
    return { key, versions, context: contextFor(versions, clock) };
  };
  const keys: KeyValues[] = [];
  let bytes = 0;
  for (const group of groupsOf(listed.keys)) {
    if (bytes >= PAGE_BYTES) return { keys, after: keys.at(-1)?.key };
    for (const found of await Promise.all(group.map(read))) {
      keys.push(found);
      for (const { value } of found.versions) bytes += value.bytes.length;
    }
  }
  return { keys, after: listed.after };
}

/**
 * Splits a page into groups of at most `VALUES_AT_ONCE` values. A key with more values is a group
 * of its own.
 */
function* groupsOf(keys: readonly KeyEntry[]): Generator<readonly KeyEntry[]> {
  let group: KeyEntry[] = [];
  let values = 0;
  for (const entry of keys) {
    if (group.length > 0 && values + entry.siblings > VALUES_AT_ONCE) {
      yield group;
      group = [];
      values = 0;
    }
    group.push(entry);
    values += entry.siblings;
  }
  if (group.length > 0) yield group;
}

function withContexts(keys: readonly ChangedKey[], clock: VersionVector): readonly KeyValues[] {
  return keys.map((each) => ({ ...each, context: contextFor(each.versions, clock) }));
}

/** The keys that were asked for, up to the limit. */
function pageOf(
  { conflictsOnly, limit }: PageRequest["asked"],
  all: readonly KeyValues[],
  after: string | undefined,
): Page<KeyValues> {
  const keys = all.filter(({ versions }) => versions.length > (conflictsOnly ? 1 : 0));
  return { keys: keys.slice(0, limit), after: keys.length > limit ? keys[limit - 1]?.key : after };
}
