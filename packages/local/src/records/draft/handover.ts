/**
 * Carries the last keystrokes of an autosave over a reload. Storing an edit takes some
 * milliseconds. A page that unloads meanwhile leaves a note, and the next page that opens the
 * collection stores the note's edits.
 *
 * @see SPEC.md C-9
 */
import { packValue, unpackValue } from "@vclock/protocol";
import { copyOf, type Fields, headKey, isFields, own } from "@vclock/protocol/internal";
import { ClosedError, StoreFailedError, StoreFullError } from "@vclock/sdk";
import { randomId, type UnloadNote } from "../../foundation/index.js";
import { decode } from "../model/decode.js";
import { originalNames, contentOf, FieldsView, unstored } from "../model/fields.js";
import { EditBase, tick } from "../model/edit-base.js";
import { type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import { apply, type Change } from "../write/apply.js";
import { save } from "../write/update.js";
import { storeValid } from "./store-valid.js";

/** The content of a note, in format 1. */
export interface Unsaved {
  readonly id: string;
  /** The record as the user saw it before these edits. */
  readonly seen: Fields;
  readonly edits: readonly UnsavedEdit[];
}

interface UnsavedEdit {
  readonly field: string;
  /** Absent if the user has removed the field. */
  readonly value?: unknown;
  /** The user's earlier values that were being stored. The field may have any of them now. */
  readonly inFlight: readonly { readonly value?: unknown }[];
}

/** For each copy, the collections that it has opened, by prefix. */
const opened = new WeakMap<object, Map<string, Table>>();

/**
 * @returns ends this, and removes the note of a page that has come back from the browser's cache
 */
export function leaveOnUnload(table: Table, unsaved: () => Unsaved | undefined): () => void {
  const notes = table.foundation?.unloadNotes;
  if (notes === undefined) return () => {};
  const id = randomId();
  let isLeft = false;
  const leave = (): void => {
    const note = unsaved();
    if (note === undefined) return;
    const seen = Object.fromEntries(Object.entries(note.seen).filter(isStorable));
    const bytes = packValue(copyOf({ ...note, seen, edits: note.edits.filter(isStorable) }));
    isLeft = notes.put(table.prefix, { id, bytes });
  };
  addEventListener("pagehide", leave);
  return () => {
    removeEventListener("pagehide", leave);
    if (isLeft) notes.remove(table.prefix, id);
  };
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

async function takeOver(table: Table, note: UnloadNote): Promise<void> {
  const unsaved = parse(note.bytes);
  if (unsaved === undefined) warn(table, "the last edits before a reload were damaged.");
  else {
    const errors = await storeValid(unsaved.edits, (edits) => apply([redo(table, unsaved, edits)]));
    if ([...errors.values()].some(mayPass)) return;
    const key = headKey(table.prefix, unsaved.id);
    for (const [field, { message }] of errors)
      warn(table, `the last edit of ${field} in ${key} before a reload is not stored. ${message}`);
  }
  table.foundation?.unloadNotes?.remove(table.prefix, note.id);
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
    const [first, ...others] = edits
      .filter(({ field, value }) => !has(field, value))
      .map(({ field, value, inFlight }) => {
        const isOwn = [own(seen, field), ...inFlight.map((each) => each.value)].some((each) =>
          has(field, each),
        );
        return { field, value, base: (isOwn && current) || before, followsEdit: true };
      });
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
