/**
 * What a replica needs from a disk: an ordered map from bytes to bytes, read synchronously and
 * written in atomic batches.
 *
 * To test an implementation, use the suite of `@vclock/replica/conformance`.
 */

/** Puts and deletes that become durable together or not at all. No key occurs twice. */
export interface Batch {
  readonly puts: readonly (readonly [key: Uint8Array, value: Uint8Array])[];
  readonly deletes: readonly Uint8Array[];
  /**
   * This batch may use the reserve of a full store: it frees room, or has what other servers sent.
   */
  readonly reserve?: boolean;
  /**
   * The process has nothing else to do until this batch is durable. The store may block it
   * meanwhile, if that is quicker.
   */
  readonly mayBlock?: boolean;
  /**
   * The newest format that the store may move to for a better layout. Without it, the store keeps
   * its layout.
   */
  readonly formatLimit?: number | undefined;
}

/** The keys `k` with `from <= k < to`, in the order of their bytes. */
export interface Range {
  readonly from: Uint8Array;
  readonly to: Uint8Array;
}

export interface Store {
  /**
   * The value last committed under `key`, or `undefined` if there is none.
   *
   * The bytes stay valid and unchanged until the current turn of the event loop ends. Copy them to
   * keep them longer.
   *
   * @throws StoreReadError if the key cannot be read. Never return `undefined` then.
   */
  get(key: Uint8Array): Uint8Array | undefined;

  /**
   * Pairs of the range in ascending order, read while the caller iterates. The caller does not
   * write during the iteration, and ends it within one turn of the event loop.
   *
   * @throws StoreReadError if the range cannot be read.
   */
  range(range: Range): Iterable<readonly [key: Uint8Array, value: Uint8Array]>;

  /**
   * Makes the batch durable: when the promise resolves, a crash of process or machine does not undo
   * it, and `get` and `range` show it. The caller waits for it before it writes again, and does not
   * change the batch's arrays until then.
   *
   * @throws StoreFullError (as a rejection) if there is no room. Nothing of the batch is written,
   *   and the store can still be used.
   * @throws StoreWriteError if it is unknown what is on disk. The caller stops using the store.
   */
  write(batch: Batch): Promise<void>;

  /** Releases the store, after the current write has ended. */
  close(): Promise<void>;
}
