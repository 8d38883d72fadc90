/** Reads the records that changes are meant for, lets them plan their writes, and stores those. */
import { assembleRecord, headKey } from "@vclock/protocol/internal";
import { InvalidOptionError } from "@vclock/sdk";
import type { Transaction } from "../../foundation/index.js";
import { checkAuthor } from "../model/authors.js";
import { checkId, readRecord, type Stored } from "../model/stored.js";
import type { Table } from "../model/table.js";
import { markLatest } from "./requests.js";
import { rescueAfterWrite } from "./rescue.js";
import {
  areDeletes,
  atIndex,
  countKeys,
  KEYS_MAX,
  type Plan,
  type Store,
  storeTogether,
  tooMany,
} from "./store.js";

/** How many records are read and checked at once. Each run of a schema has a deadline. */
const PARALLEL_MAX = 32;

export interface Change {
  readonly table: Table;
  readonly id: string;
  /** Whether the id was generated for this change, so that there is nothing to read. */
  readonly isNew?: boolean;
  /** Whether it sets no key, so that an admin can make it in another user's record. */
  readonly onlyRemoves?: boolean;
  /** How many keys it sets at least, if that is known without a plan. */
  readonly keysMin?: number;
  /** Its position among the records of `insertMany`, which its errors name. */
  readonly index?: number;
  /** Runs after the earlier changes of the same record. */
  plan(now: Stored, table: Table, transaction: Transaction): Promise<Plan> | Plan;
}

export interface Prepared {
  readonly change: Change;
  readonly now: Stored;
  readonly plan: Plan;
}

/** Applies changes as one atomic update. */
export function apply(changes: readonly Change[]): Promise<void> {
  return inTransaction(changes, async (transaction) => {
    const prepared: Prepared[] = [];
    const writing: Plan[] = [];
    for await (const some of prepareAll(transaction, changes)) {
      prepared.push(...some);
      writing.push(...some.map(({ plan }) => plan).filter((plan) => countKeys([plan]) > 0));
      // It counts records, not keys: the keys of a large record can travel in later groups.
      if (writing.length > KEYS_MAX)
        throw tooMany(changes.length, (countKeys(writing) * changes.length) / prepared.length);
    }
    await commit(transaction, prepared, storeTogether);
  });
}

/** Later calls for the records of these changes wait until the body has ended. */
export async function inTransaction(
  changes: readonly Change[],
  body: (transaction: Transaction) => Promise<void>,
): Promise<void> {
  const [first] = changes;
  if (first === undefined) return;
  if (changes.some(({ table }) => table.store !== first.table.store))
    throw new InvalidOptionError("The collections of a transaction must share a copy or a client");
  const heads = new Set<string>();
  for (const { table, id, onlyRemoves, index } of changes) {
    try {
      const head = headKey(table.prefix, checkId(id));
      if (heads.has(head))
        throw new InvalidOptionError("One call can change each record only once");
      if (!onlyRemoves) checkAuthor(table, id);
      heads.add(head);
    } catch (error) {
      throw atIndex(error, index);
    }
  }
  for (const { foundation, prefix } of new Set(changes.map(({ table }) => table)))
    foundation?.declareCollection(prefix, true);
  return first.table.store.transact(body, [...heads]);
}

/** Plans a few at a time, so that the caller can stop once a call is too large. */
export async function* prepareAll(
  transaction: Transaction,
  changes: readonly Change[],
): AsyncGenerator<Prepared[]> {
  for (let at = 0; at < changes.length; at += PARALLEL_MAX) {
    const some = changes.slice(at, at + PARALLEL_MAX);
    yield await Promise.all(some.map((change) => prepare(transaction, change)));
  }
}

async function prepare(transaction: Transaction, change: Change): Promise<Prepared> {
  const { table, id, isNew, index } = change;
  try {
    const now = isNew ? assembleRecord(table.prefix, id, []) : await read(transaction, change);
    // A new record keeps this table, and a closure would keep all plans with it.
    const tableInTransaction = { ...table, onAsync: transaction.stepAside };
    const plan = await change.plan(now, tableInTransaction, transaction);
    return {
      change,
      now,
      plan: { ...plan, index, writes: markLatest(table, now.key, plan.writes) },
    };
  } catch (error) {
    throw atIndex(error, index);
  }
}

async function read(transaction: Transaction, { table, id }: Change): Promise<Stored> {
  const { foundation, prefix } = table;
  // A download may end, or a prefix may be dropped, during the read.
  const lackBefore = foundation?.findLack(headKey(prefix, id));
  const now = await readRecord(transaction, prefix, id);
  if (now.state !== "absent" && now.state !== "broken") return now;
  return { ...now, lack: foundation?.findLack(now.key) ?? lackBefore };
}

export async function commit(
  transaction: Transaction,
  prepared: readonly Prepared[],
  store: Store,
): Promise<void> {
  const plans = prepared.map(({ plan }) => plan);
  await store(transaction, plans);
  for (const { done } of plans) done?.();
  const rescues = prepared
    .filter(({ change, now, plan }) => mayNeedRescue(change, now, plan))
    .map(({ change, now, plan }) => rescueAfterWrite(transaction, change.table, now, plan.writes));
  await Promise.all(rescues);
}

/**
 * A client has to look for a concurrent delete or edit, whereas a device notices it when it pulls.
 * But if a pull has brought Bob's delete for good between Ann's read and her write, only her read
 * still has the values.
 */
function mayNeedRescue({ table, onlyRemoves }: Change, earlier: Stored, plan: Plan): boolean {
  if (plan.writes.length === 0 || earlier.state === "absent") return false;
  if (table.foundation === undefined) return true;
  const isEdit = !onlyRemoves && !areDeletes([plan]);
  return isEdit && table.foundation.peek(earlier.key).length === 0;
}
