/**
 * A journal in front of LMDB. Batches are appended to a file, which costs a fraction of a
 * transaction, and kept in memory until LMDB has them.
 *
 * There are two segments. One takes batches. Once it is full, the other one takes over, and the
 * content of the first is copied into LMDB before that one is full, too. Reads look at both
 * segments, then at LMDB.
 */
import {
  StoreError,
  StoreFullError,
  StoreWriteError,
  type Batch,
  type Range,
} from "@vclock/replica";

import { copied } from "../copied.js";
import { claimOf, isFull } from "../room.js";
import type { FoundPair, Tree } from "../tree.js";
import { Checkpoint } from "./checkpoint.js";
import { keyText } from "./key-order.js";
import { layered } from "./layers.js";
import { RECORD_BYTES_MAX, RECORD_PUTS_MAX, recordBytes, type LostBatch } from "./record.js";
import { NODE_EXTRA_BYTES } from "./overlay.js";
import { grownBytes, LATE, paceOf, usualBytes } from "./pace.js";
import { recover, resize, reuseOrMake } from "./recovery.js";
import { HEADER_BYTES, type JournalFiles, type Segment } from "./segment.js";
import { newSeed, statePair, type JournalState } from "./state.js";

/**
 * Longer batches make efficient transactions of LMDB, so they go there directly if no more than
 * that waits in the journal.
 */
const SHORT_BATCH_BYTES = 256 * 1024;

/** A segment that was left with more room was not full: a large batch has emptied it. */
const FULLNESS_MIN = 0.75;

export interface JournalParts {
  readonly tree: Tree;
  /** The store's id, of its marker. */
  readonly storeId: string;
  /** Of a segment that has never been full. */
  readonly segmentBytes: number;
}

export class Journal {
  readonly #parts: JournalParts;
  readonly #tree: Tree;
  /** Takes batches. `undefined` before the first one, when there was nothing in the files. */
  #active: Segment | undefined;
  /** Is being brought into LMDB, or has to be. */
  #frozen: Segment | undefined;
  /** Holds nothing that is not in LMDB. */
  #free: Segment | undefined;
  #last: number;
  /** LMDB says that the files have to be there, and that this is the seed of their records. */
  #seed: number | undefined;
  readonly #freshSeed = newSeed();
  /** Of the frozen segment, once it has begun. */
  #checkpoint: Checkpoint | undefined;
  #pace = LATE;
  /** The step of it that is in flight. */
  #advancing: Promise<void> | undefined;
  #isClosing = false;
  #failed: StoreWriteError | undefined;
  #lost: LostBatch | undefined;

  private constructor(parts: JournalParts, applied: number) {
    this.#parts = parts;
    this.#tree = parts.tree;
    this.#last = applied;
  }

