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
import type { FoundPair } from "../rows.js";
import type { Tree } from "../tree.js";
import { Checkpoint } from "./checkpoint.js";
import { keyText } from "./key-order.js";
import { layered } from "./layers.js";
import { RECORD_BYTES_MAX, RECORD_PUTS_MAX, recordBytes, type LostBatch } from "./record.js";
import { NODE_EXTRA_BYTES } from "./overlay.js";
import { grownBytes, LATE, paceOf, usualBytes } from "./pace.js";
import { isPatchable } from "./patch.js";
import { recover, resize, reuseOrMake } from "./recovery.js";
import { HEADER_BYTES, type JournalFiles, type Segment } from "./segment.js";
import { newSeed, statePair, type JournalState } from "./state.js";

/**
 * A longer batch is an efficient LMDB transaction by itself. It bypasses the journal, unless more
 * than its own size is waiting there.
 */
const SHORT_BATCH_BYTES = 256 * 1024;

/**
 * A segment that is emptied below this fullness does not grow: it was emptied early, for a large
 * batch.
 */
const FULLNESS_MIN = 0.75;

export interface JournalParts {
  readonly tree: Tree;
  /** The store's id, from its marker. */
  readonly storeId: string;
  /** The size of a segment that has never been full. */
  readonly segmentBytes: number;
}

export class Journal {
  readonly #parts: JournalParts;
  readonly #tree: Tree;
  /**
   * The segment that takes batches. `undefined` before the first batch, if the files were empty.
   */
  #active: Segment | undefined;
  /** The segment that is being copied into LMDB, or waits for that. */
  #frozen: Segment | undefined;
  /** The spare segment. LMDB has all of its content. */
  #free: Segment | undefined;
  #last: number;
  /**
   * The seed of the records' checksums, as stored in LMDB. While it is set, the journal's files
   * must exist.
   */
  #seed: number | undefined;
  readonly #freshSeed = newSeed();
  /** The checkpoint of the frozen segment, once it has begun. */
  #checkpoint: Checkpoint | undefined;
  #pace = LATE;
  /** The checkpoint's step that is in flight. */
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
   * Copies everything into LMDB. If the disk has failed or is full, the journal stays, and is
   * recovered when the store is opened again.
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

  /** Reserves room in LMDB for a batch before it is acknowledged. */
  async #admit(batch: Batch): Promise<void> {
    try {
      await this.#expect(batch);
    } catch (error) {
      if (!(error instanceof StoreFullError) || this.#isDrained) throw error;
      // The estimate counts everything in the journal as new data, but it may be overwrites or
      // deletes. So drain it and try again.
      await this.#drain();
      await this.#expect(batch);
    }
  }

