/**
 * A log of what this program has lately saved and deleted. A page often holds one record for its
 * buttons, and edits through a draft. If Ann types a title and then presses Delete, her own title
 * must not count as an unseen edit that keeps the record.
 */
import {
  type DatedValue,
  fieldKey,
  headKey,
  isSameData,
  own,
  type RecordVersion,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { unstored } from "../model/fields.js";
import { type EditBase, tick } from "../model/edit-base.js";
import type { Table } from "../model/table.js";

/** How many records a copy or a client remembers. */
const RECORDS_MAX = 1_000;
const JUST_SAVED_MS = 60_000;

interface Recent {
  /** The tick and the time of the last change. */
  readonly at: number;
  readonly atMs: number;
  /** The versions that its saves have left; `undefined` if the last change was a delete. */
  readonly saved: VersionsByField | undefined;
  /** After a delete: what was saved just before it. */
  readonly deleted?: VersionsByField | undefined;
}

const ofStores = new WeakMap<object, Map<string, Recent>>();

export function noteSave(table: Table, id: string, saved: VersionsByField = new Map()): void {
  note(table, id, { saved: new Map([...(recentOf(table, id)?.saved ?? []), ...saved]) });
}

export function noteDelete(table: Table, id: string): void {
  const { saved, deleted = saved, atMs = 0 } = recentOf(table, id) ?? {};
  note(table, id, {
    saved: undefined,
    deleted: Date.now() - atMs < JUST_SAVED_MS ? deleted : undefined,
  });
}

/**
 * Whether a value in the trash has an edit that this program saved before it deleted the record.
 */
export function isDeletedSave(table: Table, id: string, { key, value }: DatedValue): boolean {
  const head = headKey(table.prefix, id);
  return [...(recentOf(table, id)?.deleted ?? [])].some(([name, [saved]]) => {
    if (saved === undefined) return false;
    if (key === head) return isSameData(own(value, name), valueOfVersion(saved));
    return key === fieldKey(head, name) && isSameData(value, valueOfVersion(saved));
  });
}

/** Whether the user has deleted the record since a base was read. */
export function isDeletedSince(table: Table, { opened, readAt }: EditBase): boolean {
  const recent = recentOf(table, opened.id);
  return recent !== undefined && recent.saved === undefined && recent.at > readAt;
}

/** The versions of a base, with the user's later saves through other bases. */
export function withSavesSince(table: Table, base: EditBase): VersionsByField {
  const { at = 0, saved = [] } = recentOf(table, base.opened.id) ?? {};
  const named = new Map(base.named);
  for (const [name, versions] of at > base.readAt ? saved : [])
    named.set(name, [versions[0] ?? unstored(undefined), ...(named.get(name) ?? [])]);
  return named;
}

/** The version that this program has last saved under a name. */
export function lastSaved(table: Table, id: string, name: string): RecordVersion | undefined {
  return recentOf(table, id)?.saved?.get(name)?.[0];
}

function recentOf({ store, prefix }: Table, id: string): Recent | undefined {
  return ofStores.get(store)?.get(headKey(prefix, id));
}

function note({ store, prefix }: Table, id: string, recent: Omit<Recent, "at" | "atMs">): void {
  const recents = ofStores.get(store) ?? new Map<string, Recent>();
  ofStores.set(store, recents);
  recents.delete(headKey(prefix, id));
  recents.set(headKey(prefix, id), { ...recent, at: tick(), atMs: Date.now() });
  if (recents.size > RECORDS_MAX) recents.delete(recents.keys().next().value as string);
}
