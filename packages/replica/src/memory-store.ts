/**
 * A {@link Store} in memory: for tests, and for servers that keep nothing on disk.
 *
 * Pairs are sorted by key in a list of bounded chunks. A look-up takes two binary searches, and an
 * insertion moves at most one chunk and the list of chunks. That is fast enough for millions of
 * pairs.
 */
import { assert } from "./assert.js";
import { compareBytes } from "./bytes/compare-bytes.js";
import { firstNotBelow } from "./bytes/first-not-below.js";
import { keptBytes } from "./bytes/shared-bytes.js";
import { StoreReadError, StoreWriteError } from "./errors.js";
import type { Batch, Range, Store } from "./store.js";

/** A longer chunk is split. */
const CHUNK_PAIRS_MAX = 512;
/** V8 gives a longer array a buffer outside its heap, which is slow to allocate. */
const HEAP_BYTES_MAX = 64;

interface Chunk {
  readonly keys: Uint8Array[];
  readonly values: Uint8Array[];
}

/**
 * The store in memory.
 *
 * It is as strict as a store on a disk: a batch takes effect only when the promise of `write`
 * resolves, bytes are copied on `write` and on `get`, and a second write at the same time is an
 * error.
 *
 * @example
 * const store = new MemoryStore();
 * await store.write({ puts: [[Uint8Array.of(1), Uint8Array.of(2)]], deletes: [] });
 * store.get(Uint8Array.of(1)) //=> Uint8Array.of(2)
 */
export class MemoryStore implements Store {
  /** Never holds an empty chunk. */
  readonly #chunks: Chunk[] = [];
  #size = 0;
  #generation = 0;
  #writing: Promise<void> | undefined;
  #closed = false;

  /** How many keys there are. */
  get size(): number {
    return this.#size;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    this.#assertReadable();
    const { chunk, at, isThere } = this.#seek(key);
    return isThere ? copyOf(chunk?.values[at] as Uint8Array) : undefined;
  }

  *range({ from, to }: Range): Generator<readonly [key: Uint8Array, value: Uint8Array], void> {
    this.#assertReadable();
    const generation = this.#generation;
    let { chunkAt, at } = this.#seek(from);
    for (let chunk = this.#chunks[chunkAt]; chunk !== undefined; chunk = this.#chunks[++chunkAt]) {
      for (; at < chunk.keys.length; at++) {
        const key = chunk.keys[at] as Uint8Array;
        if (compareBytes(key, to) >= 0) return;
        yield [copyOf(key), copyOf(chunk.values[at] as Uint8Array)];
        assert(generation === this.#generation, () => "a store was written during an iteration");
      }
      at = 0;
    }
  }

  async write(batch: Batch): Promise<void> {
    if (this.#closed) throw new StoreWriteError("the store is closed, and nothing was written");
    assert(
      this.#writing === undefined,
      () => "a store was given a second batch before the first was written",
    );
    this.#writing = Promise.resolve();
    await this.#writing;
    this.#apply(batch);
    this.#writing = undefined;
  }

  async close(): Promise<void> {
    this.#closed = true;
    await this.#writing;
  }

  #apply(batch: Batch): void {
    this.#generation++;
    for (const key of batch.deletes) this.#delete(key);
    for (const [key, value] of batch.puts) this.#put(key.slice(), value.slice());
  }

  #put(key: Uint8Array, value: Uint8Array): void {
    const { chunk, chunkAt, at, isThere } = this.#seek(key);
    if (chunk === undefined) {
      this.#chunks.push({ keys: [key], values: [value] });
      this.#size++;
      return;
    }
    if (isThere) {
      chunk.values[at] = value;
      return;
    }
    chunk.keys.splice(at, 0, key);
    chunk.values.splice(at, 0, value);
    this.#size++;
    if (chunk.keys.length > CHUNK_PAIRS_MAX) this.#split(chunk, chunkAt, at);
  }

  /**
   * Splits a chunk. Keys inserted in ascending order leave full chunks, and others half-full ones.
   */
  #split(chunk: Chunk, chunkAt: number, insertedAt: number): void {
    const appended = insertedAt === chunk.keys.length - 1;
    const cutAt = appended ? insertedAt : chunk.keys.length >> 1;
    this.#chunks.splice(chunkAt + 1, 0, {
      keys: chunk.keys.splice(cutAt),
      values: chunk.values.splice(cutAt),
    });
  }

  #delete(key: Uint8Array): void {
    const { chunk, chunkAt, at, isThere } = this.#seek(key);
    if (chunk === undefined || !isThere) return;
    chunk.keys.splice(at, 1);
    chunk.values.splice(at, 1);
    this.#size--;
    if (chunk.keys.length === 0) this.#chunks.splice(chunkAt, 1);
  }

  /** Where a key is, or would be inserted. There is no chunk in an empty store. */
  #seek(key: Uint8Array) {
    const chunkAt = this.#chunkFor(key);
    const chunk = this.#chunks[chunkAt];
    const at = firstNotBelow(chunk?.keys ?? [], (each) => each, key);
    const found = chunk?.keys[at];
    return { chunk, chunkAt, at, isThere: found !== undefined && compareBytes(found, key) === 0 };
  }

  /** The only chunk that can have the key: the last whose first key is not above it, or else 0. */
  #chunkFor(key: Uint8Array): number {
    const at = firstNotBelow(this.#chunks, ({ keys }) => keys[0] as Uint8Array, key);
    const first = this.#chunks[at]?.keys[0];
    return first !== undefined && compareBytes(first, key) === 0 ? at : Math.max(0, at - 1);
  }

  #assertReadable(): void {
    if (this.#closed) throw new StoreReadError("the store is closed");
  }
}

function copyOf(bytes: Uint8Array): Uint8Array {
  if (bytes.length <= HEAP_BYTES_MAX) return bytes.slice();
  const copy = keptBytes(bytes.length);
  copy.set(bytes);
  return copy;
}
