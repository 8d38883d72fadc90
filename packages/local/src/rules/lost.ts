/**
 * Which of the versions that the servers have lost the device keeps, lists and sends again. For a
 * plain key, that is each version by itself. But a record must come back whole, and the members of
 * a space have their own rules, in `spaces/losses.ts`.
 *
 * The `lost` of a row also has _spares_: deleted values that the device keeps in case it must make
 * a record whole again. See `records/spares.ts`.
 *
 * @see SPEC.md D-10
 */
import { CausalContext, VersionVector } from "@vclock/clock";
import { inRounds, isMembership } from "@vclock/protocol/internal";
import { findLost, reset } from "../device/cut/lost.js";
import { groupBy } from "../device/group-by.js";
import type { Meta } from "../device/meta.js";
import { isOwnLoss } from "../device/owner.js";
import type { Restored } from "../device/rules.js";
import { bySerial, type Edit, type Lost, type StateChanges } from "../device/state.js";
import { hasExpired, isSameValue, versionsOf, within } from "../device/view.js";
import { hasHead, headFinder, isDeletedRecord, keyFinder } from "./records/collections.js";
import { RowsOfRecords } from "./records/removed.js";
import { keepSparesAfterPull, needFinder, withoutSpares } from "./records/spares.js";
import { queueWriteBack } from "./records/write-back.js";
import { isRemoval } from "./spaces/changes.js";
import { keepLostMembership, keepLostWithdrawals, type LostMembership } from "./spaces/losses.js";

interface LostOfKey extends Lost {
  readonly key: string;
  /** Whether the user wrote it, or it is a spare for an edit of the user. */
  readonly isOwn: boolean;
}

/** @returns how many lost versions to report */
export function keepLost(delta: StateChanges, restored: Restored): number {
  const { serial } = delta.meta;
  for (const key of restored.fresh.keys()) if (!isMembership(key)) keepOfKey(delta, key, restored);
  keepLostMembership(delta, restored);
  const count = delta.meta.serial - serial;
  keepLostWithdrawals(delta, restored);
  return count;
}

function keepOfKey(delta: StateChanges, key: string, restored: Restored): void {
  for (const lost of findLost(delta, key, restored)) {
    const { value } = lost.version;
    const row = delta.row(key);
    if (withoutSpares(row).some(({ version }) => isSameValue(version.value, value))) continue;
    // Ann has already replaced this value, so a plain key does not need it. A record does: if her
    // change is rejected, it would lack this field.
    if (lost.isReplaced && headFinder(delta.meta)(key) === undefined) continue;
    // The operator may have restored the backup to undo this delete.
    if (isDeletedRecord(key, value)) continue;
    const serial = delta.meta.serial + 1;
    delta.setMeta({ serial });
    delta.setRow(key, { lost: [...row.lost, { serial, ...lost }] });
  }
}

/** All lost versions, in the order in which they were lost. */
export function listLost(delta: StateChanges): LostOfKey[] {
  const needOf = needFinder(delta);
  const listed = (key: string, lost: LostMembership): LostOfKey[] => {
    if (lost.isReplaced && delta.row(key).changes.length > 0) return [];
    // A lost removal of Bob is not listed. An app that discards all lost versions would end the
    // hold, and Bob could read the user's next changes.
    if (lost.isWithdrawn || isRemoval(delta.meta, { key, value: lost.version.value })) return [];
    if (isMembership(key)) return [{ ...lost, key, isOwn: false }];
    if (!lost.isSpare) return [{ ...lost, key, isOwn: isOwnLoss(delta.meta, lost) }];
    const need = needOf(key, lost);
    return need === undefined ? [] : [{ ...lost, key, isOwn: need === "own" }];
  };
  return [...delta.recoveringKeys()]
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
  const chosen = listLost(delta).filter((each) => each.isOwn || needOf(each.key, each));
  return resendVersions(delta, chosen, nowMs);
}

/** Puts lost versions into the outbox, with their times. @returns how many */
export function resendVersions(
  delta: StateChanges,
  chosen: readonly LostOfKey[],
  nowMs: number,
): number {
  // These are no longer lost. A spare stays, because its record needs it if this resend fails.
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
    const edits = batch.map((each) => planResend(delta.meta, each, timeOf(each))).reverse();
    const head = batch.find(({ key }) => headOf(key) === key && !hasHead(delta.row(key).versions));
    // A head tells readers that its record is whole. Bob may be deleting the fields that the
    // servers still have, so write those again too.
    const others = new Set(head ? keysOf(head.key) : []);
    for (const { key } of batch) others.delete(key);
    queueWriteBack(delta, [...edits, ...planCopies(delta, [...others], nowMs)]);
  }
  return sent.length;
}

function planResend(meta: Meta, lost: LostOfKey, atMs: number): Edit {
  const { key, serial, version, isSpare } = lost;
  // If the servers have gone back again since this loss (a _fork_), they may have given dots of its
  // context to new versions of Bob. The resend must not replace those.
  const later = meta.forks.filter((each) => each.serial > serial);
  const context = later.reduce((left, { safe }) => within(meta, left, safe), lost.context);
  const { value, expiresAtMs, user } = version;
  const writeBack = { by: isSpare ? "copy" : "resend", user } as const;
  return { key, value, context, expiresAtMs, atMs, wasSent: true, writeBack };
}

/** Edits that write the values of some keys once more, and replace nothing. */
function planCopies(delta: StateChanges, keys: readonly string[], nowMs: number): Edit[] {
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
