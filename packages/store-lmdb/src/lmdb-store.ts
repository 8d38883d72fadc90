import {
  InvariantError,
  StoreFullError,
  StoreReadError,
  StoreWriteError,
  type Batch,
  type Range,
  type Store,
} from "@vclock/replica";
import { FORMAT_MAX, formatOf } from "@vclock/replica/inspect";
import { DERIVED_FROM, FORMATS } from "@vclock/replica/internal";

import { Copying, type CopySource } from "./copy/copying.js";
import { AFTER_ALL_KEYS, KEY_BYTES_MAX } from "./environment.js";
import type { Journal } from "./journal/journal.js";
import { isPatchable } from "./journal/patch.js";
import type { LostBatch } from "./journal/record.js";
import { withVersion, writeMarker, type Marker } from "./marker.js";
import { Conversion } from "./packs/conversion.js";
import { isPackable } from "./packs/groups.js";
import type { FoundPair, Pair } from "./rows.js";
import type { Tree } from "./tree.js";

/** A store in a directory. Made by `openLmdbStore`. */
export class LmdbStore implements Store {
  /** Where its files are. An absolute path. */
  readonly directory: string;
  readonly #tree: Tree;
  readonly #journal: Journal;
  /**
   * The last batch before a crash, if it is damaged on disk. The store has everything before it,
   * and nothing of it.
   */
  readonly lostBatch: LostBatch | undefined;
  /** Copies that are being made. */
  readonly #copies = new Set<Copying>();
  readonly #keepsFormat1: boolean;
  #marker: Marker;
  /** Starts with the first batch in format 7, so that only reading a store changes nothing. */
  #conversion: Conversion | undefined;
  #generation = 0;
  #writing: Promise<void> | undefined;
  #closing: Promise<void> | undefined;

  private constructor(tree: Tree, journal: Journal, marker: Marker, keepsFormat1: boolean) {
    this.directory = tree.directory;
    this.#tree = tree;
    this.#journal = journal;
    this.#marker = marker;
    this.#keepsFormat1 = keepsFormat1;
    this.lostBatch = journal.lost;
  }

  /** @internal */
  static on(tree: Tree, journal: Journal, marker: Marker, keepsFormat1 = false): LmdbStore {
    return new LmdbStore(tree, journal, marker, keepsFormat1);
  }

  /** The number that a release must know to open this store. It never falls. */
  get format(): number {
    return this.#marker.version;
  }

  /** Resolves when the conversion to packs has ended, if one runs. @internal */
  get converted(): Promise<void> | undefined {
    return this.#conversion?.ended;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#read(() => this.#journal.get(key));
  }

  *range({ from, to }: Range): Generator<readonly [key: Uint8Array, value: Uint8Array], void> {
    const generation = this.#generation + this.#tree.rewrites;
    const pairs = this.#read(() => this.#journal.range({ from, to })[Symbol.iterator]());
    const next = (): IteratorResult<FoundPair, unknown> => pairs.next();
    for (let pair = this.#read(next); pair.done !== true; pair = this.#read(next)) {
      const [key, value] = pair.value;
      if (value === undefined) throw this.#tree.damaged(key);
      yield [key, value];
      if (generation !== this.#generation + this.#tree.rewrites) {
        throw new InvariantError("a store was written while it was iterated");
      }
    }
  }

