/**
 * Finds the base of the calls that take a record: `update`, `resolve`, `delete` and `restore`.
 *
 * A record that a read has returned carries its base. A copy, as from `{ ...record }` or JSON, has
 * only values, so its base is inferred from those. If Ann's copy has the title "bread" and the
 * stored one is "toast", she has not seen "toast", and her edit must not replace it.
 *
 * @see SPEC.md C-2
 */
import {
  copyOf,
  type Fields,
  isFields,
  own,
  type RecordVersion,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import { type AnyRecord, decode } from "../model/decode.js";
import { EditBase, tick } from "../model/edit-base.js";
import { originalNames, fieldOfName, isField, unstored } from "../model/fields.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import { lastSaved } from "../write/recent.js";
import { type EditTarget, targetOfId, targetOfRecord } from "../write/target.js";

/** What the app passes: a record, a copy of one, or an id. */
export type Target = AnyRecord | string;

export const USE_DRAFT = "For a form, use a draft: collection.draft(id), or useDraft.";

/** The base of each copy. It holds until the app changes the copy. */
const inferred = new WeakMap<object, { readonly values: AnyRecord; readonly base: EditBase }>();

/** @param passed the fields of an update @throws {InvalidOptionError} */
export function resolveTarget(target: Target, passed: Fields = {}): EditTarget {
  if (typeof target === "string") return targetOfId(target);
  if (!isFields(target) || typeof target.id !== "string")
    throw new InvalidOptionError("Pass a record of the collection, or its id");
  if (EditBase.of(target) !== undefined) return targetOfRecord(target);
  const values = copyOf({ ...target });
  const baseIn: EditTarget["baseIn"] = async (table, now) => {
    const earlier = inferred.get(target);
    if (earlier && isSame(earlier.values, values)) return earlier.base;
    const base = await inferBase(table, values, now, passed);
    inferred.set(target, { values, base });
    return base;
  };
  return { id: target.id, record: target, baseIn };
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
    const [name] = originalNames(table, field);
    const typed = table.merge.has(field) ? [] : ownShownVersion(table, now.id, name, named);
    seen.set(name, [...typed, ...valuesOf(copy, field).map(unstored)]);
  }
  const shown = Object.entries(copy).filter(([name]) => isField(name) && !doubtful.includes(name));
  const opened = { id: now.id, named: seen, shown: Object.fromEntries(shown), isChecked: true };
  // The time of the read is unknown, so it counts as earlier than all changes of this program.
  return new EditBase(table, { ...opened, heads: stale.length > 0 ? [] : heads }, 0);
}

/**
 * The shown version, if this program has saved it. A store such as Redux delivers a copy after each
 * keystroke. Ann may have typed on since, and must not conflict with herself.
 */
function ownShownVersion(
  table: Table,
  id: string,
  name: string,
  named: VersionsByField,
): RecordVersion[] {
  const saved = lastSaved(table, id, name);
  const [shown] = named.get(name) ?? [];
  return saved && shown && isSame(valueOfVersion(saved), valueOfVersion(shown)) ? [shown] : [];
}

/** A set has no conflict in which both values could stay, so there the call fails. */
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
  const toJson = (each: unknown): string => JSON.stringify({ each }, replacer);
  return isSame(copied, value) || toJson(copied) === toJson(value);
}
