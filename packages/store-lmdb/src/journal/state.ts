/**
 * The record in LMDB that says which batches of the journal LMDB has. The transaction that copies
 * them updates it.
 */
import { randomInt } from "node:crypto";

import { JOURNAL_KEY } from "../environment.js";
import { DirectoryDamagedError } from "../errors.js";
import type { Pair } from "../rows.js";

export interface JournalState {
  /** Every batch up to this number is in LMDB. */
  readonly applied: number;
  /**
   * The seed of the records' checksums, if the journal may hold batches that LMDB lacks; its files
   * must then exist. Each new journal has a new seed, so that older records are invalid.
   */
  readonly seed: number | undefined;
}

export function newSeed(): number {
  return randomInt(2 ** 32);
}

/** The state of a store that never had a journal. */
export const NEW_JOURNAL: JournalState = { applied: 0, seed: undefined };

export function statePair(state: JournalState): Pair {
  return [JOURNAL_KEY, Buffer.from(JSON.stringify(state))];
}

export function parseState(directory: string, bytes: Uint8Array | undefined): JournalState {
  if (bytes === undefined) return NEW_JOURNAL;
  let fields: Partial<Record<keyof JournalState, unknown>>;
  try {
    fields = Object(JSON.parse(Buffer.from(bytes).toString())) as typeof fields;
  } catch (cause) {
    throw new DirectoryDamagedError(directory, "the journal's record is not JSON", { cause });
  }
  const { applied, seed } = fields;
  if (!Number.isSafeInteger(applied) || (seed !== undefined && !Number.isSafeInteger(seed)))
    throw new DirectoryDamagedError(directory, "the journal's record makes no sense");
  return { applied: applied as number, seed: seed as number | undefined };
}
