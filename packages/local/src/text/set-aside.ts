/** The updates of a document that the copy has set aside: the rejected ones, and the lost ones. */
import { join } from "@vclock/sdk/internal";
import * as Y from "yjs";
import type { Local, LostVersion, RejectedChange } from "../api.js";
import { foundationOf, groupBy, type Transaction } from "../foundation/index.js";
import { applyValues, changeScratch, merge } from "./apply.js";
import { type Outlined, outlineOf } from "./gaps.js";
import { isBytes, nameOf, type Part, readUpdates, split, writeOf } from "./updates.js";

type Item = Pick<LostVersion | RejectedChange, "key" | "value">;

/** A complete and valid update, of which the copy has set at least one part aside. */
export interface SetAside<T> extends Outlined {
  readonly items: readonly T[];
  readonly value: Uint8Array;
}

export async function rejectedOf(local: Local, prefix: string): Promise<RejectedChange[]> {
  return (await local.rejected()).filter(({ key }) => nameOf(prefix, key) !== undefined);
}

export async function lostOf(local: Local, prefix: string): Promise<LostVersion[]> {
  return (await local.lost()).filter(({ key }) => nameOf(prefix, key) !== undefined);
}

export function updatesIn<T extends Item>(
  local: Local,
  prefix: string,
  items: readonly T[],
): SetAside<T>[] {
  const groups = groupBy(items, (item) => {
    const { id, count } = nameOf(prefix, item.key) ?? {};
    // A single key can have several versions, and each is an update.
    return count === 1 ? item : id;
  });
  return [...groups.values()].flatMap((group) => {
    const value = valueOf(local, prefix, group);
    const outline = value && outlineOf(value);
    return value && outline
      ? { items: group, value, outlines: [outline], bytes: value.length }
      : [];
  });
}

/** The copy may still show the other parts. */
function valueOf(local: Local, prefix: string, items: readonly Item[]): Uint8Array | undefined {
  const { id, count = 1 } = nameOf(prefix, items[0]?.key ?? "") ?? {};
  const partAt = (key: string): unknown =>
    items.find((item) => item.key === key)?.value ?? foundationOf(local).peek(key)[0]?.value.bytes;
  const parts = Array.from({ length: count }, (_, at) =>
    count === 1 ? items[0]?.value : partAt(`${prefix}${id}.${at}.${count}`),
  );
  return parts.every(isBytes) ? join(parts) : undefined;
}

/** Stores rejected changes again. The caller then discards them. */
export async function storeAgain(
  transaction: Transaction,
  prefix: string,
  changes: readonly RejectedChange[],
): Promise<void> {
  const whole: Uint8Array[] = [];
  const parts: Part[] = [];
  for (const { key, value } of changes) {
    if (!isBytes(value)) continue;
    // A part keeps its key, because the servers may have the other parts.
    if (nameOf(prefix, key)?.count !== 1) parts.push([key, value]);
    else if (outlineOf(value) !== undefined) whole.push(value);
  }
  if (whole.length > 0) parts.push(...split(prefix, merge(whole)));
  await Promise.all(parts.map((part) => transaction.write([writeOf(prefix, part)])));
}

/**
 * What the copy lacks of a document's state, or `undefined` for nothing.
 *
 * @param skipped are left out. A restore may have been meant to undo the lost updates, for example
 */
export async function missingOf(
  transaction: Transaction,
  prefix: string,
  state: Uint8Array,
  skipped: readonly { readonly value: Uint8Array }[],
): Promise<Uint8Array | undefined> {
  const scratch = new Y.Doc({ gc: false });
  const values = skipped.map(({ value }) => value);
  await readUpdates(transaction, prefix, scratch);
  changeScratch(scratch, () => applyValues(scratch, values));
  let missing: Uint8Array | undefined;
  scratch.on("update", (update) => (missing = update));
  changeScratch(scratch, () => Y.applyUpdate(scratch, state));
  return missing;
}

/** Stores what the copy lacks of a document, except for its lost updates. */
export async function storeMissing(
  local: Local,
  transaction: Transaction,
  prefix: string,
  doc: Y.Doc,
): Promise<void> {
  const lost = updatesIn(local, prefix, await lostOf(local, prefix));
  const missing = await missingOf(transaction, prefix, Y.encodeStateAsUpdate(doc), lost);
  const parts = missing === undefined ? [] : split(prefix, missing);
  await Promise.all(parts.map((part) => transaction.write([writeOf(prefix, part)])));
}
