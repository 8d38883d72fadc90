/**
 * A form without a draft passes all its fields to `update`, even those that the user has not
 * touched. With the record of a subscription, such a stale value looks like an edit. This file
 * recognises two cases, and warns of both, because the call cannot say what the user meant.
 *
 * @see SPEC.md C-2
 */
import { type Fields, own } from "@vclock/protocol/internal";
import type { EditBase } from "../model/edit-base.js";
import { type Table, warn } from "../model/table.js";
import { isSame } from "../model/values.js";
import type { FieldUpdate } from "../write/edits.js";
import { USE_DRAFT } from "./target.js";

/** What has happened to one record of a subscription, by field. */
interface History {
  /** The names of all fields in the last call that passed the saved value. */
  readonly passedWith: Map<string, readonly string[]>;
  /** The value that another change has replaced since the user last saved the field. */
  readonly replaced: Map<string, unknown>;
}

const histories = new WeakMap<EditBase["series"], History>();

function historyOf({ series }: EditBase): History {
  const history = histories.get(series) ?? { passedWith: new Map(), replaced: new Map() };
  histories.set(series, history);
  return history;
}

/** A subscription has read a record. @param earlier the one that it replaces */
export function noteDelivery(base: EditBase, earlier: EditBase | undefined): void {
  base.isSubscribed = true;
  if (earlier === undefined) return;
  const before = earlier.opened.shown;
  for (const field of Object.keys({ ...before, ...base.opened.shown })) {
    const value = own(base.opened.shown, field);
    if (isSame(value, own(before, field)) || isSame(value, earlier.valueOf(field))) continue;
    const { replaced } = historyOf(base);
    if (!replaced.has(field)) replaced.set(field, own(before, field));
  }
}

/** A call has passed these fields, and has stored the updates among them. */
export function noteCall(base: EditBase, passed: Fields, updates: readonly FieldUpdate[]): void {
  if (!base.isSubscribed) return;
  const { passedWith, replaced } = historyOf(base);
  const fields = Object.keys(passed);
  for (const { field } of updates) replaced.delete(field);
  for (const field of fields) {
    const isStored = updates.some((each) => each.field === field);
    if (isStored || isSame(passed[field], base.valueOf(field))) passedWith.set(field, fields);
  }
}

/**
 * Ann ticks `done` in a list row, while her form for the same record is open. The form then passes
 * the title, and `done: false` as it was read. That must not undo her tick, so it is left out. A
 * save counts as a row's if it had only some of the fields that are passed now.
 */
export function withoutStaleValues(
  table: Table,
  updates: readonly FieldUpdate[],
  passed: Fields,
): FieldUpdate[] {
  return updates.filter(({ field, value, base }) => {
    if (!base.isSubscribed || !base.hasSaved(field)) return true;
    const ofSave = historyOf(base).passedWith.get(field) ?? [];
    const isByRow =
      ofSave.length < Object.keys(passed).length &&
      ofSave.every((name) => Object.hasOwn(passed, name));
    const isAsRead = isSame(value, own(base.opened.shown, field));
    if (!isByRow || !isAsRead || !base.isChangedBy(field, value)) return true;
    const kept = `update got the field ${field} as it was read, and has kept a later save of it`;
    warn(table, `${kept}. To set it back, pass it alone, or pass a newer record. ${USE_DRAFT}`);
    return false;
  });
}

/**
 * Bob assigns the card to himself. Ann's form library keeps the values that it started with, while
 * the subscription passes on his record. Her next save of the whole form then undoes his edit.
 */
export function warnOfSetBack(table: Table, updates: readonly FieldUpdate[], passed: Fields): void {
  if (Object.keys(passed).length < 2) return;
  for (const { field, value, base } of updates) {
    const replaced = histories.get(base.series)?.replaced;
    if (replaced?.has(field) && isSame(replaced.get(field), value))
      warn(table, `update has set back the field ${field}, which had just changed. ${USE_DRAFT}`);
  }
}
