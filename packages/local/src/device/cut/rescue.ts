/**
 * Writes a record back if one of its edits has survived a delete. Without that, the record would
 * fall apart when the deleted content expires or is purged.
 *
 * It happens in the step that installs the delete, because that is the last moment at which the
 * device has the values of a purged record.
 *
 * @see SPEC.md C-6
 */
import { CausalContext, dotsEqual } from "@vclock/clock";
import {
  type AssembledRecord,
  assembleRecordAt,
  type DatedValue,
  inRounds,
  keptValues,
  liveValues,
  type RecordVersion,
} from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import { isEqual } from "@vclock/sdk/internal";
import { localDot, type Meta } from "../meta.js";
import { queueWriteBack } from "../outbox/write-back.js";
import { hasHead, headFinder } from "../records.js";
import type { Change, Draft, Edit, Row, StoredVersion, WriteBack } from "../state.js";
import { encodeValue, versionsOf } from "../view.js";

type Rows = ReadonlyMap<string, Row>;

const BEHIND_DELETE = { isReplaced: true, isOfRescue: true, wasRefused: true } as const;

/** Collects rows, by the heads of their records. It ignores keys outside collections. */
export class RowsOfRecords {
  readonly byHead: Map<string, Map<string, Row>> = new Map();
  readonly #headOf: (key: string) => string | undefined;

  constructor(meta: Meta) {
    this.#headOf = headFinder(meta);
  }

  add(key: string, row: Row): void {
    const head = this.#headOf(key);
    if (head === undefined) return;
    this.byHead.set(head, (this.byHead.get(head) ?? new Map<string, Row>()).set(key, row));
  }

  /**
   * Adds the values of the device's changes that a pull has brought back. If they were deleted
   * before that pull, no cut has ever had them.
   */
  addArrived(draft: Draft, sent: readonly Change[]): void {
    for (const change of sent) {
      const { key, serial, value, atMs, expiresAtMs } = change;
      const head = this.#headOf(key);
      const row = draft.row(key);
      const isWaiting = row.changes.some((each) => each.serial === serial && !each.isCopied);
      if (head === undefined || value === undefined || isWaiting || row.versions.length > 0)
        continue;
      const before = this.byHead.get(head)?.get(key) ?? row;
      const version = { dot: localDot(draft.meta, change), value, writtenAtMs: atMs, expiresAtMs };
      this.add(key, { ...before, versions: [version] });
    }
  }
}

/** @param replaced the rows that the pull has changed, as they were before it */
export function rescueAfterPull(draft: Draft, replaced: RowsOfRecords, nowMs: number): void {
  const headless = [...replaced.byHead].filter(([head]) => !hasHead(draft.row(head).versions));
  if (headless.length === 0) return;
  const keysOf = keyFinder(draft);
  for (const [head, before] of headless) {
    if (!lacksHead(draft.row(head))) {
      keepBehindDelete(draft, head, keysOf(head), before);
      continue;
    }
    const keys = keysOf(head);
    const fields = keys.filter((key) => key !== head && isShown(draft, key, nowMs));
    if (fields.length === 0) continue;
    const survivors = fields.map((key) => draft.row(key));
    const headBefore = before.get(head) ?? draft.row(head);
    const isClearing =
      draft.row(head).versions.length === 0 && isBeingCleared(survivors, headBefore);
    const hasOwnVersion = (row: Row): boolean => row.versions.some((each) => isOwn(row, each));
    const isEditor =
      survivors.some(hasPendingEdit) || (!isClearing && survivors.some(hasOwnVersion));
    if (isEditor || hasOwnDelete(headBefore) || hasOwnDelete(draft.row(head)))
      rescue(draft, { head, keys, before, by: "rescue", nowMs });
  }
}

/**
 * For a record whose editor and deleter have not rescued it, as apps of earlier releases do not.
 */
export function rescueAsBystander(draft: Draft, head: string, nowMs: number): void {
  const keys = keyFinder(draft)(head);
  if (lacksHead(draft.row(head)) && keys.some((key) => key !== head && isShown(draft, key, nowMs)))
    rescue(draft, { head, keys, before: new Map(), by: "bystander", nowMs });
}

/**
 * The user has edited a record and then deleted it, and a pull removes it first. If that delete
 * fails, the edit survives, so the removed versions are then in the list of lost ones.
 */
function keepBehindDelete(draft: Draft, head: string, keys: readonly string[], before: Rows): void {
  const isEdited = (key: string): boolean => {
    const row = draft.row(key);
    return key !== head && (hasPendingEdit(row) || row.versions.some((each) => isOwn(row, each)));
  };
  const isDeleting = !hasHead(versionsOf(draft.meta, draft.row(head), 0));
  if (!isDeleting || !hasHead(before.get(head)?.versions ?? []) || !keys.some(isEdited)) return;
  for (const [key, { versions }] of before) {
    if (isEdited(key) || draft.row(key).changes.length === 0) continue;
    for (const version of versions.filter(({ expiresAtMs }) => expiresAtMs === undefined)) {
      const serial = draft.meta.serial + 1;
      const kept = { serial, version, context: CausalContext.empty, ...BEHIND_DELETE };
      draft.setMeta({ serial });
      draft.setRow(key, { lost: [...draft.row(key).lost, kept] });
    }
  }
}

