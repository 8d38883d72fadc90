/** Plans the changes that edit a record: updates, resolves and the saves of drafts. */
import { type Fields, planEdit, valueOfVersion } from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError } from "@vclock/sdk";
import type { Change, Plan } from "./apply.js";
import type { AnyRecord } from "../model/decode.js";
import { editsOfUpdates, type FieldUpdate } from "./edits.js";
import {
  afterEdits,
  baseNames,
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
import { resolveTarget, noRecord, type Target, USE_DRAFT } from "./target.js";

const OVERFLOW =
  "a field has so many values in conflict that edits replace the oldest. " +
  'Resolve conflicts, or give such a field the merge "latest".';

/**
 * @param mode `changed` leaves out the fields that the user has not changed. `all` is for the edit
 * of a row in a list, which has only changed fields
 */
export function update(
  table: Table,
  target: Target,
  given: object,
  mode: "changed" | "all" | "resolve",
): Change {
  const resolved = resolveTarget(target);
  const fields = fieldsOf(given);
  checkSameId(given, resolved.id);
  const passed = mode === "all" ? {} : fields;
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    const isById = typeof target === "string";
    if (isById && !exists(table, now)) throw noRecord(now);
    const base = await resolved.baseIn(tableInTransaction, now, mode === "changed" ? fields : {});
    checkNotDeleted(table, now, base);
    // After a rejected insert, none of the record's values is stored.
    const isUndone = now.state === "absent" && table.foundation?.undone(now.key) !== undefined;
    // A choice that equals a default is stored too, because the servers may have another value.
    const isDefault = (field: string): boolean =>
      isById && fields[field] !== undefined && !base.named.has(baseNames(table, field)[0]);
    const updates = Object.keys(fields)
      .filter(
        (field) =>
          mode !== "changed" || isUndone || isDefault(field) || base.isChanged(field, fields),
      )
      .map((field) => {
        const value = mode === "changed" ? base.rebased(field, fields[field]) : fields[field];
        return { field, value, base };
      });
    if (mode === "changed") warnOfStaleForm(table, updates, fields);
    if (mode === "resolve" && now.isOneKey) checkResolvesAll(target as AnyRecord, fields);
    const planned = await edit(tableInTransaction, now, base, updates, {
      resolves: mode === "resolve",
      passed,
    });
    const done = (): void => {
      base.didPass(passed);
      planned.done?.();
    };
    return { ...planned, done };
  };
  return { table, id: resolved.id, plan };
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
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    checkNotDeleted(table, now, updates[0].base);
    const planned = await edit(tableInTransaction, now, latest, updates, {
      resolves: false,
      passed: {},
    });
    if (planned.attempt) started(planned.attempt);
    return planned;
  };
  return { table, id: latest.opened.id, plan };
}

/** A late autosave must not bring back a record that the same user has just deleted. */
function checkNotDeleted(table: Table, now: Stored, base: EditBase): void {
  if (!exists(table, now) && isDeletedSince(table, base)) throw noRecord(now);
}

async function edit(
  table: Table,
  now: Stored,
  base: EditBase,
  updates: readonly FieldUpdate[],
  { resolves, passed }: { readonly resolves: boolean; readonly passed: Fields },
): Promise<Plan> {
  if (updates.length === 0) return { writes: [] };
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
  // With defaults, a head would have only the edited fields, and hide those of another device.
  const [head = unstored(table.oneKey && !hasDefaults ? {} : true), ...others] = base.opened.heads;
  const isReset = hasDefaults && now.state === "deleted";
  const failed = updates.flatMap((update) => update.base.failed(update.field));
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
      editor.didSave(field, { value, named: saved, attempt, passed: Object.keys(passed) });
      noteSave(table, now.id, saved);
    }
  };
  return { writes, attempt, done };
}

/**
 * A key cannot say that its field is absent. So while the latest head lacks a field that another
 * has, the record stays one key, and its fields do not merge.
 */
function mayHaveParts({ isOneKey, versions }: Stored): boolean {
  return (
    !isOneKey || [...versions.values()].every(([first]) => valueOfVersion(first) !== undefined)
  );
}

function withoutParts(table: Table): Table {
  return { ...table, merge: new Map([...table.merge].filter(([, kind]) => kind === "latest")) };
}

/**
 * A form library keeps the values that it started with, while a subscription passes on the record's
 * new ones. The next save of the whole form then undoes another user's edit.
 */
function warnOfStaleForm(table: Table, updates: readonly FieldUpdate[], fields: Fields): void {
  if (Object.keys(fields).length < 2) return;
  for (const { field } of updates.filter((each) => each.base.setsBack(each.field, each.value)))
    warn(table, `update has set back the field ${field}, which had just changed. ${USE_DRAFT}`);
}

/** One write replaces all siblings of a key, so it would drop the edits of the other fields. */
function checkResolvesAll({ $conflicts = {} }: AnyRecord, patch: Fields): void {
  const open = Object.keys($conflicts).filter(
    (each) => isField(each) && !Object.hasOwn(patch, each),
  );
  if (open.length === 0) return;
  const hint = "The conflicts of a record that is one key are resolved together.";
  throw new InvalidOptionError(`resolve also needs a value for ${open.join(", ")}`, { hint });
}