  async write(batch: Batch): Promise<void> {
    if (this.#closing !== undefined) {
      throw new StoreWriteError(`${this.directory}: the store is closed; nothing was written`);
    }
    if (this.#writing !== undefined) {
      throw new InvariantError("a store is given one batch at a time");
    }
    if (this.#tree.failure !== undefined) throw this.#tree.failure;
    for (const [key] of batch.puts) checkKey(key);
    for (const key of batch.deletes) checkKey(key);
    if (batch.puts.length === 0 && batch.deletes.length === 0) return;
    this.#writing = this.#becomesCompact(batch)
      ? this.#tryCompact().then(() => this.#writeInFormat(batch))
      : this.#writeInFormat(batch);
    try {
      await this.#writing;
      this.#generation++;
      if (this.#tree.isCompact) this.#conversion ??= new Conversion(this.#tree);
      for (const copy of this.#copies) copy.written(batch);
    } catch (error) {
      if (error instanceof StoreWriteError) for (const copy of this.#copies) copy.fail(error);
      throw error;
    } finally {
      this.#writing = undefined;
      for (const copy of this.#copies) copy.idle();
    }
  }

  /**
   * Reads all pairs, and raises the store's format number if one of them needs it. `write` does
   * that for each batch, so this is only for data that an earlier release wrote. Do not write or
   * close the store meanwhile.
   *
   * @throws StoreReadError, StoreFullError, StoreWriteError
   */
  async updateFormat(): Promise<void> {
    const all = { from: new Uint8Array(0), to: AFTER_ALL_KEYS };
    const format = this.#read(() => this.#formatWith(this.#journal.range(all)));
    if (format > this.#marker.version) await this.#raiseFormat(format);
  }

  /**
   * Copies the store while it is in use. The copy has exactly the batches that were durable at one
   * moment, shortly before its end. Save it as it is, or give it to `loadCopy`.
   *
   * Reading the copy slowly does not hold up batches, and takes no room on the disk. Memory is
   * limited to about 100 MiB.
   *
   * @throws CopyError if batches change the store faster than the copy is read
   * @throws StoreReadError if a value is damaged, or the store is closed
   */
  copy(): AsyncGenerator<Uint8Array, void> {
    return this.#copyUntil(AFTER_ALL_KEYS);
  }

  /** A {@link copy} without a replica's prefix indexes, which it can build again. @internal */
  copyData(): AsyncGenerator<Uint8Array, void> {
    return this.#copyUntil(DERIVED_FROM);
  }

  async *#copyUntil(end: Uint8Array): AsyncGenerator<Uint8Array, void> {
    const isWriting = (): boolean => this.#writing !== undefined;
    const source: CopySource = {
      get: (key) => this.get(key),
      range: (range) => this.range(range),
      get isWriting() {
        return isWriting();
      },
      format: () => this.#marker.version,
    };
    const copying = new Copying(source, end);
    this.#copies.add(copying);
    try {
      yield* copying.stream();
    } finally {
      this.#copies.delete(copying);
    }
  }

  close(): Promise<void> {
    this.#closing ??= (async () => {
      await this.#writing?.catch(() => undefined);
      try {
        await this.#conversion?.stop();
        await this.#journal.close();
      } finally {
        await this.#tree.close();
      }
    })();
    return this.#closing;
  }

  #writeInFormat(batch: Batch): Promise<void> {
    const format = this.#formatWith(batch.puts);
    if (format === this.#marker.version) return this.#journal.write(batch);
    return this.#raiseFormat(format).then(() => this.#journal.write(batch));
  }

  /** The marker needs room of its own. Without that, the batch may still fit in the old layout. */
  async #tryCompact(): Promise<void> {
    try {
      await this.#raiseFormat(FORMATS.compact);
    } catch (error) {
      if (!(error instanceof StoreFullError)) throw error;
    }
  }

  /** A store of plain keys keeps its format, because it would gain nothing. */
  #becomesCompact({ puts, formatLimit = 0 }: Batch): boolean {
    return !this.#tree.isCompact && formatLimit >= FORMATS.compact && puts.some(isSmallerIfCompact);
  }

  /** The format that the store needs once it has these pairs. */
  #formatWith(pairs: Iterable<FoundPair>): number {
    let format = this.#marker.version;
    for (const [key, value] of pairs) {
      if (format === FORMAT_MAX) break;
      if (value !== undefined) format = Math.max(format, formatOf(key, value));
    }
    return format === 2 && this.#keepsFormat1 ? this.#marker.version : format;
  }

  /**
   * Raises the format number. Call it before writing the data that needs it: a crash in between
   * then leaves a number that is too high, never too low.
   */
  async #raiseFormat(format: number): Promise<void> {
    const marker = withVersion(this.#marker, format);
    try {
      await writeMarker(this.directory, marker);
    } catch (error) {
      throw this.#tree.unwritten(error);
    }
    this.#marker = marker;
    if (format >= FORMATS.compact) this.#tree.useCompactLayout();
  }

  #read<T>(read: () => T): T {
    if (this.#closing !== undefined) {
      throw new StoreReadError(`${this.directory}: the store is closed`);
    }
    try {
      return read();
    } catch (cause) {
      if (cause instanceof StoreReadError) throw cause;
      const reason = cause instanceof Error ? cause.message : String(cause);
      throw new StoreReadError(`${this.directory}: cannot read: ${reason}`, { cause });
    }
  }
}

function isSmallerIfCompact([key, value]: Pair): boolean {
  return isPackable(key, value) || isPatchable(value);
}

function checkKey({ length }: Uint8Array): void {
  if (length >= 1 && length <= KEY_BYTES_MAX) return;
  throw new InvariantError(`a key has ${length} bytes; 1 to ${KEY_BYTES_MAX} are allowed`);
}
