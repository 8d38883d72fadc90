/** Reads the records that changes are meant for, and stores the writes that they plan. */
import { assembleRecord, headKey, type Requests } from "@vclock/protocol/internal";
import { InvalidOptionError, StoreFullError, TooLargeError } from "@vclock/sdk";
import type { Transaction, WriteOptions } from "../../foundation/index.js";
import { checkAuthor } from "../model/authors.js";
import type { Attempt } from "../model/edit-base.js";
import { toSequence, toWrite } from "./requests.js";
import { rescueAfterWrite } from "./rescue.js";
import { checkId, readRecord, type Stored } from "../model/stored.js";
import type { Table } from "../model/table.js";

/** How many keys one atomic update can have. */
const KEYS_MAX = 999;
/** How many records are read and checked at once. Each run of a schema has a deadline. */
const PARALLEL_MAX = 32;

const SPLIT = "Split it, or use calls that need not be atomic, such as insertMany.";

export interface Change {
  readonly table: Table;
  readonly id: string;
  /** Whether the id was generated for this change, so that there is nothing to read. */
  readonly isNew?: boolean;
  /** Whether it sets no key, so that an admin can make it in another user's record. */
  readonly onlyRemoves?: boolean;
  /** How many keys it sets at least, if that is known without a plan. */
  readonly keysMin?: number;
  /** Runs after the earlier changes of the same record. */
  plan(now: Stored, table: Table, transaction: Transaction): Promise<Plan> | Plan;
}

export interface Plan {
  readonly writes: Requests;
  /** For a delete: the writes that keep no content for an undo. */
  readonly withoutUndo?: () => Requests;
  /** Gets the outcome. */
  readonly attempt?: Attempt;
  /** Runs when the writes are stored. */
  readonly done?: () => void;
}

type Store = (transaction: Transaction, plans: readonly Plan[]) => Promise<void>;

/** The plans of a call so far. */
interface Tally {
  /** How many are made, and how many of those write something. */
  plans: number;
  writing: number;
  keys: number;
  areDeletes: boolean;
}

/** Throws once it is certain that a call is too large, so that the rest need not be planned. */
type CheckSize = (changes: readonly Change[], tally: Tally) => void;

/** Applies changes as one atomic update. */
export function apply(changes: readonly Change[]): Promise<void> {
  return run(changes, checkOneUpdate, storeTogether);
}

/** As one atomic update if they fit into one, and otherwise like {@link applySeparately}. */
export function applyBatch(changes: readonly Change[]): Promise<void> {
  return run(changes, checkOutbox, async (transaction, plans) => {
    const writes = plans.flatMap((plan) => plan.writes[0] ?? []);
    const fits = changes[0]?.table.foundation?.fitsOneRequest(writes.map(toWrite));
    await (fits ? storeTogether : storeEach)(transaction, plans);
  });
}

/** Checks all changes, and then applies each as an atomic update of its own. */
export function applySeparately(changes: readonly Change[]): Promise<void> {
  return run(changes, checkOutbox, storeEach);
}

async function run(changes: readonly Change[], checkSize: CheckSize, store: Store): Promise<void> {
  const [first] = changes;
  if (first === undefined) return;
  if (changes.some(({ table }) => table.store !== first.table.store))
    throw new InvalidOptionError("The collections of a transaction must share a copy or a client");
  const keysMin = changes.reduce((sum, change) => sum + (change.keysMin ?? 0), 0);
  checkSize(changes, { plans: 0, writing: 0, keys: keysMin, areDeletes: false });
  const heads = changes.map(({ table, id }) => headKey(table.prefix, checkId(id)));
  if (new Set(heads).size < heads.length)
    throw new InvalidOptionError("One call can change each record only once");
  for (const { table, id, onlyRemoves } of changes) if (!onlyRemoves) checkAuthor(table, id);
  for (const { foundation, prefix } of new Set(changes.map(({ table }) => table)))
    foundation?.declareCollection(prefix, true);

  const body = async (transaction: Transaction): Promise<void> => {
    const prepare = async (change: Change): Promise<{ now: Stored; plan: Plan }> => {
      const { table, id, isNew } = change;
      const now = isNew
        ? assembleRecord(table.prefix, id, [])
        : await readRecord(transaction, table.prefix, id);
      // A new record keeps this table, and a closure would keep all plans with it.
      const tableInTransaction = { ...table, onAsync: transaction.stepAside };
      return { now, plan: await change.plan(now, tableInTransaction, transaction) };
    };
    const prepared: { now: Stored; plan: Plan }[] = [];
    const tally = { plans: 0, writing: 0, keys: 0, areDeletes: true };
    for (let at = 0; at < changes.length; at += PARALLEL_MAX) {
      const some = await Promise.all(changes.slice(at, at + PARALLEL_MAX).map(prepare));
      prepared.push(...some);
      for (const { plan } of some) count(tally, plan);
      checkSize(changes, tally);
    }
    await store(
      transaction,
      prepared.map(({ plan }) => plan),
    );
    for (const { plan } of prepared) plan.done?.();
    const rescues = changes.flatMap((change, at) => {
      const { now, plan } = prepared[at] as (typeof prepared)[number];
      return mayNeedRescue(change, now, plan)
        ? rescueAfterWrite(transaction, change.table, now, plan.writes)
        : [];
    });
    await Promise.all(rescues);
  };
  return first.table.store.transact(body, heads);
}

