/** How changes leave a push, and the outbox. @see SPEC.md D-4, D-6, D-7 */
import { CausalContext, type Dot, dotsEqual } from "@vclock/clock";
import type { Receipt } from "@vclock/protocol";
import { isWithin, type Partitioning, partOfKey } from "@vclock/protocol/internal";
import { listActivePrefixes, type Meta, type Refused } from "../meta.js";
import { learnName } from "../owner.js";
import {
  type Change,
  type StoredVersion,
  type StateChanges,
  type Failure,
  groupsOf,
  isLibraryWriteBack,
} from "../state.js";
import { versionsOf } from "../view.js";
import { PUSH_CHANGES_MAX } from "./check.js";
import { separate } from "./merged.js";
import { inFlight } from "./push.js";

/** How many repeated pushes the device remembers. A duplicate of an older one is not deleted. */
const REPEATS_MAX = 32;

export const UNSENT: Partial<Change> = {
  push: undefined,
  wasSent: true,
  wasRefused: undefined,
  receipt: undefined,
  dot: undefined,
  isCopied: undefined,
};

/** The state of the device when it sent a push. */
export type Sending = Pick<Meta, "writer" | "push" | "resets">;

/** Where and when a reply has arrived. */
export interface Arrival {
  /** How the servers divide the keys. A cluster has one part. */
  readonly parts: Partitioning;
  /** The user of the connection. */
  readonly user: string | undefined;
  readonly nowMs: number;
}

/** Whether a push still awaits its reply. Another tab may have handled the reply already. */
export function isInFlight(meta: Meta, { writer, push, resets }: Sending): boolean {
  const isSame = meta.writer === writer && meta.push === push && meta.resets === resets;
  return isSame && meta.flight !== undefined;
}

/** Takes a receipt from a reply or a pull. Only the first one for the push in flight counts. */
export function confirm(
  delta: StateChanges,
  { dots, ...receipt }: Receipt,
  parts: Partitioning,
): void {
  const { push, flight, confirmed, ahead } = delta.meta;
  const changes = receipt.number === push ? inFlight(delta) : [];
  const [first] = changes;
  if (first === undefined || first.receipt !== undefined) return;
  const { dot } = receipt;
  // A receipt has no dot for an increment, whose version comes just before the next dot. Counting
  // from the end also skips the lead of a batch.
  let next = dot;
  for (const [back, change] of [...changes].reverse().entries()) {
    const before = { ...next, counter: next.counter - 1 };
    const own = change.amount === undefined ? dots.at(-1 - back) : before;
    delta.setChange(change, { receipt: dot, dot: own });
    next = own ?? next;
  }
  delta.rules.afterReceipt(delta, changes);
  const part = partOfKey(first.key, parts);
  delta.setMeta({
    confirmed: CausalContext.of(confirmed, [dot]).ceiling(),
    ahead: [...ahead.filter((each) => each.part !== part), { part, dot }],
  });
  // The servers themselves count a duplicate of an increment only once.
  if (flight === "repeat" && changes.some(({ amount }) => amount === undefined))
    noteRepeat(delta, receipt);
}

/** From now on, any other receipt with this number shows duplicates. */
export function noteRepeat(delta: StateChanges, receipt: Omit<Receipt, "dots">): void {
  delta.setMeta({ repeats: [...delta.meta.repeats, receipt].slice(-REPEATS_MAX) });
}

/** A majority of the servers has the push. */
export function acknowledged(
  delta: StateChanges,
  sent: Sending,
  receipt: Receipt,
  at: Arrival,
): void {
  if (!isInFlight(delta.meta, sent)) return;
  confirm(delta, receipt, at.parts);
  const changes = inFlight(delta);
  const { groupsMax = Infinity } = delta.meta;
  const { number, dot } = receipt;
  delta.setMeta({
    flight: undefined,
    groupsMax: groupsMax < PUSH_CHANGES_MAX ? 2 * groupsMax : undefined,
    witness: { number, dot, key: (changes[0] as Change).key, user: at.user, atMs: at.nowMs },
  });
  settle(delta, changes);
}

