/**
 * Merges the changes of the workers that have the prefixes of a request.
 *
 * Their clocks differ, and the reply's clock is what all of them cover. So some keys may be newer
 * than that clock, and a later reply repeats them. The clock never covers a change that the reply
 * leaves out: an update based on it would replace a value that its writer has not seen.
 */
import { formatDot, VersionVector } from "@vclock/clock";
import type { ChangedKey, ChangesReply, ChangesRequest, Receipt } from "@vclock/protocol";
import { abridged, type GatheredReply } from "@vclock/protocol/internal";
import { partsToFollow } from "../place.js";
import type { Asked, PartReply, Workers } from "../workers.js";

/** One error ends all waits, because a new one would take longer to make than the request. */
const ENOUGH = new Error("the reply is not needed any more");

type Following = Asked<ChangesRequest>;
type Part = PartReply<ChangesRequest>;

/** @throws FailedRequest */
export async function changesTogether(workers: Workers, asked: Following): Promise<ChangesReply> {
  const { request } = asked;
  if (request.wantsDigest !== true) return gather(workers, asked);
  // The pages of the workers end at different dots, so their digests could not be added up.
  const whole = { ...request, wantsDigest: undefined, known: undefined, bytesMax: undefined };
  return abridged(request, await gather(workers, { ...asked, request: whole }));
}

async function gather(workers: Workers, asked: Following): Promise<ChangesReply> {
  const { request } = asked;
  const followed = partsToFollow(request, workers.range);
  const limit = Math.ceil(request.limit / workers.count(followed));
  const atOnce = { ...asked, request: { ...request, limit, waitMs: 0 } };
  if (request.since === undefined) {
    const parts = await workers.askAll(atOnce, followed);
    return join(workers.name, request, parts, merge(parts.map(({ reply }) => reply.clock)));
  }
  const waitUntilMs = performance.now() + request.waitMs;
  // Workers of earlier releases ignore `lastPart`, so their shares must be known before the wait.
  if (request.waitMs > 0 && !workers.knows(followed)) await workers.askAll(atOnce, followed);
  let first: readonly Part[] | undefined;
  while (first === undefined) {
    const waitMs = Math.ceil(waitUntilMs - performance.now());
    first = waitMs > 0 ? await untilChange(workers, atOnce, followed, waitMs) : [];
  }
  return join(workers.name, request, await levelled(workers, atOnce, followed, first));
}

/**
 * @returns the first reply with a change, or else all replies when the wait is over. `undefined`
 *   if a worker has fewer parts than expected, so that the wait must start over
 */
async function untilChange(
  workers: Workers,
  asked: Following,
  followed: readonly number[] | undefined,
  waitMs: number,
): Promise<readonly Part[] | undefined> {
  const enough = new AbortController();
  const end = (): void => enough.abort(ENOUGH);
  asked.signal.throwIfAborted();
  asked.signal.addEventListener("abort", end);
  const waiting = { ...asked, signal: enough.signal, request: { ...asked.request, waitMs } };
  try {
    return await new Promise((resolve, reject) => {
      const waits = workers.onePerWorker(followed).map(async (part) => {
        const lastPart = workers.lastOf(part);
        const response = await workers.ask(part, { ...waiting, lastPart });
        if (!isQuiet(response)) resolve([response]);
        else if (response.last < lastPart) resolve(undefined);
        return response;
      });
      Promise.all(waits).then(resolve, reject);
    });
  } finally {
    asked.signal.removeEventListener("abort", end);
    end();
  }
}

/**
 * Adds the replies of the other workers, at a clock that covers the changes. Otherwise the client
 * would get these changes repeatedly, until the slowest worker has passed them.
 */
async function levelled(
  workers: Workers,
  asked: Following,
  followed: readonly number[] | undefined,
  known: readonly Part[],
): Promise<readonly Part[]> {
  const askAt = (clock: VersionVector, have: readonly Part[]): Promise<readonly Part[]> => {
    const session = asked.request.session?.merge(clock) ?? clock;
    return workers.askAll({ ...asked, request: { ...asked.request, session } }, followed, have);
  };
  const parts = await askAt(newestOf(known), known);
  const newest = newestOf(parts);
  const level = parts.filter(({ reply }) => reply.clock.dominates(newest));
  return level.length === parts.length || !parts.every(isComplete) ? parts : askAt(newest, level);
}

