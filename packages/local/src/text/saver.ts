/** Stores the edits of a document, in order with the copy's other changes. @see SPEC.md T-1 */
import {
  type Failure,
  failureOf,
  type Foundation,
  type Outcome,
  type Transaction,
} from "../foundation/index.js";
import { merge } from "./apply.js";
import { type Part, split, writeOf } from "./updates.js";

/**
 * Keystrokes are added to one key until it has this size. That keeps the keys few, and lets the
 * outbox drop the versions that it has not sent yet.
 */
const BATCH_BYTES = 1_024;

export interface SaverEvents {
  /** @param error why this device could not store the edits */
  stored(error: Failure | undefined): void;
  outcome(outcome: Outcome): void;
}

/** The last key that was written. */
interface Batch {
  readonly part: Part;
  readonly tracking: AbortController;
}

export class Saver {
  readonly #foundation: Foundation;
  readonly #prefix: string;
  readonly #events: SaverEvents;
  /** Edits that cannot be stored stay here, for the next attempt. */
  #unsaved: Uint8Array[] = [];
  /** A transaction that waits for the previous one, and collects edits meanwhile. */
  #waiting: { readonly transaction: Transaction; readonly updates: Uint8Array[] } | undefined;
  #batch: Batch | undefined;

  constructor(foundation: Foundation, prefix: string, events: SaverEvents) {
    this.#foundation = foundation;
    this.#prefix = prefix;
    this.#events = events;
  }

  save(update: Uint8Array): void {
    // An edit must not overtake a later transaction, which may remove a member.
    if (this.#waiting?.transaction.isLast) this.#waiting.updates.push(update);
    else void this.flush([update]).catch(failureOf);
  }

  /** Stores an update that depends on what the copy has after the earlier edits. */
  saveComputed(compute: (transaction: Transaction) => Promise<Uint8Array | undefined>): void {
    const body = async (transaction: Transaction): Promise<void> => {
      const update = await compute(transaction);
      if (update !== undefined) this.#unsaved.push(update);
      await this.#write(transaction);
    };
    void this.#foundation.transact(body, [this.#prefix]).catch(failureOf);
  }

  /** Resolves when these and all earlier edits are stored. */
  flush(updates: Uint8Array[] = []): Promise<void> {
    const body = async (transaction: Transaction): Promise<void> => {
      this.#waiting = { transaction, updates };
      await transaction.ready;
      if (this.#waiting?.transaction === transaction) this.#waiting = undefined;
      this.#unsaved = this.#unsaved.concat(updates);
      await this.#write(transaction);
    };
    return this.#foundation.transact(body, [this.#prefix]);
  }

  /** Makes later edits use a new key. */
  endBatch(): void {
    const body = async ({ ready }: Transaction): Promise<void> => {
      await ready;
      this.#batch = undefined;
    };
    void this.#foundation.transact(body, [this.#prefix]);
  }

  async #write(transaction: Transaction): Promise<void> {
    if (this.#unsaved.length === 0) return;
    const update = merge(this.#unsaved);
    const batch = this.#batch;
    const fits = batch !== undefined && batch.part[1].length + update.length <= BATCH_BYTES;
    const parts: Part[] = fits
      ? [[batch.part[0], merge([batch.part[1], update])]]
      : split(this.#prefix, update);
    const tracking = new AbortController();
    const onOutcome = (outcome: Outcome): void => this.#events.outcome(outcome);
    const options = { onOutcome, signal: tracking.signal };
    try {
      const writes = parts.map((part) => writeOf(this.#prefix, part));
      await Promise.all(writes.map((write) => transaction.write([write], options)));
    } catch (error) {
      this.#events.stored(failureOf(error));
      throw error;
    }
    // The new value contains the old one, whose outcome therefore does not matter.
    if (fits) batch.tracking.abort();
    this.#unsaved = [];
    this.#batch = parts.length === 1 ? { part: parts[0] as Part, tracking } : undefined;
    this.#events.stored(undefined);
  }
}
