/**
 * Checks the values that a user gives to fields, and turns them into the values to store. What the
 * app passes is not yet that: Ann's `{ city: "Bergen" }` gets the schema's default `country`, and
 * keeps the `floor` that only Bob's newer app knows. `field-edits.ts` then finds their keys.
 *
 * @see SPEC.md C-2, C-8
 */
import {
  type Fields,
  type NameEdit,
  own,
  patched,
  unique,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError } from "@vclock/sdk";
import { choiceOf } from "../model/decode.js";
import type { EditBase } from "../model/edit-base.js";
import {
  afterEdits,
  originalNames,
  contentOf,
  fieldOfName,
  FieldsView,
  isField,
} from "../model/fields.js";
import { mergedVersions, partsOfOriginal } from "../model/parts.js";
import { checkMembers } from "../model/set-members.js";
import { check, type Checked, type Valid, valid } from "../model/schema.js";
import { type Table, warn } from "../model/table.js";
import { hasUnknown, withUnknown } from "../model/unknown.js";
import { isSame, withPropertiesOf } from "../model/values.js";
import { editsOfField, type SeenValue } from "./field-edits.js";

/** A new value for a field. Each field of a draft has its own base. */
export interface FieldUpdate {
  readonly field: string;
  readonly value: unknown;
  readonly base: EditBase;
  /**
   * Whether the user had changed the field before. If it has its old value again, it is no edit.
   */
  readonly followsEdit?: boolean;
}

/**
 * Checks a new record.
 * @returns what to store, by the app's names, what reads will show, and whether the schema
 *   has made an id
 * @throws {InvalidValueError}
 */
export async function checkNew(
  table: Table,
  fields: Fields,
): Promise<{ readonly content: Fields; readonly shown: Fields; readonly hasId: boolean }> {
  const given = patched({}, fields);
  const checked = valid(await check(table, given));
  checkKnown(table, checked, given);
  // Defaults are stored, or one such as the current time would differ in every read.
  const stored = await storable(table, {}, patched(checked.fields, given), checked);
  const sets: Record<string, unknown> = {};
  for (const [field, value] of Object.entries(stored.patch)) {
    if (!isField(field) && field !== "id")
      throw new InvalidValueError(`The field ${field} cannot be stored: "$" is reserved`, field);
    if (table.merge.get(field) === "set" && Array.isArray(value))
      sets[field] = [...checkMembers(field, value).values()];
  }
  const content = patched(stored.patch, { ...sets, id: undefined });
  const shown = valid(await check(table, content)).fields;
  return {
    content,
    shown: patched(shown, { id: undefined }),
    hasId: own(shown, "id") !== undefined,
  };
}

/**
 * @param now the versions of the record that the edits will meet
 * @param resolves whether to replace the values in conflict, too
 * @returns the edits for each update
 * @throws {InvalidValueError}
 */
export async function editsOfUpdates(
  table: Table,
  now: VersionsByField,
  updates: readonly FieldUpdate[],
  resolves: boolean,
): Promise<NameEdit[][]> {
  const { base } = updates[0] as FieldUpdate;
  const viewOf = (named: VersionsByField): FieldsView =>
    new FieldsView(table, base.opened.id, named);
  const given = Object.fromEntries(updates.map(({ field, value }) => [field, value]));
  const view = viewOf(now);
  const current = contentOf(view.versions());
  let content = current;
  const checkWith = (before: Fields): Promise<Checked> =>
    check(table, { ...table.defaults.get(base.opened.id), ...patched(before, given) });
  let checked = await checkWith(content);
  // Ann's start and Bob's end may have merged into an invalid record. Her open form must still be
  // able to save its note, so then the edit is checked against the record that she has seen.
  const mayStayInvalid = async (): Promise<boolean> =>
    (await check(table, current)).type !== "valid";
  if (checked.type === "invalid" && (await mayStayInvalid())) {
    content = contentOf(viewOf(base.named).versions());
    checked = await checkWith(content);
  }
  checkKnown(table, valid(checked), given);
  const { patch, fields } = await storable(table, content, given, valid(checked));

  const edits: NameEdit[][] = [];
  const edited = patched(content, patch);
  for (const update of updates) {
    const output = own(fields, update.field);
    edits.push(await editsOfUpdate(table, now, update, { edited, output, resolves }));
  }

  // What the record will show can differ from what was checked: Ann's label merges with Bob's, and
  // the two may be too many for the schema.
  const after = contentOf(viewOf(new Map([...now, ...afterEdits(now, edits.flat())])).versions());
  if (content === current && !isSame(after, patched(current, patch))) {
    const result = await check(table, after);
    if (result.type === "invalid" && !(await mayStayInvalid())) valid(result);
  }
  return edits;
}

