/**
 * Checks the values that a user gives to fields, and decides under which names they are stored, and
 * in place of what.
 *
 * @see SPEC.md C-2, C-7, C-8
 */
import {
  among,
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
import {
  afterEdits,
  baseNames,
  contentOf,
  fieldOfName,
  FieldsView,
  isField,
  unstored,
} from "../model/fields.js";
import type { EditBase } from "../model/edit-base.js";
import {
  checkMembers,
  isContainer,
  mergedVersions,
  nestedEdits,
  type PartKind,
  partsOfBase,
  removingParts,
  setEdits,
  type StoredField,
} from "../model/parts.js";
import { check, type Checked, type Valid, valid } from "../model/schema.js";
import { type Table, warn } from "../model/table.js";
import { isSame, withPropertiesOf, withUnknown } from "../model/values.js";

/** A new value for a field. Each field of a draft has its own form. */
export interface FieldUpdate {
  readonly field: string;
  readonly value: unknown;
  readonly base: EditBase;
}

/**
 * A value of a field that the user has seen: as the schema has got it, and as it has returned it.
 */
interface SeenValue {
  readonly version: unknown;
  readonly input: unknown;
  readonly output: unknown;
}

/**
 * Checks a new record.
 * @returns what to store, by the app's names, and what reads will show
 * @throws {InvalidValueError}
 */
export async function checkNew(
  table: Table,
  fields: Fields,
): Promise<{ readonly content: Fields; readonly shown: Fields }> {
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
      sets[field] = [...new Set(checkMembers(field, value))];
  }
  const content = patched(stored.patch, { ...sets, id: undefined });
  const shown = valid(await check(table, content)).fields;
  return { content, shown: patched(shown, { id: undefined }) };
}

