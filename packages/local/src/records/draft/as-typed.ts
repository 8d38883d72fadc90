/**
 * Shows a saved value as the user has typed it. A schema that trims reads "Old " back as "Old". If
 * the input showed that, an autosave would eat each space of "Old Mill Road".
 */
import { isPlainObject, own, patched } from "@vclock/protocol/internal";
import type { EditBase } from "../model/edit-base.js";
import { contentOf, FieldsView } from "../model/fields.js";
import { check } from "../model/schema.js";
import type { Table } from "../model/table.js";
import { isSame, withPropertiesOf } from "../model/values.js";
import type { FieldUpdate } from "../write/edits.js";
import { findRow } from "./find-row.js";

/** What the user has typed, and what the schema makes of it. */
export interface Typed {
  readonly value: unknown;
  readonly output: unknown;
}

/**
 * @param base of the record after the edit was saved
 * @returns `undefined` if the schema leaves the value as it is
 */
export async function findTyped(
  table: Table,
  { opened }: EditBase,
  { field, value }: FieldUpdate,
): Promise<Typed | undefined> {
  let output = own(opened.shown, field);
  if (!["string", "object"].includes(typeof value) || isSame(value, output)) return undefined;
  const content = contentOf(new FieldsView(table, opened.id, opened.named).versions());
  // The field may have Bob's value by now, or have merged with it.
  if (!isSame(withPropertiesOf(output, value), own(content, field))) {
    const checked = await check(table, patched(content, { [field]: value }));
    if (checked.type === "invalid") return undefined;
    output = own(checked.fields, field);
  }
  const typed = withPropertiesOf(output, value);
  return isSame(typed, output) ? undefined : { value: typed, output };
}

/** Works part by part, so that Ann's street keeps its space when Bob changes the city. */
export function asTyped(stored: unknown, { value, output }: Typed): unknown {
  if (isSame(stored, output)) return value;
  if (Array.isArray(stored) && Array.isArray(value) && Array.isArray(output)) {
    // Bob or the schema may have moved the rows, so each is found by its content.
    const rows: unknown[] = [...stored];
    for (const [at, row] of value.entries()) {
      const saved = trimmed(row);
      if (isSame(row, saved)) continue;
      const from = isSame(output[at], saved) ? at : output.findIndex((each) => isSame(each, saved));
      const to = from < 0 ? undefined : findRow(from, output, stored);
      if (to !== undefined) rows[to] = asTyped(stored[to], { value: row, output: saved });
    }
    return rows;
  }
  if (!isPlainObject(stored) || !isPlainObject(value)) return stored;
  const parts = Object.entries(stored).map(([name, part]) => [
    name,
    asTyped(part, { value: own(value, name), output: own(output, name) }),
  ]);
  return Object.fromEntries(parts);
}

function trimmed(value: unknown): unknown {
  if (typeof value === "string") return value.trim();
  if (Array.isArray(value)) return value.map(trimmed);
  if (!isPlainObject(value)) return value;
  return Object.fromEntries(Object.entries(value).map(([name, part]) => [name, trimmed(part)]));
}
