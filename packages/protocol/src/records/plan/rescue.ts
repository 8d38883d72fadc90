/**
 * Plans the rescue of a record. Ann deletes a card while Bob, offline, ticks it. Her delete removes
 * the head and the fields, and only his tick survives. A rescue writes the rest back, or the card
 * would fall apart when it leaves the trash.
 *
 * Devices and clients notice that in different ways, and both call {@link planRescue}.
 *
 * @see SPEC.md C-6
 */
import { packValue } from "../../msgpack/pack-value.js";
import { type DatedValue, keptValues, liveValues } from "../deletes.js";
import { isSameData } from "../field-values.js";
import type { AssembledRecord } from "../layout.js";
import { type RecordWrite, type Requests, planWriteBack } from "./writes.js";

/** What a rescuer knows of the time before the record lost its head. */
export interface Before {
  /** The record's values. They are needed if the delete has kept none. */
  readonly values: readonly DatedValue[];
  /** The versions that the rescuer's own save has replaced or removed. */
  readonly replaced: readonly DatedValue[];
}

/**
 * Writes the head and all fields, even those that have survived: another delete may be removing
 * them. The copies replace nothing, so the survivors keep their authors.
 */
export function planRescue(now: AssembledRecord, before: Before, nowMs: number): Requests {
  if (now.state !== "edited" && now.state !== "broken") return [];
  const missing = missingValues(now, before);
  if (!missing.some(({ key }) => key === now.key)) return [];
  return planWriteBack([...liveValues(now), ...missing], { nowMs, bytesOf });
}

/** The values to write back into a record that has no head. */
export function missingValues(now: AssembledRecord, { values, replaced }: Before): DatedValue[] {
  // Cat may have set a value again that Bob has replaced. Her version is the later one, and stays.
  const isReplaced = ({ key, value, atMs }: DatedValue): boolean =>
    replaced.some((own) => own.key === key && atMs <= own.atMs && isSameData(own.value, value));
  // What was deleted for good returns only where the record would have a hole.
  const isNeeded = ({ key }: DatedValue): boolean =>
    hasKeptValues(now) || key === now.key || !now.reads.has(key);
  return removedValues(now, values).filter((each) => isNeeded(each) && !isReplaced(each));
}

/** The values that a record had before it lost its head, as far as anyone knows. */
export function removedValues(now: AssembledRecord, before: Before["values"]): Before["values"] {
  return hasKeptValues(now) ? keptValues(now) : before;
}

/** What a record offers to a later rescue. A deleted one still has its values in the trash. */
export function valuesOfRecord(record: AssembledRecord): DatedValue[] {
  return hasKeptValues(record) ? keptValues(record) : liveValues(record);
}

function hasKeptValues({ state }: AssembledRecord): boolean {
  return state === "edited" || state === "deleted";
}

function bytesOf({ key, value }: RecordWrite): number {
  return key.length + packValue(value).length;
}
