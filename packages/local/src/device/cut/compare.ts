/** What a complete pull would take away from the device's cut. @see SPEC.md D-10 */
import {
  CausalContext,
  type Dot,
  dotsEqual,
  formatDot,
  type NodeId,
  VersionVector,
} from "@vclock/clock";
import { fingerprintOfValue, isWithin, withinTest } from "@vclock/protocol/internal";
import { listPaused, pausedAt } from "../paused.js";
import type { StoredVersion, StateChanges } from "../state.js";
import { dotsOf, hasExpired, isSameValue } from "../view.js";
import { firstLostCounters, isMerged } from "./lost-dots.js";
import type { Pull } from "./pull.js";

/** The clocks of servers differ, so one may hide a version this much earlier than another. */
const EXPIRING_MS = 600_000;

export interface Difference {
  /** Whether a version would vanish without being replaced, or a replaced one would come back. */
  readonly goesBack: boolean;
  /** Whether the servers have issued dots of the cut again, for other operations. */
  readonly isReused: boolean;
}

export function compare(delta: StateChanges, pull: Pull, nowMs: number): Difference {
  const { meta } = delta;
  const clock = pull.since;
  const isLevel = clock.dominates(meta.seen);
  let goesBack = pull.isMoved && !clock.dominates(pull.confirmed);
  let isReused = pull.lacksWitness;
  const isLacking = (each: StoredVersion): boolean =>
    !hasExpired(each, nowMs) && !isIn(clock, each);
  const isCopied = withinTest(meta.copied);
  const damaged = pull.isCheck ? damagedKeys(delta, pull) : undefined;
  for (const [key, fresh] of pull.overlay.rows) {
    if (damaged?.has(key)) continue;
    goesBack ||= pull.isMoved && delta.row(key).versions.some(isLacking);
    if (!isCopied(key)) continue;
    goesBack ||= !isLevel && returned(delta.row(key).versions, fresh, meta.seen).length > 0;
    isReused ||= pull.isExact && isUnexplained(delta, pull, key, nowMs);
  }
  return { goesBack, isReused };
}

/**
 * The keys that differ because a storage without checksums was damaged (D-17). Taking that for a
 * rollback would list the wrong values as lost, and send them.
 */
function damagedKeys(delta: StateChanges, { overlay, runs, isMoved }: Pull): ReadonlySet<string> {
  const { clock, seen } = delta.meta;
  // Servers that have not restarted were not rolled back.
  if (runs.size === 0 && !isMoved && clock.dominates(seen)) return new Set(overlay.rows.keys());
  // Damage leaves most fields of a version as they were. A dot that is issued again does not.
  const traitsOf = (key: string, { dot, writtenAtMs, value }: StoredVersion): string[] => {
    const fields = [key, formatDot(dot), writtenAtMs, fingerprintOfValue(value)];
    return fields.map((_, left) => JSON.stringify(fields.map((field, at) => at !== left && field)));
  };
  const without = (
    some: readonly StoredVersion[],
    others: readonly StoredVersion[],
  ): StoredVersion[] =>
    some.filter((version) => !others.some((other) => isSameVersion(version, other)));
  const missing = new Map<string, string>();
  for (const [key, fresh] of overlay.rows) {
    const known = without(fresh, delta.row(key).versions).filter((each) => isIn(clock, each));
    for (const trait of known.flatMap((each) => traitsOf(key, each))) missing.set(trait, key);
  }
  const damaged = new Set<string>();
  for (const [key, fresh] of overlay.rows) {
    const gone = without(delta.row(key).versions, fresh);
    for (const trait of gone.flatMap((each) => traitsOf(key, each))) {
      const trueKey = missing.get(trait);
      if (trueKey !== undefined) damaged.add(key).add(trueKey);
    }
  }
  return damaged;
}

/** Whether a key differs from the cut in a way that no later operation explains. */
function isUnexplained(delta: StateChanges, pull: Pull, key: string, nowMs: number): boolean {
  const [old, fresh] = [delta.row(key).versions, pull.overlay.versions(key)];
  if (isMerged(old, fresh)) return false;
  const { clock } = delta.meta;
  const common = clock.meet(pull.since);
  const hasGone = listUnmatched(old, fresh, common, nowMs).length > 0 && !pull.reported.has(key);
  const hasCome = listUnmatched(fresh, old, common, nowMs).length > 0;
  if (hasCome) return hasGone || pull.since.dominates(clock);
  return hasGone && !isWithin(pull.gaps, key);
}

