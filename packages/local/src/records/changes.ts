/** Checks the app's changes of records, and applies one or several of them as one update. */
import { assembleRecord, type Fields, headKey, isWholeRecord } from "@vclock/protocol/internal";
import { InvalidOptionError, InvalidValueError, StoreFullError, TooLargeError } from "@vclock/sdk";
import type { Local } from "../api.js";
import type { Transaction, Transactional, Write } from "../foundation/index.js";
import { NoRecordError, RecordExistsError } from "./api.js";
import { Form, tick } from "./form.js";
import { checkId, readRecord, type Stored } from "./stored.js";
import {
  type AnyRecord,
  checkChange,
  decode,
  fieldsOf,
  noticingAsync,
  type Shape,
} from "./shape.js";
import { deleting, editingFields, editingOneKey, inserting, patched, restoring } from "./writes.js";

/** The settings of a collection. */
export interface Table extends Shape {
  readonly store: Transactional;
  /** `undefined` for a client of the SDK. */
  readonly local: Local | undefined;
  readonly prefix: string;
  readonly oneKey: boolean;
  readonly undoMs: number;
}

export type Target = AnyRecord | string;

export interface Change {
  readonly table: Table;
  readonly id: string;
  /** Whether the id was generated for this change, so that there is nothing to read. */
  readonly isNew?: boolean;
  /** Runs after the earlier changes of the same record. */
  plan(now: Stored, shape: Shape): Promise<Write[]> | Write[];
  /** For a delete: the writes that keep no content for an undo. */
  planWithoutUndo?(now: Stored): Write[];
  /** Runs when the writes are stored. */
  done?(): void;
}

interface Prepared {
  readonly change: Change;
  readonly now: Stored;
  readonly writes: readonly Write[];
}

let lastIdMs = 0;

/** A random id of 20 characters. Later ids sort after earlier ones, as far as clocks agree. */
export function newId(): string {
  lastIdMs = Math.max(Date.now(), lastIdMs + 1);
  const random = [...crypto.getRandomValues(new Uint8Array(11))];
  return lastIdMs.toString(36).padStart(9, "0") + random.map((n) => (n % 32).toString(32)).join("");
}

export async function apply(changes: readonly Change[]): Promise<void> {
  const store = changes[0]?.table.store;
  if (store === undefined) return;
  if (changes.some(({ table }) => table.store !== store))
    throw new InvalidOptionError("The collections of a transaction must share a copy or a client");
  const heads = changes.map(({ table, id }) => headKey(table.prefix, checkId(id)));
  if (new Set(heads).size < heads.length)
    throw new InvalidOptionError("A transaction can change each record only once");
  return store.transact((transaction) => applyIn(transaction, changes), heads);
}

async function applyIn(transaction: Transaction, changes: readonly Change[]): Promise<void> {
  const prepare = async (change: Change): Promise<Prepared> => {
    const { table, id, isNew } = change;
    const now = isNew
      ? assembleRecord(table.prefix, id, [])
      : await readRecord(transaction, table.prefix, id);
    const shape = noticingAsync(table, () => transaction.stepAside());
    return { change, now, writes: await change.plan(now, shape) };
  };
  const write = async (writes: readonly Write[]): Promise<void> => {
    if (writes.length > 0) await transaction.write(writes);
  };
  const prepared = await Promise.all(changes.map(prepare));
  try {
    await write(prepared.flatMap(({ writes }) => writes));
  } catch (error) {
    // Records must be deletable even if there is no room for their undo.
    const lacksRoom = error instanceof StoreFullError || error instanceof TooLargeError;
    if (!lacksRoom || changes.some((each) => each.planWithoutUndo === undefined)) throw error;
    await write(prepared.flatMap(({ change, now }) => change.planWithoutUndo?.(now) ?? []));
  }
  for (const change of changes) change.done?.();
}

