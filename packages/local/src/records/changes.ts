/** Checks the app's changes of records, and plans their writes. */
import { type Fields, headKey, isFields, isWholeRecord } from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError } from "@vclock/sdk";
import { NoRecordError, RecordExistsError } from "./api.js";
import type { Change, Plan } from "./apply.js";
import { guessForm } from "./copies.js";
import { type AnyRecord, decode } from "./decode.js";
import { checkNew, planEdits, type Wish } from "./edits.js";
import {
  afterEdits,
  baseNames,
  exists,
  fieldOfName,
  isField,
  namedOf,
  unstored,
} from "./fields.js";
import { Attempt, Form, tick } from "./form.js";
import { check, fieldsOf } from "./schema.js";
import { readRecord, type Stored } from "./stored.js";
import { type Table, warn } from "./table.js";
import { copyOf, isSame, own, patched } from "./values.js";
import { deleting, editing, GROUP_KEYS_MAX, inserting, restoring, type Seen } from "./writes.js";

export type Target = AnyRecord | string;

/** How many of its own deletes a copy or a client remembers. */
const DELETES_MAX = 1_000;
/** For each copy or client, the tick of the last delete of each head. */
const ownDeletes = new WeakMap<object, Map<string, number>>();

let lastIdMs = 0;

/** A random id of 20 characters. Later ids sort after earlier ones, as far as clocks agree. */
export function newId(): string {
  lastIdMs = Math.max(Date.now(), lastIdMs + 1);
  const random = [...crypto.getRandomValues(new Uint8Array(11))];
  return lastIdMs.toString(36).padStart(9, "0") + random.map((n) => (n % 32).toString(32)).join("");
}

/** @param inserted gets the new record */
export function insert(table: Table, given: object, inserted?: (made: AnyRecord) => void): Change {
  const fields = fieldsOf(given);
  const ownId = (given as { id?: string }).id;
  const id = ownId ?? newId();
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    if (exists(table, now))
      throw new RecordExistsError(`${now.key} exists`, { hint: "Use update or upsert." });
    const { content, shown } = await checkNew(noticing, fields);
    const stored = withStoredNames(table, content);
    const named = new Map(Object.entries(stored).map(([name, value]) => [name, [unstored(value)]]));
    const heads = [unstored(table.oneKey ? stored : true)];
    const form = new Form(table, { id, named, heads, shown, isChecked: true }, tick());
    inserted?.(form.attachTo({ id, ...shown }));
    return {
      writes: inserting(now, stored, table.oneKey),
      done: () => noteDelete(table, id, false),
    };
  };
  return { table, id, isNew: ownId === undefined, plan };
}

export function upsert(table: Table, given: object): Change {
  const fields = fieldsOf(given);
  const { id } = given as { id: string };
  const asUpdate = update(table, id, given, "changed");
  const plan: Change["plan"] = async (now, noticing, transaction) => {
    if (exists(table, now)) return asUpdate.plan(now, noticing, transaction);
    // The record may exist on the servers, and stored defaults would hide its values. So only those
    // that differ in each read are stored.
    const { content } = await checkNew(noticing, fields);
    const again = await check(noticing, patched({}, fields));
    const isConstant = (field: string): boolean =>
      own(fields, field) === undefined &&
      again.type === "valid" &&
      isSame(own(again.fields, field), content[field]);
    const needed = Object.fromEntries(
      Object.entries(content).filter(([field]) => !isConstant(field)),
    );
    return { writes: inserting(now, withStoredNames(table, needed), table.oneKey) };
  };
  return { table, id, plan };
}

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
  const { id, form: opened, copy } = partsOf(target);
  const fields = fieldsOf(given);
  if (((given as { id?: string }).id ?? id) !== id)
    throw new InvalidValueError("The id of a record cannot change", "id");
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    const known = opened ?? (copy && Form.of(target as object));
    const guess = copy && !known ? await guessForm(noticing, copy, now) : undefined;
    const form = known ?? guess?.form ?? (await formOf(noticing, now));
    if (typeof target === "string" && !exists(table, now)) throw noRecord(now);
    // After a rejected insert, none of the record's values is stored.
    const isAll =
      mode !== "changed" || (now.state === "absent" && table.foundation?.undone(now.key));
    const wishes = Object.entries(fields).flatMap(([field, value]): Wish[] => {
      if (isAll || form.isChanged(field, fields)) return [{ field, value, form }];
      const blind = guess?.blindTo(field);
      if (blind === undefined) return [];
      warn(
        table,
        `update got a copy of a record, and cannot know who changed ${field}. ${USE_DRAFT}`,
      );
      return [{ field, value, form: blind }];
    });
    if (mode === "changed") warnOfStaleForm(table, wishes, fields);
    if (mode === "resolve" && now.isOneKey) checkResolvesAll(target as AnyRecord, fields);
    const passed = mode === "all" ? {} : fields;
    const planned = await edit(noticing, now, form, wishes, {
      resolves: mode === "resolve",
      passed,
    });
    const done = (): void => {
      form.didPass(passed);
      planned.done?.();
      guess?.form.standFor(target as object);
    };
    return { ...planned, done };
  };
  return { table, id, plan };
}

