/**
 * Warns when an app moves a record with `insert` and `delete`, and the new record lacks something:
 * a newer app's field, a value in conflict, or a file that its members can read.
 *
 * Nothing says that two calls are a move. They count as one if they are for collections of the same
 * name, in either order, and their records have the same id or the same values.
 */
import {
  type Fields,
  isPlainObject,
  own,
  spaceKeyOf,
  unique,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { contentOf, FieldsView } from "../model/fields.js";
import { isFileReference } from "../model/set-members.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { hasUnknown } from "../model/unknown.js";
import { isSame, withPropertiesOf } from "../model/values.js";

/** How many inserts and deletes a copy or a client remembers. */
const CALLS_MAX = 8;

const INCOMPLETE =
  "a record seems to have been moved with insert and delete, without some of its fields or " +
  "conflicts. Use insertCopy, which keeps them.";
const FOREIGN_FILE =
  "a new record refers to a file of another space, which only the members of that space can " +
  "read. Save a copy of the file in this space.";

interface Call {
  readonly table: Table;
  readonly id: string;
}

interface Inserted extends Call {
  readonly content: Fields;
}

interface Deleted extends Call {
  readonly named: VersionsByField;
}

const inserts = new WeakMap<object, Inserted[]>();
const deletes = new WeakMap<object, Deleted[]>();

export function checkMoveAfterInsert(table: Table, id: string, content: Fields): void {
  const inserted = { table, id, content };
  for (const deleted of deletes.get(table.store) ?? []) checkMove(inserted, deleted);
  remember(inserts, inserted);
  warnOfForeignFiles(table, content);
}

export function checkMoveAfterDelete(table: Table, { id, versions }: Stored): void {
  const deleted = { table, id, named: versions };
  for (const inserted of inserts.get(table.store) ?? []) checkMove(inserted, deleted);
  remember(deletes, deleted);
}

export function warnOfForeignFiles(table: Table, values: unknown): void {
  const space = spaceKeyOf(table.prefix)?.space;
  const hasForeign = (value: unknown): boolean => {
    if (isFileReference(value) && (spaceKeyOf(value.key)?.space ?? space) !== space) return true;
    return (Array.isArray(value) || isPlainObject(value)) && Object.values(value).some(hasForeign);
  };
  if (space !== undefined && hasForeign(values)) warn(table, FOREIGN_FILE);
}

function remember<Each extends Call>(calls: WeakMap<object, Each[]>, call: Each): void {
  const { store } = call.table;
  calls.set(store, [...(calls.get(store) ?? []), call].slice(-CALLS_MAX));
}

function checkMove(inserted: Inserted, { table, id, named }: Deleted): void {
  if (inserted.table.prefix === table.prefix || nameOf(inserted.table) !== nameOf(table)) return;
  const versions = new FieldsView(table, id, named).versions();
  const content = contentOf(versions);
  const isKept = ([field, value]: [string, unknown]): boolean =>
    isSame(withPropertiesOf(value, own(content, field)), value);
  if (inserted.id !== id && !Object.entries(inserted.content).every(isKept)) return;
  const hasConflict = [...versions].some(
    ([field, all]) =>
      table.merge.get(field) !== "latest" && unique(all.map(valueOfVersion)).length > 1,
  );
  if (hasConflict || hasUnknown(content, inserted.content)) warn(inserted.table, INCOMPLETE);
}

/** Such as `items`, for `spaces/{app:ann/k3q9x7}/items/`. */
function nameOf({ prefix }: Table): string | undefined {
  return prefix.split("/").at(-2);
}