interface CheckedEdit {
  /** The record after the edit, as it is to be stored. */
  readonly edited: Fields;
  /** The field's new value, as the schema returns it. */
  readonly output: unknown;
  readonly resolves: boolean;
}

async function editsOfUpdate(
  table: Table,
  now: VersionsByField,
  update: FieldUpdate,
  { edited, output, resolves }: CheckedEdit,
): Promise<NameEdit[]> {
  const { field, base } = update;
  const view = new FieldsView(table, base.opened.id, now);
  const failed = base.failed(field).map(({ name }) => name);
  // If Ann's removal of a label was rejected, her base cannot say whether the label is back. So
  // the members that a failed save has touched count as seen in their present state.
  const isSet = view.stored(field).kind === "set";
  const members = (isSet ? failed : []).map((name) => [name, now.get(name) ?? []] as const);
  const seenView = new FieldsView(table, base.opened.id, new Map([...base.named, ...members]));
  const seen = await seenValues(table, seenView, update, { resolves, edited });
  const hasNoValue = seen.every(({ version }) => version === undefined);
  // If the only value that she has seen was rejected, her edit replaces the stored one.
  const replaced =
    hasNoValue && failed.length > 0
      ? await seenValues(table, view, update, { resolves: false, edited })
      : seen;
  const isAbsent = hasNoValue && seen.every((each) => each.output === undefined);
  const edits = editsOfField(table, field, {
    seen: seenView.stored(field),
    now: view.stored(field),
    values: await withUnknownOf(table, edited, field, replaced, output),
    known: seen,
    output,
    resolves,
    keepsSeen: mayLoseUnknown(table, field, own(edited, field), replaced) && !resolves,
    empty: isAbsent ? await emptyOriginal(table, edited, field) : undefined,
  });
  const keepsConflict = !resolves && !isSet && table.merge.get(field) !== "latest";
  return keepsConflict ? keepingMovedUp(base, edits) : edits;
}

/**
 * Ann's form shows her "rye", in conflict with "toast". If "rye" is rejected, the form has still
 * not shown "toast" in its place. So her next value must not replace it, although a removal may.
 */
function keepingMovedUp(base: EditBase, edits: readonly NameEdit[]): NameEdit[] {
  // A new value of a renamed field comes with a removal under its other name.
  const setsOriginal = edits.some(({ name, values }) => isField(name) && values.length > 0);
  return edits.map((edit) => {
    const setsValue = isField(edit.name) ? setsOriginal : edit.values.length > 0;
    return setsValue && base.hasMovedUp(edit.name) ? { ...edit, replaces: () => false } : edit;
  });
}

/** Many schemas drop the fields that they do not know, which would hide a typing mistake. */
function checkKnown(table: Table, { names }: Valid, given: Fields): void {
  for (const [field, value] of Object.entries(given))
    if (value !== undefined && !names.includes(field))
      throw new InvalidValueError(`The schema has no field ${JSON.stringify(field)}`, field);
  for (const field of names) {
    const owner = fieldOfName(table, originalNames(table, field)[0]);
    const hint = `Give ${field} another name in storedAs.`;
    if (owner !== field)
      throw new InvalidOptionError(`The fields ${owner} and ${field} would share a key`, { hint });
  }
}

/** The values to store for a patch, with nested defaults and without what the schema strips. */
async function storable(
  table: Table,
  content: Fields,
  given: Fields,
  { fields }: Valid,
): Promise<{ readonly patch: Fields; readonly fields: Fields }> {
  const patch: Record<string, unknown> = { ...given };
  for (const [field, value] of Object.entries(given)) {
    const output = own(fields, field);
    const candidate = value === undefined ? value : withPropertiesOf(output, value);
    if (isSame(candidate, value)) continue;
    // A transform can change the shape of a value. The schema may then need its input.
    const result = await check(table, patched(content, { ...patch, [field]: candidate }));
    if (result.type === "invalid" || !isSame(own(result.fields, field), output)) continue;
    patch[field] = candidate;
    if (hasUnknown(value, candidate))
      warn(table, `the schema strips a part of the field ${field}. That part is not stored.`);
  }
  return { patch, fields };
}

