/**
 * Which process of this node issued which of its operations.
 *
 * A disk that went back in time has forgotten dots that others have. Comparing counters does not
 * always show it: a server whose old disk was restored may issue as many dots again before it
 * reaches a peer. So each start of the process has a *boot id* of its own. All servers remember the
 * boot id that issued the newest dot of each node, and announce it to that node. If the node did
 * not issue that dot under that boot id, its disk went back.
 *
 * @see SPEC.md R-8
 */
import type { NodeId, VersionVector } from "@vclock/clock";
import type { KnownOfYou } from "@vclock/protocol";
import type { Cut, OwnRun } from "./layout/records.js";

/**
 * A boot id is kept until every member has what was issued under it, but never more of them than
 * this.
 */
export const OWN_BOOTS_MAX = 1_024;

/**
 * Adds the boot id `run`, whose first dot will have the counter `first`. One that issued nothing is
 * forgotten.
 */
export function addBoot(runs: readonly OwnRun[], first: number, run: string): OwnRun[] {
  const kept = runs.filter((other) => other.first < first);
  return [...kept, { first, run }].slice(-OWN_BOOTS_MAX);
}

/** Forgets the boot ids whose dots every member has, except the last of them. */
export function pruneBoots(runs: readonly OwnRun[], everyoneHas: number): readonly OwnRun[] {
  const keepFrom = runs.findLastIndex(({ first }) => first <= everyoneHas);
  return keepFrom <= 0 ? runs : runs.slice(keepFrom);
}

/** Whether a peer's knowledge of this node's dots fits what this node issued up to `counter`. */
export function agrees(runs: readonly OwnRun[], counter: number, known: KnownOfYou): boolean {
  if (known.counter === 0) return true;
  if (known.counter > counter) return false;
  const issuedIn = runs.findLast(({ first }) => first <= known.counter);
  return issuedIn === undefined || issuedIn.run === known.run;
}

/** Which boot id issued the newest dot of each node, when a clock is joined with another. */
export function mergeBoots(
  local: Cut,
  remoteClock: VersionVector,
  remoteRuns: Iterable<readonly [NodeId, string]>,
): ReadonlyMap<NodeId, string> {
  const runs = new Map(local.runs);
  for (const [node, run] of remoteRuns) {
    if (remoteClock.get(node) > local.clock.get(node)) runs.set(node, run);
  }
  return runs;
}
