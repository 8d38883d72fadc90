/**
 * Carries the last keystrokes of an autosave over a reload. Storing an edit takes some
 * milliseconds. A page that unloads meanwhile leaves a note, and the next page that opens the
 * collection stores the note's edits. Those that it cannot store stay in the note, because
 * another version of the app may be able to.
 *
 * @see SPEC.md C-9
 */
import { packValue, unpackValue } from "@vclock/protocol";
import { copyOf, type Fields, headKey, isFields, own, patched } from "@vclock/protocol/internal";
import { ClosedError, StoreFailedError, StoreFullError } from "@vclock/sdk";
import { randomId, type UnloadNote } from "../../foundation/index.js";
import { NoRecordError } from "../api.js";
import { decode } from "../model/decode.js";
import { originalNames, contentOf, fieldOfName, FieldsView, unstored } from "../model/fields.js";
import { EditBase, tick } from "../model/edit-base.js";
import { check } from "../model/schema.js";
import { declaredFields, type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import { apply, type Change } from "../write/apply.js";
import type { FieldUpdate } from "../write/edits.js";
import { save } from "../write/update.js";
import { storeValid } from "./store-valid.js";

/** The content of a note, in format 1. */
export interface Unsaved {
  readonly id: string;
  /** The record as the user saw it before these edits. */
  readonly seen: Fields;
  /** Empty if the page could not leave its edits. */
  readonly edits: readonly UnsavedEdit[];
}

interface UnsavedEdit {
  readonly field: string;
  /** Absent if the user has removed the field. */
  readonly value?: unknown;
  /** The user's earlier values that were being stored. The field may have any of them now. */
  readonly inFlight: readonly { readonly value?: unknown }[];
}

/** How many notes of a collection may wait for another version of the app. */
const KEPT_NOTES_MAX = 20;
const NOT_LEFT =
  "an edit just before a reload may be lost, because localStorage could not take it.";

/** For each copy, the collections that it has opened, by prefix. */
const opened = new WeakMap<object, Map<string, Table>>();

/**
 * @returns ends this, and removes the note of a page that has come back from the browser's cache
 */
export function leaveOnUnload(table: Table, unsaved: () => Unsaved | undefined): () => void {
  const notes = table.foundation?.unloadNotes;
  if (notes === undefined) return () => {};
  const ids: string[] = [];
  const put = (note: Unsaved): boolean => {
    const id = randomId();
    const isLeft = notes.put(table.prefix, { id, bytes: packValue(copyOf(note)) });
    if (isLeft) ids.push(id);
    return isLeft;
  };
  const remove = (): void => ids.splice(0).forEach((id) => notes.remove(table.prefix, id));
  const leave = (): void => {
    remove();
    const note = unsaved();
    // After a sign-out, nothing of the user's may stay.
    if (note === undefined || table.foundation?.closed.aborted) return;
    const seen = Object.fromEntries(Object.entries(note.seen).filter(isStorable));
    if (putWhatFits({ ...note, seen, edits: note.edits.filter(isStorable) }, put)) return;
    warn(table, NOT_LEFT);
    // A reload clears the console, so the next page warns too.
    put({ id: note.id, seen: {}, edits: [] });
  };
  addEventListener("pagehide", leave);
  return () => {
    removeEventListener("pagehide", leave);
    remove();
  };
}

/**
 * Tries ever smaller notes: without the unedited fields, one for each edit, and only the new value.
 * The last cannot say what it replaces, so the earlier value stays as a conflict.
 *
 * @returns whether all edits are left
 */
function putWhatFits(note: Unsaved, put: (note: Unsaved) => boolean): boolean {
  const only = (edits: readonly UnsavedEdit[]): Unsaved => {
    const seen = Object.fromEntries(edits.map(({ field }) => [field, own(note.seen, field)]));
    return { id: note.id, seen, edits };
  };
  if (put(note) || put(only(note.edits))) return true;
  const putValue = (edit: UnsavedEdit): boolean =>
    edit.value !== undefined && put({ id: note.id, seen: {}, edits: [{ ...edit, inFlight: [] }] });
  const tooLarge = note.edits.filter((edit) => !put(only([edit])));
  return tooLarge.map(putValue).every(Boolean);
}

/**
 * Stores the edits that other pages have left, and those that they leave from now on. If an open
 * tab left a note alone, the next page would apply it on top of that tab's later changes.
 */
export function takeOverNotes(table: Table): void {
  const { store, prefix, foundation } = table;
  const tables = opened.get(store) ?? new Map<string, Table>();
  if (foundation?.unloadNotes === undefined || tables.has(prefix)) return;
  if (tables.size === 0)
    foundation.unloadNotes.watch(foundation.closed, (topic, note) => {
      const known = tables.get(topic);
      if (known !== undefined) void takeOver(known, note);
    });
  opened.set(store, tables.set(prefix, table));
  for (const note of foundation.unloadNotes.list(prefix)) void takeOver(table, note);
}

async function takeOver(table: Table, { id, bytes }: UnloadNote): Promise<void> {
  const notes = table.foundation?.unloadNotes;
  const left = parse(bytes);
  if (left === undefined || left.edits.length === 0) {
    warn(table, left ? NOT_LEFT : "the last edits before a reload were damaged.");
    return notes?.remove(table.prefix, id);
  }
  const unsaved = withPresentNames(table, left);
  const errors = await storeValid(unsaved.edits, (edits) => apply([redo(table, unsaved, edits)]));
  if ([...errors.values()].some(mayPass)) return;

  const hopeless = new Set<string>();
  for (const edit of unsaved.edits.filter(({ field }) => errors.has(field))) {
    const isDeleted = errors.get(edit.field) instanceof NoRecordError;
    if (isDeleted || (await wasInvalid(table, unsaved.seen, edit))) hopeless.add(edit.field);
  }
  const all = errors.size > 0 ? (notes?.list(table.prefix) ?? []) : [];
  // Another tab may have stored the note meanwhile, or a sign-out may have removed it.
  const mayStay = all.length <= KEPT_NOTES_MAX && all.some((each) => each.id === id);
  const stays = (field: string): boolean => mayStay && errors.has(field) && !hopeless.has(field);
  for (const [field, { message }] of errors) {
    const edit = `the last edit of ${field} in ${headKey(table.prefix, left.id)} before a reload`;
    const fate = stays(field) ? "is not stored, and stays in localStorage" : "is not stored";
    warn(table, `${edit} ${fate}. ${message}`);
  }
  const edits = left.edits.filter(({ field }) => stays(presentName(table, field)));
  if (edits.length === 0) notes?.remove(table.prefix, id);
  else if (edits.length < left.edits.length)
    notes?.put(table.prefix, { id, bytes: packValue({ ...left, edits }) });
}

/** The page that has left a note may have run a version from before a field was renamed. */
function withPresentNames(table: Table, { id, seen, edits }: Unsaved): Unsaved {
  const entries = Object.entries(seen).map(([field, value]) => [presentName(table, field), value]);
  return {
    id,
    seen: Object.fromEntries(entries) as Fields,
    edits: edits.map((edit) => ({ ...edit, field: presentName(table, edit.field) })),
  };
}

function presentName(table: Table, field: string): string {
  return table.storedAs.has(field) ? field : fieldOfName(table, field);
}

/**
 * Whether the schema reads the field as the user saw it, and refuses only the new value, such as an
 * emptied title. That would have ended with the form even without a reload.
 */
async function wasInvalid(table: Table, seen: Fields, edit: UnsavedEdit): Promise<boolean> {
  const { field, value } = edit;
  const before = await check(table, seen);
  if (before.type === "invalid" || !isSame(own(before.fields, field), own(seen, field)))
    return false;
  const isKnown = before.names.includes(field) || Object.hasOwn(declaredFields(table), field);
  return isKnown && (await check(table, patched(seen, { [field]: value }))).type === "invalid";
}

/** Replaces what the user has seen or typed. Any other value stays, as a conflict. */
function redo(table: Table, { id, seen }: Unsaved, edits: readonly UnsavedEdit[]): Change {
  const plan: Change["plan"] = async (now, tableInTransaction, transaction) => {
    const before = baseOfNote(table, id, seen);
    const record = (await decode(tableInTransaction, now, { readAt: tick() }))?.record;
    const current = record && EditBase.of(record);
    const stored = contentOf(new FieldsView(table, id, now.versions).versions());
    // The schema may have trimmed or completed what the user has typed.
    const has = (field: string, value: unknown): boolean =>
      current !== undefined && [stored, record].some((each) => isSame(own(each, field), value));
    // In an object that merges, a keystroke that the schema trims is not even written.
    const shows = async (field: string, value: unknown): Promise<boolean> => {
      if (has(field, value)) return true;
      const checked = await check(tableInTransaction, patched(stored, { [field]: value }));
      return checked.type === "valid" && isSame(own(checked.fields, field), own(record, field));
    };
    const updates: FieldUpdate[] = [];
    for (const { field, value, inFlight } of edits) {
      if (has(field, value)) continue;
      const known = [own(seen, field), ...inFlight.map((each) => each.value)];
      const isOwn = (await Promise.all(known.map((each) => shows(field, each)))).includes(true);
      updates.push({ field, value, base: (isOwn && current) || before, followsEdit: true });
    }
    const [first, ...others] = updates;
    if (first === undefined) return { writes: [] };
    const change = save(table, [first, ...others], current ?? before, () => {});
    return change.plan(now, tableInTransaction, transaction);
  };
  return { table, id, plan };
}

/** A note names its base by values. It counts as read before all changes of this page. */
function baseOfNote(table: Table, id: string, seen: Fields): EditBase {
  const named = new Map(
    Object.entries(seen).map(([field, value]) => [
      originalNames(table, field)[0],
      [unstored(value)],
    ]),
  );
  return new EditBase(table, { id, named, heads: [], shown: seen, isChecked: true }, 0);
}

/** A form can set anything, such as a `File`, and a schema can return anything. */
function isStorable(value: unknown): boolean {
  try {
    return isSame(unpackValue(packValue(copyOf(value))), value);
  } catch {
    return false;
  }
}

function parse(bytes: Uint8Array): Unsaved | undefined {
  try {
    const note = unpackValue(bytes) as Unsaved;
    const isEdit = ({ field, inFlight }: UnsavedEdit): boolean =>
      typeof field === "string" && inFlight.every(isFields);
    const isWhole = typeof note.id === "string" && isFields(note.seen) && note.edits.every(isEdit);
    return isWhole ? note : undefined;
  } catch {
    return undefined;
  }
}

/** After these errors the note stays, and the next page tries again. */
function mayPass(error: Error): boolean {
  return [ClosedError, StoreFullError, StoreFailedError].some((kind) => error instanceof kind);
}