function count(tally: Tally, plan: Plan): void {
  const keys = plan.writes.reduce((sum, { length }) => sum + length, 0);
  tally.plans++;
  if (keys === 0) return;
  tally.writing++;
  tally.keys += keys;
  tally.areDeletes &&= areDeletes([plan]);
}

/** It counts records, not keys: the keys of a large record can travel in later groups. */
function checkOneUpdate({ length }: readonly Change[], { plans, writing, keys }: Tally): void {
  if (writing > KEYS_MAX) throw tooMany(length, (keys * length) / plans);
}

/** A client has no outbox, and so no limit. */
function checkOutbox([first]: readonly Change[], tally: Tally): void {
  if (tally.keys > 0) first?.table.foundation?.checkRoom(tally.keys, tally.areDeletes);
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

async function storeTogether(transaction: Transaction, plans: readonly Plan[]): Promise<void> {
  const store = async (sequences: readonly Requests[]): Promise<void> => {
    const count = sequences.reduce((most, { length }) => Math.max(most, length), 0);
    const groups = Array.from({ length: count }, (_, at) =>
      sequences.flatMap((each) => each[at] ?? []),
    );
    const keys = groups[0]?.length ?? 0;
    if (keys > KEYS_MAX) throw tooMany(plans.length, keys);
    await write(transaction, [groups], plans).catch((cause: unknown) => {
      if (!(cause instanceof TooLargeError) || plans.length === 1) throw cause;
      const message = `${plans.length} records are too large for one transaction: ${cause.message}`;
      throw new TooLargeError(message, { hint: SPLIT, detail: cause.detail, cause });
    });
  };
  try {
    await store(plans.map(({ writes }) => writes));
  } catch (error) {
    // Records must be deletable even if there is no room for their undo.
    const lacksRoom = error instanceof StoreFullError || error instanceof TooLargeError;
    if (!lacksRoom || !areDeletes(plans)) throw error;
    await store(plans.map((each) => each.withoutUndo?.() ?? []));
  }
}

async function storeEach(transaction: Transaction, plans: readonly Plan[]): Promise<void> {
  try {
    await write(
      transaction,
      plans.map(({ writes }) => writes),
      plans,
    );
  } catch (error) {
    const lacksRoom = error instanceof StoreFullError || error instanceof TooLargeError;
    if (!lacksRoom || !areDeletes(plans)) throw error;
    // Only the records that are too large lose their undo.
    for (const plan of plans) await storeTogether(transaction, [plan]);
  }
}

async function write(
  transaction: Transaction,
  sequences: readonly Requests[],
  plans: readonly Plan[],
): Promise<void> {
  const filled = sequences.map((groups) => groups.filter(({ length }) => length > 0));
  if (filled.every(({ length }) => length === 0)) return;
  const attempts = plans.flatMap(({ attempt }) => attempt ?? []);
  const options: WriteOptions = {
    onOutcome: (outcome) => attempts.forEach((attempt) => attempt.take(outcome)),
    ...(attempts.length === 1 && { signal: (attempts[0] as Attempt).signal }),
  };
  const written = await transaction.writeAll(
    filled.map(toSequence),
    attempts.length > 0 ? options : {},
  );
  const contexts = new Map(written.map(({ key, context }) => [key, context]));
  for (const attempt of attempts) attempt.contexts = contexts;
}

function areDeletes(plans: readonly Plan[]): boolean {
  return plans.every(({ withoutUndo }) => withoutUndo !== undefined);
}

function tooMany(records: number, keys: number): TooLargeError {
  if (records === 1)
    return new TooLargeError(`The change has ${keys} fields and members; at most ${KEYS_MAX}`);
  const fitting = Math.floor((records * KEYS_MAX) / keys);
  const message = `A transaction of ${records} records is too large; about ${fitting} such records fit`;
  return new TooLargeError(message, { hint: SPLIT });
}
