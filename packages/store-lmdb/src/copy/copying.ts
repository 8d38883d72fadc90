/**
 * Copies a store while it is in use.
 *
 * Walks over the keys in order, a few in each turn of the event loop. No read stays open in
 * between, so LMDB can reuse its pages. Keys that change behind the walk are copied again. At the
 * end, between two batches, the last changes are read at once: the copy is the state of that
 * moment.
 */
import { setImmediate, setTimeout as delay } from "node:timers/promises";

import type { Batch, Store } from "@vclock/replica";

import { AFTER_ALL_KEYS } from "../environment.js";
import { CopyError } from "../errors.js";
import { keyText } from "../journal/key-order.js";
import { CopyWriter } from "./format.js";

/**
 * The most that is read in one turn of the event loop, while batches wait. The tree reads pairs in
 * runs of 8, 16, 32, … 512. This is their sum, so that no pair is read and then discarded.
 */
const RECORD_PAIRS_MAX = 1016;
const RECORD_BYTES_MAX = 256 * 1024;

/** Above this number of changed keys, they are copied again before the walk continues. */
const CHANGED_KEYS_SOON = 4096;

/** How much memory changed keys may take while the reader is slow. */
const CHANGED_MEMORY_BYTES_MAX = 64 * 2 ** 20;
const MEMORY_BYTES_PER_KEY = 128;

/**
 * The limit for the last changes, which are read in one step. It rises from the minimum, because a
 * busy store changes while its changes are copied.
 */
const LAST_BYTES_MIN = 2 ** 20;
const LAST_BYTES_MAX = 32 * 2 ** 20;

/** After the walk, that limit rises by this share of the bytes that are copied again. */
const LAST_BYTES_SHARE = 1 / 16;

/** The store, as far as a copy needs it. */
export interface CopySource extends Pick<Store, "get" | "range"> {
  /** Whether a batch is in flight. */
  readonly isWriting: boolean;
  /** The format of the store now. */
  format(): number;
}

export class Copying {
  readonly #source: CopySource;
  readonly #end: Uint8Array;
  readonly #endText: string;
  readonly #writer = new CopyWriter();
  /** Keys below it are copied. `undefined`: all are. */
  #from: Uint8Array | undefined = new Uint8Array(0);
  #fromText = "";
  /** Copied keys that have changed since, and the size of their values. */
  readonly #changed = new Map<string, number>();
  #changedBytes = 0;
  #memoryBytes = 0;
  #failure: Error | undefined;
  /** Called when no batch is in flight. */
  #whenIdle: () => void = () => undefined;

  /** @param end the keys from here on are left out */
  constructor(source: CopySource, end: Uint8Array = AFTER_ALL_KEYS) {
    this.#end = end;
    this.#endText = keyText(end);
    this.#source = source;
  }

  /** Called for each batch that has become durable, before another one is written. */
  written({ puts, deletes }: Batch): void {
    if (this.#failure !== undefined) return;
    for (const [key, value] of puts) this.#note(keyText(key), value.length);
    for (const key of deletes) this.#note(keyText(key), 0);
    if (this.#memoryBytes > CHANGED_MEMORY_BYTES_MAX) this.fail(tooSlow());
  }

  /** A batch is no longer in flight, whatever became of it. */
  idle(): void {
    this.#whenIdle();
  }

  /** The copy cannot be completed. */
  fail(error: Error): void {
    this.#failure ??= error;
    this.#changed.clear();
  }

  /** @throws CopyError, and errors of reading the store */
  async *stream(): AsyncGenerator<Uint8Array, void> {
    yield this.#writer.header(this.#source.format());
    let lastBytesMax = LAST_BYTES_MIN;
    while (this.#from !== undefined || this.#changedBytes > lastBytesMax) {
      const beganAt = performance.now();
      const from = this.#changed.size < CHANGED_KEYS_SOON ? this.#from : undefined;
      const record = from === undefined ? this.#copyChanged() : this.#walk(from);
      const tookMs = performance.now() - beganAt;
      if (record.length > 0) yield record;
      // Leaves at least half of the time to the rest of the process.
      await (tookMs < 1 ? setImmediate() : delay(tookMs));
      this.#check();
      if (this.#from === undefined) lastBytesMax += record.length * LAST_BYTES_SHARE;
      if (lastBytesMax > LAST_BYTES_MAX) throw tooSlow();
    }
    yield* await this.#betweenBatches(() => this.#last());
  }

  #note(key: string, valueBytes: number): void {
    if (key >= (this.#from === undefined ? this.#endText : this.#fromText)) return;
    const former = this.#changed.get(key);
    if (former === undefined) this.#memoryBytes += key.length + MEMORY_BYTES_PER_KEY;
    this.#changedBytes += valueBytes - (former ?? -key.length);
    this.#changed.set(key, valueBytes);
  }

  /** Copies the next keys. */
  #walk(from: Uint8Array): Uint8Array {
    const puts: (readonly [Uint8Array, Uint8Array])[] = [];
    let bytes = 0;
    for (const pair of this.#source.range({ from, to: this.#end })) {
      puts.push(pair);
      bytes += pair[0].length + pair[1].length;
      if (puts.length < RECORD_PAIRS_MAX && bytes < RECORD_BYTES_MAX) continue;
      this.#from = Buffer.concat([pair[0], Buffer.of(0)]);
      this.#fromText = keyText(this.#from);
      return this.#writer.record({ puts, deletes: [] });
    }
    this.#from = undefined;
    return this.#writer.record({ puts, deletes: [] });
  }

  /** Copies some of the changed keys again. */
  #copyChanged(): Uint8Array {
    const puts: (readonly [Uint8Array, Uint8Array])[] = [];
    const deletes: Uint8Array[] = [];
    let bytes = 0;
    for (const [name, valueBytes] of this.#changed) {
      const key = Buffer.from(name, "latin1");
      const value = this.#source.get(key);
      if (value === undefined) deletes.push(key);
      else puts.push([key, value]);
      this.#changed.delete(name);
      this.#changedBytes -= name.length + valueBytes;
      this.#memoryBytes -= name.length + MEMORY_BYTES_PER_KEY;
      bytes += name.length + (value?.length ?? 0);
      if (puts.length + deletes.length === RECORD_PAIRS_MAX || bytes >= RECORD_BYTES_MAX) break;
    }
    return this.#writer.record({ puts, deletes });
  }

  #last(): readonly Uint8Array[] {
    const records: Uint8Array[] = [];
    while (this.#changed.size > 0) records.push(this.#copyChanged());
    return [...records, this.#writer.end(this.#source.format())];
  }

  /** Runs `read` at a moment when no batch is in flight, before another one can begin. */
  async #betweenBatches<T>(read: () => T): Promise<T> {
    if (this.#source.isWriting)
      return new Promise((resolve, reject) => {
        this.#whenIdle = () => {
          this.#whenIdle = () => undefined;
          try {
            this.#check();
            resolve(read());
          } catch (error) {
            reject(error);
          }
        };
      });
    return read();
  }

  #check(): void {
    if (this.#failure !== undefined) throw this.#failure;
  }
}

function tooSlow(): CopyError {
  return new CopyError(
    "the store changes faster than the copy is read; read it faster, or when there are fewer updates",
  );
}
