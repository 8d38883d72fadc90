/**
 * One connection to a store under load. Many requests may be in flight on it.
 *
 * Every method rejects when the store, or the way to it, fails.
 */
export interface StoreClient {
  /** @returns `undefined` if the key has no value */
  read(key: string): Promise<unknown>;
  write(key: string, value: Uint8Array): Promise<unknown>;
  close(): Promise<unknown>;
}

export type StoreRecord = readonly [key: string, value: Uint8Array];

/**
 * Opens a connection. They are counted from 0, so that a store of several servers can spread them.
 */
export type Connect = (index: number) => Promise<StoreClient>;
