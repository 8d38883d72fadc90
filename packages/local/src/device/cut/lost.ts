/** Keeps what the servers have lost, and writes it again. @see SPEC.md D-10 */
import { CausalContext, dotsEqual, VersionVector } from "@vclock/clock";
import type { Meta } from "../meta.js";
import { edit } from "../outbox/edit.js";
import { takeWriter, unsend, UNSENT } from "../outbox/outcome.js";
import { isRemoval, unsentRemovals } from "../outbox/removals.js";
import { queueWriteBack } from "../outbox/write-back.js";
import { ANONYMOUS } from "../owner.js";
import { hasHead, headFinder, isDeletedRecord } from "../records.js";
import {
  bySerial,
  type Change,
  type Draft,
  type Edit,
  type Lost,
  type StoredVersion,
} from "../state.js";
import { dotsOf, hasExpired, isSameValue, versionsOf, within, withRealDots } from "../view.js";
import { isIn, isSameVersion, returned } from "./compare.js";

type LostOfKey = Lost & { readonly key: string };

/** Beyond this many forks, the oldest two are merged. At worst, that leaves more siblings. */
const FORKS_MAX = 8;

/** Records a fork: from now on, contexts that were taken earlier cover only the safe dots. */
export function fork(draft: Draft, safe: VersionVector): void {
  const serial = draft.meta.serial + 1;
  const forks = [...draft.meta.forks, { serial, safe }];
  const [first, second] = forks;
  if (first && second && forks.length > FORKS_MAX)
    forks.splice(0, 2, { serial: second.serial, safe: first.safe.meet(second.safe) });
  draft.setMeta({ serial, forks });
  for (const change of draft.list("changes"))
    draft.setChange(change, { context: within(draft.meta, change.context, safe) });
}

/**
 * The servers have lost dots. Runs before the rows get their new versions.
 *
 * @param fresh the new versions of the keys that differ
 * @param safe the dots that the servers still have, with the same meaning
 */
export function reset(
  draft: Draft,
  fresh: ReadonlyMap<string, readonly StoredVersion[]>,
  safe: VersionVector,
  nowMs: number,
): void {
  const { resets, push, flight, confirmed, serial } = draft.meta;
  for (const [key, versions] of fresh) keepLost(draft, key, versions, safe, nowMs);
  draft.setMeta({
    resets: resets + 1,
    lostCount: draft.meta.serial - serial,
    confirmed: confirmed.meet(safe),
    ahead: draft.meta.ahead.filter(({ dot }) => safe.covers(dot)),
    repeats: [],
    witness: undefined,
  });
  fork(draft, safe);
  for (const key of draft.keys()) {
    const { aliases } = draft.row(key);
    const kept = aliases.filter(({ dot }) => safe.covers(dot));
    if (kept.length < aliases.length) draft.setRow(key, { aliases: kept });
  }
  for (const change of draft.list("changes")) {
    // Do not delete the duplicate: the servers may have lost the original.
    if (change.isCleanup) draft.setChange(change, { context: CausalContext.empty });
    if (change.receipt === undefined || safe.covers(change.receipt)) continue;
    const isInFlight = flight !== undefined && change.push === push;
    if (isInFlight) draft.setChange(change, { ...UNSENT, push });
    else unsend(draft, change);
  }
  // Cancels the push in flight: it may rely on a lost removal of a member, which must be sent
  // first.
  if (unsentRemovals(draft).length > 0) takeWriter(draft, draft.meta.writer);
}