/**
 * Merges the workers' replies into one.
 * @param clock of the result; by default, what all workers cover
 */
function join(
  server: string,
  { id, since = VersionVector.empty, unmerged, device }: ChangesRequest,
  parts: readonly Part[],
  clock: VersionVector = meet(parts.map(({ reply }) => reply.clock)),
): GatheredReply {
  const replies = parts.map(({ reply }) => reply);
  const isAll = parts.every(isComplete);
  const next = isAll ? clock : meet(replies.map((reply) => reply.next));
  const floor = merge(replies.map((reply) => reply.floor));
  // Two workers may have the same part.
  const changed = new Map(
    replies.flatMap(({ changes }) => changes.map((each) => [each.key, each])),
  );
  const changes = [...changed.values()].filter((each) => isAll || !isLater(each, since, next));
  const joined = {
    type: "changesReply",
    id,
    changes,
    next,
    clock,
    newest: newestOf(parts).merge(clock),
    floor,
    server,
    unmerged,
  } as const;
  if (device === undefined) return joined;
  return { ...joined, ...forDevice(replies, changes), gaps: gapsIn(replies, since) };
}

/** The prefixes with a gap, if every worker that has one names them. */
function gapsIn(replies: readonly ChangesReply[], since: VersionVector): string[] | undefined {
  const named = replies.filter(({ floor }) => !since.dominates(floor)).map(({ gaps }) => gaps);
  if (named.length === 0 || !named.every((gaps) => gaps !== undefined)) return undefined;
  return [...new Set(named.flat())];
}

function forDevice(
  replies: readonly ChangesReply[],
  changes: readonly ChangedKey[],
): Pick<ChangesReply, "receipts" | "timeMs" | "merged"> {
  const times = replies.flatMap(({ timeMs }) => timeMs ?? []);
  const kept = new Set(changes);
  const merged = replies.flatMap((reply) => {
    const keys = new Set(reply.changes.filter((each) => kept.has(each)).map(({ key }) => key));
    return reply.merged?.filter(([key]) => keys.has(key)) ?? [];
  });
  return {
    receipts: receiptsIn(replies),
    timeMs: times.length === replies.length ? Math.min(...times) : undefined,
    merged: merged.length > 0 ? merged : undefined,
  };
}

/** Each receipt once. */
export function receiptsIn(replies: readonly ChangesReply[]): Receipt[] {
  const found = replies.flatMap((reply) => reply.receipts ?? []);
  return [...new Map(found.map((each) => [formatDot(each.dot), each])).values()];
}

/** Whether a change is left to a later reply, because another worker has not reached it yet. */
function isLater({ versions }: ChangedKey, since: VersionVector, next: VersionVector): boolean {
  const fresh = versions.filter(({ dot }) => !since.covers(dot));
  return fresh.length > 0 && !fresh.some(({ dot }) => next.covers(dot));
}

/** Whether a worker has reported all changes up to its clock. */
function isComplete({ reply }: Part): boolean {
  return reply.next.dominates(reply.clock);
}

function isQuiet(part: Part): boolean {
  const { changes, receipts = [] } = part.reply;
  return changes.length === 0 && receipts.length === 0 && isComplete(part);
}

/** The clock of the newest data in these replies. A quiet reply is true of older clocks too. */
function newestOf(parts: readonly Part[]): VersionVector {
  return merge(parts.filter((part) => !isQuiet(part)).map(({ reply }) => reply.clock));
}

function merge(clocks: readonly VersionVector[]): VersionVector {
  return clocks.reduce((all, clock) => all.merge(clock), VersionVector.empty);
}

function meet([first = VersionVector.empty, ...others]: readonly VersionVector[]): VersionVector {
  return others.reduce((common, clock) => common.meet(clock), first);
}
