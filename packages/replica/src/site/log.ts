/** How far a worker has read one log, and the entries that it keeps until they are on disk. */
import type { NodeId } from "@vclock/clock";
import type { Tuning } from "../config.js";
import type { EntryInput } from "./apply-entry.js";
import type { Stamp } from "./bookmarks.js";

/** The overhead of a change beside its key and value, used only to limit memory. */
const ENTRY_OVERHEAD_BYTES = 256;

export class Log {
  readonly site: NodeId;
  /** Every entry up to here that concerns this worker was delivered. */
  passed: number;
  /** The newest entry that the log is known to have, and since when there is none newer. */
  end: number;
  endSinceMs: number;
  /** If its site was retired: the counter after its last entry. No clock gets any further. */
  counterMax: number = Number.POSITIVE_INFINITY;
  /** When the log was last looked at. */
  lookedMs: number | undefined;
  /** The entry that was last reported to wait. */
  heldAt = 0;
  /**
   * The bookmarks of the newest entry passed, and of later entries that parts filled from copies
   * already have.
   */
  bookmarks: readonly Stamp[];
  readonly #start: number;
  /** Where the log ended when it was first looked at. */
  #firstEnd = Number.POSITIVE_INFINITY;
  /** Entries in order. The first `#applied` of them are in a batch. */
  readonly #entries: EntryInput[] = [];
  #applied = 0;
  #bytes = 0;
  #isPaused = false;

  /** @param position the last entry that the store has */
  constructor(site: NodeId, position: number, nowMs: number, bookmarks: readonly Stamp[]) {
    this.site = site;
    this.bookmarks = bookmarks.filter((bookmark) => bookmark.site === site);
    this.#start = position;
    this.passed = position;
    this.end = position;
    this.endSinceMs = nowMs;
  }

  /** The next entry to apply. */
  get next(): EntryInput | undefined {
    return this.#entries[this.#applied];
  }

  /** How many entries wait for others that they depend on. */
  get waiting(): number {
    return this.#entries.length - this.#applied;
  }

  /** Whether all entries have arrived that the log had when it was first looked at. */
  get hasCaughtUp(): boolean {
    return this.passed >= this.#firstEnd;
  }

  /** Takes the next entry. Links may repeat entries when they connect again. */
  push(input: EntryInput, nowMs: number): void {
    const { sequence } = input;
    if (sequence <= this.passed) return;
    this.#pass(sequence, input.timeMs);
    this.#noteEnd(sequence, nowMs);
    this.#entries.push(input);
    this.#bytes += bytesOf(input);
  }

  /**
   * The last entry that this worker has, if the log begins so late that it may have lost the next
   * ones; otherwise `undefined`.
   *
   * @param first the oldest entry that is left
   */
  lastBefore(first: number): number | undefined {
    // At the first position check, the link has already begun to read, perhaps behind a gap.
    const last = this.lookedMs === undefined ? this.#start : this.passed;
    return first > last + 1 ? last : undefined;
  }

  looked(last: number, timeMs: number | undefined, passed: boolean, nowMs: number): void {
    if (this.lookedMs === undefined) this.#firstEnd = last;
    this.lookedMs = nowMs;
    this.#noteEnd(last, nowMs);
    if (passed && last >= this.passed) this.#pass(last, timeMs);
  }

  /** The next entry is in the open batch. */
  applied(): void {
    this.#applied++;
  }

  /** Everything up to an entry is on disk. */
  durable(sequence: number): void {
    let gone = 0;
    while (gone < this.#applied && (this.#entries[gone]?.sequence ?? 0) <= sequence) gone++;
    for (const input of this.#entries.splice(0, gone)) this.#bytes -= bytesOf(input);
    this.#applied -= gone;
  }

  /** The batches with the applied entries were refused. */
  rolledBack(): void {
    this.#applied = 0;
  }

  /**
   * Whether more entries are buffered than allowed. If so, the log stays paused until they are down
   * to half the limit.
   */
  isPaused({ waitingOperationsMax, waitingOperationBytesMax }: Tuning): boolean {
    const share = this.#isPaused ? 0.5 : 1;
    this.#isPaused =
      this.#entries.length > share * waitingOperationsMax ||
      this.#bytes > share * waitingOperationBytesMax;
    return this.#isPaused;
  }

  #pass(sequence: number, timeMs: number | undefined): void {
    const later = this.bookmarks.filter((bookmark) => bookmark.sequence > sequence);
    this.bookmarks = [{ site: this.site, sequence, timeMs }, ...later];
    this.passed = sequence;
  }

  #noteEnd(sequence: number, nowMs: number): void {
    if (sequence <= this.end) return;
    this.end = sequence;
    this.endSinceMs = nowMs;
  }
}

function bytesOf({ entry }: EntryInput): number {
  let bytes = ENTRY_OVERHEAD_BYTES * Math.max(1, entry.changes.length);
  for (const { key, value } of entry.changes) bytes += key.length + (value?.bytes.length ?? 0);
  return bytes;
}
