/**
 * Checks the values that a user gives to fields, and decides under which names they are stored, and
 * in place of what.
 *
 * @see SPEC.md C-2, C-7, C-8
 */
import { type Fields, valueOfVersion } from "@vclock/protocol/internal";
import { InvalidValueError } from "@vclock/sdk";
import { choiceOf } from "./decode.js";
import { afterEdits, baseNames, contentOf, FieldsView, isField, type Named } from "./fields.js";
import type { Form } from "./form.js";
import {
  among,
  checkMembers,
  isContainer,
  mergedVersions,
  type NameEdit,
  nestedEdits,
  parsePartName,
  removingParts,
  setEdits,
  type StoredField,
} from "./parts.js";
import { check, type Valid, valid } from "./schema.js";
import { type Table, warn } from "./table.js";
import { isSame, own, patched, unique, withPropertiesOf, withUnknown } from "./values.js";

/** A new value for a field. Each field of a draft has its own form. */
export interface Wish {
  readonly field: string;
  readonly value: unknown;
  readonly form: Form;
}

/**
 * A value of a field that the user has seen: as the schema has got it, and as it has returned it.
 */
interface Seen {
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
  checkKnown(checked, given);
  // Defaults are stored, or one such as the current time would differ in every read.
  const stored = await storable(table, {}, patched(checked.fields, given), checked);
  for (const [field, value] of Object.entries(stored.patch)) {
    if (!isField(field) && field !== "id")
      throw new InvalidValueError(`The field ${field} cannot be stored: "$" is reserved`, field);
    if (table.merge.get(field) === "set" && Array.isArray(value)) checkMembers(field, value);
  }
  const content = patched(stored.patch, { id: undefined });
  const shown = valid(await check(table, content)).fields;
  return { content, shown: patched(shown, { id: undefined }) };
}

/**
 * @param now the versions of the record that the edits will meet
 * @param resolves whether to replace the values in conflict, too
 * @returns the edits for each wish
 * @throws {InvalidValueError}
 */
export async function planEdits(
  table: Table,
  now: Named,
  wishes: readonly Wish[],
  resolves: boolean,
): Promise<NameEdit[][]> {
  const { form } = wishes[0] as Wish;
  const viewOf = (named: Named): FieldsView => new FieldsView(table, form.opened.id, named);
  const given = Object.fromEntries(wishes.map(({ field, value }) => [field, value]));
  const view = viewOf(now);
  const current = contentOf(view.versions());
  let content = current;
  let checked = await check(table, patched(content, given));
  // If other edits have made the record invalid, this one is judged by what its user has seen.
  const mayStayInvalid = async (): Promise<boolean> =>
    (await check(table, current)).type !== "valid";
  if (checked.type === "invalid" && (await mayStayInvalid())) {
    content = contentOf(viewOf(form.named).versions());
    checked = await check(table, patched(content, given));
  }
  checkKnown(valid(checked), given);
  const { patch, fields } = await storable(table, content, given, valid(checked));

  const edits: NameEdit[][] = [];
  for (const wish of wishes) {
    const { field } = wish;
    // Nothing says which members a failed save has left in a set, so those count as they are now.
    const names = wish.form.failed(field).map(({ name }) => name);
    const members = names.filter(isMemberName).map((name) => [name, now.get(name) ?? []] as const);
    const seenView = viewOf(new Map([...wish.form.named, ...members]));
    const seen = await seenValues(table, seenView, wish, resolves);
    const values = await withUnknownOf(table, patched(content, patch), field, seen);
    const stored = { seen: seenView.stored(field), now: view.stored(field) };
    const isChanged = (name: string): boolean =>
      !isSame(own(own(fields, field), name), own(seen[0]?.output, name));
    const known = seen.map(({ version }) => version);
    edits.push(editsOf(table, field, { ...stored, values, known, isChanged, resolves }));
  }

  // Merged fields, and the values that a removal uncovers, can differ from what was checked.
  const after = contentOf(viewOf(new Map([...now, ...afterEdits(now, edits.flat())])).versions());
  if (content === current && !isSame(after, patched(current, patch))) {
    const result = await check(table, after);
    if (result.type === "invalid" && !(await mayStayInvalid())) valid(result);
  }
  return edits;
}