  #expect(batch: Batch): Promise<void> {
    return this.#tree.expect(this.#bytesWith(batch, recordBytes(batch)), claimOf(batch));
  }

  /**
   * The bytes that the journal's content will take in LMDB, together with a batch whose record has
   * `bytes` bytes.
   */
  #bytesWith({ puts }: Batch, bytes: number): number {
    return this.#waitingBytes + bytes + NODE_EXTRA_BYTES * puts.length;
  }

  /** What a checkpoint has written needs no further room. */
  get #waitingBytes(): number {
    const frozenBytes = (this.#frozen?.overlay.bytes ?? 0) - (this.#checkpoint?.writtenBytes ?? 0);
    // The frozen segment is emptied before its checkpoint is forgotten.
    return (this.#active?.overlay.bytes ?? 0) + Math.max(0, frozenBytes);
  }

  /** Makes sure that the active segment can take a record of `bytes` bytes. */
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
   * Delays a batch until a late checkpoint has caught up. If the checkpoint finds no room, that
   * matters only once its segment is needed.
   */
  async #holdBack(): Promise<void> {
    try {
      await this.#thaw(() => this.#isLate);
    } catch (error) {
      if (!(error instanceof StoreFullError)) throw error;
    }
  }

  /** Creates the files, then records their seed in LMDB. Until then, recovery ignores the files. */
  async #begin(): Promise<void> {
    const { tree, segmentBytes } = this.#parts;
    const seed = this.#freshSeed;
    try {
      this.#active ??= await reuseOrMake(this.#files(seed), 0, segmentBytes);
      this.#free ??= await reuseOrMake(this.#files(seed), 1, segmentBytes);
      // Zeroes the records of a former journal: they have another seed, and would look damaged.
      for (const segment of [this.#active, this.#free]) await segment.prepare();
    } catch (error) {
      if (isFull(error)) throw tree.full("no space left on the disk for the journal", error);
      throw tree.failed("nothing was written", error);
    }
    await this.#commitState(seed);
  }

  async #append(segment: Segment, batch: Batch): Promise<void> {
    try {
      // Zeroes the spare segment, so that a damaged batch that recovery has reported is not
      // reported again.
      if (this.#free?.isReady === false) await this.#free.prepare();
      // Does not block during a checkpoint's transaction, because the write may wait behind it at
      // the disk.
      const mayBlock = batch.mayBlock === true && this.#advancing === undefined;
      const content = this.#tree.isCompact ? segment.withPatches(batch) : batch;
      await segment.append(content, this.#last + 1, mayBlock);
    } catch (error) {
      // Copy-on-write file systems need room even to overwrite. A refused batch is wiped, so that
      // recovery cannot find it.
      const isWiped = isFull(error) && (await segment.wipe().then(...isDone));
      if (isWiped) throw this.#tree.full("no space left on the disk", error);
      throw this.#tree.failed("it is not known what of it is on the disk", error);
    }
    this.#last++;
  }

  /**
   * Whether a batch bypasses the journal. It must then wait until the journal is drained, so it
   * should be at least as long as the journal's content. Otherwise the next batch would grow
   * meanwhile, and be longer still.
   */
  #goesToTree(batch: Batch, bytes: number): boolean {
    if (HEADER_BYTES + bytes > this.#segmentBytesMin) return true;
    if (batch.puts.length > RECORD_PUTS_MAX || bytes > RECORD_BYTES_MAX) return true;
    if (bytes <= SHORT_BATCH_BYTES || this.#waitingBytes > bytes) return false;
    // Counters change again soon, and a patch needs the former value in the journal.
    return !(this.#tree.isCompact && batch.puts.some(([, value]) => isPatchable(value)));
  }

  /** The size of the smaller segment. They can differ, because they grow one after the other. */
  get #segmentBytesMin(): number {
    const first = this.#parts.segmentBytes;
    const active = this.#active?.size ?? first;
    return Math.min(active, (this.#frozen ?? this.#free)?.size ?? active);
  }

  get #isDrained(): boolean {
    return this.#frozen === undefined && this.#active?.isEmpty !== false;
  }

  /** Copies the whole journal into LMDB. */
  async #drain(): Promise<void> {
    while (!this.#isDrained) {
      if (this.#frozen === undefined) this.#freeze();
      await this.#thaw(() => true);
    }
  }

  /** Freezes the active segment. The free one takes the batches from now on. */
  #freeze(): void {
    this.#pace = paceOf((this.#active as Segment).size, this.#tree.room.bytesInUse);
    this.#frozen = this.#active;
    this.#active = this.#free;
    this.#free = undefined;
  }

  /**
   * Whether the checkpoint has a step due. It keeps pace with the active segment, so it pauses when
   * no batches arrive.
   */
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

  /** Copies the frozen segment, if there is one, into LMDB while `isWanted` returns true. */
  async #thaw(isWanted: () => boolean): Promise<void> {
    while (this.#frozen !== undefined && isWanted()) {
      this.#advancing ??= this.#advance(this.#frozen);
      await this.#advancing;
    }
  }

  /**
   * One step of the checkpoint, shared by all callers: a transaction or, after the last one,
   * emptying the segment.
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

  /** Empties a segment whose content is in LMDB, and resizes it if needed. */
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
   * The size of a segment after it is emptied. Closing shrinks large segments: the next process may
   * have less memory, or less to do.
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

  /** Records an error. After any write error but a full disk, nothing more is written. */
  #noted(error: unknown): unknown {
    if (error instanceof StoreWriteError) this.#failed ??= error;
    if (error instanceof StoreFullError) this.#tree.room.refused();
    return error;
  }
}

const isDone = [() => true, () => false] as const;
