/** Applies `upgrade` and the schema: to stored records, and to the app's changes. */
import {
  type Fields,
  isFields,
  type RecordVersion,
  valueOfVersion,
} from "@vclock/protocol/internal";
import { InvalidValueError } from "@vclock/sdk";
import { isEqual, omitUndefined } from "@vclock/sdk/internal";
import type { CollectionOptions, FieldVersion, InvalidRecord, StoredRecord } from "./api.js";
import { Form } from "./form.js";
import type { Stored } from "./stored.js";
import { patched } from "./writes.js";

export type AnyRecord = StoredRecord<Fields>;
export type Shape = Pick<CollectionOptions<unknown>, "schema" | "upgrade">;

type Checked =
  | { readonly type: "valid"; readonly fields: Fields }
  | { readonly type: "invalid"; readonly reason: string; readonly path: string };

export type Decoded =
  | { readonly type: "record"; readonly record: AnyRecord }
  | { readonly type: "invalid"; readonly invalid: InvalidRecord }
  | { readonly type: "absent" };

/**
 * Never throws for what another user has stored.
 * @param readAt a tick from before the read
 */
export async function decode(
  shape: Shape,
  stored: Stored,
  readAt: number,
  earlier?: Form,
): Promise<Decoded> {
  const { id, state, content, versions } = stored;
  if (state === "absent" || state === "deleted") return { type: "absent" };
  const setAside = (reason: string): Decoded => ({
    type: "invalid",
    invalid: { id, raw: omitUndefined(content) as Fields, reason },
  });
  if (state === "broken")
    return setAside("It is incomplete: an edit has outlived a delete, or an insert was rejected");
  for (const [field, [latest]] of versions)
    if (latest?.type === "undecodable") return setAside(`${latest.reason} (at ${field})`);
  const checked = await check(shape, content);
  if (checked.type === "invalid") return setAside(checked.reason);
  const $conflicts = await conflictsOf(shape, stored, checked.fields);
  const record = { id, ...checked.fields, ...($conflicts && { $conflicts }) } as AnyRecord;
  const form = new Form(stored, checked.fields, readAt, earlier);
  return { type: "record", record: form.attachTo(record) };
}

/** Leaves out values that fail the schema, so that an app can trust the types of its conflicts. */
async function conflictsOf(
  shape: Shape,
  { content, versions, deletes }: Stored,
  shown: Fields,
): Promise<Fields | undefined> {
  const conflicts = new Map(deletes.length > 0 ? [["$deleted", deletes.map(asDelete)]] : []);
  for (const [field, siblings] of versions) {
    if (siblings.length < 2) continue;
    const choices: FieldVersion<unknown>[] = [];
    for (const sibling of siblings.filter(({ type }) => type === "value")) {
      const checked = await check(shape, patched(content, { [field]: valueOfVersion(sibling) }));
      if (checked.type === "invalid") continue;
      const value = choices.length === 0 ? shown[field] : checked.fields[field];
      if (!choices.some((each) => isEqual(each.value, value)))
        choices.push(fieldVersion(sibling, value));
    }
    if (choices.length > 1) conflicts.set(field, choices);
  }
  return conflicts.size > 0 ? Object.fromEntries(conflicts) : undefined;
}

/**
 * Checks a record with the app's changes.
 * @returns the fields as the app will read them
 * @throws {InvalidValueError}
 */
export async function checkChange(shape: Shape, content: Fields, patch: Fields): Promise<Fields> {
  const checked = await check(shape, patched(content, patch));
  if (checked.type === "invalid") throw new InvalidValueError(checked.reason, checked.path);
  // Many schemas drop the fields that they do not know, which would hide a typing mistake.
  for (const [field, value] of Object.entries(patch))
    if (value !== undefined && !Object.hasOwn(checked.fields, field))
      throw new InvalidValueError(`The schema has no field ${JSON.stringify(field)}`, field);
  return checked.fields;
}

/** The same shape, which calls `onAsync` whenever its schema turns out to be asynchronous. */
export function noticingAsync({ schema, upgrade }: Shape, onAsync: () => void): Shape {
  const standard = schema["~standard"];
  const validate: typeof standard.validate = (value) => {
    const result = standard.validate(value);
    if ("then" in result) onAsync();
    return result;
  };
  return { schema: { "~standard": { ...standard, validate } }, upgrade };
}

/** Copies the fields of an object, without `id` and the names that start with `$`. */
export function fieldsOf(given: unknown): Fields {
  if (!isFields(given)) throw new InvalidValueError("The fields must be an object", "");
  const entries = Object.entries(given).filter(([name]) => name !== "id" && name[0] !== "$");
  return Object.fromEntries(entries.map(([name, value]) => [name, omitUndefined(value)]));
}

export function fieldVersion<V>(version: RecordVersion, value: V): FieldVersion<V> {
  return { value, user: version.user, writtenAt: version.writtenAt, pending: "pending" in version };
}

function asDelete(version: RecordVersion): FieldVersion<unknown> {
  return fieldVersion(version, true);
}

async function check({ schema, upgrade }: Shape, content: Fields): Promise<Checked> {
  try {
    const fields = fieldsOf(content);
    const result = await schema["~standard"].validate(upgrade ? upgrade(fields) : fields);
    if (result.issues === undefined) return { type: "valid", fields: fieldsOf(result.value) };
    const { message, path: steps = [] } = result.issues[0] ?? { message: "invalid" };
    const path = steps.map((step) => String(typeof step === "object" ? step.key : step)).join(".");
    const reason = `The record does not fit the schema: ${message}${path && ` (at ${path})`}`;
    return { type: "invalid", reason, path };
  } catch (error) {
    return { type: "invalid", reason: `The schema or upgrade failed: ${String(error)}`, path: "" };
  }
}
