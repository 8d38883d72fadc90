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

import { MARKER_KEY, packRows, type Database, type Environment, type Rows } from "./environment.js";
import { isDsyncDurable } from "./files.js";
import type { Hold } from "./hold.js";
import { soundValue } from "./packs/pack.js";
import { Packs, type Changes } from "./packs/packs.js";
import { NoRoomError, isFull, type Claim, type Room } from "./room.js";
import { rowsIn, type FoundPair, type Pair } from "./rows.js";
import { findRun, type Run } from "./run.js";
import { Sealer, unseal } from "./seal.js";

/** How many pairs the first run of a range reads. */
const PAIRS_AT_FIRST = 8;

const NOTHING: Batch = { puts: [], deletes: [] };

type Plan = Changes & Run;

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
  readonly #packRows: Rows;
  readonly #hold: Hold;
  /** `undefined` below format 7. */
  #packs: Packs | undefined;
  #committing: Promise<void> = Promise.resolve();
  #rewrites = 0;
  #failure: StoreWriteError | undefined;

  constructor({ directory, environment, room, hold }: TreeParts) {
    this.directory = directory;
    this.#environment = environment;
    this.#database = environment.database();
    this.#packRows = packRows(this.#database);
    this.room = room;
    this.#hold = hold;
  }

  /** Whether the store has format 7. */
  get isCompact(): boolean {
    return this.#packs !== undefined;
  }

  /** Rises whenever {@link rewrite} begins or ends to move pairs. A range may then miss them. */
  get rewrites(): number {
    return this.#rewrites;
  }

  /** A write that has failed in such a way that nothing more may be written. */
  get failure(): StoreWriteError | undefined {
    return this.#failure;
  }

  /** Call it once the store's marker has format 7. From then on, commits write packs. */
  useCompactLayout(): void {
    this.#packs ??= new Packs(this.#database, this.#packRows);
  }

  /** @throws DamagedValueError, StoreDamagedError, and whatever LMDB throws */
  get(key: Uint8Array): Uint8Array | undefined {
    const member = this.#packs?.find(key);
    if (member !== undefined) return this.#sound(key, soundValue(member));
    const sealed = this.#database.get(key);
    return sealed && this.#sound(key, unseal(key, sealed));
  }

  #sound(key: Uint8Array, value: Uint8Array | undefined): Uint8Array {
    if (value === undefined) throw this.damaged(key);
    return value;
  }

  /** Whether there is such a key, whatever its value. */
  has(key: Uint8Array): boolean {
    return this.#database.get(key) !== undefined || this.#packs?.find(key) !== undefined;
  }

  /** A damaged value is left to the caller: there may be a newer one in the journal. */
  range(range: Range): Iterable<FoundPair> {
    const alone = this.pairsAlone(range);
    return this.#packs?.withMembers(range, alone) ?? alone;
  }

  /** The pairs of a range that are in no pack. */
  *pairsAlone(range: Range): Generator<FoundPair, void> {
    for (const [key, sealed] of rowsIn(this.#database, range, PAIRS_AT_FIRST))
      yield [key, unseal(key, sealed)];
  }

  /**
   * Writes a batch in one transaction, after those that are in flight.
   *
   * @throws StoreFullError when there is no room; nothing was written.
   * @throws StoreWriteError when it is not known what was.
   */
  commit(batch: Batch, claim: Claim = "owed"): Promise<void> {
    return this.#inTurn(async () => this.#write(await this.#plan(batch, claim)));
  }

  /**
   * Writes pairs again that the tree has. No other commit comes between reading and writing them.
   *
   * @throws as {@link commit} does
   */
  rewrite(gather: () => Batch | undefined): Promise<void> {
    return this.#inTurn(async () => {
      let batch: Batch | undefined;
      try {
        batch = gather();
      } catch (error) {
        throw this.unwritten(error);
      }
      if (batch === undefined) return;
      this.#rewrites++;
      await this.#write(await this.#plan(batch, "ordinary"));
      this.#rewrites++;
    });
  }

  #inTurn(commit: () => Promise<void>): Promise<void> {
    const done = this.#committing.then(commit);
    this.#committing = done.catch(() => undefined);
    return done;
  }

  /** Finds out what a batch changes in LMDB, and makes room for that. */
  async #plan(batch: Batch, claim: Claim): Promise<Plan> {
    if (this.#failure !== undefined) throw this.#failure;
    try {
      const { pairs, packs } = this.#packs?.changesOf(batch) ?? { pairs: batch, packs: NOTHING };
      const run = findRun(this.#database, pairs.puts);
      const puts = [...pairs.puts, ...run.behind, ...packs.puts];
      await this.room.make({ puts, deletes: [...pairs.deletes, ...packs.deletes] }, claim);
      return { pairs, packs, ...run };
    } catch (error) {
      throw this.unwritten(error);
    }
  }

  async #write({ pairs: { puts, deletes }, packs, run, behind }: Plan): Promise<void> {
    const database = this.#database;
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
        for (const group of packs.deletes) this.#packRows.remove(group);
        for (const [group, pack] of packs.puts) this.#packRows.put(group, pack);
      });
    } catch (error) {
      throw this.#explain(await causeOf(error));
    } finally {
      this.room.changed();
    }
    if (!isDsyncDurable()) await this.#syncHeader();
    this.#database.resetReadTxn();
    this.#packs?.forgetReads();
  }

  /** The commit has already happened, so an error here never counts as a refused batch. */
  async #syncHeader(): Promise<void> {
    try {
      await this.room.sync();
    } catch (error) {
      throw this.#uncertain(error);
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
    return this.#uncertain(cause);
  }

  #uncertain(cause: unknown): StoreWriteError {
    this.#failure = this.failed("it is not known what of it is on the disk", cause);
    return this.#failure;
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
