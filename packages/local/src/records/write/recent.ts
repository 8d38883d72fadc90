/**
 * What this program has lately done to records, through any form. A page often holds one record for
 * its buttons, and edits through another, and the user has seen the changes of both.
 */
import { headKey, valueOfVersion, type VersionsByField } from "@vclock/protocol/internal";
import { unstored } from "../model/fields.js";
import { type EditBase, tick } from "../model/edit-base.js";
import type { Table } from "../model/table.js";
import { isSame } from "../model/values.js";

/** How many records a copy or a client remembers. */
const RECORDS_MAX = 1_000;

interface Recent {
  /** The tick of the last change. */
  readonly at: number;
  /** The versions that its saves have left; `undefined` if the last change was a delete. */
  readonly saved: VersionsByField | undefined;
}

const ofStores = new WeakMap<object, Map<string, Recent>>();

export function noteSave(table: Table, id: string, saved: VersionsByField = new Map()): void {
  note(table, id, new Map([...(recentOf(table, id)?.saved ?? []), ...saved]));
}

export function noteDelete(table: Table, id: string): void {
  note(table, id, undefined);
}

/** Whether the user has deleted the record since a form was read. */
export function isDeletedSince(table: Table, { opened, readAt }: EditBase): boolean {
  const recent = recentOf(table, opened.id);
  return recent !== undefined && recent.saved === undefined && recent.at > readAt;
}

/** What a form has seen, with the user's later saves through other forms. */
export function withSavesSince(table: Table, base: EditBase): VersionsByField {
  const { at = 0, saved = [] } = recentOf(table, base.opened.id) ?? {};
  const named = new Map(base.named);
  for (const [name, versions] of at > base.readAt ? saved : [])
    named.set(name, [versions[0] ?? unstored(undefined), ...(named.get(name) ?? [])]);
  return named;
}

/** Whether a name shows what this program has last saved under it. */
export function isOwnSave(table: Table, id: string, name: string, named: VersionsByField): boolean {
  const [saved] = recentOf(table, id)?.saved?.get(name) ?? [];
  return saved !== undefined && isSame(valueOfVersion(saved), valueOfVersion(named.get(name)?.[0]));
}

function recentOf({ store, prefix }: Table, id: string): Recent | undefined {
  return ofStores.get(store)?.get(headKey(prefix, id));
}

function note({ store, prefix }: Table, id: string, saved: VersionsByField | undefined): void {
  const recents = ofStores.get(store) ?? new Map<string, Recent>();
  ofStores.set(store, recents);
  recents.delete(headKey(prefix, id));
  recents.set(headKey(prefix, id), { at: tick(), saved });
  if (recents.size > RECORDS_MAX) recents.delete(recents.keys().next().value as string);
}