/** Stores the fields of a draft. @param started gets the attempt, before it is stored */
export function save(
  table: Table,
  wishes: readonly [Wish, ...Wish[]],
  started: (attempt: Attempt) => void,
): Change {
  const [{ form }] = wishes;
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    const planned = await edit(noticing, now, form, wishes, { resolves: false, passed: {} });
    if (planned.attempt) started(planned.attempt);
    return planned;
  };
  return { table, id: form.opened.id, plan };
}

async function edit(
  table: Table,
  now: Stored,
  form: Form,
  wishes: readonly Wish[],
  { resolves, passed }: { readonly resolves: boolean; readonly passed: Fields },
): Promise<Plan> {
  // A late autosave must not bring back a record that the same user has just deleted.
  const deletedAt = ownDeletes.get(table.store)?.get(now.key) ?? -1;
  if (!exists(table, now) && deletedAt > form.readAt) throw noRecord(now);
  if (wishes.length === 0) return { writes: [] };
  const hasDefaults = table.defaults.has(now.id);
  const isGone = now.state === "absent" || now.state === "broken";
  const named = isGone ? new Map([...form.named, ...now.versions]) : namedOf(table, now);
  const edits = await planEdits(table, named, wishes, resolves);

  const [head] = form.opened.heads;
  const wasOneKey = head?.type === "value" ? head.value !== true : table.oneKey && !hasDefaults;
  const isOneKey = now.isOneKey ?? wasOneKey;
  const heads = head ? form.opened.heads : [unstored(isOneKey ? {} : true)];
  const failed = wishes.flatMap((wish) => wish.form.failed(wish.field));
  const isReset = hasDefaults && now.state === "deleted";
  const writes = editing(now, {
    edits: edits.flat(),
    seen: { named: form.named, heads },
    isOneKey: isOneKey && !isReset,
    isReset,
    resolves,
    isUnknown: (name) =>
      !Object.hasOwn({ ...form.opened.shown, ...passed }, fieldOfName(table, name)),
    repeated: new Map(failed.map(({ key, context }) => [key, context])),
    onOverflow: () =>
      warn(
        table,
        `a field has so many values in conflict that edits replace the oldest. ${RESOLVE}`,
      ),
  });
  const attempt = new Attempt(
    table,
    wishes.map(({ field }) => field),
  );
  const done = (): void => {
    noteDelete(table, now.id, false);
    for (const [at, { field, value, form: own }] of wishes.entries()) {
      const saved = afterEdits(own.named, edits[at] ?? []);
      for (const each of new Set([own, ...(own.readAt === 0 ? [form] : [])]))
        each.didSave(field, { value, named: saved, attempt, passed: Object.keys(passed) });
    }
  };
  return { writes, attempt, done };
}

