/** Keeps what the servers have lost, and writes it again. @see SPEC.md D-10 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import { inRounds, isMembership, spaceKeyOf } from "@vclock/protocol/internal";
import { groupBy } from "../group-by.js";
import { keepLostMembership, keepLostWithdrawals } from "../membership/losses.js";
import type { Meta } from "../meta.js";
import { takeWriter, unsend, UNSENT } from "../outbox/outcome.js";
import { inFlight } from "../outbox/push.js";
import { isDeletion, isEmptying, isRemoval, unsentMembership } from "../outbox/removals.js";
import { queueWriteBack } from "../outbox/write-back.js";
import { isOwnLoss } from "../owner.js";
import { hasHead, headFinder, isDeletedRecord, keyFinder } from "../records.js";
import { bySerial, type StateChanges, type Edit, type Lost, type StoredVersion } from "../state.js";
import { dotsOf, hasExpired, isSameValue, versionsOf, within, withRealDots } from "../view.js";
import { isIn, isSameVersion, returned } from "./compare.js";
import { RowsOfRecords } from "./removed.js";
import { keepSparesAfterPull, needFinder, withoutSpares } from "./spares.js";

interface LostOfKey extends Lost {
  readonly key: string;
  /** Whether the user wrote it, or it is a spare for an edit of the user. */
  readonly isOwn: boolean;
}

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
  const { resets, push, flight, confirmed, serial } = delta.meta;
  for (const [key, versions] of fresh)
    if (!isMembership(key)) keepLost(delta, key, versions, safe, nowMs);
  keepLostMembership(delta, { fresh, safe });
  const lostCount = delta.meta.serial - serial;
  keepLostWithdrawals(delta, { fresh, safe });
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
  for (const change of delta.list("changes")) {
    // Do not delete the duplicate: the servers may have lost the original.
    if (change.isCleanup) delta.setChange(change, { context: CausalContext.empty });
    if (change.receipt === undefined || safe.covers(change.receipt)) continue;
    const isInFlight = flight !== undefined && change.push === push;
    if (isInFlight) delta.setChange(change, { ...UNSENT, push });
    // The restore may have been meant to undo the deletion of a space.
    else if (isDeletion(change) || isEmptying(change)) delta.setChange(change, undefined);
    else unsend(delta, change);
  }
  // Cancels the push in flight: it may rely on lost membership, which comes first.
  const isInSpace = inFlight(delta).some(({ key }) => spaceKeyOf(key));
  if (isInSpace && hasOpenMembership(delta)) takeWriter(delta, delta.meta.writer);
}

function hasOpenMembership(delta: StateChanges): boolean {
  const isLost = (key: string): boolean => delta.row(key).lost.length > 0;
  return unsentMembership(delta).length > 0 || [...delta.membershipKeys()].some(isLost);
}

function keepLost(
  delta: StateChanges,
  key: string,
  fresh: readonly StoredVersion[],
  safe: VersionVector,
  nowMs: number,
): void {
  const row = delta.row(key);
  const back = returned(row.versions, fresh, safe).filter((version) => isIn(safe, version));
  // A version is not lost if the outbox will send it again, or has a change that replaces it.
  const isSentAgain = ({ dot }: StoredVersion): boolean =>
    row.changes.some((change) => change.dot !== undefined && dotsEqual(change.dot, dot));
  const isCovered = ({ dot }: StoredVersion): boolean =>
    row.changes.some((each) => !each.isCleanup && withRealDots(delta.meta, row, each).covers(dot));
  // But if that change fails, a record would lack the field.
  const isOfRecord = headFinder(delta.meta)(key) !== undefined;
  for (const version of row.versions) {
    const stays = isIn(safe, version) || fresh.some((each) => isSameVersion(each, version));
    const others = [...fresh, ...withoutSpares(delta.row(key)).map((each) => each.version)];
    const isTwice = others.some(({ value }) => isSameValue(value, version.value));
    if (stays || isTwice || hasExpired(version, nowMs) || isSentAgain(version)) continue;
    const isReplaced = isCovered(version);
    if (isReplaced && !isOfRecord) continue;
    // The restore may have been meant to undo the delete, which is no edit to keep.
    if (isDeletedRecord(key, version.value)) continue;
    // The total of a counter includes those of its parts that the servers still have.
    const replaced = [...back, version].flatMap(dotsOf).filter((dot) => safe.covers(dot));
    const context = CausalContext.of(VersionVector.empty, replaced);
    delta.setMeta({ serial: delta.meta.serial + 1 });
    const kept = { serial: delta.meta.serial, version, context, ...(isReplaced && { isReplaced }) };
    delta.setRow(key, { lost: [...delta.row(key).lost, kept] });
  }
}

/** A lost version leaves the list when the cut has its value again. Its dot proves nothing. */
export function forgetFound(delta: StateChanges, key: string): void {
  if (isMembership(key)) return;
  const { versions, lost: all } = delta.row(key);
  const lost = all.filter(
    ({ version }) => !versions.some(({ value }) => isSameValue(value, version.value)),
  );
  if (lost.length < all.length) delta.setRow(key, { lost });
}

