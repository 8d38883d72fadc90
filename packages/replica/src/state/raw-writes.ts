/**
 * What a batch writes besides containers, the index and the two main records: the staging area,
 * marks, and a bootstrap transfer.
 */

/** A key and a value for the store. */
export type StorePut = readonly [storeKey: Uint8Array, value: Uint8Array];

/** Adds a pair to the batch that is being sealed. Without a value, it removes the key. */
export type Write = (storeKey: Uint8Array, value: Uint8Array | undefined) => void;

export class RawWrites {
  readonly #named = new Map<string, readonly [Uint8Array, Uint8Array | undefined]>();
  readonly #filled: StorePut[] = [];
  #wiped: readonly Uint8Array[] = [];

  /** Whether it writes to the staging area or a mark. */
  get hasNamed(): boolean {
    return this.#named.size > 0;
  }

  /** Whether it writes or removes containers. */
  get changesContainers(): boolean {
    return this.#filled.length > 0 || this.#wiped.length > 0;
  }

  get isEmpty(): boolean {
    return !this.hasNamed && !this.changesContainers;
  }

  /** Replaces an earlier write of the same name. Each of the store's keys has a name of its own. */
  set(name: string, storeKey: Uint8Array, value: Uint8Array | undefined): void {
    this.#named.set(name, [storeKey, value]);
  }

  fill(entries: readonly StorePut[]): void {
    for (const entry of entries) this.#filled.push(entry);
  }

  wipe(storeKeys: readonly Uint8Array[]): void {
    this.#wiped = storeKeys;
  }

  forEach(write: Write): void {
    for (const [storeKey, value] of this.#named.values()) write(storeKey, value);
    for (const [storeKey, value] of this.#filled) write(storeKey, value);
    for (const storeKey of this.#wiped) write(storeKey, undefined);
  }
}