/** A head with a pending change is looked at when that change has come back in a pull. */
function lacksHead({ versions, changes }: Row): boolean {
  const isChanging = changes.some(
    ({ isCopied, value, context }) => !isCopied && (value !== undefined || !context.isEmpty),
  );
  return !isChanging && !hasHead(versions);
}

function isShown(draft: Draft, key: string, nowMs: number): boolean {
  return versionsOf(draft.meta, draft.row(key), nowMs).length > 0;
}

/**
 * A delete removes the fields that were written together with the head. If one of them is left,
 * someone is deleting the keys one by one.
 */
function isBeingCleared(survivors: readonly Row[], head: Row): boolean {
  const heads = head.versions.filter(({ expiresAtMs }) => expiresAtMs === undefined);
  const isOriginal = ({ writtenAtMs }: StoredVersion): boolean =>
    writtenAtMs !== undefined && heads.some((each) => each.writtenAtMs === writtenAtMs);
  return survivors.some(({ versions }) => versions.some(isOriginal));
}

function hasPendingEdit({ changes }: Row): boolean {
  return changes.some(({ value, isCopied }) => value !== undefined && !isCopied);
}

function hasOwnDelete(head: Row): boolean {
  const isDelete = head.changes.some(({ value, isCleanup }) => value === undefined && !isCleanup);
  return isDelete || head.versions.some((each) => each.expiresAtMs && isOwn(head, each));
}

/** Whether this device wrote it. Other devices of the same user would only add equal values. */
function isOwn({ aliases, changes }: Row, version: StoredVersion): boolean {
  return [...aliases, ...changes].some(({ dot }) => dot && dotsEqual(dot, version.dot));
}

/**
 * Returns a function that lists the keys of a record, including those that the draft has emptied.
 */
function keyFinder(draft: Draft): (head: string) => string[] {
  const headOf = headFinder(draft.meta);
  const drafted = new RowsOfRecords(draft.meta);
  for (const [key, row] of draft.rows) drafted.add(key, row);
  return (head) => {
    const stored = Array.from(draft.base.rows.range({ prefix: head }), ([key]) => key);
    const own = stored.filter((key) => headOf(key) === head);
    return [...new Set([head, ...own, ...(drafted.byHead.get(head)?.keys() ?? [])])];
  };
}

interface Rescue {
  readonly head: string;
  readonly keys: readonly string[];
  readonly before: Rows;
  readonly by: WriteBack["by"];
  readonly nowMs: number;
}

/**
 * Writes the head and all fields, even those that have survived: another delete may be removing
 * them. The copies replace nothing, so the survivors keep their authors.
 */
function rescue(draft: Draft, { head, keys, before, by, nowMs }: Rescue): void {
  const recordOf = (versions: (key: string) => readonly StoredVersion[]): AssembledRecord => {
    const reads = keys.map((key) => ({ key, versions: versions(key).map(decoded) }));
    return assembleRecordAt(
      head,
      reads.filter((read) => read.versions.length > 0),
    );
  };
  // This includes a delete that the device hides as expired.
  const now = recordOf((key) =>
    key === head ? draft.row(key).versions : versionsOf(draft.meta, draft.row(key), nowMs),
  );
  const earlier = recordOf((key) => (before.get(key) ?? draft.row(key)).versions);
  const [needed, all] = missingValues(draft, now, earlier);
  if (!needed.some(({ key }) => key === head)) return;

  const editOf = ({ key, value, atMs }: DatedValue): Edit => {
    const isPending = draft.row(key).changes.some((each) => each.value !== undefined);
    const [hidden] = isPending
      ? inRounds(
          all.filter((each) => each.key === key),
          isEqual,
        ).flat()
      : [];
    const instead = hidden && { value: encodeValue(hidden.value), atMs: hidden.atMs };
    const { empty: context } = CausalContext;
    return { key, value: encodeValue(value), atMs, context, writeBack: { by, instead } };
  };
  queueWriteBack(
    draft,
    inRounds([...liveValues(now), ...needed], isEqual)
      .flat()
      .map(editOf),
  );
}

/** What the delete has removed: the values that the record needs, and all of them. */
function missingValues(
  draft: Draft,
  now: AssembledRecord,
  earlier: AssembledRecord,
): [needed: DatedValue[], all: DatedValue[]] {
  const from = [now, earlier].find(({ state }) => state === "edited" || state === "deleted");
  if (from !== undefined) return [keptValues(now, false, from), keptValues(now, true, from)];
  // The delete has kept nothing. This device knows which values its own changes have replaced.
  const all = liveValues(earlier);
  const ofHead = new Set(draft.row(now.key).changes.map(({ group }) => group[0]));
  // Its own delete of the record is no removal of a field.
  const isRemoved = (key: string): boolean => {
    const last = draft.row(key).changes.at(-1);
    return last !== undefined && !ofHead.has(last.group[0]);
  };
  const isMissing = ({ key }: DatedValue): boolean =>
    key === now.key || (!now.reads.has(key) && !isRemoved(key));
  return [all.filter(isMissing), all];
}

function decoded({ dot, value, writtenAtMs }: StoredVersion): RecordVersion {
  // oxlint-disable-next-line no-restricted-globals -- it does not read the clock
  const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
  return { ...decodeVersion({ dot, value }), writtenAt };
}
