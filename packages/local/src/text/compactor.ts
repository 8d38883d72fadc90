/**
 * Replaces the confirmed updates of a document by a snapshot, as housekeeping.
 *
 * A snapshot contains every update that it replaces, and those are deleted no earlier than it
 * reaches the servers. So any number of devices can do this at once: at worst, several snapshots
 * remain until the next time.
 *
 * @see SPEC.md T-2
 */
import { type Entry, remove } from "@vclock/sdk";
import * as Y from "yjs";
import { type Foundation, housekeep, type Housekeeping, type Write } from "../foundation/index.js";
import { merge } from "./apply.js";
import {
  applyAll,
  bytesOf,
  condense,
  isWrittenBy,
  type Part,
  SNAPSHOT,
  split,
  type StoredUpdate,
  type Updates,
} from "./updates.js";

/** A snapshot is due after this many updates, or up to twice as many. */
export const UPDATES_MIN = 24;
/**
 * A large document waits for one more update per so many bytes, because its snapshot costs more.
 */
export const BYTES_PER_UPDATE: number = 16 * 1024;
/** The most deletes in one request. */
const DELETES_MAX = 400;
/** The most bytes of updates that are joined in place of a snapshot. They fit into one key. */
const JOINED_BYTES_MAX = 192 * 1024;
/**
 * A snapshot is also due after the user has deleted this much, and this share of what is stored.
 */
const DELETED_MIN = 4_096;
const DELETED_SHARE = 1 / 4;
/**
 * A snapshot is charged to its writer. It may add this much of other users' text to their quota.
 */
const ADDED_BYTES_MAX = 8 * 1024;
/** With this many updates, a snapshot may add any amount. */
const UPDATES_MAX = 200;

/** Which deleted content a document keeps. */
type GcOptions = Pick<Y.Doc, "gc" | "gcFilter">;

export class Compactor {
  readonly #foundation: Foundation;
  readonly #prefix: string;
  readonly #doc: GcOptions;
  readonly #updates: Updates;
  /** Random, so that devices that edit together do not all compact at once. */
  readonly #threshold: number;
  /** The updates that the last attempt has seen. They do not make the next one due. */
  #tried = new WeakSet<StoredUpdate>();
  /** How many characters the user has deleted since the last attempt. */
  #deleted = 0;
  /** The last key that a confirmed write has deleted. The copy has it until the next pull. */
  #lastDeleted: string | undefined;
  #isBusy = false;
  #isStopped = false;

  constructor(foundation: Foundation, prefix: string, doc: GcOptions, updates: Updates) {
    this.#foundation = foundation;
    this.#prefix = prefix;
    this.#doc = doc;
    this.#updates = updates;
    this.#threshold = UPDATES_MIN * (1 + foundation.random());
  }

  /** Whether the servers may get, or have, a snapshot that the copy does not show yet. */
  get isAheadOfCopy(): boolean {
    const key = this.#lastDeleted;
    return this.#isBusy || (key !== undefined && this.#foundation.peek(key).length > 0);
  }

  /** Compacts for as long as enough updates have collected. */
  async advance(): Promise<void> {
    while (this.#mayStart && this.#isDue) {
      const { confirmed } = this.#updates;
      const addedMax = confirmed.length < UPDATES_MAX ? ADDED_BYTES_MAX : Infinity;
      await this.#compact(bytesOf(this.#ownOf(confirmed)) + addedMax);
    }
  }