/**
 * @param now the versions of the record that the edits will meet
 * @param resolves whether to replace the values in conflict, too
 * @returns the edits for each wish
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
  // If other edits have made the record invalid, this one is judged by what its user has seen.
  const mayStayInvalid = async (): Promise<boolean> =>
    (await check(table, current)).type !== "valid";
  if (checked.type === "invalid" && (await mayStayInvalid())) {
    content = contentOf(viewOf(base.named).versions());
    checked = await checkWith(content);
  }
  checkKnown(table, valid(checked), given);
  const { patch, fields } = await storable(table, content, given, valid(checked));

  const edits: NameEdit[][] = [];
  for (const update of updates) {
    const { field } = update;
    // Nothing says what a failed save has left of a set, so that counts as it is now.
    const names = update.base.failed(field).map(({ name }) => name);
    const members = (view.stored(field).kind === "set" ? names : []).map(
      (name) => [name, now.get(name) ?? []] as const,
    );
    const seenView = viewOf(new Map([...update.base.named, ...members]));
    const edited = patched(content, patch);
    const seen = await seenValues(table, seenView, update, { resolves, edited });
    const values = await withUnknownOf(table, edited, field, seen, own(fields, field));
    const stored = { seen: seenView.stored(field), now: view.stored(field) };
    const change = { ...stored, values, known: seen, output: own(fields, field), resolves };
    const kind = stored.seen.kind ?? stored.now.kind;
    const merges = kind !== undefined && isContainer(kind, values[0]);
    edits.push(
      merges ? mergingEdits(table, field, kind, change) : plainEdits(table, field, change),
    );
  }

  // Merged fields, and the values that a removal uncovers, can differ from what was checked.
  const after = contentOf(viewOf(new Map([...now, ...afterEdits(now, edits.flat())])).versions());
  if (content === current && !isSame(after, patched(current, patch))) {
    const result = await check(table, after);
    if (result.type === "invalid" && !(await mayStayInvalid())) valid(result);
  }
  return edits;
}

/** Many schemas drop the fields that they do not know, which would hide a typing mistake. */
function checkKnown(table: Table, { names }: Valid, given: Fields): void {
  for (const [field, value] of Object.entries(given))
    if (value !== undefined && !names.includes(field))
      throw new InvalidValueError(`The schema has no field ${JSON.stringify(field)}`, field);
  for (const field of names) {
    const owner = fieldOfName(table, baseNames(table, field)[0]);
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
    if (!isSame(withUnknown(candidate, value, candidate), candidate))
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
    // Only a valid record shows what the schema strips, and the edit may be a repair.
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
  // The first graft wins a property that several have, and the chosen value goes first.
  const startingWith = (first: SeenValue): unknown => [first, ...seen].reduce(graft, value);
  const chosen = seen.filter(({ output }) => isSame(output, value));
  const values: unknown[] = [];
  for (const each of unique([...chosen, ...seen].map(startingWith))) {
    // `upgrade` or a transform may use a property that the output lacks. It must then go.
    const result = isSame(each, value) || (await check(table, { ...content, [field]: each }));
    if (result === true || (result.type === "valid" && isSame(own(result.fields, field), output)))
      values.push(each);
  }
  return values.length > 0 ? values : [value];
}

interface FieldChange {
  readonly seen: StoredField;
  readonly now: StoredField;
  /** The first is the new value. */
  readonly values: readonly unknown[];
  /** The values that it replaces, the shown one first. */
  readonly known: readonly SeenValue[];
  /** The new value as the schema returns it. */
  readonly output: unknown;
  readonly resolves: boolean;
}

/** Writes a value that does not merge. */
function plainEdits(table: Table, field: string, { seen, values, known }: FieldChange): NameEdit[] {
  const isRemoval = values[0] === undefined;
  // A removal leaves no value to show, so any other that it had read would take its place.
  const replacesAll = isRemoval || isContainer(seen.kind, known[0]?.version);
  const replaced = replacesAll
    ? seen.base.map(valueOfVersion)
    : known.map(({ version }) => version);
  const isKnown = among(seen.base.length === 0 ? [undefined] : replaced);
  const replaces = table.merge.get(field) === "latest" ? () => true : isKnown;
  return [
    ...baseEdits(table, field, { values: isRemoval ? [] : values, replaces }),
    ...removingParts(seen),
  ];
}

/** Writes the difference to a set or an object that the user has seen. */
function mergingEdits(
  table: Table,
  field: string,
  kind: PartKind,
  change: FieldChange,
): NameEdit[] {
  const { now, values, known, output, resolves } = change;
  const [value] = values;
  const isMerged = (each: unknown): boolean => isContainer(kind, each);
  const hasBase = ({ base }: StoredField): boolean => base.map(valueOfVersion).some(isMerged);
  const others = known.map(({ version }) => version).filter((each) => !isMerged(each));
  const isOther = among([undefined, ...others]);
  const byDefault = hasBase(change.seen) ? undefined : known[0]?.output;
  if (!hasBase(change.seen) && !isMerged(byDefault) && change.seen.parts.size === 0) {
    if (kind === "set") checkMembers(field, value as unknown[]);
    // Another device may write an equal first value, and then parts that would hide this one.
    const parts = partsOfBase(kind, change.seen.name, value);
    return [
      ...baseEdits(table, field, { values, replaces: isOther }),
      ...parts.map(([name, part]) => ({ name, values: [part], replaces: among([part]) })),
    ];
  }

  // The schema's default becomes the base, so that two users who edit it do not conflict.
  const base = isMerged(byDefault) ? [unstored(byDefault)] : change.seen.base;
  const seen = { ...change.seen, kind, base };
  // An object's base is written with each part, or a concurrent removal would leave half of it.
  const kept = (hasBase(now) ? now : seen).base.find((each) => isMerged(valueOfVersion(each)));
  const isNeeded = kind === "fields" || !hasBase(now) || others.some((each) => each !== undefined);
  const again = kept && {
    values: [valueOfVersion(kept)],
    replaces: (each: unknown) => isOther(each) || isSame(each, valueOfVersion(kept)),
    writtenAtMs: kept.writtenAt?.getTime() ?? 0,
  };
  const isChanged = (name: string): boolean =>
    !isSame(own(output, name), own(known[0]?.output, name)) || own(value, name) === undefined;
  const parts =
    kind === "set"
      ? setEdits(seen, now, value as unknown[])
      : nestedEdits(seen, now, values, { isChanged, resolves });
  const writesBase = again && isNeeded && !("isDefault" in kept) && (parts.length > 0 || resolves);
  return [...(writesBase ? baseEdits(table, field, again) : []), ...parts];
}

function baseEdits(table: Table, field: string, edit: Omit<NameEdit, "name">): NameEdit[] {
  const [name, also] = baseNames(table, field);
  if (also === undefined) return [{ ...edit, name }];
  // A head has the value under only one of the names.
  const replaces = (each: unknown): boolean => each === undefined || edit.replaces(each);
  return [
    { ...edit, name, replaces },
    { name: also, values: [], replaces },
  ];
}