/** Removes the changes that are acknowledged, and are in the cut or never will be. */
export function settle(delta: StateChanges, changes: readonly Change[] = delta.sent()): void {
  const { clock, copied, flight, push, refused } = delta.meta;
  const active = listActivePrefixes(delta.meta);
  // The denial of a scope can mean that a restore has lost the user's role, and the change.
  const keepsData = ({ prefix, state, isRevoked }: Refused): boolean =>
    state === "too-large" || (!isRevoked && delta.rules.classifyKey(prefix).scope !== undefined);
  const setAside = refused.filter(keepsData).map(({ prefix }) => prefix);
  for (const change of changes) {
    const { key, receipt, dot } = change;
    if (receipt === undefined || (flight !== undefined && change.push === push)) continue;
    const isPulled = isWithin(active, key);
    if (isPulled && !(isWithin(copied, key) && clock.covers(receipt))) continue;
    const isSetAside = !isPulled && isWithin(setAside, key);
    if (isSetAside && !delta.rules.classifyChange(delta, change).asksForAccess)
      keepShowing(delta, change);
    const written = dot && delta.row(key).versions.find((each) => dotsEqual(each.dot, dot));
    if (written !== undefined && change.amount === undefined) learnName(delta, written);
    delta.rules.beforeSettle(delta, change);
    leave(delta, change, dot);
  }
}

/** Applies a change to the copy's versions, because no pull will bring it back. */
function keepShowing(delta: StateChanges, change: Change): void {
  const { key, dot, atMs } = change;
  const shown = versionsOf(delta.meta, { ...delta.row(key), changes: [change] }, atMs);
  const withDot = (each: StoredVersion): StoredVersion =>
    dot && each.dot.node === delta.meta.node ? { ...each, dot, user: delta.meta.owner.user } : each;
  const versions = shown.map(withDot);
  delta.setRow(key, { versions });
}

/** Takes a change out of the outbox. @param dot of its version */
export function leave(delta: StateChanges, change: Change, dot: Dot | undefined): void {
  const { key, serial } = change;
  delta.setChange(change, undefined);
  const { lost } = delta.row(key);
  if (lost.some(({ isReplaced }) => isReplaced))
    delta.setRow(key, { lost: lost.filter(({ isReplaced }) => !isReplaced) });
  if (dot === undefined) return;
  const { versions, aliases } = delta.row(key);
  const kept = aliases.filter((alias) => versions.some((each) => dotsEqual(each.dot, alias.dot)));
  delta.setRow(key, { aliases: [...kept, { serial, dot }] });
}

/** Takes a change out of its push, so that it is sent again. */
export function unsend(delta: StateChanges, change: Change, fields: Partial<Change> = {}): void {
  separate(delta, change, { ...UNSENT, ...fields });
}

/** Moves a group from the outbox to the rejected changes, if it is the user's. */
export function reject(delta: StateChanges, given: readonly Change[], error: Failure): void {
  // The rejection of an earlier group may have changed this one.
  const changes = given.flatMap(({ key, serial }) =>
    delta.row(key).changes.filter((each) => each.serial === serial),
  );
  const isOfUser = !changes.some(isLibraryWriteBack);
  for (const change of changes) {
    delta.setChange(change, undefined);
    const { rejected } = delta.row(change.key);
    if (isOfUser && !change.isCleanup)
      delta.setRow(change.key, { rejected: [...rejected, { ...change, error }] });
  }
  delta.rules.afterDrop(delta, changes, error);
}

/** Rejects these groups, and then the unsent ones that are useless without them. */
export function rejectWithDependents(
  delta: StateChanges,
  groups: readonly (readonly Change[])[],
  error: Failure,
): void {
  for (const group of groups) reject(delta, group, error);
  delta.rules.rejectDependents(delta, groups, error);
}

/** Rejects each unsent group that has one of these keys. */
export function rejectUnsent(
  delta: StateChanges,
  isMeant: (key: string) => boolean,
  error: Failure,
): void {
  const groups = [...groupsOf(delta.unsent())].filter((group) =>
    group.some(({ key }) => isMeant(key)),
  );
  rejectWithDependents(delta, groups, error);
}

/**
 * The servers have other pushes of this writer: a copy of the storage is, or was, in use.
 * @param writer a new random id
 */
export function takeWriter(delta: StateChanges, writer: string): void {
  const changes = inFlight(delta);
  for (const change of changes) if (change.receipt === undefined) unsend(delta, change);
  delta.setMeta({ writer, flight: undefined, repeats: [], ahead: [], witness: undefined });
  settle(delta, changes);
}
