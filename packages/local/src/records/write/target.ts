/**
 * Finds out what the user has seen of the record that a change is for. The app names it by its id,
 * by a record, or by a copy of one, as from `{ ...record }` or JSON. A copy has only the values.
 *
 * @see SPEC.md C-2
 */
import {
  copyOf,
  type Fields,
  isFields,
  own,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { NoRecordError } from "../api.js";
import { type AnyRecord, decode } from "../model/decode.js";
import { baseNames, fieldOfName, isField, unstored } from "../model/fields.js";
import { EditBase, tick } from "../model/edit-base.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import { isOwnSave } from "./recent.js";

export type Target = AnyRecord | string;

export const USE_DRAFT = "For a form, use a draft: collection.draft(id), or useDraft.";

export interface EditTarget {
  readonly id: string;
  /** @param passed the fields of an update @throws {NoRecordError | InvalidOptionError} */
  baseIn(table: Table, now: Stored, passed?: Fields): Promise<EditBase>;
}

/** The form of each copy. It holds until the app changes the copy. */
const guesses = new WeakMap<object, { readonly values: AnyRecord; readonly base: EditBase }>();

/** @throws {InvalidOptionError} */
export function resolveTarget(target: Target): EditTarget {
  if (typeof target === "string") return { id: target, baseIn: baseOfNow };
  if (!isFields(target) || typeof target.id !== "string")
    throw new InvalidOptionError("Pass a record of the collection, or its id");
  const known = EditBase.of(target);
  if (known !== undefined) return { id: target.id, baseIn: () => Promise.resolve(known) };
  const values = copyOf({ ...target });
  const baseIn: EditTarget["baseIn"] = async (table, now, passed = {}) => {
    const earlier = guesses.get(target);
    if (earlier && isSame(earlier.values, values)) return earlier.base;
    const base = await inferBase(table, values, now, passed);
    guesses.set(target, { values, base });
    return base;
  };
  return { id: target.id, baseIn };
}

export function noRecord({ key }: Pick<Stored, "key">): NoRecordError {
  return new NoRecordError(`There is no record ${key}`, { hint: "It may have been deleted." });
}

/** An invalid record has a form too, for its repair. */
async function baseOfNow(table: Table, now: Stored): Promise<EditBase> {
  const decoded = await decode(table, now, { readAt: tick() });
  if (decoded === undefined) throw noRecord(now);
  return EditBase.of(decoded.record) as EditBase;
}

async function inferBase(
  table: Table,
  copy: AnyRecord,
  now: Stored,
  passed: Fields,
): Promise<EditBase> {
  const current = (await decode(table, now, { readAt: tick() }))?.record;
  const { named = new Map() as VersionsByField, heads = [] } =
    (current && EditBase.of(current)?.opened) ?? {};
  const fields = new Set([...Object.keys(current ?? copy), ...Object.keys(passed)].filter(isField));
  const stale = [...fields].filter(
    (each) => !isAlike(valuesOf(copy, each), valuesOf(current, each)),
  );
  // Either another user has changed these since the read, or the app has changed the copy. They
  // count as unseen, so that neither value is lost.
  const doubtful = stale.filter(
    (field) =>
      Object.hasOwn(passed, field) &&
      isSame(passed[field], own(copy, field)) &&
      !isAlike(own(copy, field), own(current, field)),
  );
  for (const field of current ? doubtful : []) reportDoubt(table, field);

  const seen = new Map([...named].filter(([name]) => !stale.includes(fieldOfName(table, name))));
  for (const field of stale.filter((each) => !doubtful.includes(each))) {
    const [name] = baseNames(table, field);
    // A store delivers a copy after each keystroke, and the user may have typed on since.
    const isTyped = !table.merge.has(field) && isOwnSave(table, now.id, name, named);
    const typed = isTyped ? (named.get(name) ?? []).slice(0, 1) : [];
    seen.set(name, [...typed, ...valuesOf(copy, field).map(unstored)]);
  }
  const shown = Object.entries(copy).filter(([name]) => isField(name) && !doubtful.includes(name));
  const opened = { id: now.id, named: seen, shown: Object.fromEntries(shown), isChecked: true };
  // The time of the read is unknown, so it counts as earlier than all changes of this program.
  return new EditBase(table, { ...opened, heads: stale.length > 0 ? [] : heads }, 0);
}

/** A field that merges has no conflict in which both values could stay. */
function reportDoubt(table: Table, field: string): void {
  const doubt = `update got a copy of a record, and cannot know who changed ${field}`;
  if (table.merge.get(field) !== "set") return warn(table, `${doubt}. ${USE_DRAFT}`);
  throw new InvalidOptionError(doubt, { hint: `Pass only the changed fields. ${USE_DRAFT}` });
}

/** The shown value, and those in conflict with it. */
function valuesOf(record: AnyRecord | undefined, field: string): unknown[] {
  const listed = own(record?.$conflicts, field);
  const others = Array.isArray(listed) ? listed.slice(1).filter(isFields) : [];
  return [own(record, field), ...others.map(({ value }) => value)];
}

/** A copy through JSON has strings for dates. */
function isAlike(copied: unknown, value: unknown): boolean {
  const replacer = (_: string, item: unknown): unknown =>
    typeof item === "bigint" ? `${item}` : item;
  const textOf = (each: unknown): string => JSON.stringify({ each }, replacer);
  return isSame(copied, value) || textOf(copied) === textOf(value);
}