function keepLost(
  draft: Draft,
  key: string,
  fresh: readonly StoredVersion[],
  safe: VersionVector,
  nowMs: number,
): void {
  const row = draft.row(key);
  const back = returned(row.versions, fresh, safe).filter((version) => isIn(safe, version));
  // A version is not lost if the outbox will send it again, or has a change that replaces it.
  const isSentAgain = ({ dot }: StoredVersion): boolean =>
    row.changes.some((change) => change.dot !== undefined && dotsEqual(change.dot, dot));
  const isCovered = ({ dot }: StoredVersion): boolean =>
    row.changes.some((each) => !each.isCleanup && withRealDots(draft.meta, row, each).covers(dot));
  // But if that change is rejected, a record would lack the field.
  const isOfRecord = headFinder(draft.meta)(key) !== undefined;
  for (const version of row.versions) {
    const stays = isIn(safe, version) || fresh.some((each) => isSameVersion(each, version));
    // An edit that was kept only as the survivor of a rescue is now lost itself.
    const lost = draft
      .row(key)
      .lost.filter((each) => !each.survivorOf || !isSameValue(each.version.value, version.value));
    const others = [...fresh, ...lost.map((each) => each.version)];
    const isTwice = others.some(({ value }) => isSameValue(value, version.value));
    if (stays || isTwice || hasExpired(version, nowMs) || isSentAgain(version)) continue;
    const isReplaced = isCovered(version);
    if (isReplaced && !isOfRecord) continue;
    // The restore may have been meant to undo the delete, which is no edit to keep.
    if (isDeletedRecord(key, version.value)) continue;
    // The total of a counter includes those of its parts that the servers still have.
    const replaced = [...back, version].flatMap(dotsOf).filter((dot) => safe.covers(dot));
    const context = CausalContext.of(VersionVector.empty, replaced);
    const again = { key, value: version.value, context, atMs: nowMs, wasSent: true };
    // Resend a lost removal even if another user made it: this user may write data that the removed
    // member must not read.
    if (isRemoval(draft.meta, again)) {
      edit(draft, [again]);
      continue;
    }
    draft.setMeta({ serial: draft.meta.serial + 1 });
    const kept = { serial: draft.meta.serial, version, context, ...(isReplaced && { isReplaced }) };
    draft.setRow(key, { lost: [...lost, kept] });
  }
}

/** A lost version leaves the list when the cut has its value again. Its dot proves nothing. */
export function forgetFound(draft: Draft, key: string): void {
  const { versions, lost: all } = draft.row(key);
  const lost = all.filter(
    ({ version, survivorOf }) =>
      survivorOf !== undefined || !versions.some(({ value }) => isSameValue(value, version.value)),
  );
  if (lost.length < all.length) draft.setRow(key, { lost });
}

/** Forgets the survivors of the records whose heads are no longer lost. */
export function forgetSurvivors(draft: Draft, keys: Iterable<string>): void {
  for (const key of keys) {
    const { lost: all } = draft.row(key);
    const lost = all.filter(
      ({ survivorOf }) => !survivorOf || draft.row(survivorOf).lost.length > 0,
    );
    if (lost.length < all.length) draft.setRow(key, { lost });
  }
}

/** All lost versions, in the order in which they were lost. */
export function lostOf(draft: Draft): LostOfKey[] {
  const counts = ({ key, isReplaced, survivorOf }: LostOfKey): boolean => {
    const { versions, changes } = draft.row(key);
    if (survivorOf === undefined) return !isReplaced || changes.length === 0;
    return versions.length + changes.length === 0 && draft.row(survivorOf).lost.length > 0;
  };
  return [...draft.editedKeys()]
    .flatMap((key) => draft.row(key).lost.map((each) => Object.assign({ key }, each)))
    .filter(counts)
    .sort(bySerial);
}

export function isOwn({ owner }: Meta, { version, wasRefused = false }: Lost): boolean {
  return wasRefused || (version.user ?? ANONYMOUS) === (owner.user ?? ANONYMOUS);
}

/**
 * Puts the user's lost versions into the outbox, and those of other users without which the user's
 * records would be incomplete. The restore may have been meant to undo the rest.
 *
 * @returns how many
 */
