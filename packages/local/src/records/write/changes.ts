/** Plans the changes that delete and restore whole records. */
import {
  GROUP_KEYS_MAX,
  planDelete,
  planKeep,
  planUndo,
  type Seen,
} from "@vclock/protocol/internal";
import type { Change, Plan } from "./apply.js";
import { isForeign } from "../model/authors.js";
import { noteDelete, noteSave, withSavesSince } from "./recent.js";
import { readRecord, type Stored } from "../model/stored.js";
import type { Table } from "../model/table.js";
import { type EditTarget, noRecord } from "./target.js";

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
    ...keepingNothing(planDelete(now, seenIn(now), table.undoMs, false)),
    done: () => noteDelete(table, id),
  });
  return { table, id, onlyRemoves: true, plan };
}

/** Removes the content of a deleted record, unless it was restored or edited meanwhile. */
export function purge(table: Table, id: string): Change {
  const plan = (now: Stored): Plan =>
    keepingNothing(
      now.state === "deleted" ? planDelete(now, seenIn(now), table.undoMs, false) : [],
    );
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

/** It counts as a delete, so the others of its transaction can still give up their undo. */
function keepingNothing(writes: Plan["writes"]): Plan {
  return { writes, withoutUndo: () => writes };
}

function seenIn({ versions, heads }: Stored): Seen {
  return { named: versions, heads };
}
