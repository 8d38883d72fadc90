/** Plans the changes that edit a record: updates, resolves and the saves of drafts. */
import { type Fields, valueOfVersion } from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError } from "@vclock/sdk";
import type { Change, Plan } from "./apply.js";
import type { AnyRecord } from "../model/decode.js";
import { planEdits, type Wish } from "./edits.js";
import {
  afterEdits,
  baseNames,
  exists,
  fieldOfName,
  isField,
  namedOf,
  unstored,
} from "../model/fields.js";
import { Attempt, type Form } from "../model/form.js";
import { isDeletedSince, noteSave } from "./recent.js";
import { fieldsOf } from "../model/schema.js";
import type { Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { aimAt, noRecord, type Target, USE_DRAFT } from "./target.js";
import { editing } from "./writes.js";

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
  const aim = aimAt(target);
  const fields = fieldsOf(given);
  checkSameId(given, aim.id);
  const passed = mode === "all" ? {} : fields;
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    const isById = typeof target === "string";
    if (isById && !exists(table, now)) throw noRecord(now);
    const form = await aim.formIn(noticing, now, mode === "changed" ? fields : {});
    checkNotDeleted(table, now, form);
    // After a rejected insert, none of the record's values is stored.
    const isUndone = now.state === "absent" && table.foundation?.undone(now.key) !== undefined;
    // A choice that equals a default is stored too, because the servers may have another value.
    const isDefault = (field: string): boolean =>
      isById && fields[field] !== undefined && !form.named.has(baseNames(table, field)[0]);
    const wishes = Object.keys(fields)
      .filter(
        (field) =>
          mode !== "changed" || isUndone || isDefault(field) || form.isChanged(field, fields),
      )
      .map((field) => {
        const value = mode === "changed" ? form.rebased(field, fields[field]) : fields[field];
        return { field, value, form };
      });
    if (mode === "changed") warnOfStaleForm(table, wishes, fields);
    if (mode === "resolve" && now.isOneKey) checkResolvesAll(target as AnyRecord, fields);
    const planned = await edit(noticing, now, form, wishes, {
      resolves: mode === "resolve",
      passed,
    });
    const done = (): void => {
      form.didPass(passed);
      planned.done?.();
    };
    return { ...planned, done };
  };
  return { table, id: aim.id, plan };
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
  wishes: readonly [Wish, ...Wish[]],
  latest: Form,
  started: (attempt: Attempt) => void,
): Change {
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    checkNotDeleted(table, now, wishes[0].form);
    const planned = await edit(noticing, now, latest, wishes, { resolves: false, passed: {} });
    if (planned.attempt) started(planned.attempt);
    return planned;
  };
  return { table, id: latest.opened.id, plan };
}

/** A late autosave must not bring back a record that the same user has just deleted. */
function checkNotDeleted(table: Table, now: Stored, form: Form): void {
  if (!exists(table, now) && isDeletedSince(table, form)) throw noRecord(now);
}

async function edit(
  table: Table,
  now: Stored,
  form: Form,
  wishes: readonly Wish[],
  { resolves, passed }: { readonly resolves: boolean; readonly passed: Fields },
): Promise<Plan> {
  if (wishes.length === 0) return { writes: [] };
  const isGone = now.state === "absent" || now.state === "broken";
  const fields = wishes.map(({ field }) => field);
  const seen = isGone ? form.whole(fields) : form.named;
  const named = isGone ? new Map([...seen, ...now.versions]) : namedOf(table, now);
  const edits = await planEdits(
    mayHaveParts(now) ? table : withoutParts(table),
    named,
    wishes,
    resolves,
  );

  const hasDefaults = table.defaults.has(now.id);
  // With defaults, a head would have only the edited fields, and hide those of another device.
  const [head = unstored(table.oneKey && !hasDefaults ? {} : true), ...others] = form.opened.heads;
  const isReset = hasDefaults && now.state === "deleted";
  const failed = wishes.flatMap((wish) => wish.form.failed(wish.field));
  const writes = editing(now, {
    edits: edits.flat(),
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
    for (const [at, { field, value, form: editor }] of wishes.entries()) {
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
function warnOfStaleForm(table: Table, wishes: readonly Wish[], fields: Fields): void {
  if (Object.keys(fields).length < 2) return;
  for (const { field } of wishes.filter((each) => each.form.setsBack(each.field, each.value)))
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