/** All lost versions, in the order in which they were lost. */
export function lostOf(delta: StateChanges): LostOfKey[] {
  const needOf = needFinder(delta);
  const listed = (key: string, lost: Lost): LostOfKey[] => {
    if (lost.isReplaced && delta.row(key).changes.length > 0) return [];
    // An app that discards all that is listed must not end the wait for a removal.
    if (lost.isWithdrawn || isRemoval(delta.meta, { key, value: lost.version.value })) return [];
    if (isMembership(key)) return [{ ...lost, key, isOwn: false }];
    if (!lost.isSpare) return [{ ...lost, key, isOwn: isOwnLoss(delta.meta, lost) }];
    const need = needOf(key, lost);
    return need === undefined ? [] : [{ ...lost, key, isOwn: need === "own" }];
  };
  return [...delta.editedKeys()]
    .flatMap((key) => delta.row(key).lost.flatMap((each) => listed(key, each)))
    .sort(bySerial);
}

/**
 * Puts the user's lost versions into the outbox, and those of other users without which the user's
 * records would be incomplete. The restore may have been meant to undo the rest.
 *
 * @returns how many
 */
export function resend(delta: StateChanges, nowMs: number): number {
  const needOf = needFinder(delta);
  const chosen = lostOf(delta).filter((each) => each.isOwn || needOf(each.key, each));
  return resendVersions(delta, chosen, nowMs);
}

/** Puts lost versions into the outbox, with their times. @returns how many */
export function resendVersions(
  delta: StateChanges,
  chosen: readonly LostOfKey[],
  nowMs: number,
): number {
  // A spare stays until its record is whole.
  for (const { key, serial } of chosen.filter(({ isSpare }) => !isSpare))
    delta.setRow(key, { lost: delta.row(key).lost.filter((each) => each.serial !== serial) });
  const timeOf = ({ version }: Lost): number => version.writtenAtMs ?? nowMs;
  const isDue = ({ key, version }: LostOfKey): boolean =>
    !hasExpired(version, nowMs) && !isDeletedRecord(key, version.value);
  const sent = chosen.filter(isDue).sort((a, b) => timeOf(a) - timeOf(b));
  const headOf = headFinder(delta.meta);
  const keysOf = keyFinder(delta);
  // The versions of a record go together, and each other version by itself.
  for (const batch of groupBy(sent, ({ key, serial }) => headOf(key) ?? serial).values()) {
    const edits = batch.map((each) => again(delta.meta, each, timeOf(each))).reverse();
    const head = batch.find(({ key }) => headOf(key) === key && !hasHead(delta.row(key).versions));
    // A head is written only with all fields, because a delete may be removing those that are left.
    const others = new Set(head ? keysOf(head.key) : []);
    for (const { key } of batch) others.delete(key);
    queueWriteBack(delta, [...edits, ...copiesOf(delta, [...others], nowMs)]);
  }
  return sent.length;
}

function again(meta: Meta, lost: LostOfKey, atMs: number): Edit {
  const { key, serial, version, isSpare } = lost;
  // After a later fork, the dots in the context may stand for other versions.
  const later = meta.forks.filter((each) => each.serial > serial);
  const context = later.reduce((left, { safe }) => within(meta, left, safe), lost.context);
  const { value, expiresAtMs, user } = version;
  const writeBack = { by: isSpare ? "copy" : "resend", user } as const;
  return { key, value, context, expiresAtMs, atMs, wasSent: true, writeBack };
}

/** Edits that write the values of some keys once more, and replace nothing. */
function copiesOf(delta: StateChanges, keys: readonly string[], nowMs: number): Edit[] {
  const shown = keys.flatMap((key) =>
    versionsOf(delta.meta, delta.row(key), nowMs).map(({ value, writtenAtMs = 0 }) => ({
      key,
      value,
      atMs: writtenAtMs,
    })),
  );
  const { empty: context } = CausalContext;
  return inRounds(shown, isSameValue)
    .flat()
    .map(({ key, value, atMs }) => ({ key, value, atMs, context, writeBack: { by: "copy" } }));
}

/** Leaves a cluster for another one: everything in the cut counts as lost. */
export function startOver(delta: StateChanges, nowMs: number): void {
  const { empty } = VersionVector;
  const keys = [...delta.keys()];
  const replaced = new RowsOfRecords(delta.meta);
  reset(delta, new Map(keys.map((key) => [key, []])), empty, nowMs);
  for (const key of keys) {
    replaced.add(key, delta.row(key));
    delta.setRow(key, { versions: [] });
  }
  keepSparesAfterPull(delta, replaced, nowMs);
  delta.setMeta({ clock: empty, seen: empty, copied: [], runs: [], cuts: delta.meta.cuts + 1 });
}
