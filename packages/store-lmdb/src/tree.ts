/**
 * The pairs in LMDB. A commit is one LMDB transaction: it writes the changed pages, calls
 * `fdatasync`, and writes the header with `O_DSYNC`. Where that is not durable, another sync
 * follows before its promise resolves.
 */
import {
  DamagedValueError,
  StoreFullError,
  StoreWriteError,
  type Batch,
  type Range,
} from "@vclock/replica";

import { KEY_BYTES_MAX, MARKER_KEY, type Database, type Environment } from "./environment.js";
import { isDsyncDurable } from "./files.js";
import type { Hold } from "./hold.js";
import { NoRoomError, isFull, type Claim, type Room } from "./room.js";
import { findRun, type Run } from "./run.js";
import { Sealer, unseal } from "./seal.js";

export type Pair = readonly [key: Uint8Array, value: Uint8Array];

/** A pair whose value is `undefined` if it is damaged. */
export type FoundPair = readonly [key: Uint8Array, value: Uint8Array | undefined];

/**
 * Pairs are read in runs, so that no cursor stays open between them. Each is as long as all earlier
 * ones together, so a caller that stops at a power of two leaves no pair unused.
 */
const RUN_PAIRS_MIN = 8;
const RUN_PAIRS_MAX = 512;
const RUN_BYTES_MAX = 1024 * 1024;

type Bounds = Parameters<Database["getRange"]>[0];

interface TreeParts {
  readonly directory: string;
  readonly environment: Environment;
  readonly room: Room;
  /** Released when the tree is closed. */
  readonly hold: Hold;
}

export class Tree {
  readonly directory: string;
  readonly room: Room;
  readonly #environment: Environment;
  readonly #database: Database;
  readonly #hold: Hold;

  constructor({ directory, environment, room, hold }: TreeParts) {
    this.directory = directory;
    this.#environment = environment;
    this.#database = environment.database();
    this.room = room;
    this.#hold = hold;
  }

  /** @throws DamagedValueError, and whatever LMDB throws */
  get(key: Uint8Array): Uint8Array | undefined {
    const sealed = this.#database.get(key);
    if (sealed === undefined) return undefined;
    const value = unseal(key, sealed);
    if (value === undefined) throw this.damaged(key);
    return value;
  }

  /** Whether there is such a key, whatever its value. */
  has(key: Uint8Array): boolean {
    return this.#database.get(key) !== undefined;
  }

  /** A damaged value is left to the caller: there may be a newer one in the journal. */
  *range({ from, to }: Range): Generator<FoundPair, void> {
    const end = clip(to);
    let start = clip(from);
    let exclusiveStart = false;
    for (let count = 0; ;) {
      const pairsMax = Math.min(Math.max(count, RUN_PAIRS_MIN), RUN_PAIRS_MAX);
      const { pairs, isLast } = this.#run({ start, end, exclusiveStart }, pairsMax);
      for (const pair of pairs) yield pair;
      const last = pairs.at(-1);
      if (isLast || last === undefined) return;
      count += pairs.length;
      start = last[0].slice();
      exclusiveStart = true;
    }
  }

  /**
   * Writes a batch in one transaction. One at a time.
   *
   * @throws StoreFullError when there is no room; nothing was written.
   * @throws StoreWriteError when it is not known what was.
   */
  async commit(batch: Batch, claim: Claim = "owed"): Promise<void> {
    const database = this.#database;
    const { puts, deletes } = batch;
    let found: Run;
    try {
      found = findRun(database, puts);
      const { behind } = found;
      const written = behind.length === 0 ? batch : { puts: [...puts, ...behind], deletes };
      await this.room.make(written, claim);
    } catch (error) {
      throw this.unwritten(error);
    }
    const { run, behind } = found;
    const sealer = new Sealer(puts);
    const put = ([key, value]: Pair): void => void database.put(key, sealer.seal(key, value));
    try {
      // Nothing in here may throw: LMDB would write the operations up to that point.
      await database.batch(() => {
        for (const [key] of behind) database.remove(key);
        for (let at = 0; at < run; at++) put(puts[at] as Pair);
        for (const [key, sealed] of behind) database.put(key, sealed);
        for (const key of deletes) database.remove(key);
        for (let at = run; at < puts.length; at++) put(puts[at] as Pair);
      });
    } catch (error) {
      throw this.#explain(await causeOf(error));
    } finally {
      this.room.changed();
    }
    if (!isDsyncDurable()) await this.#syncHeader();
    this.#database.resetReadTxn();
  }

