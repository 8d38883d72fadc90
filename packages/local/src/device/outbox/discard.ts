/** Discards changes for the app. @see SPEC.md D-7 */
import { barUploads } from "../files/jobs.js";
import type { PushedChanges } from "../meta.js";
import {
  type Change,
  type StateChanges,
  type Failure,
  groupsOf,
  mayHaveArrived,
} from "../state.js";
import { withDependents } from "./dependencies.js";
import { originalsOf, separateUnsent } from "./merged.js";
import { reject } from "./outcome.js";
import { noteDiscarded } from "./traces.js";

const BASE_DISCARDED: Failure = {
  code: "VC_ABORTED",
  detail: "earlier-discarded",
  message: "The change builds on an earlier one that was discarded",
};

/** `in-flight`: the change is discarded if its push is refused. */
export type DiscardResult = "discarded" | "absent" | "in-flight" | "maybe-applied";

/**
 * Forgets a rejected change, a lost version, or a pending change with its group.
 * @param mayWait `false` also withdraws an earlier request for a change in flight
 */
export function discard(
  delta: StateChanges,
  serial: number,
  mayWait: boolean = false,
): DiscardResult {
  const change = findPending(delta, serial);
  if (change === undefined) return discardSetAside(delta, serial) ? "discarded" : "absent";
  const isDoubtful = change.receipt !== undefined || change.isRetry === true;
  if (change.push !== undefined) {
    const waits = mayWait && !isDoubtful;
    setUnwanted(delta, serial, waits);
    return waits ? "in-flight" : "maybe-applied";
  }
  if (isDoubtful || mayHaveArrived(change)) return "maybe-applied";
  const dropped = discardUnsent(delta, change);
  rejectRestOfSeries(delta, change);
  delta.rules.afterDiscard(delta, dropped);
  return "discarded";
}

function rejectRestOfSeries(delta: StateChanges, { series, serial }: Change): void {
  if (series === undefined) return;
  const isLater = (change: Change): boolean => change.series === series && change.serial > serial;
  for (const group of Array.from(groupsOf(delta.unsent())))
    if (group.some(isLater)) reject(delta, group, BASE_DISCARDED);
}

/**
 * Discards pending changes that have become redundant. Unlike {@link discard}, it leaves one that
 * later changes build on. One that is in flight goes if its push is refused.
 *
 * @returns whether all are gone now
 */
export function withdraw(delta: StateChanges, serials: readonly number[]): boolean {
  for (const serial of [...serials].sort((a, b) => b - a)) {
    const change = findPending(delta, serial);
    if (change === undefined) continue;
    const { push, withdrawn } = delta.meta;
    if (change.push === undefined) {
      separateUnsent(delta);
      if (withDependents(delta, change).length === 1) discardUnsent(delta, change);
    } else {
      const all = new Set(ofLastPush(delta, withdrawn)).add(serial);
      delta.setMeta({ withdrawn: { push, serials: [...all] } });
    }
  }
  return serials.every((serial) => findPending(delta, serial) === undefined);
}

/** Runs when the last push was refused. @returns whether a part of it was to be discarded */
export function discardUnwanted(delta: StateChanges): boolean {
  const unwanted = ofLastPush(delta, delta.meta.unwanted);
  const withdrawn = ofLastPush(delta, delta.meta.withdrawn);
  for (const serial of unwanted) discard(delta, serial);
  withdraw(delta, withdrawn);
  return unwanted.length + withdrawn.length > 0;
}

function findPending(delta: StateChanges, serial: number): Change | undefined {
  const [unsent] = delta.unsent(serial);
  const merged = unsent?.serial === serial ? [] : [...delta.unsent()].filter((each) => each.merged);
  return [unsent ?? [], delta.sent(), merged]
    .flat()
    .flatMap((change) => originalsOf(delta.meta, change))
    .find((change) => change.serial === serial && !change.isCleanup);
}

function ofLastPush({ meta }: StateChanges, changes: PushedChanges | undefined): readonly number[] {
  return changes?.push === meta.push ? changes.serials : [];
}

function setUnwanted(delta: StateChanges, serial: number, isUnwanted: boolean): void {
  const before = ofLastPush(delta, delta.meta.unwanted);
  if (before.includes(serial) === isUnwanted) return;
  const serials = isUnwanted ? [...before, serial] : before.filter((each) => each !== serial);
  delta.setMeta({ unwanted: { push: delta.meta.push, serials } });
}

function discardSetAside(delta: StateChanges, serial: number): boolean {
  const isOther = (each: { readonly serial: number }): boolean => each.serial !== serial;
  for (const key of delta.editedKeys()) {
    const { rejected, lost } = delta.row(key);
    if ([...rejected, ...lost].every(isOther)) continue;
    for (const each of rejected) if (!isOther(each)) noteDiscarded(delta, each, each.error);
    delta.setRow(key, { rejected: rejected.filter(isOther), lost: lost.filter(isOther) });
    // An upload must not overtake a removal just because the app has dismissed its rejection.
    barUploads(delta, (job) => job.after.includes(serial));
    delta.rules.afterDiscard(delta, []);
    return true;
  }
  return false;
}

/**
 * The groups that build on it are rejected, so that the app notices, and still has their values.
 * @returns the changes that have left the outbox
 */
function discardUnsent(delta: StateChanges, unwanted: Change): Change[] {
  separateUnsent(delta);
  const groups = withDependents(delta, unwanted).map(({ changes }) => changes);
  const [own = [], ...dependents] = groups;
  for (const change of own) {
    delta.setChange(change, undefined);
    noteDiscarded(delta, change);
  }
  delta.rules.afterDrop(delta, own);
  for (const changes of dependents) reject(delta, changes, BASE_DISCARDED);
  return groups.flat();
}
