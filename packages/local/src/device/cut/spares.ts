/**
 * When a record loses its head while the user has changes in it, the device keeps the removed
 * values as _spares_. Whichever of these changes fail or survive later, it can then make the record
 * whole. A spare counts as a lost version only while the record needs it.
 *
 * @see SPEC.md C-6
 */
import { CausalContext } from "@vclock/clock";
import { inRounds } from "@vclock/protocol/internal";
import { isEqual } from "@vclock/sdk/internal";
import { localDot, type Meta } from "../meta.js";
import { isOfOwner } from "../owner.js";
import { hasHead, headFinder, keyFinder } from "../records.js";
import type { Draft, Lost, Row } from "../state.js";
import { encodeValue, versionsOf } from "../view.js";
import { type PulledRecord, remainsOf, type RowsOfRecords } from "./removed.js";

/** Keeps spares for the records that a pull has changed, and in which the user has changes. */
export function keepSparesAfterPull(draft: Draft, replaced: RowsOfRecords, nowMs: number): void {
  const keysOf = keyFinder(draft);
  const hasChanges = (row: Row): boolean =>
    isPending(row) || row.lost.some((each) => each.isSpare || isOwnLoss(draft.meta, each));
  for (const [head, before] of replaced.byHead) {
    if (!isIncomplete(draft, head)) continue;
    const keys = keysOf(head);
    // A record that is one key cannot fall apart.
    if (keys.length > 1 && keys.some((key) => hasChanges(draft.row(key))))
      keepSpares(draft, { head, keys, before }, nowMs);
  }
}

/** Gives spares to the keys that have no value, neither in the cut nor among the lost versions. */
export function keepSpares(draft: Draft, record: PulledRecord, nowMs: number): void {
  const removed = inRounds(remainsOf(draft, record, nowMs).removed, isEqual).flat();
  const vacant = removed.filter(({ key }) => isVacant(draft.row(key)));
  for (const { key } of vacant) draft.setRow(key, { lost: [] });
  for (const { key, value, atMs } of vacant) {
    draft.setMeta({ serial: draft.meta.serial + 1 });
    const { serial } = draft.meta;
    const dot = localDot(draft.meta, { serial });
    const version = { dot, value: encodeValue(value), writtenAtMs: atMs };
    const spare: Lost = { serial, version, context: CausalContext.empty, isSpare: true };
    draft.setRow(key, { lost: [...draft.row(key).lost, spare] });
  }
}

/** Forgets the spares of records that are whole again, or of which nothing is left. */
export function forgetSpares(draft: Draft): void {
  const keysOf = keyFinder(draft);
  const mayBeNeeded = byRecord(draft, (head) => {
    const isOpen = keysOf(head).some((key) => isPending(draft.row(key)));
    return isIncomplete(draft, head) && (isOpen || isWanted(draft, head, keysOf(head)));
  });
  for (const key of draft.editedKeys()) {
    const { lost } = draft.row(key);
    if (lost.some(({ isSpare }) => isSpare) && !mayBeNeeded(key))
      draft.setRow(key, { lost: lost.filter(({ isSpare }) => !isSpare) });
  }
}

/**
 * Returns a test for spares, and for other users' lost versions: whether an edit would be in an
 * incomplete record without this value.
 */
export function needFinder(draft: Draft): (key: string, lost: Lost) => boolean {
  const keysOf = keyFinder(draft);
  const isLacking = byRecord(
    draft,
    (head) =>
      isIncomplete(draft, head) &&
      !isPending(draft.row(head)) &&
      isWanted(draft, head, keysOf(head)),
  );
  return (key, { isSpare }) => {
    const row = draft.row(key);
    const isOpen = isSpare ? isVacant(row) : !row.lost.some((each) => isOwnLoss(draft.meta, each));
    return isOpen && !isPending(row) && isLacking(key);
  };
}

/** Whether a record has no head, or one that `resend` would replace by another. */
function isIncomplete(draft: Draft, head: string): boolean {
  const { versions, lost } = draft.row(head);
  return !hasHead(versions) || lost.some((each) => isOwnLoss(draft.meta, each));
}

/** Whether the device has the head of a record, and an edit to write it for. */
function isWanted(draft: Draft, head: string, keys: readonly string[]): boolean {
  const { meta } = draft;
  const heads = draft.row(head).lost;
  // Whoever has made an edit, a device with spares is the one that rescues it.
  const isRescuer = heads.some(({ isSpare }) => isSpare);
  const hasEdit = (key: string): boolean => {
    const row = draft.row(key);
    const shown = key === head ? [] : versionsOf(meta, row, 0);
    return (
      row.lost.some((each) => isOwnLoss(meta, each)) ||
      shown.some((each) => isRescuer || isPending(row) || isOfOwner(meta.owner, each))
    );
  };
  return heads.length > 0 && keys.some(hasEdit);
}

function isOwnLoss({ owner }: Meta, { version, isSpare }: Lost): boolean {
  return !isSpare && isOfOwner(owner, version);
}

/** A record's delete is no value. Only deletes have a TTL. */
function isVacant({ versions, lost }: Row): boolean {
  return versions.every(({ expiresAtMs }) => expiresAtMs) && lost.every(({ isSpare }) => isSpare);
}

function isPending({ changes }: Row): boolean {
  return changes.some(({ isCopied }) => !isCopied);
}

/** Turns a test of records into one of keys, which runs it once for each record. */
function byRecord(draft: Draft, test: (head: string) => boolean): (key: string) => boolean {
  const headOf = headFinder(draft.meta);
  const results = new Map<string, boolean>();
  return (key) => {
    const head = headOf(key);
    if (head === undefined) return false;
    const result = results.get(head) ?? test(head);
    results.set(head, result);
    return result;
  };
}
