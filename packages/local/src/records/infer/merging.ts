/**
 * Infers what `update(record, fields)` means for a field that merges, if the user has already saved
 * that field through the same record.
 *
 * Ann adds the label "a", and the next call passes `["b"]`. A button that builds
 * `[...record.labels, "b"]` means both labels, but a form means that she has removed "a". The call
 * does not say which. Keeping "a" loses nothing, so it stays, with a warning.
 *
 * @see SPEC.md C-2
 */
import { own } from "@vclock/protocol/internal";
import type { EditBase } from "../model/edit-base.js";
import { isContainer, type PartKind } from "../model/parts.js";
import { membersById } from "../model/set-members.js";
import { type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import type { FieldUpdate } from "../write/edits.js";
import { USE_DRAFT } from "./target.js";

/** The fields for which the app has passed a value without its earlier saves, as a button does. */
const builtOnRecord = new WeakMap<EditBase, Set<string>>();

export function withEarlierSaves(table: Table, update: FieldUpdate): FieldUpdate {
  const { field, value, base } = update;
  const kind = table.merge.get(field);
  if (kind === undefined || kind === "latest" || !base.hasSaved(field)) return update;
  if (!isContainer(kind, value)) return update;
  const saved = base.valueOf(field);
  const fields = builtOnRecord.get(base) ?? new Set();
  // Without a new change, a form takes back its own save, but a button was clicked twice.
  const result =
    rebased(kind, value, own(base.opened.shown, field), saved) ??
    (fields.has(field) ? saved : value);
  const isAsPassed =
    kind === "set"
      ? hasSameMembers(result as unknown[], value as unknown[])
      : isSame(result, value);
  if (isAsPassed) return update;
  builtOnRecord.set(base, fields.add(field));
  const kept = `update has kept an earlier save of ${field}, which the passed value lacks`;
  warn(table, `${kept}. To undo that save, pass a newer record. ${USE_DRAFT}`);
  return { ...update, value: result };
}

function hasSameMembers(a: readonly unknown[], b: readonly unknown[]): boolean {
  const { size } = membersById([...a, ...b]);
  return size === membersById(a).size && size === membersById(b).size;
}

/**
 * Combines a value that the app has made from a record with the user's saves since it was read.
 *
 * @param read the field in that record
 * @param saved the field with those saves
 * @returns `undefined` if the passed value has no new change
 */
function rebased(kind: PartKind, passed: unknown, read: unknown, saved: unknown): unknown {
  if (!isContainer(kind, saved)) return passed;
  const entriesOf = (value: unknown): Map<unknown, unknown> => {
    if (!isContainer(kind, value)) return new Map();
    return kind === "set"
      ? membersById(value as unknown[])
      : new Map(Object.entries(value as object));
  };
  const wanted = entriesOf(passed);
  const before = entriesOf(read);
  const result = entriesOf(saved);
  const isNew = (key: unknown): boolean =>
    !isSame(wanted.get(key), before.get(key)) && !isSame(wanted.get(key), result.get(key));
  const changed = [...wanted.keys(), ...before.keys()].filter(isNew);
  if (changed.length === 0) return undefined;
  for (const key of changed) {
    if (wanted.has(key)) result.set(key, wanted.get(key));
    else result.delete(key);
  }
  return kind === "set" ? [...result.values()] : Object.fromEntries(result);
}