export function remove(table: Table, target: Target, isForever: boolean): Change {
  const { id, form: opened, copy } = partsOf(target);
  const plan = async (now: Stored, noticing: Table): Promise<Plan> => {
    const form = opened ?? (copy && (await guessForm(noticing, copy, now)).form);
    const seen = form ? { named: form.named, heads: form.opened.heads } : seenIn(now);
    const withoutUndo = () => deleting(now, seen, table.undoMs, false);
    // At the quota, keep no content for an undo: the user deletes to make room.
    const keeps = !isForever && table.local?.status.error?.detail !== "quota";
    const writes = deleting(now, seen, table.undoMs, keeps);
    return { writes, withoutUndo, done: () => noteDelete(table, id, true) };
  };
  return { table, id, plan };
}

/** Removes the content of a deleted record, unless it was restored or edited meanwhile. */
export function purge(table: Table, id: string): Change {
  const plan = (now: Stored): Plan => ({
    writes: now.state === "deleted" ? deleting(now, seenIn(now), table.undoMs, false) : [],
  });
  return { table, id, plan };
}

export function restore(table: Table, target: Target): Change {
  const { id } = partsOf(target);
  // With an id, as with a record in conflict, the user keeps what is shown.
  const isUndo = typeof target !== "string" && target.$conflicts?.$deleted === undefined;
  const plan: Change["plan"] = async (stored, _, transaction) => {
    const isPending = stored.deletes.some((each) => "pending" in each);
    const isOneGroup = stored.versions.size < GROUP_KEYS_MAX;
    const isCancelled = isPending && isOneGroup && (await transaction.cancelDelete(stored.key));
    const now = isCancelled ? await readRecord(transaction, table.prefix, id) : stored;
    if (now.state === "absent" || now.state === "broken") {
      // Another delete has removed the record for good meanwhile. This one had kept its values.
      if (isCancelled)
        return { writes: restoring({ ...stored, reads: now.reads }, true, table.oneKey) };
      throw noRecord(now);
    }
    const writes = restoring(now, isUndo && !isCancelled, table.oneKey);
    return { writes, done: () => noteDelete(table, id, false) };
  };
  return { table, id, plan };
}

const USE_DRAFT = "For a form, use a draft: collection.draft(id), or useDraft.";
const RESOLVE = 'Resolve conflicts, or give such a field the merge "latest".';

/** @throws {InvalidOptionError} */
function partsOf(target: Target): { id: string; form?: Form; copy?: AnyRecord } {
  if (typeof target === "string") return { id: target };
  if (!isFields(target) || typeof target.id !== "string")
    throw new InvalidOptionError("Pass a record of the collection, or its id");
  const form = Form.of(target);
  return form ? { id: target.id, form } : { id: target.id, copy: copyOf({ ...target }) };
}

function seenIn({ versions, heads }: Stored): Seen {
  return { named: versions, heads };
}

/** The form for an update that gives only an id. An invalid record has one too, for its repair. */
async function formOf(table: Table, now: Stored): Promise<Form> {
  const decoded = await decode(table, now, { readAt: tick() });
  if (decoded === undefined) throw noRecord(now);
  return Form.of(decoded.record) as Form;
}

function withStoredNames(table: Table, content: Fields): Fields {
  const entries = Object.entries(content).map(([field, value]) => [
    baseNames(table, field)[0],
    value,
  ]);
  return Object.fromEntries(entries) as Fields;
}

function noteDelete({ store, prefix }: Table, id: string, isDeleted: boolean): void {
  const deletes = ownDeletes.get(store) ?? new Map<string, number>();
  ownDeletes.set(store, deletes);
  deletes.delete(headKey(prefix, id));
  if (isDeleted) deletes.set(headKey(prefix, id), tick());
  if (deletes.size > DELETES_MAX) deletes.delete(deletes.keys().next().value as string);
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

export function noRecord({ key }: Pick<Stored, "key">): NoRecordError {
  return new NoRecordError(`There is no record ${key}`, { hint: "It may have been deleted." });
}
