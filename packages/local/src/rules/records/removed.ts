/**
 * Turns the rows of a record into what the model needs for a rescue: the record after a pull, and
 * what the device knows of the time before it.
 *
 * @see SPEC.md C-6
 */
import {
  type AssembledRecord,
  assembleRecordAt,
  type Before,
  dated,
  type DatedValue,
  MARGIN_MS,
  type RecordVersion,
  valuesOfRecord,
} from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import { localDot, type Meta } from "../../device/meta.js";
import { headFinder } from "./collections.js";
import type { Change, StateChanges, Row, StoredVersion } from "../../device/state.js";
import { isSameValue, versionsOf } from "../../device/view.js";

interface Keys {
  readonly head: string;
  readonly keys: readonly string[];
}

/** One record, just after a pull. */
export interface PulledRecord extends Keys {
  /** The rows that the pull has changed, as they were before it. */
  readonly before: ReadonlyMap<string, Row>;
}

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
   * Adds the heads whose delete by this device a pull has brought back. If another user's delete
   * came first, that pull changes only the rows of the fields.
   */
  addDeletes(delta: StateChanges, sent: readonly Change[]): void {
    for (const change of sent.filter(isDeleteOfHead)) {
      const rows = this.byHead.get(change.key);
      if (rows === undefined || rows.has(change.key)) continue;
      rows.set(change.key, { ...delta.row(change.key), changes: [change] });
    }
  }

  /**
   * Adds the values of the device's changes that a pull has brought back. If they were deleted
   * before that pull, no cut has ever had them.
   */
  addArrived(delta: StateChanges, sent: readonly Change[]): void {
    for (const change of sent) {
      const { key, serial, value, atMs, expiresAtMs } = change;
      const head = this.#headOf(key);
      const row = delta.row(key);
      const isWaiting = row.changes.some((each) => each.serial === serial && !each.isCopied);
      if (head === undefined || value === undefined || isWaiting || row.versions.length > 0)
        continue;
      const before = this.byHead.get(head)?.get(key) ?? row;
      const version = { dot: localDot(delta.meta, change), value, writtenAtMs: atMs, expiresAtMs };
      this.add(key, { ...before, versions: [version] });
    }
  }
}

/** The record with the pending changes on top, and with a delete that reads hide as expired. */
export function recordNow(
  delta: StateChanges,
  { head, keys }: Keys,
  nowMs: number,
): AssembledRecord {
  return assemble({ head, keys }, (key) =>
    key === head ? delta.row(key).versions : versionsOf(delta.meta, delta.row(key), nowMs),
  );
}

export function rowBefore(delta: StateChanges, { before }: PulledRecord, key: string): Row {
  return before.get(key) ?? delta.row(key);
}

export function recordBefore(delta: StateChanges, pulled: PulledRecord): Before {
  const rowOf = (key: string): Row => rowBefore(delta, pulled, key);
  const earlier = assemble(pulled, (key) => {
    const { versions, lost } = rowOf(key);
    return versions.length > 0
      ? versions
      : lost.flatMap((each) => (each.isSpare ? each.version : []));
  });
  // If Bob has deleted the record, his removals of its fields are no save, and Cat's edit needs
  // them back. A delete changes the head, unless the record had none.
  const { versions, changes } = rowOf(pulled.head);
  const mayBeDelete = versions.length === 0 || changes.some(isDeleteOfHead);
  const fields = mayBeDelete ? [] : pulled.keys.filter((key) => key !== pulled.head);
  return {
    values: valuesOfRecord(earlier),
    replaced: fields.flatMap((key) => replacedIn(delta.meta, key, rowOf(key))),
  };
}

export function isDeleteOfHead({ value, expiresAtMs, isCleanup, context }: Change): boolean {
  return expiresAtMs !== undefined || (value === undefined && !isCleanup && !context.isEmpty);
}

/** The versions of a key that its pending changes replace, also those of earlier such changes. */
function replacedIn(meta: Meta, key: string, row: Row): DatedValue[] {
  if (row.changes.length === 0) return [];
  // The servers may have dated a change a little later than the device has.
  const written = row.changes.flatMap(({ value, serial, atMs, isCopied }) =>
    value && !isCopied
      ? { dot: localDot(meta, { serial }), value, writtenAtMs: atMs + MARGIN_MS }
      : [],
  );
  const shown = versionsOf(meta, row, 0);
  return [...row.versions, ...written]
    .filter(({ value }) => !shown.some((each) => isSameValue(each.value, value)))
    .map((each) => dated(key, decoded(each)));
}

function assemble(
  { head, keys }: Keys,
  versionsAt: (key: string) => readonly StoredVersion[],
): AssembledRecord {
  const reads = keys.map((key) => ({ key, versions: versionsAt(key).map(decoded) }));
  return assembleRecordAt(
    head,
    reads.filter(({ versions }) => versions.length > 0),
  );
}

function decoded({ dot, value, writtenAtMs, user }: StoredVersion): RecordVersion {
  // oxlint-disable-next-line no-restricted-globals -- it does not read the clock
  const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
  return { ...decodeVersion({ dot, value }), writtenAt, user };
}
