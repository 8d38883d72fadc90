/**
 * Moves the pairs that were written before format 7 into packs, while the store is in use.
 *
 * Each step is one transaction, which also records how far the conversion has got. It changes no
 * key and no value, and the store is valid before and after it. So the conversion can stop at any
 * time, and waits while the disk is full.
 */
import { setTimeout as delay } from "node:timers/promises";

import { StoreError, StoreFullError, type Batch } from "@vclock/replica";

import { AFTER_ALL_KEYS, CONVERSION_KEY } from "../environment.js";
import type { Pair } from "../rows.js";
import type { Tree } from "../tree.js";
import { isPackable } from "./groups.js";

/** The most that one step reads. Requests wait meanwhile. */
const STEP_PAIRS_MAX = 512;
const STEP_BYTES_MAX = 1024 * 1024;

/** Among plain keys, a step has nothing to write. Its progress is recorded only this often. */
const STEPS_PER_RECORD = 100;

const FULL_RETRY_MS = 1_000;

export class Conversion {
  /** Resolves when it is complete, stopped, or has met damage. */
  readonly ended: Promise<void>;
  readonly #tree: Tree;
  readonly #stopping = new AbortController();
  #steps = 0;

  constructor(tree: Tree) {
    this.#tree = tree;
    this.ended = this.#run().catch((error: unknown) => {
      // The store works without the conversion, and the next process continues it. Reads and
      // checkpoints report the same damage, or the same failing disk.
      if (!(error instanceof StoreError) && !this.#stopping.signal.aborted) throw error;
    });
  }

  /** Resolves when no step is in flight. */
  stop(): Promise<void> {
    this.#stopping.abort();
    return this.ended;
  }

  async #run(): Promise<void> {
    const { signal } = this.#stopping;
    let from = this.#tree.get(CONVERSION_KEY) ?? new Uint8Array(0);
    while (!isEnd(from)) {
      const beganAt = performance.now();
      const next = await this.#step(from);
      from = next ?? from;
      // Leaves at least half of the time to the rest of the process.
      await delay(next ? performance.now() - beganAt : FULL_RETRY_MS, undefined, { signal });
    }
  }

  /** @returns where the next step begins; `undefined` if there was no room */
  async #step(from: Uint8Array): Promise<Uint8Array | undefined> {
    let next = from;
    const gather = (): Batch | undefined => {
      const found = this.#packableFrom(from);
      ({ next } = found);
      const isDue = isEnd(next) || ++this.#steps % STEPS_PER_RECORD === 0;
      if (found.puts.length === 0 && !isDue) return undefined;
      return { puts: [...found.puts, [CONVERSION_KEY, next]], deletes: [] };
    };
    try {
      await this.#tree.rewrite(gather);
      return next;
    } catch (error) {
      if (error instanceof StoreFullError) return undefined;
      throw error;
    }
  }

  /** A damaged value stays where it is, until it is replaced. */
  #packableFrom(from: Uint8Array): { puts: Pair[]; next: Uint8Array } {
    const puts: Pair[] = [];
    let pairs = 0;
    let bytes = 0;
    for (const [key, value] of this.#tree.pairsAlone({ from, to: AFTER_ALL_KEYS })) {
      if (value !== undefined && isPackable(key, value)) puts.push([key, value]);
      bytes += value?.length ?? 0;
      if (++pairs === STEP_PAIRS_MAX || bytes >= STEP_BYTES_MAX)
        return { puts, next: Uint8Array.of(...key, 0) };
    }
    return { puts, next: END };
  }
}

/** No pair that can be packed starts with this byte, or comes after it. */
const END = Uint8Array.of(0xff);

function isEnd(from: Uint8Array): boolean {
  return from[0] === END[0];
}