function isMemberName(name: string): boolean {
  return parsePartName(name)?.[0] === "set";
}

/** Many schemas drop the fields that they do not know, which would hide a typing mistake. */
function checkKnown({ fields }: Valid, given: Fields): void {
  for (const [field, value] of Object.entries(given))
    if (value !== undefined && !Object.hasOwn(fields, field))
      throw new InvalidValueError(`The schema has no field ${JSON.stringify(field)}`, field);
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

/** The shown value of a field and, to resolve it, the others that were listed in its conflict. */
async function seenValues(
  table: Table,
  view: FieldsView,
  { field, form }: Wish,
  resolves: boolean,
): Promise<Seen[]> {
  const versions = mergedVersions(view.stored(field));
  const content = contentOf(view.versions());
  const seen: Seen[] = [];
  for (const [at, each] of versions.slice(0, resolves ? undefined : 1).entries()) {
    const version = valueOfVersion(each);
    // Only objects can have properties that the app does not know.
    if (at === 0 && typeof version !== "object") {
      seen.push({ version, input: version, output: version });
      continue;
    }
    const checked = await check(table, patched(content, { [field]: version }));
    if (checked.type === "valid")
      seen.push({ version, input: own(checked.input, field), output: own(checked.fields, field) });
    else if (at === 0 || !form.opened.isChecked || (await choiceOf(table, content, field, each)))
      seen.push({ version, input: version, output: at === 0 ? form.valueOf(field) : version });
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
  seen: readonly Seen[],
): Promise<unknown[]> {
  const value = own(content, field);
  const chosen = seen.filter(({ output }) => isSame(output, value));
  const graft = (edited: unknown, { input, output }: Seen): unknown =>
    withUnknown(edited, input, output);
  const grafted = [...chosen, ...seen].map((each) => seen.reduce(graft, graft(value, each)));
  const values: unknown[] = [];
  for (const each of unique(grafted)) {
    const isValid =
      isSame(each, value) || (await check(table, { ...content, [field]: each })).type === "valid";
    if (isValid) values.push(each);
  }
  return values.length > 0 ? values : [value];
}

interface FieldChange {
  readonly seen: StoredField;
  readonly now: StoredField;
  /** The first is the new value. */
  readonly values: readonly unknown[];
  /** The values that it replaces. */
  readonly known: readonly unknown[];
  readonly isChanged: (nested: string) => boolean;
  readonly resolves: boolean;
}

function editsOf(table: Table, field: string, change: FieldChange): NameEdit[] {
  const { seen, now, values, known, resolves } = change;
  const [value] = values;
  const { kind } = seen.kind ? seen : now;
  const base = seen.base.map(valueOfVersion);
  const ofBase = (written: readonly unknown[], replaces: NameEdit["replaces"]): NameEdit[] =>
    baseNames(table, field).map((name, at, all) => ({
      name,
      values: at === 0 ? written : [],
      // A head has the value under only one of the names.
      replaces: (each) => (all.length > 1 && each === undefined) || replaces(each),
    }));

  if (!isContainer(kind, value)) {
    // A removal leaves no value to show, so any other that it had read would take its place.
    const all = value === undefined || isContainer(kind, known[0]);
    const isKnown = among(base.length === 0 ? [undefined] : all ? base : known);
    const replaces = table.merge.get(field) === "latest" ? () => true : isKnown;
    return [...ofBase(value === undefined ? [] : values, replaces), ...removingParts(seen)];
  }
  const isNew = !base.some((each) => isContainer(kind, each));
  const others = among([undefined, ...known.filter((each) => !isContainer(kind, each))]);
  const replacesOthers = known.some((each) => each !== undefined && !isContainer(kind, each));
  const isChanged = isNew ? () => true : change.isChanged;
  const merging = { ...seen, kind };
  return [
    ...(isNew || replacesOthers ? ofBase([kind === "set" ? [] : {}], others) : []),
    ...(kind === "set"
      ? setEdits(merging, now, value as unknown[])
      : nestedEdits(merging, values, { isChanged, resolves })),
  ];
}
