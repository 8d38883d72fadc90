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

/**
 * How long a worker is asked to wait for a change. If it fails meanwhile, its changes are late by
 * as much.
 */
const WAIT_MS_MAX = 5_000;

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
  const { since, waitMs } = request;
  const waitUntilMs = performance.now() + waitMs;
  const followed = partsToFollow(request, workers.range);
  const limit = Math.ceil(request.limit / workers.count(followed));
  const atOnce = { ...asked, request: { ...request, limit, waitMs: 0 } };
  for (;;) {
    const parts = await workers.askAll(atOnce, followed);
    const newest = parts.reduce((all, { reply }) => all.merge(reply.clock), VersionVector.empty);
    if (since === undefined) return join(workers.name, request, parts, newest);
    const leftMs = waitUntilMs - performance.now();
    if (!parts.every(isQuiet)) {
      const isLevel = parts.every(({ reply }) => reply.clock.equals(newest));
      if (isLevel || !parts.every(isComplete)) return join(workers.name, request, parts);
      // Asks again at the newest clock. Otherwise the client would get the newest changes
      // repeatedly, until the slowest worker has them.
      const level = { ...atOnce, request: { ...atOnce.request, session: newest } };
      return join(workers.name, request, await workers.askAll(level, followed));
    }
    if (leftMs <= 0) return join(workers.name, request, parts);
    await untilChange(workers, asked, parts, Math.min(leftMs, WAIT_MS_MAX));
  }
}

/** Returns when one of the workers has a change to report, or at the deadline. */
async function untilChange(
  workers: Workers,
  asked: Following,
  parts: readonly Part[],
  waitMs: number,
): Promise<void> {
  const enough = new AbortController();
  const signal = AbortSignal.any([asked.signal, enough.signal]);
  const waits = parts.map(async ({ part, reply }) => {
    const request = { ...asked.request, since: reply.next, waitMs };
    if (isQuiet(await workers.ask(part, { ...asked, signal, request }))) throw new Error("quiet");
  });
  // If all workers are quiet or fail, the next round of `gather` finds that out.
  await Promise.any(waits).catch(() => undefined);
  enough.abort();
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
  const floor = replies.reduce((all, reply) => all.merge(reply.floor), VersionVector.empty);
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
    newest: replies.reduce((all, reply) => all.merge(reply.clock), VersionVector.empty),
    floor,
    server,
    unmerged,
  } as const;
  return device === undefined ? joined : { ...joined, ...forDevice(replies, changes) };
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

function meet([first = VersionVector.empty, ...others]: readonly VersionVector[]): VersionVector {
  return others.reduce((common, clock) => common.meet(clock), first);
}