  /** The commit has already happened, so an error here never counts as a refused batch. */
  async #syncHeader(): Promise<void> {
    try {
      await this.room.sync();
    } catch (error) {
      throw this.failed("it is not known what of it is on the disk", error);
    }
  }

  /**
   * Reserves room for the data that waits to be committed.
   *
   * @param bytes of all of it, as {@link Room.expect} takes them
   * @throws StoreFullError if it would not fit
   */
  async expect(bytes: number, claim: Claim): Promise<void> {
    try {
      await this.room.expect(bytes, claim);
    } catch (error) {
      throw this.unwritten(error);
    }
  }

  /** Call it only when no commit is in flight. */
  async close(): Promise<void> {
    try {
      await this.#environment.close();
      await this.room.close();
    } finally {
      this.#hold.release();
    }
  }

  damaged(key: Uint8Array): DamagedValueError {
    const name = Buffer.from(key).toString("hex");
    const problem = `the value of key ${name} is damaged: its checksum is wrong`;
    return new DamagedValueError(`${this.directory}: ${problem}`, key.slice());
  }

  full(why: string, cause?: unknown): StoreFullError {
    return new StoreFullError(
      `${this.directory}: no room: ${why}. Nothing was written, and reads continue`,
      { cause },
    );
  }

  failed(outcome: string, cause: unknown): StoreWriteError {
    const reason = cause instanceof Error ? cause.message : String(cause);
    const message = `${this.directory}: a write failed, and ${outcome}: ${reason}`;
    return new StoreWriteError(message, { cause });
  }

  /** The error for a batch of which nothing was written yet. */
  unwritten(error: unknown): Error {
    if (error instanceof NoRoomError) return this.full(error.message);
    if (isFull(error)) return this.full("no space left on the disk", error);
    return this.failed("nothing was written", error);
  }

  /** A failed commit changes nothing, unless writing the header failed. */
  #explain(cause: unknown): Error {
    if (isFull(cause) && this.#isUnharmed()) return this.full("no space left on the disk", cause);
    return this.failed("it is not known what of it is on the disk", cause);
  }

  /** After a failed write of the header, LMDB answers no reads. */
  #isUnharmed(): boolean {
    try {
      this.#database.resetReadTxn();
      return this.#database.get(MARKER_KEY) !== undefined;
    } catch {
      return false;
    }
  }

  #run(bounds: Bounds, pairsMax: number): { pairs: FoundPair[]; isLast: boolean } {
    const pairs: FoundPair[] = [];
    let bytes = 0;
    for (const { key, value } of this.#database.getRange(bounds)) {
      pairs.push([key, unseal(key, value)]);
      bytes += value.byteLength;
      if (pairs.length === pairsMax || bytes >= RUN_BYTES_MAX) return { pairs, isLast: false };
    }
    return { pairs, isLast: true };
  }
}

/** Truncates a bound that is longer than any key. It still sorts between the same keys. */
function clip(bound: Uint8Array): Uint8Array {
  return bound.subarray(0, KEY_BYTES_MAX + 1);
}

/** lmdb rejects with a general error and hides the reason behind a promise of its own. */
async function causeOf(error: unknown): Promise<unknown> {
  const reason = (error as { commitError?: Promise<never> }).commitError;
  try {
    return reason === undefined ? error : await reason;
  } catch (cause) {
    return cause;
  }
}
