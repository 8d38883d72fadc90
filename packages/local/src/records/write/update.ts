/**
 * Plans the changes that edit a record. Each names its base, and writes only what differs from it.
 * If Ann ticks a card while Bob renames it, her change has no title, so both edits hold.
 *
 * @see SPEC.md C-2
 */
import {
  DEFAULT_WRITTEN_AT_MS,
  type Fields,
  planEdit,
  valueOfVersion,
} from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError } from "@vclock/sdk";
import type { Change } from "./apply.js";
import type { Plan } from "./store.js";
import type { AnyRecord } from "../model/decode.js";
import { editsOfUpdates, type FieldUpdate } from "./edits.js";
import {
  afterEdits,
  originalNames,
  exists,
  fieldOfName,
  isField,
  versionsOf,
  unstored,
} from "../model/fields.js";
import { Attempt, type EditBase } from "../model/edit-base.js";
import { isDeletedSince, noteSave } from "./recent.js";
import { fieldsOf } from "../model/schema.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { checkNotDropped, type EditTarget, noRecord } from "./target.js";

const OVERFLOW =
  "a field has so many values in conflict that edits replace the oldest. " +
  'Resolve conflicts, or give such a field the merge "latest".';

export function update(table: Table, target: EditTarget, given: object): Change {
  const fields = fieldsOf(given);
  checkSameId(given, target.id);
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    const isById = target.record === undefined;
    if (isById && !exists(table, now)) throw noRecord(now);
    const base = await target.baseIn(tableInTransaction, now);
    const updates = updatesOf(table, now, base, fields, isById);
    return planUpdates(tableInTransaction, now, base, updates);
  };
  return { table, id: target.id, plan };
}

/** Like {@link update}, and removes the other fields that the user has seen. */
export function replace(table: Table, target: EditTarget, given: object): Change {
  const fields = fieldsOf(given);
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    const base = await target.baseIn(tableInTransaction, now);
    const seen = [...base.named.keys()]
      .map((name) => fieldOfName(table, name))
      .filter((field) => base.valueOf(field) !== undefined);
    const removals = Object.fromEntries(seen.map((field) => [field, undefined]));
    const updates = updatesOf(table, now, base, { ...removals, ...fields });
    return planUpdates(tableInTransaction, now, base, updates);
  };
  return { table, id: target.id, plan };
}

/**
 * The fields that differ from the base.
 *
 * @param storesDefaults whether a value that equals its default counts too. A new device shows the
 *   default theme, and Ann chooses just that, while the servers still have her earlier choice
 * @throws {NoRecordError}
 */
export function updatesOf(
  table: Table,
  now: Stored,
  base: EditBase,
  fields: Fields,
  storesDefaults: boolean = false,
): FieldUpdate[] {
  checkNotDeleted(table, now, base);
  // After a rejected insert, none of the record's values is stored.
  const isUndone = now.state === "absent" && table.foundation?.undone(now.key) !== undefined;
  const isDefault = (field: string): boolean =>
    storesDefaults && fields[field] !== undefined && !hasChosenValue(table, base, field);
  return Object.entries(fields)
    .filter(([field, value]) => isUndone || isDefault(field) || base.isChangedBy(field, value))
    .map(([field, value]) => ({ field, value, base }));
}

/** The default of an upsert that has not synced does not count, because a pull may drop it. */
function hasChosenValue(table: Table, base: EditBase, field: string): boolean {
  const versions = base.named.get(originalNames(table, field)[0]);
  return versions !== undefined && versions[0]?.writtenAt?.getTime() !== DEFAULT_WRITTEN_AT_MS;
}

/** Writes these fields in place of all their values that the base has in conflict. */
export function resolve(table: Table, target: EditTarget, given: object): Change {
  const { id, record } = target;
  if (record === undefined)
    throw new InvalidOptionError("resolve needs the record whose conflicts the user has seen");
  const fields = fieldsOf(given);
  checkSameId(given, id);
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    const base = await target.baseIn(tableInTransaction, now);
    checkNotDeleted(table, now, base);
    if (now.isOneKey) checkResolvesAll(record, fields);
    const updates = Object.entries(fields).map(([field, value]) => ({ field, value, base }));
    return planUpdates(tableInTransaction, now, base, updates, true);
  };
  return { table, id, plan };
}

/** @throws {InvalidValueError} */
export function checkSameId(fields: { readonly id?: unknown }, id: string): void {
  if ((fields.id ?? id) !== id)
    throw new InvalidValueError("The id of a record cannot change", "id");
}