export function resend(draft: Draft, nowMs: number): number {
  forgetNeedlessRescues(draft, nowMs);
  const all = lostOf(draft);
  const headOf = headFinder(draft.meta);
  const own = all.filter((each) => isOwn(draft.meta, each));
  const edited = [...own, ...draft.list("changes")].filter((each) => !isDelete(each));
  const lacking = new Set(edited.flatMap(({ key }) => headOf(key) ?? []));
  for (const head of lacking) if (hasHead(draft.row(head).versions)) lacking.delete(head);
  const filled = new Set(edited.map(({ key }) => key));
  const isNeeded = ({ key }: LostOfKey): boolean =>
    lacking.has(headOf(key) ?? "") && !filled.has(key);
  const chosen = all.filter((each) => isOwn(draft.meta, each) || isNeeded(each));
  return resendVersions(draft, chosen, nowMs);
}

/**
 * A refused rescue has only the values that its record lacked. If a user has deleted the surviving
 * edits since, it would bring back a part of a deleted record.
 */
export function forgetNeedlessRescues(draft: Draft, nowMs: number): void {
  const headOf = headFinder(draft.meta);
  const all = lostOf(draft);
  const isShown = (key: string): boolean =>
    versionsOf(draft.meta, draft.row(key), nowMs).length > 0;
  for (const head of new Set(all.flatMap((each) => (each.isOfRescue && headOf(each.key)) || []))) {
    const own = all.filter(({ key }) => headOf(key) === head);
    const stored = Array.from(draft.base.rows.range({ prefix: `${head}/` }), ([key]) => key);
    const drafted = [...draft.rows.keys()].filter((key) => key.startsWith(`${head}/`));
    if (own.some((each) => !each.isOfRescue) || [...stored, ...drafted].some(isShown)) continue;
    for (const { key } of own) draft.setRow(key, { lost: [] });
  }
}

function isDelete(each: LostOfKey | Change): boolean {
  const value = "version" in each ? each.version.value : each.value;
  return value === undefined || isDeletedRecord(each.key, value);
}

/** Puts lost versions into the outbox, with their times. @returns how many */
export function resendVersions(draft: Draft, chosen: readonly LostOfKey[], nowMs: number): number {
  const timeOf = ({ version }: Lost): number => version.writtenAtMs ?? nowMs;
  const headOf = headFinder(draft.meta);
  /** The versions of a record go together, and each other version by itself. */
  const batches = new Map<string | number, Edit[]>();
  for (const lost of [...chosen].sort((a, b) => timeOf(a) - timeOf(b))) {
    const { key, serial, version } = lost;
    draft.setRow(key, { lost: draft.row(key).lost.filter((each) => each.serial !== serial) });
    if (hasExpired(version, nowMs) || isDelete(lost)) continue;
    // After a later fork, the dots in the context may stand for other versions.
    const later = draft.meta.forks.filter((each) => each.serial > serial);
    const context = later.reduce((left, { safe }) => within(draft.meta, left, safe), lost.context);
    const { value, expiresAtMs, user } = version;
    const writeBack = { by: "resend", user } as const;
    const batch = batches.get(headOf(key) ?? serial) ?? [];
    batch.push({ key, value, context, expiresAtMs, atMs: timeOf(lost), wasSent: true, writeBack });
    batches.set(headOf(key) ?? serial, batch);
  }
  for (const batch of batches.values()) queueWriteBack(draft, batch.reverse());
  return [...batches.values()].flat().length;
}

/** Leaves a cluster for another one: everything in the cut counts as lost. */
export function startOver(draft: Draft, nowMs: number): void {
  const { empty } = VersionVector;
  const keys = [...draft.keys()];
  reset(draft, new Map(keys.map((key) => [key, []])), empty, nowMs);
  for (const key of keys) draft.setRow(key, { versions: [] });
  draft.setMeta({ clock: empty, seen: empty, copied: [], runs: [], cuts: draft.meta.cuts + 1 });
}
