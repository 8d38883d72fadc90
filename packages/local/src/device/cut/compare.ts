/** What a complete pull would take away from the device's cut. @see SPEC.md D-10 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import { hasKey, type Meta } from "../meta.js";
import type { Copied, Draft } from "../state.js";
import { dotsOf, hasExpired, isSameValue } from "../view.js";
import type { Pull } from "./pull.js";

export interface Difference {
  /** Whether a version would vanish without being replaced, or a replaced one would come back. */
  readonly goesBack: boolean;
  /** Whether the servers have issued dots of the cut again, for other operations. */
  readonly isReused: boolean;
}

export function compare(draft: Draft, pull: Pull, nowMs: number): Difference {
  const { meta } = draft;
  const clock = pull.since;
  const isLevel = clock.dominates(meta.seen);
  let goesBack = pull.isMoved && !clock.dominates(pull.confirmed);
  let isReused = pull.lacksWitness;
  for (const [key, fresh] of pull.overlay.rows) {
    const old = draft.row(key).versions;
    goesBack ||= pull.isMoved && old.some((each) => !hasExpired(each, nowMs) && !isIn(clock, each));
    if (!hasKey(meta.copied, key)) continue;
    goesBack ||= !isLevel && returned(old, fresh, meta.seen).length > 0;
    isReused ||= pull.isExact && !pull.reported.has(key) && isUnexplained(meta, pull, old, fresh);
  }
  return { goesBack, isReused };
}

/** Whether a key differs, although no operation has changed it since the cut. */
function isUnexplained(
  meta: Meta,
  pull: Pull,
  old: readonly Copied[],
  fresh: readonly Copied[],
): boolean {
  // What servers show of these depends on their clocks and their merge rules.
  if ([...old, ...fresh].some((each) => (each.expiresAtMs ?? each.parts) !== undefined))
    return false;
  const common = meta.clock.meet(pull.since);
  const lacks = (versions: readonly Copied[]) => (version: Copied) =>
    common.covers(version.dot) && !versions.some((each) => isSameVersion(each, version));
  const [hasGone, hasCome] = [old.some(lacks(fresh)), fresh.some(lacks(old))];
  return hasCome ? hasGone || pull.since.dominates(meta.clock) : hasGone && !pull.hasGap;
}

/** The versions that a clock covers, but that the copy lacks: the device saw them replaced. */
export function returned(
  old: readonly Copied[],
  fresh: readonly Copied[],
  clock: VersionVector,
): Copied[] {
  const had = old.flatMap(dotsOf);
  const isBack = (version: Copied): boolean =>
    dotsOf(version).some((dot) => clock.covers(dot) && !had.some((each) => dotsEqual(each, dot)));
  return fresh.filter(isBack);
}

/**
 * After a rollback: the dots that certainly kept their meaning. A disk loses the end of its
 * history, so these are all up to each version and receipt that has survived.
 */
export function survived(draft: Draft, { overlay, receipts, since }: Pull): VersionVector {
  const { push, seen } = draft.meta;
  const dots = [...receipts.values()].filter(({ number }) => number <= push).map(({ dot }) => dot);
  for (const key of draft.keys()) {
    const fresh = overlay.rows.get(key) ?? [];
    const isKept = (version: Copied): boolean =>
      overlay.rows.has(key)
        ? fresh.some((each) => isSameVersion(each, version))
        : hasKey(draft.meta.copied, key);
    for (const version of draft.row(key).versions)
      if (!version.parts && isKept(version)) dots.push(version.dot);
  }
  return CausalContext.of(VersionVector.empty, dots).ceiling().meet(since).meet(seen);
}

export function isIn(clock: VersionVector, version: Copied): boolean {
  return dotsOf(version).every((dot) => clock.covers(dot));
}

/** Equal dots are not enough, because servers that were rolled back issue them again. */
export function isSameVersion(a: Copied, b: Copied): boolean {
  return (
    dotsEqual(a.dot, b.dot) && a.writtenAtMs === b.writtenAtMs && isSameValue(a.value, b.value)
  );
}