/**
 * Stores the fields of a draft.
 *
 * @param latest has the other fields, in case the record is gone
 * @param started gets the attempt, before it is stored
 */
export function save(
  table: Table,
  updates: readonly [FieldUpdate, ...FieldUpdate[]],
  latest: EditBase,
  started: (attempt: Attempt) => void,
): Change {
  const plan: Change["plan"] = async (now, tableInTransaction, transaction) => {
    checkNotDeleted(table, now, updates[0].base);
    const changed = updates.filter(
      ({ field, value, base, followsEdit }) => !followsEdit || base.isChangedBy(field, value),
    );
    const planned = await planUpdates(tableInTransaction, now, latest, changed);
    if (planned.attempt) started(planned.attempt);
    const [write, ...others] = planned.writes.flat();
    const isCancelled = write && others.length === 0 && (await transaction.cancelEdit(write));
    return isCancelled ? { ...planned, writes: [] } : planned;
  };
  return { table, id: latest.opened.id, plan };
}

/** A late autosave must not bring back a record that the same user has just deleted. */
function checkNotDeleted(table: Table, now: Stored, base: EditBase): void {
  if (!exists(table, now) && isDeletedSince(table, base)) throw noRecord(now);
}

/**
 * @param base has the other fields, in case the record is gone
 * @param resolves whether to replace the values in conflict, too
 */
export async function planUpdates(
  table: Table,
  now: Stored,
  base: EditBase,
  updates: readonly FieldUpdate[],
  resolves: boolean = false,
): Promise<Plan> {
  if (updates.length === 0) return { writes: [] };
  // A record of which the user has seen only the defaults has nothing to write back.
  if (!table.defaults.has(now.id) || base.opened.heads.length > 0) checkNotDropped(now);
  const isGone = now.state === "absent" || now.state === "broken";
  const fields = updates.map(({ field }) => field);
  const seen = isGone ? base.whole(fields) : base.named;
  const named = isGone ? new Map([...seen, ...now.versions]) : versionsOf(table, now);
  const edits = await editsOfUpdates(
    mayHaveParts(now) ? table : withoutParts(table),
    named,
    updates,
    resolves,
  );

  const hasDefaults = table.defaults.has(now.id);
  // A record with defaults is never created as one key. That key would have only the fields that
  // Ann has edited, and would hide those that she has edited on another device.
  const [head = unstored(table.oneKey && !hasDefaults ? {} : true), ...others] = base.opened.heads;
  const isReset = hasDefaults && now.state === "deleted";
  const failed = updates.flatMap((each) => each.base.failed(each.field));
  const writes = planEdit(now, {
    edits: edits.flat(),
    nowMs: Date.now(),
    seen: { named: seen, heads: [head, ...others] },
    isOneKey: !isReset && (now.isOneKey ?? (head.type === "value" && head.value !== true)),
    isReset,
    resolves,
    isLatest: (name) => table.merge.get(fieldOfName(table, name)) === "latest",
    repeated: new Map(failed.map(({ key, context }) => [key, context])),
    onOverflow: () => warn(table, OVERFLOW),
  });
  const attempt = new Attempt(table, fields);
  const done = (): void => {
    for (const [at, { field, value, base: editor }] of updates.entries()) {
      const saved = afterEdits(editor.named, edits[at] ?? []);
      editor.didSave(field, { value, named: saved, attempt });
      noteSave(table, now.id, saved);
    }
  };
  return { writes, attempt, done };
}

/**
 * Parts need a key for each field. If Ann's head has removed the note and Bob's concurrent head
 * still has it, those keys could not show her removal. So such a record stays one key until the
 * conflict is resolved, and its fields do not merge meanwhile.
 */
function mayHaveParts({ isOneKey, versions }: Stored): boolean {
  return (
    !isOneKey || [...versions.values()].every(([first]) => valueOfVersion(first) !== undefined)
  );
}

function withoutParts(table: Table): Table {
  return { ...table, merge: new Map([...table.merge].filter(([, kind]) => kind === "latest")) };
}

/** In a record that is one key, resolving only the title would also drop Bob's competing note. */
function checkResolvesAll({ $conflicts = {} }: AnyRecord, patch: Fields): void {
  const open = Object.keys($conflicts).filter(
    (each) => isField(each) && !Object.hasOwn(patch, each),
  );
  if (open.length === 0) return;
  const hint = "The conflicts of a record that is one key are resolved together.";
  throw new InvalidOptionError(`resolve also needs a value for ${open.join(", ")}`, { hint });
}
