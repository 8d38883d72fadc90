/**
 * The rescues that a device's pull does not cover: by a client, and by a reader of a record whose
 * editor and deleter have done nothing.
 *
 * @see SPEC.md C-6
 */
import { planRescue, type RecordVersion } from "@vclock/protocol/internal";
import { onAbort } from "@vclock/sdk/internal";
import { failureOf, type Transaction } from "../../foundation/index.js";
import { isForeign } from "../model/authors.js";
import { readRecord, type Stored } from "../model/stored.js";
import { type Table, warn } from "../model/table.js";
import { toSequence } from "./requests.js";

/** Readers leave the editor and the deleter this much time, or they would all write at once. */
const GRACE_MS = 60_000;

/** The deletes after which each copy or client has tried a rescue as a reader. */
const tried = new WeakMap<object, Set<string>>();

/** The user's change is stored by now, so a failure here does not fail their call. */
export async function rescueAfterWrite(
  transaction: Transaction,
  table: Table,
  earlier: Stored,
): Promise<void> {
  if (isForeign(table, earlier.id)) return;
  try {
    await rescue(transaction, table, earlier);
  } catch (error) {
    const { message } = failureOf(error);
    warn(table, `a change was stored, but not checked for a concurrent delete or edit: ${message}`);
  }
}

/** Does not wait, and ignores a refusal: a reader need not be allowed to write. */
export function rescueAfterRead(table: Table, stored: Stored): void {
  const { store, foundation } = table;
  if (stored.state !== "edited" || isForeign(table, stored.id)) return;
  const deletes = tried.get(store) ?? new Set();
  // A restore can bring a delete back, and take its rescue away.
  const name = [stored.key, stored.deletes[0]?.writtenAt?.getTime(), foundation?.resets].join(" ");
  if (deletes.has(name)) return;
  const versions = [...stored.reads.values()].flatMap((read) => read.versions);
  const timeOf = (each: RecordVersion): number => each.writtenAt?.getTime() ?? 0;
  const ageMs = Date.now() - Math.max(...versions.map(timeOf));
  const leftMs = Math.min(...versions.map(({ ttlMs = Infinity }) => ttlMs));
  const waitMs = Math.max(0, Math.min(GRACE_MS - ageMs, GRACE_MS, leftMs / 2));
  if (foundation === undefined && waitMs > 0) return;
  tried.set(store, deletes.add(name));
  if (foundation === undefined) {
    void store.transact((it) => rescue(it, table, stored), [stored.key]).catch(failureOf);
    return;
  }
  const cancel = foundation.after(waitMs, () => {
    forget();
    void foundation.rescue(stored.key).catch(failureOf);
  });
  const forget = onAbort(foundation.closed, cancel);
}

async function rescue(transaction: Transaction, table: Table, earlier: Stored): Promise<void> {
  const writes = planRescue(
    await readRecord(transaction, table.prefix, earlier.id),
    earlier,
    Date.now(),
  );
  if (writes.length > 0) await transaction.writeAll([toSequence(writes)]);
}