/** The versions that a clock covers and that the others lack, unless they may have expired. */
function listUnmatched(
  versions: readonly StoredVersion[],
  others: readonly StoredVersion[],
  clock: VersionVector,
  nowMs: number,
): StoredVersion[] {
  return versions.filter(
    (version) =>
      clock.covers(version.dot) &&
      !hasExpired(version, nowMs + EXPIRING_MS) &&
      !others.some((each) => isSameVersion(each, version)),
  );
}

/** The versions that a clock covers, but that the copy lacks: the device saw them replaced. */
export function returned(
  old: readonly StoredVersion[],
  fresh: readonly StoredVersion[],
  clock: VersionVector,
): StoredVersion[] {
  const had = old.flatMap(dotsOf);
  const isBack = (version: StoredVersion): boolean =>
    dotsOf(version).some((dot) => clock.covers(dot) && !had.some((each) => dotsEqual(each, dot)));
  return fresh.filter(isBack);
}

/**
 * The dots that servers have issued again in paused prefixes, which no comparison has included. A
 * prefix was whole up to the clock of its pause, so it cannot gain a version below that (D-21).
 */
export function findReusedInPause(delta: StateChanges, pull: Pull, nowMs: number): Dot[] {
  const { meta } = delta;
  const paused = listPaused(meta);
  if (paused.length === 0 || !pull.isExact) return [];
  const returning = paused.filter(withinTest(pull.prefixes));
  return returning.flatMap((prefix) => {
    const clock = pausedAt(meta, [prefix]) ?? VersionVector.empty;
    return [...pull.overlay.rows].flatMap(([key, fresh]) => {
      if (!key.startsWith(prefix)) return [];
      const old = delta.row(key).versions;
      if (isMerged(old, fresh)) return [];
      return listUnmatched(fresh, old, clock, nowMs).map(({ dot }) => dot);
    });
  });
}

/** The dots of the old cut that mean the same in the new one. */
export function findSafeDots(delta: StateChanges, pull: Pull, isReused: boolean): VersionVector {
  const had = delta.meta.seen.merge(delta.meta.confirmed);
  const common = pull.since.meet(had);
  // A server that lacks dots of its own id issues them again.
  const isSure = (node: NodeId): boolean => !isReused && !pull.reusing.has(node);
  return [...common.nodes()].every(isSure)
    ? common
    : common.filter(isSure).merge(common.meet(survivors(delta, pull)));
}

/**
 * The dots that certainly survived a rollback. A disk loses only the end of its history, so a
 * node's dots up to its last surviving one are intact.
 */
function survivors(
  delta: StateChanges,
  { overlay, receipts, earlierReceipts, prefixes, lacksWitness }: Pull,
): VersionVector {
  const { push, confirmed, witness } = delta.meta;
  // A push whose receipt the device did not have may have arrived after the loss.
  const own = [...receipts.values()].filter(
    (each) => each.number <= push && confirmed.covers(each.dot) && !earlierReceipts.has(each),
  );
  const dots = own.map(({ dot }) => dot);
  const keys = [...overlay.within(prefixes)].map(({ key, versions }) => ({
    old: delta.row(key).versions,
    fresh: versions,
  }));
  // A resent version can get its old dot and time, and then looks like a survivor. So trust no
  // version that comes after a lost version or a lost receipt.
  const firstLost = firstLostCounters(keys);
  for (const { old, fresh } of keys) {
    // A version that has expired is not compared, so one with a TTL proves nothing.
    const isKept = (version: StoredVersion): boolean =>
      version.expiresAtMs === undefined &&
      version.dot.counter < (firstLost.get(version.dot.node) ?? Infinity) &&
      fresh.some((each) => isSameVersion(each, version));
    dots.push(...old.filter(isKept).map(({ dot }) => dot));
  }
  const lost = lacksWitness ? witness?.dot : undefined;
  const intact = dots.filter(({ node, counter }) => node !== lost?.node || counter < lost.counter);
  return CausalContext.of(VersionVector.empty, intact).ceiling();
}

export function isIn(clock: VersionVector, version: StoredVersion): boolean {
  return dotsOf(version).every((dot) => clock.covers(dot));
}

/** Equal dots are not enough, because servers that were rolled back issue them again. */
export function isSameVersion(a: StoredVersion, b: StoredVersion): boolean {
  return (
    dotsEqual(a.dot, b.dot) && a.writtenAtMs === b.writtenAtMs && isSameValue(a.value, b.value)
  );
}
