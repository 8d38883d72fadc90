/**
 * One connection to a store under load. Many requests may be in flight on it.
 *
 * Every method rejects when the store, or the way to it, fails.
 */
export interface StoreClient<Seen = unknown> {
  /** @returns what `replace` needs; `undefined` if the key has no value */
  read(key: string): Promise<Seen | undefined>;
  write(key: string, value: Uint8Array): Promise<unknown>;
  /** Writes if the key is still as it was read. @returns false if another write came first */
  replace(key: string, value: Uint8Array, seen: Seen | undefined): Promise<boolean>;
  /** Writes new keys in one request, in stores that can. */
  writeMany?(records: readonly StoreRecord[]): Promise<unknown>;
  close(): Promise<unknown>;
}

export type StoreRecord = readonly [key: string, value: Uint8Array];

/** Opens a connection. They are counted from 0, so that a store of several servers can spread them. */
export type Connect = (index: number) => Promise<StoreClient>;