/** @param inserted gets the new record */
export function insert(table: Table, given: object, inserted?: (made: AnyRecord) => void): Change {
  const fields = fieldsOf(given);
  const own = (given as { id?: string }).id;
  const id = own ?? newId();
  const plan = async (now: Stored, shape: Shape): Promise<Write[]> => {
    if (isWholeRecord(now))
      throw new RecordExistsError(`${now.key} exists`, { hint: "Use update." });
    const shown = await checkChange(shape, {}, fields);
    // Defaults are stored, or one such as the current time would differ in every read.
    const content = patched(shown, patched({}, fields));
    await checkChange(shape, content, {});
    const form = new Form({ ...now, content, versions: new Map() }, shown, tick());
    inserted?.(form.attachTo({ id, ...fieldsOf(shown) }));
    return inserting(now, content, table.oneKey);
  };
  return { table, id, isNew: own === undefined, plan };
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
  const [id, opened] = partsOf(target);
  const fields = fieldsOf(given);
  if (((given as { id?: string }).id ?? id) !== id)
    throw new InvalidValueError("The id of a record cannot change", "id");
  let patch = fields;
  const plan = async (now: Stored, shape: Shape): Promise<Write[]> => {
    // A late autosave must not bring back a record that the same user has just deleted.
    if (!isWholeRecord(now) && (opened?.isDeleted ?? true)) throw noRecord(now);
    const form = opened ?? (await formOf(shape, now));
    if (mode === "changed") patch = form.changed(fields);
    if (Object.keys(patch).length === 0) return [];
    const { seen } = form;
    await checkChange(shape, seen.content, patch);
    const isOneKey = now.isOneKey ?? table.oneKey;
    if (isOneKey && mode === "resolve") checkResolvesAll(target as AnyRecord, patch);
    return (isOneKey ? editingOneKey : editingFields)(now, seen, patch, mode === "resolve");
  };
  return { table, id, plan, done: () => opened?.didSave(patch, mode === "all" ? {} : fields) };
}

export function remove(table: Table, target: Target, isForever: boolean): Change {
  const [id, form] = partsOf(target);
  const planWithoutUndo = (now: Stored): Write[] => deleting(now, form?.seen ?? now, undefined);
  // At the quota, keep no content for an undo: the user deletes to make room.
  const plan = (now: Stored): Write[] =>
    isForever || table.local?.status.error?.detail === "quota"
      ? planWithoutUndo(now)
      : deleting(now, form?.seen ?? now, table.undoMs);
  return { table, id, plan, planWithoutUndo, done: () => form?.didDelete() };
}

/** Removes the content of a deleted record, unless it was restored or edited meanwhile. */
export function purge(table: Table, id: string): Change {
  const plan = (now: Stored): Write[] =>
    now.state === "deleted" ? deleting(now, now, undefined) : [];
  return { table, id, plan };
}

export function restore(table: Table, target: Target): Change {
  const plan = (now: Stored): Write[] => {
    if (now.state === "absent" || now.state === "broken") throw noRecord(now);
    return restoring(now, now.isOneKey ?? table.oneKey);
  };
  return { table, id: typeof target === "string" ? target : target.id, plan };
}

function partsOf(target: Target): readonly [id: string, form: Form | undefined] {
  if (typeof target === "string") return [target, undefined];
  const form = Form.of(target);
  return [target.id, form];
}

/**
 * The form for an update that gives only an id. An invalid record gets one too, so that an update
 * can repair it.
 */
async function formOf(shape: Shape, now: Stored): Promise<Form> {
  const decoded = await decode(shape, now, tick());
  return decoded.type === "record" ? Form.of(decoded.record) : new Form(now, now.content, tick());
}

/** One write replaces all siblings of a key, so it would drop the edits of the other fields. */
function checkResolvesAll({ $conflicts = {} }: AnyRecord, patch: Fields): void {
  const open = Object.keys(fieldsOf($conflicts)).filter((field) => !Object.hasOwn(patch, field));
  if (open.length === 0) return;
  const hint = "The conflicts of a record that is one key are resolved together.";
  throw new InvalidOptionError(`resolve also needs a value for ${open.join(", ")}`, { hint });
}

function noRecord({ key }: Stored): NoRecordError {
  return new NoRecordError(`There is no record ${key}`, { hint: "It may have been deleted." });
}
