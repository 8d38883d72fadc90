/** Finds the values that a pull has removed from a record. @see SPEC.md C-6 */
import {
  type AssembledRecord,
  assembleRecordAt,
  type DatedValue,
  keptValues,
  liveValues,
  type RecordVersion,
} from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import { localDot, type Meta } from "../../device/meta.js";
import { headFinder } from "./collections.js";
import type { Change, StateChanges, Row, StoredVersion } from "../../device/state.js";
import { versionsOf } from "../../device/view.js";

/** One record, just after a pull. */
export interface PulledRecord {
  readonly head: string;
  readonly keys: readonly string[];
  /** The rows that the pull has changed, as they were before it. */
  readonly before: ReadonlyMap<string, Row>;
}

/** The values of a record that has no head. */
export interface Remains {
  /** Those that reads show. */
  readonly surviving: readonly DatedValue[];
  /** Those that the record had, as far as the device knows. */
  readonly removed: readonly DatedValue[];
  /** The removed ones that no surviving edit has replaced. */
  readonly missing: readonly DatedValue[];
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

/** The removed values come from the record's deletes, or else from what the device had before. */
export function remainsOf(delta: StateChanges, pulled: PulledRecord, nowMs: number): Remains {
  const { head, before } = pulled;
  // This includes a delete that the device hides as expired.
  const now = assemble(pulled, (key) =>
    key === head ? delta.row(key).versions : versionsOf(delta.meta, delta.row(key), nowMs),
  );
  const earlier = assemble(pulled, (key) => {
    const { versions, lost } = before.get(key) ?? delta.row(key);
    return versions.length > 0
      ? versions
      : lost.flatMap((each) => (each.isSpare ? each.version : []));
  });
  const surviving = liveValues(now);
  const from = [now, earlier].find(({ state }) => state === "edited" || state === "deleted");
  if (from !== undefined)
    return {
      surviving,
      removed: keptValues(now, true, from),
      missing: keptValues(now, false, from),
    };
  // The delete has kept nothing. This device knows which values its own changes have replaced.
  const removed = liveValues(earlier).filter(({ key }) => !isBeingRemoved(delta, head, key));
  const missing = removed.filter(({ key }) => key === head || !now.reads.has(key));
  return { surviving, removed, missing };
}

/** Whether the user has removed this field, and not the whole record. */
function isBeingRemoved(delta: StateChanges, head: string, key: string): boolean {
  const last = delta.row(key).changes.at(-1);
  if (last === undefined || last.value !== undefined) return false;
  return !delta.row(head).changes.some(({ group }) => group[0] === last.group[0]);
}

function assemble(
  { head, keys }: PulledRecord,
  versionsAt: (key: string) => readonly StoredVersion[],
): AssembledRecord {
  const reads = keys.map((key) => ({ key, versions: versionsAt(key).map(decoded) }));
  return assembleRecordAt(
    head,
    reads.filter(({ versions }) => versions.length > 0),
  );
}

function decoded({ dot, value, writtenAtMs }: StoredVersion): RecordVersion {
  // oxlint-disable-next-line no-restricted-globals -- it does not read the clock
  const writtenAt = writtenAtMs === undefined ? undefined : new Date(writtenAtMs);
  return { ...decodeVersion({ dot, value }), writtenAt };
}
