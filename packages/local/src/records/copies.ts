/**
 * Finds out what the user has seen from a copy of a record, as from `{ ...record }`, JSON or a
 * store such as Redux. A copy has only the values.
 */
import { isFields } from "@vclock/protocol/internal";
import { type AnyRecord, decode } from "./decode.js";
import { baseNames, fieldOfName, isField, unstored } from "./fields.js";
import { Form, type Opened, tick } from "./form.js";
import type { Stored } from "./stored.js";
import type { Table } from "./table.js";
import { isSame, own } from "./values.js";

export interface Guess {
  readonly form: Form;
  /**
   * For a field that differs from the stored one, a form that has seen nothing of it. Either
   * another user has changed it since the read, or the app has changed the copy.
   */
  readonly blindTo: (field: string) => Form | undefined;
}

/** @param copy a snapshot from the time of the call */
export async function guessForm(table: Table, copy: AnyRecord, now: Stored): Promise<Guess> {
  const current = (await decode(table, now, { readAt: tick() }))?.record;
  const { named = new Map(), heads = [] } = (current && Form.of(current)?.opened) ?? {};
  const shown = Object.fromEntries(Object.entries(copy).filter(([name]) => isField(name)));
  const isCurrent = (field: string): boolean =>
    isSame(valuesOf(copy, field), valuesOf(current, field));
  const stale = Object.keys({ ...copy, ...current }).filter(
    (each) => isField(each) && !isCurrent(each),
  );
  const known = [...(named as Opened["named"])].filter(([name]) =>
    isCurrent(fieldOfName(table, name)),
  );
  const guessed = stale.map(
    (field) => [baseNames(table, field)[0], valuesOf(copy, field).map(unstored)] as const,
  );

  // A copy is older than any delete of this program that it could follow.
  const formOf = (opened: Pick<Opened, "named" | "shown">): Form => {
    const all = { ...opened, id: now.id, heads: stale.length > 0 ? [] : heads, isChecked: true };
    return new Form(table, all, 0);
  };
  const blind = formOf({ named: new Map(known), shown: {} });
  return {
    form: formOf({ named: new Map([...known, ...guessed]), shown }),
    blindTo: (field) => (isSame(own(copy, field), own(current, field)) ? undefined : blind),
  };
}

/** The shown value, and those in conflict with it. */
function valuesOf(record: AnyRecord | undefined, field: string): unknown[] {
  const listed = own(record?.$conflicts, field);
  const others = Array.isArray(listed) ? listed.slice(1).filter(isFields) : [];
  return [own(record, field), ...others.map(({ value }) => value)];
}
