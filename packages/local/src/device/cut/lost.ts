/** Notices what the servers have lost in a restore, and prepares the outbox. @see SPEC.md D-10 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import { unsend, UNSENT } from "../outbox/outcome.js";
import type { Restored } from "../rules.js";
import type { Change, Lost, StateChanges, StoredVersion } from "../state.js";
import { dotsOf, hasExpired, isSameValue, within, withRealDots } from "../view.js";
import { isIn, isSameVersion, returned } from "./compare.js";

/** Beyond this many forks, the oldest two are merged. At worst, that leaves more siblings. */
const FORKS_MAX = 8;

/** Records a fork: from now on, contexts that were taken earlier cover only the safe dots. */
export function fork(delta: StateChanges, safe: VersionVector): void {
  const serial = delta.meta.serial + 1;
  const forks = [...delta.meta.forks, { serial, safe }];
  const [first, second] = forks;
  if (first && second && forks.length > FORKS_MAX)
    forks.splice(0, 2, { serial: second.serial, safe: first.safe.meet(second.safe) });
  delta.setMeta({ serial, forks });
  for (const change of delta.list("changes"))
    delta.setChange(change, { context: within(delta.meta, change.context, safe) });
}

/**
 * The servers have lost dots. Runs before the rows get their new versions.
 *
 * @param fresh the new versions of the keys that differ
 * @param safe the dots that the servers still have, with the same meaning
 */
export function reset(
  delta: StateChanges,
  fresh: ReadonlyMap<string, readonly StoredVersion[]>,
  safe: VersionVector,
  nowMs: number,
): void {
  const { resets, push, flight, confirmed } = delta.meta;
  const lostCount = delta.rules.keepLost(delta, { fresh, safe, nowMs });
  delta.setMeta({
    resets: resets + 1,
    lostCount,
    confirmed: confirmed.meet(safe),
    ahead: delta.meta.ahead.filter(({ dot }) => safe.covers(dot)),
    repeats: [],
    witness: undefined,
  });
  fork(delta, safe);
  for (const key of delta.keys()) {
    const { aliases } = delta.row(key);
    const kept = aliases.filter(({ dot }) => safe.covers(dot));
    if (kept.length < aliases.length) delta.setRow(key, { aliases: kept });
  }
  const requeued: Change[] = [];
  for (const change of delta.list("changes")) {
    // Do not delete the duplicate: the servers may have lost the original.
    if (change.isCleanup) delta.setChange(change, { context: CausalContext.empty });
    if (change.receipt === undefined || safe.covers(change.receipt)) continue;
    const isInFlight = flight !== undefined && change.push === push;
    if (isInFlight) {
      delta.setChange(change, { ...UNSENT, push });
    } else {
      unsend(delta, change);
      requeued.push(change);
    }
  }
  delta.rules.afterReset(delta, requeued);
}

/** The versions of a key that the servers have lost, unless the outbox will send them again. */
export function findLost(
  delta: StateChanges,
  key: string,
  { fresh, safe, nowMs }: Restored,
): Omit<Lost, "serial">[] {
  const row = delta.row(key);
  const now = fresh.get(key) ?? [];
  const back = returned(row.versions, now, safe).filter((version) => isIn(safe, version));
  const stays = (version: StoredVersion): boolean =>
    isIn(safe, version) ||
    now.some((each) => isSameVersion(each, version) || isSameValue(each.value, version.value));
  const isSentAgain = ({ dot }: StoredVersion): boolean =>
    row.changes.some((change) => change.dot !== undefined && dotsEqual(change.dot, dot));
  const isCovered = ({ dot }: StoredVersion): boolean =>
    row.changes.some((each) => !each.isCleanup && withRealDots(delta.meta, row, each).covers(dot));
  const lost: Omit<Lost, "serial">[] = [];
  for (const version of row.versions) {
    if (stays(version) || hasExpired(version, nowMs) || isSentAgain(version)) continue;
    // The total of a counter includes those of its parts that the servers still have.
    const replaced = [...back, version].flatMap(dotsOf).filter((dot) => safe.covers(dot));
    const context = CausalContext.of(VersionVector.empty, replaced);
    lost.push({ version, context, ...(isCovered(version) && { isReplaced: true }) });
  }
  return lost;
}

/**
 * A lost version leaves the list when the cut has its value again. Dots are not compared, because
 * a restored server can give the same dot to another value.
 */
export function forgetFound(delta: StateChanges, key: string): void {
  // An equal role need not be the lost one, so the rules decide about access keys.
  if (delta.rules.classifyKey(key).isAccessKey) return;
  const { versions, lost: all } = delta.row(key);
  const lost = all.filter(
    ({ version }) => !versions.some(({ value }) => isSameValue(value, version.value)),
  );
  if (lost.length < all.length) delta.setRow(key, { lost });
}
