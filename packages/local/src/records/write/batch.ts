/**
 * Applies many changes that need not be atomic, as those of an import. All are checked before the
 * first is stored. If they exceed the outbox of a device, they are stored in parts, as the servers
 * take them. Each part is planned again then, so that only its plans are in memory.
 *
 * @see SPEC.md D-7
 */
import { StoreFullError, TimeoutError } from "@vclock/sdk";
import type { LocalStatus } from "../../api.js";
import { failureOf, type Foundation, pacer, type Transaction } from "../../foundation/index.js";
import { PartlyStoredError } from "../api.js";
import { type Change, commit, inTransaction, type Prepared, prepareAll } from "./apply.js";
import { toWrite } from "./requests.js";
import { areDeletes, atIndex, countKeys, type Store, storeEach, storeTogether } from "./store.js";

/** A part has about so many keys. At most two wait, which leaves room for the user's edits. */
const PART_KEYS = 10_000;
/** `close` waits for a batch, so it gives up if the servers take nothing for this long. */
const STALL_MS = 30_000;
/** A copy whose first connection takes longer counts as offline. */
const CONNECT_MS = 5_000;

/** As one atomic update if they fit into one, and otherwise like {@link applySeparately}. */
export function applyBatch(changes: readonly Change[]): Promise<void> {
  return run(changes, async (transaction, plans) => {
    const writes = plans.flatMap((plan) => plan.writes[0] ?? []);
    const fits = changes[0]?.table.foundation?.fitsOneRequest(writes.map(toWrite));
    await (fits ? storeTogether : storeEach)(transaction, plans);
  });
}

/** Applies each change as an atomic update of its own. */
export function applySeparately(changes: readonly Change[]): Promise<void> {
  return run(changes, storeEach);
}

function run(changes: readonly Change[], store: Store): Promise<void> {
  return inTransaction(changes, async (transaction) => {
    const prepared = await prepareIfFitting(transaction, changes);
    if (prepared === undefined) return storeInParts(transaction, changes);
    try {
      await commit(transaction, prepared, store);
    } catch (error) {
      // The error of a write does not say which record has caused it.
      if (!(error instanceof StoreFullError)) await checkWrites(prepared);
      throw error;
    }
  });
}

/**
 * @returns `undefined` as soon as it is certain that the outbox lacks the room
 * @throws {StoreFullError} instead, if the device is offline
 */
async function prepareIfFitting(
  transaction: Transaction,
  changes: readonly Change[],
): Promise<Prepared[] | undefined> {
  const { foundation } = (changes[0] as Change).table;
  const fits = async (keys: number, onlyDeletes: boolean): Promise<boolean> => {
    // A client has no outbox, and so no limit.
    if (!foundation || keys === 0 || foundation.hasRoom(keys, onlyDeletes)) return true;
    transaction.stepAside();
    if (!(await canUpload(foundation))) foundation.checkRoom(keys, onlyDeletes);
    return false;
  };
  const keysMin = changes.reduce((sum, change) => sum + (change.keysMin ?? 0), 0);
  if (!(await fits(keysMin, false))) return undefined;
  const prepared: Prepared[] = [];
  let keys = 0;
  let onlyDeletes = true;
  for await (const some of prepareAll(transaction, changes)) {
    const plans = some.map(({ plan }) => plan).filter((plan) => countKeys([plan]) > 0);
    prepared.push(...some);
    keys += countKeys(plans);
    onlyDeletes &&= areDeletes(plans);
    if (!(await fits(keys, onlyDeletes))) return undefined;
  }
  return prepared;
}

/** A copy that has just opened does not know that yet, so this waits for its first attempt. */
async function canUpload(foundation: Foundation): Promise<boolean> {
  if (!foundation.hasServers) return false;
  const isKnown = ({ online, error }: LocalStatus): boolean => online || error !== undefined;
  const { online, error } = await foundation.awaitStatus(isKnown, CONNECT_MS);
  return online && error?.detail !== "quota";
}

async function storeInParts(transaction: Transaction, changes: readonly Change[]): Promise<void> {
  const foundation = changes[0]?.table.foundation as Foundation;
  const pace = pacer();
  for await (const some of prepareAll(transaction, changes)) {
    await checkWrites(some);
    await pace();
  }
  let stored = 0;
  try {
    for await (const part of inParts(prepareAll(transaction, changes))) {
      await awaitRoom(foundation);
      await commit(transaction, part, storeEach);
      stored += part.length;
    }
  } catch (cause) {
    // A program may answer a `StoreFullError` by passing all records again, in smaller calls.
    if (stored === 0) throw cause;
    const message = `Only the first ${stored} of ${changes.length} records are stored`;
    const hint = "Pass the others again when the copy has synced.";
    throw new PartlyStoredError(`${message}. ${failureOf(cause).message}`, stored, { hint, cause });
  }
}

async function* inParts(all: AsyncIterable<Prepared[]>): AsyncGenerator<Prepared[]> {
  let part: Prepared[] = [];
  let keys = 0;
  for await (const some of all) {
    part.push(...some);
    keys += countKeys(some.map(({ plan }) => plan));
    if (keys < PART_KEYS) continue;
    yield part;
    part = [];
    keys = 0;
  }
  if (part.length > 0) yield part;
}

/** @throws {TimeoutError} */
async function awaitRoom(foundation: Foundation): Promise<void> {
  let waiting = Infinity;
  let stallsAtMs = 0;
  while (waiting > PART_KEYS) {
    const before = waiting;
    // Other calls add changes meanwhile, so any decrease counts as progress.
    waiting = (await foundation.awaitStatus(({ pending }) => pending !== before, STALL_MS)).pending;
    const { nowMs } = foundation.now();
    if (waiting < before) stallsAtMs = nowMs + STALL_MS;
    else if (waiting === before || nowMs > stallsAtMs)
      throw new TimeoutError(`The servers have taken no change for ${STALL_MS / 1_000} s`);
  }
}

async function checkWrites(prepared: readonly Prepared[]): Promise<void> {
  // A delete that is too large gives up its undo.
  for (const { change, plan } of prepared.filter((each) => !areDeletes([each.plan]))) {
    try {
      for (const writes of plan.writes)
        await change.table.foundation?.checkWrites(writes.map(toWrite));
    } catch (error) {
      throw atIndex(error, change.index);
    }
  }
}
