/**
 * Copies the content of a segment into LMDB: the newest value of each key, in order of the keys.
 * The transactions are large enough to be efficient and small enough to let others use the disk in
 * between.
 *
 * What the next segment has replaced is left out, since the journal has it. So the later a
 * checkpoint runs, the less it writes.
 *
 * A checkpoint can stop and start again at any time. Until its last transaction marks it as
 * complete, reads prefer the journal.
 */
import { setImmediate } from "node:timers/promises";

import { StoreFullError } from "@vclock/replica";

import { COMMIT_ENTRIES_MIN } from "../room.js";
import type { Pair } from "../rows.js";
import type { Tree } from "../tree.js";
import { NODE_EXTRA_BYTES } from "./overlay.js";
import type { Segment } from "./segment.js";
import { statePair } from "./state.js";
import { TreeKeys } from "./tree-keys.js";

/**
 * The size limit of one transaction. It is higher for a large segment, so that this takes no more
 * syncs than a segment of 16 MiB.
 */
const COMMIT_BYTES_MAX = 512 * 1024;
const COMMIT_SEGMENT_SHARE = 1 / 32;
/** A short entry counts as so many bytes: it may change a page of its own. */
const ENTRY_BYTES_MIN = 1024;

/** The number of keys to process before yielding to the event loop. */
const TURN_KEYS_MAX = 2048;

export interface CheckpointParts {
  readonly tree: Tree;
  /** What to copy. It takes no more batches. */
  readonly segment: Segment;
  /** The segment that takes batches meanwhile. */
  readonly next: Segment;
  /** The seed of the checksums of the journal's records. */
  readonly seed: number | undefined;
}

export class Checkpoint {
  readonly #parts: CheckpointParts;
  /** Which entries of the segment to write, in the order of their keys. */
  #entries: Uint32Array | undefined;
  #at = 0;
  #writtenBytes = 0;
  #isDone = false;
  readonly #bytesMax: number;
  #entriesMax: number;

  constructor(parts: CheckpointParts) {
    this.#parts = parts;
    this.#bytesMax = Math.max(COMMIT_BYTES_MAX, COMMIT_SEGMENT_SHARE * parts.segment.size);
    this.#entriesMax = this.#bytesMax / ENTRY_BYTES_MIN;
  }

  /** The share of the keys that LMDB has: 0 to 1. */
  get progress(): number {
    if (this.#entries === undefined) return 0;
    return this.#entries.length === 0 ? 1 : this.#at / this.#entries.length;
  }

  /** How much of the segment LMDB has, as `Overlay.bytes` counts it. */
  get writtenBytes(): number {
    return this.#writtenBytes;
  }

  /** Whether LMDB has all, and has recorded that. */
  get isDone(): boolean {
    return this.#isDone;
  }

  /**
   * Makes one transaction. One at a time.
   *
   * @throws StoreFullError if there is no room. May be called again.
   * @throws StoreWriteError if it is unknown how much LMDB has
   */
  async advance(): Promise<void> {
    const entries = (this.#entries ??= await this.#findEntries());
    for (;;) {
      const { puts, deletes, next, bytes } = this.#gather(entries);
      const takenBytes = bytes + NODE_EXTRA_BYTES * puts.length;
      const isLast = next === entries.length;
      if (isLast) {
        const { segment, seed } = this.#parts;
        puts.push(statePair({ applied: segment.lastNumber, seed }));
      }
      try {
        await this.#parts.tree.commit({ puts, deletes });
        this.#at = next;
        this.#writtenBytes += takenBytes;
        this.#isDone = isLast;
        return;
      } catch (error) {
        if (!(error instanceof StoreFullError) || this.#entriesMax === COMMIT_ENTRIES_MIN)
          throw error;
        this.#entriesMax = Math.max(COMMIT_ENTRIES_MIN, this.#entriesMax >> 2);
      }
    }
  }

  /**
   * The entries that LMDB has to write or delete. A key that was created and deleted within the
   * journal is not in LMDB. Most deleted keys are of this kind.
   */
  async #findEntries(): Promise<Uint32Array> {
    const { tree, segment, next } = this.#parts;
    const { overlay } = segment;
    const inTree = new TreeKeys(tree);
    const wanted = new Uint32Array(overlay.size);
    let count = 0;
    for (let entry = 0; entry < overlay.size; entry++) {
      const isWanted = overlay.isDeleted(entry)
        ? inTree.mayHave(overlay.key(entry))
        : !next.replaces(overlay, entry);
      if (isWanted) wanted[count++] = entry;
      if ((entry + 1) % TURN_KEYS_MAX === 0) await setImmediate();
    }
    const entries = wanted.subarray(0, count);
    for (const _ of overlay.sort(entries)) await setImmediate();
    return entries;
  }

  /** Collects the content of one transaction. */
  #gather(entries: Uint32Array): {
    puts: Pair[];
    deletes: Uint8Array[];
    next: number;
    bytes: number;
  } {
    const { overlay } = this.#parts.segment;
    const { next } = this.#parts;
    const puts: Pair[] = [];
    const deletes: Uint8Array[] = [];
    let bytes = 0;
    let at = this.#at;
    while (at < entries.length && bytes < this.#bytesMax) {
      if (puts.length + deletes.length >= this.#entriesMax) break;
      const entry = entries[at++] as number;
      if (next.replaces(overlay, entry)) continue;
      const key = overlay.key(entry);
      const value = overlay.value(entry);
      if (value) {
        puts.push([key, value]);
        bytes += key.length + value.length;
      } else deletes.push(key);
    }
    return { puts, deletes, next: at, bytes };
  }
}
