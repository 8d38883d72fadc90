/** Plans the changes that create, delete and restore whole records. */
import {
  type Fields,
  GROUP_KEYS_MAX,
  own,
  patched,
  planDelete,
  planInsert,
  planKeep,
  planUndo,
  type Seen,
} from "@vclock/protocol/internal";
import { RecordExistsError } from "../api.js";
import type { Change, Plan } from "./apply.js";
import { authorField, idIn, isForeign } from "../model/authors.js";
import type { AnyRecord } from "../model/decode.js";
import { checkNew } from "./edits.js";
import { baseNames, exists, unstored } from "../model/fields.js";
import { EditBase, tick } from "../model/edit-base.js";
import { partsOfBase } from "../model/parts.js";
import { noteDelete, noteSave, withSavesSince } from "./recent.js";
import { check, fieldsOf } from "../model/schema.js";
import { readRecord, type Stored } from "../model/stored.js";
import type { Table } from "../model/table.js";
import { type EditTarget, noRecord, targetOfId } from "./target.js";
import { update } from "./update.js";
import { isSame } from "../model/values.js";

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
  const id = ownId ?? idIn(table, newId());
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    if (exists(table, now))
      throw new RecordExistsError(`${now.key} exists`, { hint: "Use update or upsert." });
    const { content, shown } = await checkNew(tableInTransaction, fields);
    const { stored, isOneKey } = layoutOf(table, content, ownId !== undefined);
    const named = new Map(Object.entries(stored).map(([name, value]) => [name, [unstored(value)]]));
    const heads = [unstored(isOneKey ? stored : true)];
    const base = new EditBase(table, { id, named, heads, shown, isChecked: true }, tick());
    inserted?.(base.attachTo({ id, ...shown, ...authorField(table, id) }));
    return {
      writes: planInsert(now, stored, isOneKey),
      done: () => noteSave(table, id),
    };
  };
  return { table, id, isNew: ownId === undefined, plan };
}

export function upsert(table: Table, given: object): Change {
  const fields = fieldsOf(given);
  const { id } = given as { id: string };
  const asUpdate = update(table, targetOfId(id), given);
  const plan: Change["plan"] = async (now, tableInTransaction, transaction) => {
    if (exists(table, now)) return asUpdate.plan(now, tableInTransaction, transaction);
    // The record may exist on the servers, and stored defaults would hide its values. So only those
    // that differ in each read are stored.
    const { content } = await checkNew(tableInTransaction, fields);
    const again = await check(tableInTransaction, patched({}, fields));
    const isConstant = (field: string): boolean =>
      own(fields, field) === undefined &&
      again.type === "valid" &&
      isSame(own(again.fields, field), content[field]);
    const needed = Object.fromEntries(
      Object.entries(content).filter(([field]) => !isConstant(field)),
    );
    const { stored, isOneKey } = layoutOf(table, needed, true);
    return { writes: planInsert(now, stored, isOneKey), done: () => noteSave(table, id) };
  };
  return { table, id, plan };
}

export function remove(table: Table, target: EditTarget, isForever: boolean): Change {
  const { id, record } = target;
  // Another user may have restored the record since the user saw it among the deleted ones.
  if (record?.$deleted !== undefined)
    return isForever ? purge(table, id) : { table, id, plan: () => ({ writes: [] }) };
  if (isForever && isForeign(table, id)) return removeForeign(table, id);
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    const base = record && (await target.baseIn(tableInTransaction, now));
    const seen = base
      ? { named: withSavesSince(table, base), heads: base.opened.heads }
      : seenIn(now);
    const withoutUndo = () => planDelete(now, seen, table.undoMs, false);
    // At the quota, keep no content for an undo: the user deletes to make room.
    const keeps = !isForever && table.local?.status.error?.detail !== "quota";
    const writes = planDelete(now, seen, table.undoMs, keeps);
    return { writes, withoutUndo, done: () => noteDelete(table, id) };
  };
  return { table, id, plan };
}

/**
 * Deletes another user's record. It also removes the edits that the user has not seen, because only
 * the author can write the conflict `$deleted`.
 */
function removeForeign(table: Table, id: string): Change {
  const plan = (now: Stored): Plan => ({
    writes: planDelete(now, seenIn(now), table.undoMs, false),
    done: () => noteDelete(table, id),
  });
  return { table, id, onlyRemoves: true, plan };
}

/** Removes the content of a deleted record, unless it was restored or edited meanwhile. */
export function purge(table: Table, id: string): Change {
  const plan = (now: Stored): Plan => ({
    writes: now.state === "deleted" ? planDelete(now, seenIn(now), table.undoMs, false) : [],
  });
  return { table, id, onlyRemoves: true, plan };
}

/** Only a record that shows the conflict `$deleted` means "keep it as I see it". */
export function restore(table: Table, { id, record }: EditTarget): Change {
  const keeps = record?.$conflicts?.$deleted !== undefined;
  // A delete by c9607f31 does not say which layout the record had.
  const withLayout = (stored: Stored): Stored => ({
    ...stored,
    isOneKey: stored.isOneKey ?? table.oneKey,
  });
  const plan: Change["plan"] = async (stored, _, transaction) => {
    const isPending = stored.deletes.some((each) => "pending" in each);
    const isOneGroup = stored.versions.size < GROUP_KEYS_MAX;
    const isCancelled = isPending && isOneGroup && (await transaction.cancelDelete(stored.key));
    const now = isCancelled ? await readRecord(transaction, table.prefix, id) : stored;
    if (now.state === "absent" || now.state === "broken") {
      if (!isCancelled) throw noRecord(now);
      // Another delete has removed the record for good meanwhile. This one had kept its values.
      return { writes: planUndo(withLayout({ ...stored, reads: now.reads }), Date.now()) };
    }
    const done = (): void => noteSave(table, id);
    if (keeps) return { writes: planKeep(withLayout(now), Date.now()), done };
    const isAsBefore = isCancelled && now.state === "live";
    return { writes: isAsBefore ? [] : planUndo(withLayout(now), Date.now()), done };
  };
  return { table, id, plan };
}

function seenIn({ versions, heads }: Stored): Seen {
  return { named: versions, heads };
}

/** The values of a new record by their names in the keys, and its layout. */
function layoutOf(
  table: Table,
  content: Fields,
  hasOwnId: boolean,
): { stored: Fields; isOneKey: boolean } {
  const bases = Object.entries(content).map(
    ([field, value]) => [baseNames(table, field)[0], value] as const,
  );
  const parts = [...(hasOwnId ? table.merge : [])].flatMap(([field, kind]) =>
    kind === "latest" ? [] : partsOfBase(kind, baseNames(table, field)[0], own(content, field)),
  );
  const all = [...bases, ...parts];
  return { stored: Object.fromEntries(all), isOneKey: table.oneKey && all.length === bases.length };
}
