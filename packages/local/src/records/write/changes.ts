/** Plans the changes that delete and restore whole records. */
import {
  GROUP_KEYS_MAX,
  planDelete,
  planKeep,
  planRestore,
  planUndo,
  type Seen,
} from "@vclock/protocol/internal";
import type { Change } from "./apply.js";
import type { Plan } from "./store.js";
import { isForeign } from "../model/authors.js";
import { isDeletedSave, noteDelete, noteSave, withSavesSince } from "./recent.js";
import { readRecord, type Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { checkMoveAfterDelete } from "./moves.js";
import { checkNotDropped, type EditTarget, noRecord } from "./target.js";

const NOT_DOWNLOADED =
  "a delete has found no record, but the collection is not downloaded yet. " +
  "To delete a record that the servers may have, await local.synced() first.";

export function remove(table: Table, target: EditTarget, isForever: boolean): Change {
  const { id, record } = target;
  // Another user may have restored the record since the user saw it among the deleted ones.
  if (record?.$deleted !== undefined)
    return isForever ? purge(table, id) : { table, id, plan: () => ({ writes: [] }) };
  if (isForever && isForeign(table, id)) return removeForeign(table, id);
  const plan = async (now: Stored, tableInTransaction: Table): Promise<Plan> => {
    checkDownloaded(table, now);
    const base = record && (await target.baseIn(tableInTransaction, now));
    const seen = base
      ? { named: withSavesSince(table, base), heads: base.opened.heads }
      : seenIn(now);
    const withoutUndo = () => planDelete(now, seen, table.undoMs, false);
    // At the quota, keep no content for an undo: the user deletes to make room.
    const keeps = !isForever && table.local?.status.error?.detail !== "quota";
    const writes = planDelete(now, seen, table.undoMs, keeps);
    const done = (): void => {
      noteDelete(table, id);
      checkMoveAfterDelete(table, now);
    };
    return { writes, withoutUndo, done };
  };
  return { table, id, plan };
}

/**
 * Deletes another user's record. It also removes the edits that the user has not seen, because only
 * the author can write the conflict `$deleted`.
 */
function removeForeign(table: Table, id: string): Change {
  const plan = (now: Stored): Plan => {
    checkDownloaded(table, now);
    const writes = planDelete(now, seenIn(now), table.undoMs, false);
    return { ...keepingNothing(writes), done: () => noteDelete(table, id) };
  };
  return { table, id, onlyRemoves: true, plan };
}

/** Removes the content of a deleted record, unless it was restored or edited meanwhile. */
export function purge(table: Table, id: string): Change {
  const plan = (now: Stored): Plan => {
    checkDownloaded(table, now);
    return keepingNothing(
      now.state === "deleted" ? planDelete(now, seenIn(now), table.undoMs, false) : [],
    );
  };
  return { table, id, onlyRemoves: true, plan };
}

/**
 * A record that shows the conflict `$deleted` means "keep it as I see it", and any other means
 * "undo". An id can mean either.
 */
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
    if (isCancelled && now.state === "live") return { writes: [], done };
    if (record !== undefined) return { writes: planUndo(withLayout(now), Date.now()), done };
    const writes = planRestore(withLayout(now), Date.now(), (kept) =>
      isDeletedSave(table, id, kept),
    );
    return { writes, done };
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

/**
 * A program may delete an id at its start, in case it exists. That must not fail on a new device.
 */
function checkDownloaded(table: Table, now: Stored): void {
  checkNotDropped(now);
  if (now.lack === "loading") warn(table, NOT_DOWNLOADED);
}
