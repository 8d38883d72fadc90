/**
 * Turns the names in a record's keys into the app's fields, before the schema sees them. With
 * `storedAs: { name: "title" }`, the key `…/title` is the field `name`. The key `…/labels` and the
 * part `…/$set["labels","red"]` together are the field `labels`.
 */
import type { Dot } from "@vclock/clock";
import {
  byTime,
  type Fields,
  isReserved,
  isWholeRecord,
  type NameEdit,
  own,
  type RecordVersion,
  setOwn,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { mergedVersions, parsePartName, type PartKind, type StoredField } from "./parts.js";
import type { Readable } from "./stored.js";
import type { Table } from "./table.js";

type Parts = Map<string, readonly RecordVersion[]>;

/** A version that is in no key. Without a time, it is older than all others. */
export function unstored(value: unknown): RecordVersion {
  return { type: "value", value, dot: undefined as unknown as Dot };
}

export function exists(table: Table, stored: Readable): boolean {
  return isWholeRecord(stored) || table.defaults.has(stored.id);
}

/** The versions that count. A delete resets a record with defaults. */
export function versionsOf(table: Table, stored: Readable): VersionsByField {
  return stored.state === "deleted" && table.defaults.has(stored.id) ? new Map() : stored.versions;
}

/** The app's name for a name in the keys, or for the field that it is a part of. */
export function fieldOfName({ storedAs }: Table, name: string): string {
  const stored = (isReserved(name) && parsePartName(name)?.[1]) || name;
  for (const [field, earlier] of storedAs) if (earlier === stored) return field;
  return stored;
}

/**
 * The names under which a field's original is stored. An app that had renamed the field without
 * `storedAs` has written the new name too.
 */
export function originalNames(table: Table, field: string): [string, ...string[]] {
  const name = table.storedAs.get(field) ?? field;
  return name !== field && fieldOfName(table, field) === field ? [name, field] : [name];
}

/** The fields of a record, by the app's names. */
export class FieldsView {
  readonly #table: Table;
  readonly #named: VersionsByField;
  readonly #defaults: Fields | undefined;
  /** By the stored name of their field, and by kind. */
  readonly #parts = new Map<string, Map<PartKind, Parts>>();

  constructor(table: Table, id: string, named: VersionsByField) {
    this.#table = table;
    this.#named = named;
    this.#defaults = table.defaults.get(id);
    for (const [name, versions] of named) {
      const part = isReserved(name) && versions.length > 0 ? parsePartName(name) : undefined;
      if (part === undefined) continue;
      const [kind, field, member] = part;
      const kinds = this.#parts.get(field) ?? new Map<PartKind, Parts>();
      kinds.set(kind, (kinds.get(kind) ?? (new Map() as Parts)).set(member, versions));
      this.#parts.set(field, kinds);
    }
  }

  stored(field: string): StoredField {
    const [name, also] = originalNames(this.#table, field);
    let original = this.#named.get(name) ?? [];
    if (also !== undefined) {
      const both = [original, this.#named.get(also) ?? []].filter(([first]) => hasValue(first));
      if (both.length > 0) original = byTime(both.flat());
    }
    const fallback = own(this.#defaults, field);
    if (fallback !== undefined && !original.some(hasValue))
      original = [Object.assign(unstored(fallback), { isDefault: true })];
    const option = this.#table.merge.get(field);
    const kinds = this.#parts.get(name);
    const kind = option === "set" || option === "fields" ? option : kinds?.keys().next().value;
    return { name, original, kind, parts: (kind && kinds?.get(kind)) ?? new Map() };
  }

  /** The versions of each field, the shown one first. */
  versions(): VersionsByField {
    const { merge, storedAs } = this.#table;
    if (merge.size + storedAs.size + this.#parts.size === 0 && this.#defaults === undefined)
      return this.#named;
    const names = Array.from(this.#named.keys(), (name) => fieldOfName(this.#table, name));
    const fields = new Set([...Object.keys(this.#defaults ?? {}), ...names]);
    return new Map(Array.from(fields, (field) => [field, mergedVersions(this.stored(field))]));
  }
}

/** The shown value of each field, before `upgrade` and the schema. */
export function contentOf(versions: VersionsByField): Fields {
  const content = {};
  versions.forEach((all, name) => {
    if (isField(name) && hasValue(all[0])) setOwn(content, name, valueOfVersion(all[0]));
  });
  return content;
}

/** Leaves out what a schema has returned under other names. */
export function onlyFields(output: Fields): Fields {
  const fields = {};
  for (const name of Object.keys(output)) if (isField(name)) setOwn(fields, name, output[name]);
  return fields;
}

export function isField(name: string): boolean {
  return name !== "id" && !isReserved(name);
}

/** The versions of the edited names, once the edits are stored. */
export function afterEdits(named: VersionsByField, edits: readonly NameEdit[]): VersionsByField {
  const pending = (value: unknown): RecordVersion =>
    Object.assign(unstored(value), { pending: true });
  return new Map(
    edits.map(({ name, values, replaces }) => {
      const kept = (named.get(name) ?? []).filter((each) => !replaces(valueOfVersion(each)));
      return [name, [...values.map(pending), ...kept]];
    }),
  );
}

function hasValue(version: RecordVersion | undefined): boolean {
  return valueOfVersion(version) !== undefined;
}
