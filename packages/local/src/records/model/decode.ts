/**
 * Makes the record that the app gets from the keys that are stored. If the key of the title has
 * Ann's "rye" and Bob's later "toast", the record has the title "toast", and both in `$conflicts`.
 * Other users and other releases write these keys, so any value may fail the schema.
 */
import {
  copyOf,
  type Fields,
  own,
  patched,
  type RecordVersion,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import type { Deletion, FieldVersion, InvalidRecord, StoredRecord } from "../api.js";
import { authorField } from "./authors.js";
import { contentOf, exists, FieldsView, isField, versionsOf, onlyFields } from "./fields.js";
import { EditBase } from "./edit-base.js";
import { check } from "./schema.js";
import type { Readable } from "./stored.js";
import type { Table } from "./table.js";
import { isSame } from "./values.js";

export type AnyRecord = StoredRecord<Fields>;

export interface Decoded {
  /** It has `$invalid` if it fails the schema. */
  readonly record: AnyRecord;
  readonly invalid: InvalidRecord | undefined;
}

interface Reading {
  /** A tick from before the read. */
  readonly readAt: number;
  /** The time of the read, from which its TTLs count; by default now. */
  readonly readAtMs?: number;
  /** The previous form of the same subscription. */
  readonly earlier?: EditBase | undefined;
  /** Whether to decode only a record that is deleted. */
  readonly deleted?: boolean | undefined;
}

/** Servers date a default back by 90 days, and its head by the time that it has waited. */
const DEFAULT_AGE_MS_MIN = 60 * 24 * 3_600_000;
const INCOMPLETE = "It is incomplete: an edit has outlived a delete, or an insert was rejected";

/** Never throws for what another user has stored. @returns `undefined` if there is no record */
export async function decode(
  table: Table,
  stored: Readable,
  { readAt, readAtMs, earlier, deleted = false }: Reading,
): Promise<Decoded | undefined> {
  const { id, state, deletes } = stored;
  const isBroken = state === "broken" && !exists(table, stored);
  if (deleted ? state !== "deleted" : !exists(table, stored) && !isBroken) return undefined;
  const named = deleted ? stored.versions : versionsOf(table, stored);
  const versions = new FieldsView(table, id, named).versions();
  const content = contentOf(versions);
  const fault = isBroken ? INCOMPLETE : undecodableIn(versions);
  const checked = fault === undefined ? await check(table, content) : { reason: fault };
  const output = "fields" in checked ? checked.fields : copyOf(content);
  const reason = "reason" in checked ? checked.reason : undefined;
  const shown = onlyFields(output);

  const chosen = await withoutDefaults(table, stored.heads, versions);
  const conflicts = await conflictsOf(table, chosen, shown, reason === undefined);
  if (deletes.length > 0 && state !== "deleted")
    conflicts.set(
      "$deleted",
      deletes.map((each) => fieldVersion(each, true)),
    );
  const record = {
    id,
    ...shown,
    ...authorField(table, id),
    ...(conflicts.size > 0 && { $conflicts: Object.fromEntries(conflicts) }),
    ...(deleted && { $deleted: deletionOf(deletes, readAtMs) }),
    ...(reason !== undefined && { $invalid: reason }),
  } as AnyRecord;
  const opened = { id, named, heads: stored.heads, shown, isChecked: reason === undefined };
  new EditBase(table, opened, readAt, earlier).attachTo(record);
  return {
    record,
    invalid: reason === undefined ? undefined : { id, raw: copyOf(content), reason },
  };
}

/** A copy of a decoded record that the app may change, with an edit base of its own. */
export function copyRecord(
  table: Table,
  shared: AnyRecord,
  readAt: number,
  earlier?: EditBase,
): AnyRecord {
  const { opened } = EditBase.of(shared) as EditBase;
  const { id, $conflicts, $deleted, $invalid } = shared;
  // `copyOf` alone would drop a property such as `user: undefined`.
  const copyAll = (object: object): object => ({ ...object, ...copyOf(object) });
  const record: Record<string, unknown> = {
    id,
    ...copyOf(opened.shown),
    ...authorField(table, id),
  };
  if ($conflicts !== undefined) {
    const fields = Object.entries($conflicts as Record<string, readonly object[]>);
    record["$conflicts"] = Object.fromEntries(
      fields.map(([name, all]) => [name, all.map(copyAll)]),
    );
  }
  if ($deleted !== undefined) record["$deleted"] = copyAll($deleted);
  if ($invalid !== undefined) record["$invalid"] = $invalid;
  return new EditBase(table, opened, readAt, earlier).attachTo(record as AnyRecord);
}

/**
 * The value that the app gets for one of a field's versions. `undefined` if its type may be wrong,
 * so that an app can trust the types of its conflicts.
 */
export async function choiceOf(
  table: Table,
  content: Fields,
  field: string,
  version: RecordVersion,
): Promise<{ readonly value: unknown } | undefined> {
  if (version.type !== "value") return undefined;
  const checked = await check(table, patched(content, { [field]: version.value }));
  if (checked.type === "valid") return { value: own(checked.fields, field) };
  // It is a real edit, which only does not fit the shown values of the other fields.
  return checked.mistyped(field) ? undefined : { value: copyOf(version.value) };
}

/**
 * Ann and Bob both upsert a new id, and only Bob sets `done`. Ann's upsert has stored the default,
 * which is no choice of hers, and so no conflict. It is recognised by its date, which lies long
 * before the head that she wrote with it.
 */
export async function withoutDefaults(
  table: Table,
  heads: readonly RecordVersion[],
  versions: VersionsByField,
): Promise<VersionsByField> {
  if (heads.length < 2) return versions;
  const isDatedBack = ({ user, writtenAt }: RecordVersion): boolean =>
    heads.some(
      (head) =>
        head.user === user && Number(head.writtenAt) - Number(writtenAt) > DEFAULT_AGE_MS_MIN,
    );
  const chosen = new Map(versions);
  for (const [field, siblings] of versions) {
    // After an undo, the shown value can be that old too.
    if (siblings.findIndex(isDatedBack) < 1) continue;
    const checked = await check(table, patched(contentOf(versions), { [field]: undefined }));
    if (checked.type !== "valid") continue;
    const isDefault = (each: RecordVersion): boolean =>
      isDatedBack(each) && isSame(valueOfVersion(each), own(checked.fields, field));
    chosen.set(
      field,
      siblings.filter((each) => !isDefault(each)),
    );
  }
  return chosen;
}

async function conflictsOf(
  table: Table,
  versions: VersionsByField,
  shown: Fields,
  isChecked: boolean,
): Promise<Map<string, FieldVersion<unknown>[]>> {
  const conflicts = new Map<string, FieldVersion<unknown>[]>();
  for (const [field, siblings] of versions) {
    if (siblings.length < 2 || !isField(field) || table.merge.get(field) === "latest") continue;
    const [first, ...others] = siblings as [RecordVersion, ...RecordVersion[]];
    const choices = [fieldVersion(first, own(shown, field))];
    for (const sibling of others) {
      if (isSame(valueOfVersion(sibling), valueOfVersion(first))) continue;
      const choice = isChecked
        ? await choiceOf(table, contentOf(versions), field, sibling)
        : { value: copyOf(valueOfVersion(sibling)) };
      if (choice && !choices.some(({ value }) => isSame(value, choice.value)))
        choices.push(fieldVersion(sibling, choice.value));
    }
    if (choices.length > 1) conflicts.set(field, choices);
  }
  return conflicts;
}

export function fieldVersion<V>(version: RecordVersion, value: V): FieldVersion<V> {
  const { user, writtenAt } = version;
  return { value, user, writtenAt: copyOf(writtenAt), pending: "pending" in version };
}

function deletionOf(deletes: readonly RecordVersion[], readAtMs = Date.now()): Deletion {
  const { user, writtenAt, pending } = fieldVersion(deletes[0] as RecordVersion, true);
  const ttlMs = Math.max(...deletes.map((each) => (each as { ttlMs?: number }).ttlMs ?? Infinity));
  const expiresAt = ttlMs < Infinity ? new Date(readAtMs + ttlMs) : undefined;
  return { user, writtenAt, pending, expiresAt };
}

function undecodableIn(versions: VersionsByField): string | undefined {
  for (const [field, [latest]] of versions)
    if (latest?.type === "undecodable") return `${latest.reason} (at ${field})`;
  return undefined;
}
