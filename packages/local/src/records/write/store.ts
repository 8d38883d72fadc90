/** Stores the writes that changes have planned: as one atomic update, or each record by itself. */
import type { Requests } from "@vclock/protocol/internal";
import { StoreFullError, TooLargeError, VclockError } from "@vclock/sdk";
import type { Transaction, WriteOptions } from "../../foundation/index.js";
import type { Attempt } from "../model/edit-base.js";
import { toSequence } from "./requests.js";

/** How many keys one atomic update can have. */
export const KEYS_MAX = 999;

const SPLIT = "Split it, or use calls that need not be atomic, such as insertMany.";

export interface Plan {
  readonly writes: Requests;
  /** For a delete: the writes that keep no content for an undo. */
  readonly withoutUndo?: () => Requests;
  /** Gets the outcome. */
  readonly attempt?: Attempt;
  /** That of its change. */
  readonly index?: number | undefined;
  /** Runs when the writes are stored. */
  readonly done?: () => void;
}

export type Store = (transaction: Transaction, plans: readonly Plan[]) => Promise<void>;

export async function storeTogether(
  transaction: Transaction,
  plans: readonly Plan[],
): Promise<void> {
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

export async function storeEach(transaction: Transaction, plans: readonly Plan[]): Promise<void> {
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
    attempts.length > 0 ? options : { onFailure: (error, at) => atIndex(error, plans[at]?.index) },
  );
  const contexts = new Map(written.map(({ key, context }) => [key, context]));
  for (const attempt of attempts) attempt.contexts = contexts;
}

export function areDeletes(plans: readonly Plan[]): boolean {
  return plans.every(({ withoutUndo }) => withoutUndo !== undefined);
}

export function tooMany(records: number, keys: number): TooLargeError {
  if (records === 1)
    return new TooLargeError(`The change has ${keys} fields and members; at most ${KEYS_MAX}`);
  const fitting = Math.floor((records * KEYS_MAX) / keys);
  const message = `A transaction of ${records} records is too large; about ${fitting} such records fit`;
  return new TooLargeError(message, { hint: SPLIT });
}

export function countKeys(plans: readonly Plan[]): number {
  return plans.flatMap(({ writes }) => writes).reduce((sum, { length }) => sum + length, 0);
}

/** Adds to an error which of many records has caused it. */
export function atIndex(error: unknown, index: number | undefined): unknown {
  if (index === undefined || !(error instanceof VclockError)) return error;
  const message = `${error.message} (the record at index ${index})`;
  // An uncaught error is printed by its stack, which has a copy of the message.
  if (error.stack) error.stack = error.stack.replace(error.message, () => message);
  error.message = message;
  return error;
}