/**
 * The shown value of a field and, to resolve it, the others that were listed in its conflict.
 * @param edited the record after the edit
 */
async function seenValues(
  table: Table,
  view: FieldsView,
  { field, base }: FieldUpdate,
  { resolves, edited }: { readonly resolves: boolean; readonly edited: Fields },
): Promise<SeenValue[]> {
  const versions = mergedVersions(view.stored(field));
  const content = contentOf(view.versions());
  const hasFailed = base.failed(field).length > 0;
  // Without a stored value, the user has seen the schema's default.
  if (valueOfVersion(versions[0]) === undefined && !(resolves && versions.length > 1))
    return [
      { version: undefined, input: undefined, output: hasFailed ? undefined : base.valueOf(field) },
    ];
  const seen: SeenValue[] = [];
  for (const [at, each] of versions.slice(0, resolves ? undefined : 1).entries()) {
    const version = valueOfVersion(each);
    // Only objects can have properties that the app does not know.
    if (at === 0 && typeof version !== "object" && !table.merge.has(field)) {
      seen.push({ version, input: version, output: version });
      continue;
    }
    const checkIn = (record: Fields): Promise<Checked> =>
      check(table, patched(record, { [field]: version }));
    let checked = await checkIn(content);
    // A schema returns no output for an invalid record. If this edit repairs the record, the old
    // value is checked inside the repaired one, to learn which of its properties the app has seen.
    if (checked.type === "invalid" && (at === 0 || !base.opened.isChecked))
      checked = await checkIn(edited);
    if (checked.type === "valid")
      seen.push({ version, input: own(checked.input, field), output: own(checked.fields, field) });
    else if (at === 0 || !base.opened.isChecked || (await choiceOf(table, content, field, each)))
      seen.push({ version, input: version, output: at === 0 ? base.valueOf(field) : version });
  }
  return seen;
}

/**
 * The field's new value with the properties that only newer apps know. If the values that it
 * replaces differ in those, there are several results, and they stay in conflict for the newer
 * apps.
 */
async function withUnknownOf(
  table: Table,
  content: Fields,
  field: string,
  seen: readonly SeenValue[],
  output: unknown,
): Promise<unknown[]> {
  const value = own(content, field);
  const graft = (edited: unknown, from: SeenValue): unknown =>
    withUnknown(edited, from.input, from.output);
  // Each seen value gives one result, in which its own unknown properties win. The value that the
  // user has chosen in a conflict comes first, so that its result is the shown one.
  const startingWith = (first: SeenValue): unknown => [first, ...seen].reduce(graft, value);
  const chosen = seen.filter(({ output }) => isSame(output, value));
  const values: unknown[] = [];
  for (const each of unique([...chosen, ...seen].map(startingWith))) {
    // If `upgrade` turns an old `urgent: true` into a priority, keeping `urgent` would override the
    // priority that the user has just set. Such a result is left out.
    const result = isSame(each, value) || (await check(table, { ...content, [field]: each }));
    if (result === true || (result.type === "valid" && isSame(own(result.fields, field), output)))
      values.push(each);
  }
  return values.length > 0 ? values : [value];
}

/**
 * The original for a field that merges, if the user adds its first member. If each of 70 offline
 * voters made their own vote the original, its key could not hold them all. An empty one is the
 * same for all, and each vote is then a part.
 *
 * @returns `undefined` if the schema refuses an empty value, or the user has passed several members
 */
async function emptyOriginal(table: Table, edited: Fields, field: string): Promise<unknown> {
  const kind = table.merge.get(field);
  if (kind === undefined || kind === "latest") return undefined;
  const value = own(edited, field);
  const isOnePart = partsOfOriginal(kind, field, value).length === 1;
  if (!isOnePart || Object.keys(value as object).length > 1) return undefined;
  const empty = kind === "set" ? [] : {};
  const checked = await check(table, { ...edited, [field]: empty });
  return checked.type === "valid" && isSame(own(checked.fields, field), empty) ? empty : undefined;
}

/** Warns if the items of an edited list cannot be matched with those that the user has seen. */
function mayLoseUnknown(
  table: Table,
  field: string,
  value: unknown,
  seen: readonly SeenValue[],
): boolean {
  let isInDoubt = false;
  for (const { input, output } of seen) withUnknown(value, input, output, () => (isInDoubt = true));
  const doubt = `an edit has changed an item of ${field} that has properties which the schema lacks`;
  if (isInDoubt) warn(table, `${doubt}. To keep them, give each item an id.`);
  return isInDoubt;
}
