/**
 * Reads of several keys from one cut: a state that includes each atomic change fully or not at all.
 */
import type { ChangedKey, KeyPage, ReadReply } from "@vclock/protocol";
import { OutdatedServerError } from "../api/errors.js";
import { KeyRequests, type Requester } from "./requests.js";
import { checkKeys, inOrder } from "./many.js";
import type { EntriesOptions, ReadManyOptions } from "../api/options.js";
import { type Plan, takesOptionalFields } from "../connection/pending.js";
import { keyOf, pageSizeOf } from "./plans.js";
import type { ReadResult } from "../api/read-result.js";
import { readResult } from "./results.js";
import { throwToCaller } from "../connection/throw-to-caller.js";

/** Values may be large, so only a few keys are in flight at once. */
const GROUP_KEYS = 25;
const GROUPS_AT_ONCE = 4;
/**
 * The timeout of a group, after which its keys are read one by one. A server that is catching up
 * forwards single-key reads, but makes multi-key reads wait.
 */
const GROUP_WAIT_MS = 1000;

export async function readMany<T>(
  requester: Requester,
  keys: readonly string[],
  options: ReadManyOptions,
): Promise<readonly ReadResult<T>[]> {
  checkKeys(keys);
  const [key, ...others] = keys;
  if (key === undefined) return [];
  const access = new KeyRequests<T>(requester, key, options);
  if (others.length === 0) return [await access.read()];
  const reply = await ask(requester, access, { others, unmerged: options.unmerged });
  return Promise.all(resultsOf<T>(requester, reply, found(key, reply)));
}

/**
 * Lists the keys that start with `prefix`, with their values. Each page is from one cut.
 * `undefined` instead of the first page: the server runs an earlier release.
 */
export async function* pagesOf<T>(
  requester: Requester,
  prefix: string,
  options: EntriesOptions,
): AsyncGenerator<readonly ReadResult<T>[] | undefined, void, undefined> {
  const limit = pageSizeOf(options.pageSize);
  let after: string | undefined;
  do {
    let page: Page<T>;
    try {
      page = await readPage<T>(requester, prefix, { after, limit }, options);
    } catch (error) {
      if (!(error instanceof OutdatedServerError) || after !== undefined) throw error;
      yield undefined;
      return;
    }
    yield page.reads;
    after = page.after;
  } while (after !== undefined);
}

/** Keys with their values, from one cut. If there are more, `after` is where they start. */
export interface Page<T> {
  readonly reads: readonly ReadResult<T>[];
  readonly after: string | undefined;
}

export async function readPage<T>(
  requester: Requester,
  prefix: string,
  { keysOnly, ...page }: KeyPage & Pick<Extent, "keysOnly">,
  options: EntriesOptions = {},
): Promise<Page<T>> {
  const access = new KeyRequests<T>(requester, keyOf(prefix), options);
  const reply = await ask(requester, access, { others: [], page, keysOnly });
  const reads = await Promise.all(resultsOf<T>(requester, reply, reply.others ?? []));
  return { reads, after: reply.after };
}

/**
 * Reads any number of keys, in their order, with one request for each group. If one fails, for
 * example because the server runs an earlier release or a value is damaged, each further key has a
 * request of its own. So every key has the result or the error of its own read.
 *
 * @param accessOf called just before the item is read
 */
export async function* readEach<I, T>(
  requester: Requester,
  items: AsyncIterable<I> | Iterable<I>,
  accessOf: (item: I) => KeyRequests<T>,
): AsyncGenerator<ReadResult<T>, void, undefined> {
  let isGrouped = true;
  const readGroup = async (group: readonly I[]): Promise<readonly Promise<ReadResult<T>>[]> => {
    const accesses = group.map(accessOf);
    const [first, ...others] = accesses;
    if (first === undefined || others.length === 0 || !isGrouped) return readAlone(accesses);
    const { key, budget } = first;
    const timeoutMs = Math.max(1, Math.min(GROUP_WAIT_MS, Math.ceil(budget.remainingMs() / 2)));
    try {
      const extent = { others: others.map((other) => other.key), timeoutMs };
      const reply = await ask(requester, first, extent);
      return handled(resultsOf<T>(requester, reply, found(key, reply)));
    } catch (error) {
      if (budget.remainingMs() === 0 || budget.signal?.aborted === true) throw error;
      isGrouped = false;
      return readAlone(accesses);
    }
  };
  for await (const reads of inOrder(groupsOf(items), readGroup, GROUPS_AT_ONCE)) {
    for (const read of reads) yield await read;
  }
}

function readAlone<T>(accesses: readonly KeyRequests<T>[]): readonly Promise<ReadResult<T>>[] {
  return handled(accesses.map((access) => access.read()));
}

/** Avoids unhandled rejections while the caller awaits the promises one by one. */
function handled<T>(promises: readonly Promise<T>[]): readonly Promise<T>[] {
  for (const promise of promises) promise.catch(() => {});
  return promises;
}

async function* groupsOf<I>(
  items: AsyncIterable<I> | Iterable<I>,
): AsyncGenerator<readonly I[], void, undefined> {
  let group: I[] = [];
  for await (const item of items) {
    group.push(item);
    if (group.length < GROUP_KEYS) continue;
    yield group;
    group = [];
  }
  if (group.length > 0) yield group;
}

interface Extent {
  readonly others: readonly string[];
  readonly unmerged?: boolean | undefined;
  readonly page?: KeyPage;
  readonly keysOnly?: boolean | undefined;
  /** How long the server may take; by default, as long as the caller waits. */
  readonly timeoutMs?: number;
}

async function ask(
  { route, state }: Requester,
  access: KeyRequests<unknown>,
  { keysOnly, ...extent }: Extent,
): Promise<ReadReply> {
  const { key, consistency, session } = access.fields(undefined);
  const plan: Plan<ReadReply> = {
    reply: "readReply",
    writes: false,
    needsAll: consistency === "all",
    request: (id, timeoutMs, to) => {
      const optional = keysOnly && takesOptionalFields(to) && { keysOnly };
      return { type: "read", id, key, consistency, session, timeoutMs, ...extent, ...optional };
    },
  };
  const asked = route.call(plan, access.budget);
  const reply = await (state?.guard(asked) ?? asked).catch(throwToCaller);
  state?.saw(reply.clock);
  return reply;
}

function resultsOf<T>(
  { shared }: Requester,
  reply: ReadReply,
  keys: readonly ChangedKey[],
): Promise<ReadResult<T>>[] {
  const { codec } = shared.settings;
  return keys.map(async ({ key, versions }) =>
    readResult(key, reply, await codec.decode<T>(key, versions)),
  );
}

function found(key: string, { versions, others = [] }: ReadReply): readonly ChangedKey[] {
  return [{ key, versions }, ...others];
}
