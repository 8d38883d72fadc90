/**
 * Checks the answers to clients that follow the changes: they skip nothing and show only what is
 * true (P-10).
 */
import { dotsEqual, type VersionVector } from "@vclock/clock";
import { digestOf, isWithin } from "@vclock/protocol/internal";
import type { Follower, Notification } from "../cluster/followers.js";
import type { Instance } from "../cluster/instance.js";
import { COUNTER, LEASE } from "../cluster/requests.js";
import type { CausalModel } from "../model/causal-model.js";
import { Violation } from "../violation.js";
import { checkSeen } from "./counter.js";
import type { Knowledge } from "./knowledge.js";
import { checkClock, checkSession } from "./replies.js";
import { checkHidden, list, listCarried, withoutHidden } from "./shows.js";

/**
 * @returns whether the client can continue from there: false if the server has another disk since
 *   it answered
 */
export function checkChanges(
  knowledge: Knowledge,
  instance: Instance,
  notification: Notification,
): boolean {
  const { request, follower, reply } = notification;
  if (request.wantsDigest === true) {
    checkDigest(notification);
    return true;
  }
  // A wait that times out ends at the last cut that the server has looked at for it.
  const hasTimedOut = request.waitMs > 0 && reply.changes.length === 0;
  const cut = checkClock(knowledge, instance, reply, hasTimedOut);
  if (cut === undefined) return false;
  const { server, changes, next } = reply;
  const { since, session } = request;
  const by = `${server}, followed by ${follower.name},`;
  checkSession(since, cut, by);
  checkSession(session, cut, by);
  const wallMs = knowledge.wallMsOf(server);
  for (const { key, versions } of changes) {
    checkSeen(knowledge, by, key, versions, cut, wallMs);
    if (server === instance.name) checkHidden(knowledge.model, by, versions, wallMs);
  }
  if (!cut.dominates(next) || (since !== undefined && !next.dominates(since))) {
    throw new Violation(
      "P-10",
      `${by} goes from ${since?.toString()} to ${next.toString()} and has ${cut.toString()}`,
    );
  }
  if (!next.dominates(cut)) return true;
  // Any server may have sent a key.
  const { model, keys, cluster } = knowledge;
  const aheadMs = [...cluster.instances.values()].map(({ wallAheadMs }) => wallAheadMs);
  checkCopy(model, keys, follower, by, cut, cluster.wallMs + Math.max(...aheadMs));
  return true;
}

/** The digest of the cut that a device has pulled is that of its copy. */
export function checkDigest({ request, follower, reply }: Notification): void {
  const { name, prefixes, gaps, copy, since } = follower;
  const by = `${reply.server}, compared by ${name},`;
  checkSession(request.session, reply.clock, by);
  // The lease can expire between two replies.
  if (!reply.clock.equals(since) || gaps.length > 0 || isWithin(prefixes, LEASE)) return;
  const keys = Array.from(copy, ([key, versions]) => ({ key, versions }));
  if (reply.digest === digestOf(keys, request.since, reply.next)) return;
  const page = `${request.since?.toString()} to ${reply.next.toString()}`;
  throw new Violation("R-25", `${by} has a wrong digest from ${page} at ${since.toString()}`);
}

/**
 * A client that got all changes up to a cut has exactly its versions.
 * @param wallMs what has expired by then may be missing
 */
export function checkCopy(
  model: CausalModel,
  keys: Iterable<string>,
  { copy, gaps, prefixes }: Follower,
  by: string,
  cut: VersionVector,
  wallMs: number,
): void {
  for (const key of keys) {
    if (key === COUNTER) continue;
    const versions = copy.get(key) ?? [];
    const live = withoutHidden(
      isWithin(prefixes, key) ? model.live(key, cut) : [],
      versions,
      wallMs,
    );
    const demanded = list(live);
    const has = listCarried(versions);
    if (has === demanded) continue;
    // After a warning about forgotten deletes, the copy can have too many versions, but not too
    // few.
    const isComplete = live.every(({ dot }) => versions.some((other) => dotsEqual(other.dot, dot)));
    if (isWithin(gaps, key) && isComplete) continue;
    throw new Violation(
      "P-10",
      `${by} has sent all changes up to ${cut.toString()}, with ${has} for ${key} instead of ${demanded}`,
    );
  }
}