  /** Compacts what earlier visits have left. A user who has only read makes no attempt. */
  async catchUp(): Promise<void> {
    if (this.#ownOf(this.#updates.confirmed).length > 0) await this.advance();
  }

  noteDeleted(characters: number): void {
    this.#deleted += characters;
  }

  /** Deletes the parts of updates that will never be complete, because a part was discarded. */
  async sweep(): Promise<void> {
    const parts = this.#updates.partsWithout(this.#foundation.discardedKeys());
    await housekeep(this.#foundation, (job) => deleteAll(job, deletesOf(parts)));
  }

  /** Compacts if that makes room in the user's quota. */
  async makeRoom(): Promise<void> {
    const own = this.#ownOf(this.#updates.confirmed);
    if (this.#mayStart && own.length > 0) await this.#compact(bytesOf(own) - 1);
  }

  /** The updates are no longer current, so a snapshot could bring back a deleted document. */
  stop(): void {
    this.#isStopped = true;
  }

  get #mayStart(): boolean {
    return !this.#isBusy && !this.#isStopped;
  }

  get #isDue(): boolean {
    const { confirmed, pending } = this.#updates;
    const deletedMin = Math.max(DELETED_MIN, DELETED_SHARE * bytesOf(confirmed));
    if (pending.length === 0 && this.#deleted >= deletedMin) return true;
    const largest = confirmed.reduce((most, { bytes }) => Math.max(most, bytes), 0);
    const fresh = confirmed.filter((each) => !this.#tried.has(each));
    return fresh.length >= this.#threshold + largest / BYTES_PER_UPDATE;
  }

  /** @param bytesMax a larger snapshot is not written */
  async #compact(bytesMax: number): Promise<void> {
    const { confirmed } = this.#updates;
    this.#tried = new WeakSet(confirmed);
    if (this.#updates.pending.length === 0) this.#deleted = 0;
    // The open document also has edits that the servers may still reject.
    const scratch = new Y.Doc({ gc: this.#doc.gc, gcFilter: this.#doc.gcFilter });
    applyAll(scratch, confirmed);
    const snapshot = Y.encodeStateAsUpdate(scratch);
    confirmed.sort((a, b) => b.bytes - a.bytes);
    this.#isBusy = true;
    try {
      await housekeep(this.#foundation, async (housekeeping) => {
        const job: Housekeeping = { write: (writes) => this.#write(housekeeping, writes) };
        if (snapshot.length <= bytesMax && (await this.#replace(job, confirmed, snapshot))) return;
        await this.#condenseOwn(job, confirmed, scratch);
      });
    } finally {
      this.#isBusy = false;
    }
  }

  async #write(job: Housekeeping, writes: readonly Write[]): Promise<boolean> {
    const isConfirmed = await job.write(writes);
    const [key, value] = writes.at(-1) ?? [];
    if (isConfirmed && value === remove) this.#lastDeleted = key;
    return isConfirmed;
  }

  /**
   * @param updates the largest first
   * @returns whether it has replaced any
   */
  async #replace(
    job: Housekeeping,
    updates: readonly StoredUpdate[],
    snapshot: Uint8Array,
  ): Promise<boolean> {
    const parts = split(this.#prefix, snapshot, SNAPSHOT);
    // Another snapshot has only what came before its first part. This one has all of that too,
    // unless a pending update hides an earlier version of its key.
    const unfinished = this.#updates.pending.length === 0 ? this.#updates.unfinished : [];
    const deletes = deletesOf([...unfinished, ...updates.flatMap(({ entries }) => entries)]);
    const atomic = [...parts, ...deletes.slice(0, DELETES_MAX)];
    if (this.#foundation.fitsOneRequest(atomic)) {
      if (!(await job.write(atomic))) return false;
      await deleteAll(job, deletes.slice(DELETES_MAX));
      return true;
    }
    // Several requests need room for the document twice, so they must be worth it.
    const isWorthwhile = 2 * snapshot.length <= bytesOf(updates) || unfinished.length > 0;
    if (!isWorthwhile || !(await writeParts(job, parts))) return this.#joinSmallest(job, updates);
    await deleteAll(job, deletes);
    return true;
  }

  /** Leaves the text of other users in their keys. @param updates the largest first */
  async #condenseOwn(
    job: Housekeeping,
    updates: readonly StoredUpdate[],
    scratch: Y.Doc,
  ): Promise<void> {
    const own = this.#ownOf(updates).slice(0, DELETES_MAX);
    const condensed = condense(scratch, own);
    if (condensed.length >= bytesOf(own)) return;
    const deletes = deletesOf(own.flatMap(({ entries }) => entries));
    const atomic = [...split(this.#prefix, condensed), ...deletes];
    if (this.#foundation.fitsOneRequest(atomic)) await job.write(atomic);
  }

  #ownOf(updates: readonly StoredUpdate[]): StoredUpdate[] {
    return updates.filter((each) => isWrittenBy(each, this.#foundation.user));
  }

  /** Keeps the keys few, but frees no deleted text. @param updates the largest first */
  async #joinSmallest(job: Housekeeping, updates: readonly StoredUpdate[]): Promise<boolean> {
    const smallest = updates.slice(-DELETES_MAX);
    while (bytesOf(smallest) > JOINED_BYTES_MAX) smallest.shift();
    if (smallest.length < 2) return false;
    const joined = merge(smallest.flatMap(({ values }) => values));
    const deletes = deletesOf(smallest.flatMap(({ entries }) => entries));
    return job.write([...split(this.#prefix, joined), ...deletes]);
  }
}

/** With its context, a delete leaves any version that has arrived since. */
export function deletesOf(entries: readonly Entry<unknown>[]): Write[] {
  return entries.map(({ key, context }) => [key, remove, { context }]);
}

/** @returns whether the servers have all parts. If not, it frees the room of the others */
async function writeParts(job: Housekeeping, parts: readonly Part[]): Promise<boolean> {
  for (const part of parts) {
    if (await job.write([part])) continue;
    await job.write(parts.map(([key]) => [key, remove]));
    return false;
  }
  return true;
}

async function deleteAll(job: Housekeeping, deletes: readonly Write[]): Promise<void> {
  for (let at = 0; at < deletes.length; at += DELETES_MAX)
    if (!(await job.write(deletes.slice(at, at + DELETES_MAX)))) return;
}
