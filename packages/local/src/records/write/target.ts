/**
 * Names the record that a change is for, and its base: what the user has seen of it. Ann ticks a
 * row that shows the title "bread", so that row's record is the base. With only an id, the base is
 * the record as it is stored when the change runs.
 *
 * @see SPEC.md C-2
 */
import { CatchingUpError, InvalidKeyError } from "@vclock/sdk";
import { NoRecordError } from "../api.js";
import { type AnyRecord, decode } from "../model/decode.js";
import { EditBase, tick } from "../model/edit-base.js";
import type { Stored } from "../model/stored.js";
import type { Table } from "../model/table.js";

const OPEN = "Call spaces.open() or local.follow() first.";
const WAIT = "Try again when its space or prefix is current.";

export interface EditTarget {
  readonly id: string;
  /** What the user has seen; `undefined` if the caller has only an id. */
  readonly record: AnyRecord | undefined;
  /** @throws {NoRecordError | InvalidOptionError} */
  baseIn(table: Table, now: Stored): Promise<EditBase>;
}

export function targetOfId(id: string): EditTarget {
  const baseIn = async (table: Table, now: Stored): Promise<EditBase> => {
    const decoded = await decode(table, now, { readAt: tick() });
    if (decoded === undefined) throw noRecord(now);
    return EditBase.of(decoded.record) as EditBase;
  };
  return { id, record: undefined, baseIn };
}

/** @param record as a read has returned it, and no copy */
export function targetOfRecord(record: AnyRecord): EditTarget {
  const base = EditBase.of(record) as EditBase;
  return { id: record.id, record, baseIn: () => Promise.resolve(base) };
}

export function noRecord({ key, lack }: Pick<Stored, "key" | "lack">): NoRecordError {
  if (lack === undefined)
    return new NoRecordError(`There is no record ${key}`, { hint: "It may have been deleted." });
  const reason = lack === "dropped" ? "does not sync" : "is still downloading";
  const message = `There is no record ${key} on this device, which ${reason} its collection`;
  return new NoRecordError(message, { hint: lack === "dropped" ? OPEN : WAIT });
}

/**
 * A card can stay on Ann's screen while its space is dropped and downloads again. If it counted as
 * deleted, her delete would do nothing, and her save would write all its old values back. Waiting
 * for the download would hold up `close`.
 *
 * @throws {CatchingUpError | InvalidKeyError}
 */
export function checkNotDropped({ key, lack }: Stored): void {
  if (lack === "dropped")
    throw new InvalidKeyError(`${JSON.stringify(key)} is outside the prefixes of this copy`, {
      hint: OPEN,
    });
  if (lack === "reloading")
    throw new CatchingUpError(`The record ${key} is still downloading`, { hint: WAIT });
}
