/**
 * The adapter for `update(record, fields)`. That call does not say which fields the user has
 * edited, nor whether the app has made their values from this record. This folder infers both, and
 * warns where it cannot be sure. Drafts and TanStack DB know their base, and use nothing of it.
 *
 * @see SPEC.md C-2
 */
import { fieldsOf } from "../model/schema.js";
import type { Table } from "../model/table.js";
import type { Change } from "../write/apply.js";
import { checkSameId, planUpdates, update, updatesOf } from "../write/update.js";
import { withEarlierSaves } from "./merging.js";
import { resolveTarget, type Target } from "./target.js";
import { noteCall, warnOfSetBack, withoutStaleValues } from "./whole-forms.js";

export function inferUpdate(table: Table, record: Target, given: object): Change {
  const fields = fieldsOf(given);
  const target = resolveTarget(record, fields);
  if (target.record === undefined) return update(table, target, given);
  checkSameId(given, target.id);
  const plan: Change["plan"] = async (now, tableInTransaction) => {
    const base = await target.baseIn(tableInTransaction, now);
    const changed = withoutStaleValues(table, updatesOf(table, now, base, fields), fields);
    const updates = changed.map((each) => withEarlierSaves(table, each));
    warnOfSetBack(table, updates, fields);
    const planned = await planUpdates(tableInTransaction, now, base, updates);
    const done = (): void => {
      planned.done?.();
      noteCall(base, fields, updates);
    };
    return { ...planned, done };
  };
  return { table, id: target.id, plan };
}
