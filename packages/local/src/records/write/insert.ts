/**
 * Plans the changes that create a record. A device knows only its own copy, so two devices can
 * insert the same id. They then get one record, and neither may hide the other's values.
 *
 * @see SPEC.md C-1, C-8
 */
import {
  dated,
  type DatedValue,
  DEFAULT_WRITTEN_AT_MS,
  fieldKey,
  type Fields,
  isSameData,
  own,
  planInsert,
  planWriteBack,
  type RecordWrite,
  valueOfVersion,
  type VersionsByField,
} from "@vclock/protocol/internal";
import { RecordExistsError } from "../api.js";
import { authorField, idIn } from "../model/authors.js";
import { type AnyRecord, withoutDefaults } from "../model/decode.js";
import { EditBase, tick } from "../model/edit-base.js";
import {
  afterEdits,
  contentOf,
  exists,
  FieldsView,
  isField,
  originalNames,
  unstored,
} from "../model/fields.js";
import { defaultIdOf, newId } from "../model/ids.js";
import { partsOfOriginal } from "../model/parts.js";
import { check, fieldsOf, valid } from "../model/schema.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import type { Change } from "./apply.js";
import type { Plan } from "./store.js";
import { checkNew, editsOfUpdates } from "./edits.js";
import { checkMoveAfterInsert, warnOfForeignFiles } from "./moves.js";
import { noteSave } from "./recent.js";
import { targetOfId } from "./target.js";
import { update } from "./update.js";

const UNUSED_ID =
  "the schema's id is not used, and new records get generated ids. " +
  "Pass an id to insert, or leave id out of the schema.";
const RELOADING =
  "an upsert has found no record while the collection downloads again, so it counts as an insert. " +
  "To save a record that is on the screen, use update.";

/** @param inserted gets the new record */
export function insert(table: Table, given: object, inserted?: (made: AnyRecord) => void): Change {
  const fields = fieldsOf(given);
  const passedId = (given as { id?: string }).id;
  const defaultId = passedId === undefined ? defaultIdOf(table) : undefined;
  const id = passedId ?? idIn(table, defaultId ?? newId());
  const isNew = passedId === undefined && defaultId === undefined;
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    checkAbsent(table, now);
    const { content, shown, hasId } = await checkNew(tableInTransaction, fields);
    if (hasId && isNew) warn(table, UNUSED_ID);
    const { stored, isOneKey } = layoutOf(table, content, isNew ? [] : Object.keys(content));
    const named = new Map(Object.entries(stored).map(([name, value]) => [name, [unstored(value)]]));
    const heads = [unstored(isOneKey ? stored : true)];
    const base = new EditBase(table, { id, named, heads, shown, isChecked: true }, tick());
    inserted?.(base.attachTo({ id, ...shown, ...authorField(table, id) }));
    return {
      writes: planInsert(now, stored, isOneKey),
      done: () => noteInsert(table, id, content),
    };
  };
  const values = Object.values(fields).filter((value) => value !== undefined);
  return { table, id, isNew, keysMin: table.oneKey ? 1 : 1 + values.length, plan };
}

/**
 * The schema's defaults are stored, or one such as the current date would differ in each read. But
 * Ann's new phone may upsert settings that the servers already have, and the default theme must not
 * hide her choice. So a default is dated as the oldest value, and the device drops it if a pull
 * brings another.
 */
export function upsert(table: Table, given: object): Change {
  const fields = fieldsOf(given);
  const { id } = given as { id: string };
  const asUpdate = update(table, targetOfId(id), given);
  const plan: Change["plan"] = async (now, tableInTransaction, transaction) => {
    if (exists(table, now)) return asUpdate.plan(now, tableInTransaction, transaction);
    // The id may be a new one, so this must not fail as an update does.
    if (now.lack === "reloading") warn(table, RELOADING);
    const { content } = await checkNew(tableInTransaction, fields);
    const passed = Object.keys(content).filter((field) => own(fields, field) !== undefined);
    const defaults = Object.keys(content).filter((field) => !passed.includes(field));
    const defaultKeys = new Set(
      defaults.map((field) => fieldKey(now.key, originalNames(table, field)[0])),
    );
    const dateBack = (write: RecordWrite): RecordWrite =>
      defaultKeys.has(write.key) ? { ...write, writtenAtMs: DEFAULT_WRITTEN_AT_MS } : write;
    const { stored, isOneKey } = layoutOf(table, content, passed);
    const writes = planInsert(now, stored, isOneKey).map((group) => group.map(dateBack));
    return { writes, done: () => noteInsert(table, id, content) };
  };
  return { table, id, plan };
}

/**
 * Inserts what a record of another collection was read from, and not only what the app has got: so
 * also the fields that the schema strips, and the values in conflict.
 *
 * @param given changes of the copy, which work as in `update`
 */
export function copy(table: Table, base: EditBase, given: object): Change {
  const updates = Object.entries(fieldsOf(given))
    .filter(([field, value]) => base.isChangedBy(field, value))
    .map(([field, value]) => ({ field, value, base }));
  const id = (given as { id?: string }).id ?? base.opened.id;
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    checkAbsent(table, now);
    // A user may copy a record just because the servers have rejected it where it was.
    const named = base.whole(updates.map(({ field }) => field));
    const edits =
      updates.length > 0 ? await editsOfUpdates(tableInTransaction, named, updates, false) : [];
    const edited = new Map([...named, ...afterEdits(named, edits.flat())]);
    const versions = new FieldsView(table, id, edited).versions();
    const content = contentOf(versions);
    valid(await check(tableInTransaction, content));
    const rivals = valuesInConflict(
      table,
      now.key,
      await withoutDefaults(tableInTransaction, base.opened.heads, versions),
    );
    const { stored, isOneKey } = layoutOf(table, content, Object.keys(content));
    const first = planInsert(now, stored, isOneKey && rivals.length === 0).flat();
    const done = (): void => {
      noteSave(table, id);
      warnOfForeignFiles(table, [content, rivals]);
    };
    return { writes: planWriteBack(rivals, { first, nowMs: Date.now() }), done };
  };
  return { table, id, plan };
}

function valuesInConflict(table: Table, head: string, versions: VersionsByField): DatedValue[] {
  return [...versions].flatMap(([field, [shown, ...others]]) => {
    if (!isField(field) || table.merge.get(field) === "latest") return [];
    const key = fieldKey(head, originalNames(table, field)[0]);
    return others
      .map((each) => dated(key, each))
      .filter(({ value }) => value !== undefined && !isSameData(value, valueOfVersion(shown)));
  });
}

function checkAbsent(table: Table, now: Stored): void {
  if (exists(table, now))
    throw new RecordExistsError(`${now.key} exists`, { hint: "Use update or upsert." });
}

function noteInsert(table: Table, id: string, content: Fields): void {
  noteSave(table, id);
  checkMoveAfterInsert(table, id, content);
}

/**
 * The values of a new record by their names in the keys, and its layout.
 * @param contested the fields that another device may insert too. Those that merge need parts
 */
function layoutOf(
  table: Table,
  content: Fields,
  contested: readonly string[],
): { stored: Fields; isOneKey: boolean } {
  const originals = Object.entries(content).map(
    ([field, value]) => [originalNames(table, field)[0], value] as const,
  );
  const parts = [...table.merge].flatMap(([field, kind]) =>
    kind === "latest" || !contested.includes(field)
      ? []
      : partsOfOriginal(kind, originalNames(table, field)[0], own(content, field)),
  );
  const all = [...originals, ...parts];
  return {
    stored: Object.fromEntries(all),
    isOneKey: table.oneKey && all.length === originals.length,
  };
}