  /**
   * Reads the journal's files, if LMDB says that there is something in them.
   *
   * @throws DirectoryDamagedError, DirectoryNewerError, and errors of the file system
   */
  static async open(parts: JournalParts, { applied, seed }: JournalState): Promise<Journal> {
    const journal = new Journal(parts, applied);
    if (seed === undefined) return journal;
    const { last, lost, active, frozen, free } = await recover(journal.#files(seed), applied);
    journal.#seed = seed;
    journal.#last = last;
    journal.#lost = lost;
    journal.#active = active;
    journal.#frozen = frozen;
    journal.#free = free;
    return journal;
  }

  /** A batch that was found damaged when the journal was opened. */
  get lost(): LostBatch | undefined {
    return this.#lost;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    let value = this.#active?.overlay.get(key);
    if (value === undefined) value = this.#frozen?.overlay.get(key);
    if (value === undefined) return this.#tree.get(key);
    return value === null ? undefined : copied(value, 0, value.length);
  }

  range(range: Range): Iterable<FoundPair> {
    const overlays = [this.#active, this.#frozen].flatMap((each) => each?.overlay ?? []);
    return layered(overlays, this.#tree.range(range), keyText(range.from), keyText(range.to));
  }

  /**
   * Makes a batch durable. One at a time.
   *
   * @throws StoreFullError, StoreWriteError as the store does
   */
  async write(batch: Batch): Promise<void> {
    if (this.#failed !== undefined) throw this.#failed;
    try {
      const bytes = recordBytes(batch);
      if (this.#goesToTree(batch, bytes)) {
        await this.#drain();
        await this.#tree.commit(batch, claimOf(batch));
      } else {
        // Usually there is nothing to wait for, and the write begins before this function first
        // returns.
        if (!this.#tree.room.isAmple(this.#bytesWith(batch, bytes))) await this.#admit(batch);
        if (this.#active?.hasRoom(bytes) !== true || this.#seed === undefined)
          await this.#makeRoom(bytes);
        if (this.#isLate) await this.#holdBack();
        const appended = this.#append(this.#active as Segment, batch);
        this.#keepPace();
        await appended;
      }
    } catch (error) {
      throw this.#noted(error);
    }
  }

  /**
   * Brings all into LMDB, unless the disk has failed or is full: then the journal is read when the
   * store is opened again.
   */
  async close(): Promise<void> {
    this.#isClosing = true;
    try {
      await this.#advancing?.catch(() => undefined);
      if (this.#failed === undefined && this.#seed !== undefined) {
        await this.#drain();
        this.#active = await this.#emptied(this.#active as Segment);
        this.#free = await this.#emptied(this.#free as Segment);
        await this.#commitState(undefined);
      }
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
    } finally {
      for (const segment of [this.#active, this.#frozen, this.#free]) await segment?.close();
    }
  }

  /** Sees to it that a batch that is acknowledged will have room in LMDB, too. */
  async #admit(batch: Batch): Promise<void> {
    try {
      await this.#expect(batch);
    } catch (error) {
      if (!(error instanceof StoreFullError) || this.#isDrained) throw error;
      // What waits is reckoned as if it were all new, and may be deletes.
      await this.#drain();
      await this.#expect(batch);
    }
  }

  #expect(batch: Batch): Promise<void> {
    return this.#tree.expect(this.#bytesWith(batch, recordBytes(batch)), claimOf(batch));
  }

  /**
   * What everything that waits takes up in LMDB, together with a batch whose record has so many
   * bytes.
   */
  #bytesWith({ puts }: Batch, bytes: number): number {
    return this.#waitingBytes + bytes + NODE_EXTRA_BYTES * puts.length;
  }

  get #waitingBytes(): number {
    return (this.#active?.overlay.bytes ?? 0) + (this.#frozen?.overlay.bytes ?? 0);
  }

  /** Sees to it that the active segment can take a record of so many bytes. */
  async #makeRoom(bytes: number): Promise<void> {
    if (this.#seed === undefined) await this.#begin();
    if (this.#active?.hasRoom(bytes) === true) return;
    await this.#thaw(() => true);
    this.#freeze();
  }

  /**
   * Lets the checkpoint run in the background if it is due. Its error is reported when its segment
   * is needed.
   */
  #keepPace(): void {
    if (this.#advancing !== undefined || !this.#isBehind) return;
    this.#thaw(() => this.#isBehind).catch(() => undefined);
  }

  /**
   * Waits until a late checkpoint has made up for it. If there is no room for it, that matters only
   * once its segment is needed.
   */
  async #holdBack(): Promise<void> {
    try {
      await this.#thaw(() => this.#isLate);
    } catch (error) {
      if (!(error instanceof StoreFullError)) throw error;
    }
  }

  /**
   * Makes the files, and has LMDB say that they have to be there. Before that, nothing of them
   * counts.
   */
  async #begin(): Promise<void> {
    const { tree, segmentBytes } = this.#parts;
    const seed = this.#freshSeed;
    try {
      this.#active ??= await reuseOrMake(this.#files(seed), 0, segmentBytes);
      this.#free ??= await reuseOrMake(this.#files(seed), 1, segmentBytes);
      // What is left of a former journal has another seed, and would look damaged.
      for (const segment of [this.#active, this.#free]) await segment.prepare();
    } catch (error) {
      if (isFull(error)) throw tree.full("no space left on the disk for the journal", error);
      throw tree.failed("nothing was written", error);
    }
    await this.#commitState(seed);
  }

  async #append(segment: Segment, batch: Batch): Promise<void> {
    try {
      // A damaged batch was found once, and is not to be found again.
      if (this.#free?.isReady === false) await this.#free.prepare();
      // Behind a transaction of a checkpoint, the disk may take long.
      const mayBlock = batch.mayBlock === true && this.#advancing === undefined;
      await segment.append(batch, this.#last + 1, mayBlock);
    } catch (error) {
      // Some file systems need room to write what a file has already. Nothing may be left of a
      // batch that is refused.
      const isWiped = isFull(error) && (await segment.wipe().then(...isDone));
      if (isWiped) throw this.#tree.full("no space left on the disk", error);
      throw this.#tree.failed("it is not known what of it is on the disk", error);
    }
    this.#last++;
  }

  /**
   * Whether a batch whose record has so many bytes does not go into the journal. It then waits
   * until LMDB has all that is there, so it must be about as long as that. Otherwise the next batch
   * would grow meanwhile, and be longer still.
   */
  #goesToTree(batch: Batch, bytes: number): boolean {
    if (HEADER_BYTES + bytes > this.#segmentBytesMin) return true;
    if (batch.puts.length > RECORD_PUTS_MAX || bytes > RECORD_BYTES_MAX) return true;
    return bytes > SHORT_BATCH_BYTES && this.#waitingBytes <= bytes;
  }

  /** The segments grow one after the other. */
  get #segmentBytesMin(): number {
    const first = this.#parts.segmentBytes;
    const active = this.#active?.size ?? first;
    return Math.min(active, (this.#frozen ?? this.#free)?.size ?? active);
  }

  get #isDrained(): boolean {
    return this.#frozen === undefined && this.#active?.isEmpty !== false;
  }

  /** Brings all that waits into LMDB. */
  async #drain(): Promise<void> {
    while (!this.#isDrained) {
      if (this.#frozen === undefined) this.#freeze();
      await this.#thaw(() => true);
    }
  }

  /** From now on the other segment takes batches, which holds nothing. */
  #freeze(): void {
    this.#pace = paceOf((this.#active as Segment).size, this.#tree.room.bytesInUse);
    this.#frozen = this.#active;
    this.#active = this.#free;
    this.#free = undefined;
  }

  /** A checkpoint keeps pace with the segment that takes batches. So it stops when they do. */
  get #isBehind(): boolean {
    return this.#checkpoint?.isDone === true || this.#lags(0);
  }

  get #isLate(): boolean {
    return this.#checkpoint?.isDone !== true && this.#lags(this.#pace.slack);
  }

  /** Whether the checkpoint, if there is one, is behind its pace by so much of a segment. */
  #lags(by: number): boolean {
    if (this.#frozen === undefined) return false;
    const { begin, end } = this.#pace;
    const progress = this.#checkpoint?.progress ?? 0;
    return (this.#active as Segment).fullness > by + begin + progress * (end - begin);
  }

  /** Brings the frozen segment, if there is one, into LMDB for as long as that is wanted. */
  async #thaw(isWanted: () => boolean): Promise<void> {
    while (this.#frozen !== undefined && isWanted()) {
      this.#advancing ??= this.#advance(this.#frozen);
      await this.#advancing;
    }
  }

  /**
   * One step, for all who wait for it: a transaction, or after the last one, making the segment
   * ready for batches.
   */
  async #advance(frozen: Segment): Promise<void> {
    try {
      this.#checkpoint ??= new Checkpoint({
        tree: this.#tree,
        segment: frozen,
        next: this.#active as Segment,
        seed: this.#seed,
      });
      if (!this.#checkpoint.isDone) return await this.#checkpoint.advance();
      this.#free = await this.#emptied(frozen);
      this.#checkpoint = undefined;
      this.#frozen = undefined;
    } catch (error) {
      throw this.#noted(error);
    } finally {
      this.#advancing = undefined;
    }
  }

  /** A segment that takes batches again. All that it had is in LMDB. */
  async #emptied(segment: Segment): Promise<Segment> {
    const tree = this.#tree;
    const bytes = this.#nextSize(segment);
    segment.clear();
    if (bytes < segment.size || (bytes > segment.size && (await tree.room.canSpare(bytes)))) {
      try {
        return await resize(this.#files(this.#seed as number), segment, bytes);
      } catch (error) {
        throw tree.failed("the journal cannot be used", error);
      }
    }
    // When it fails, it is tried again before the segment takes a batch.
    await segment.prepare().catch(() => undefined);
    return segment;
  }

  /**
   * A store that is closed gives large segments back: the next process may have less memory, or
   * less to do.
   */
  #nextSize({ size, fullness }: Segment): number {
    const first = this.#parts.segmentBytes;
    if (this.#isClosing) return Math.min(size, usualBytes(first));
    return fullness > FULLNESS_MIN ? grownBytes(first, size, this.#tree.room.bytesInUse) : size;
  }

  #files(seed: number): JournalFiles {
    return { directory: this.#tree.directory, storeId: this.#parts.storeId, seed };
  }

  async #commitState(seed: number | undefined): Promise<void> {
    const puts = [statePair({ applied: this.#last, seed })];
    await this.#tree.commit({ puts, deletes: [] });
    this.#seed = seed;
  }

  /** After an error other than for want of room nothing more is written. */
  #noted(error: unknown): unknown {
    if (error instanceof StoreWriteError) this.#failed ??= error;
    if (error instanceof StoreFullError) this.#tree.room.refused();
    return error;
  }
}

const isDone = [() => true, () => false] as const;
