/**
 * A storage that went back in time, because it was restored from a backup, or written again after
 * an eviction. Its pending changes may have been applied since.
 *
 * @see SPEC.md D-8, D-11
 */
import { adoptJobs } from "../files/jobs.js";
import { union } from "../meta.js";
import {
  bySerial,
  type Change,
  type StoredVersion,
  StateChanges,
  type Failure,
  groupsOf,
  type State,
} from "../state.js";
import { adoptedMoment } from "../time.js";
import { isSameValue, withRealDots } from "../view.js";
import { edit } from "./edit.js";
import { originalsOf } from "./merged.js";
import { leave, rejectWithDependents, takeWriter, unsend } from "./outcome.js";
import { inFlight, NUMBERS_PER_MS } from "./push.js";
import { spansOf } from "./traces.js";

/** Release 403efd15 counted pushes from 1, so its numbers are lower, and tell no time. */
const TIMED_NUMBER_MIN = 2 ** 40;

const MAYBE_APPLIED: Failure = {
  code: "VC_CONFLICT",
  detail: "maybe-applied",
  message: "This storage was restored, and the change may have been applied before",
};

/** A receipt that this device did not cause. */
export interface RestoreEvidence {
  readonly number: number;
  /** The last serial that the storage had when this tab began to sync. Later changes are new. */
  readonly inherited: number;
  /** The clock offset at that time. */
  readonly firstOffsetMs: number;
  /** A new random id. */
  readonly writer: string;
}

/**
 * Handles the changes that the original of this storage may have sent. The cut must include the
 * original's last push.
 */
export function noticeRestore(delta: StateChanges, evidence: RestoreEvidence): void {
  const { number, inherited, firstOffsetMs, writer } = evidence;
  // The times of this copy's changes may have been corrected since, unlike the original's.
  const movedMs = Math.max(0, (delta.meta.time?.offsetMs ?? 0) - firstOffsetMs);
  const lastMs = number < TIMED_NUMBER_MIN ? Infinity : number / NUMBERS_PER_MS + movedMs;
  const isBarrier = (change: Change): boolean =>
    delta.rules.classifyChange(delta, change).isBarrier === true;
  takeWriter(delta, writer);
  const doubtful: Change[][] = [];
  for (const group of Array.from(groupsOf(delta.unsent()))) {
    const [first] = group;
    if (first.serial > inherited && !first.wasSent) continue;
    const isIncrement = first.amount !== undefined;
    if (!isIncrement && group.some((change) => replacesSome(delta, change))) continue;
    if (!isIncrement && group.every((change) => !change.value || equalTo(delta, change)))
      for (const change of group) leave(delta, change, equalTo(delta, change)?.dot);
    else if (first.atMs > lastMs || group.some(isBarrier)) continue;
    // The servers recognise an increment by its id, so a retry is safe.
    else if (isIncrement) delta.setChange(first, { isRetry: true, isCopied: true });
    else doubtful.push(group);
  }
  rejectWithDependents(delta, doubtful, MAYBE_APPLIED);
}

/** Whether the cut still has a version that the change replaces, so that it was not applied. */
function replacesSome(delta: StateChanges, change: Change): boolean {
  const row = delta.row(change.key);
  const context = withRealDots(delta.meta, row, change);
  return row.versions.some(({ dot }) => context.covers(dot));
}

function equalTo(delta: StateChanges, { key, value }: Change): StoredVersion | undefined {
  return delta.row(key).versions.find((each) => value && isSameValue(each.value, value));
}

/** Marks a state that a tab stores again after an eviction. Other tabs may have newer ones. */
export function restored(delta: StateChanges): void {
  const { adopted, node, serial } = delta.meta;
  delta.setMeta({ adopted: adopted.with(node, serial) });
  repair(delta);
}

/** Makes the push in flight agree with the rows, which differ if an entry could not be read. */
export function repair(delta: StateChanges): void {
  const flying = new Set(inFlight(delta).map(({ serial }) => serial));
  if (flying.size === 0 && delta.meta.flight !== undefined) delta.setMeta({ flight: undefined });
  for (const change of delta.sent())
    if (change.receipt === undefined && !flying.has(change.serial)) unsend(delta, change);
}

/**
 * Adds the changes that only this tab still has, after another tab recreated an evicted storage.
 */
export function adopt(delta: StateChanges, former: State): void {
  const { node, serial, followed, owner } = former.meta;
  const { meta } = delta;
  const known = meta.adopted.get(node);
  if (serial <= known || meta.destroyed.includes(node)) return;
  delta.setMeta({
    serial: Math.max(meta.serial, serial),
    adopted: meta.adopted.with(node, serial),
    followed: union(meta.followed, followed),
    owner: (meta.owner.subject ?? meta.owner.user) ? meta.owner : owner,
  });
  const old = new StateChanges(former);
  const isNew = (each: { readonly serial: number }): boolean => each.serial > known;
  const pending = old.list("changes").flatMap((change) => originalsOf(former.meta, change));
  const changes = [...pending, ...old.list("rejected")].filter(isNew).sort(bySerial);
  for (const group of groupsOf(changes)) {
    const [first] = group;
    const isInCut = group.every((change) => equalTo(delta, change));
    if (first.receipt !== undefined || first.isCleanup || isInCut) continue;
    const made = adoptedMoment(former.meta, first);
    if (first.amount !== undefined) adoptIncrement(delta, { ...first, made }, first.amount);
    else
      edit(
        delta,
        group.map((change) => {
          const { key, value, expiresAtMs, atMs } = change;
          return {
            key,
            value,
            expiresAtMs,
            atMs,
            made,
            isExpendable: change.isExpendable,
            series: change.series,
            writeBack: change.writeBack,
            replaces: spansOf(change),
            wasSent: true,
            context: withRealDots(former.meta, former.row(key), change),
          };
        }),
      );
  }
  for (const key of former.edited) {
    for (const each of former.row(key).lost.filter(isNew)) {
      delta.setMeta({ serial: delta.meta.serial + 1 });
      delta.setRow(key, { lost: [...delta.row(key).lost, { ...each, serial: delta.meta.serial }] });
    }
  }
  adoptJobs(delta, former.meta);
}

/** The recreated storage may have the same increment, from before later ones were added to it. */
function adoptIncrement(delta: StateChanges, change: Change, amount: number): void {
  const { key, id, serial, expiresAtMs, atMs, made, push, wasSent } = change;
  const same = delta.row(key).changes.find((each) => each.id === id);
  const isRetry = Boolean(push ?? wasSent) || undefined;
  const replaces = spansOf(change);
  if (same === undefined)
    edit(delta, [{ key, amount, id, expiresAtMs, atMs, made, isRetry, replaces }]);
  else if (same.push === undefined) delta.setChange(same, { amount, replaces, wasSent: true });
  else if (same.amount !== amount)
    edit(delta, [
      { key, amount: amount - (same.amount ?? 0), id: `${id}.${serial}`, atMs, made, replaces },
    ]);
}
