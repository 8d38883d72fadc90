import { StoreFailedError, StoreFullError } from "@vclock/sdk";

/**
 * Where a device keeps its data: a list of entries, each with a position. Positions are positive
 * integers, and grow.
 *
 * Several tabs or processes may use one storage at the same time. `@vclock/local/conformance` tests
 * an implementation.
 */
export interface DeviceStorage {
  /** The position of the last entry; 0 if there is none. */
  last(): Promise<number>;
  /** The entries after a position, in order, as they were at one moment. */
  read(after: number): Promise<readonly Uint8Array[]>;
  /**
   * Adds an entry in one atomic step, and resolves when it is on disk. Rejects with an error named
   * `QuotaExceededError` if there is no room.
   *
   * @returns `false`, and changes nothing, if the last position is not `entry.after`
   */
  append(entry: StorageEntry): Promise<boolean>;
  close(): Promise<void>;
}

export interface StorageEntry {
  readonly after: number;
  readonly position: number;
  readonly bytes: Uint8Array;
  /** Whether to remove all earlier entries, in the same step. */
  readonly replaces: boolean;
}

/**
 * The storages of this package keep some room in reserve. They add an entry only if the reserve
 * fits too, unless the entry may use it.
 */
export interface OwnEntry extends StorageEntry {
  readonly usesReserve?: boolean;
  /** Only the entry that starts a rewrite may use the second half, so deletes cannot use it up. */
  readonly usesAllReserve?: boolean;
  /** A storage may call this as soon as no other entry can take the position. */
  readonly onTurn?: (() => void) | undefined;
}

/** The storages of this package also have a place for the content of files. */
export interface OwnStorage extends DeviceStorage {
  readonly files?: (FileStorage & { clear(): Promise<void> }) | FilesInMemory;
}

export type FilesInMemory = Map<string, StoredFile & { readonly blob: Blob }>;

export interface FileStorage {
  list(): Promise<readonly StoredFile[]>;
  /** Also records the time of this use. */
  read(name: string, usedAtMs: number): Promise<Blob | undefined>;
  /** Resolves when the file is on disk. Rejects like {@link DeviceStorage.append}. */
  write(name: string, blob: Blob, usedAtMs: number): Promise<void>;
  remove(name: string): Promise<void>;
}

export interface StoredFile {
  readonly name: string;
  readonly size: number;
  readonly usedAtMs: number;
}

/** How many halves of the reserve must be left after an entry. */
export function halvesKept({ usesReserve, usesAllReserve }: OwnEntry): number {
  if (usesAllReserve) return 0;
  return usesReserve ? 1 : 2;
}

export const HALF_RESERVE_BYTES: number = 96 * 1024;

/** The bytes are random, because storages may compress their data. */
export function reserveBytes(halves: number): Uint8Array {
  const words = new Uint32Array((halves * HALF_RESERVE_BYTES) / Uint32Array.BYTES_PER_ELEMENT);
  return new Uint8Array(words.map(() => 2 ** 32 * Math.random()).buffer);
}

export function isQuotaError(error: unknown): boolean {
  return (Object(error) as Partial<Error>).name === "QuotaExceededError";
}

/** @param what the storage has */
export function outdatedError(what: string, cause?: unknown): StoreFailedError {
  const message = `The storage of this device has ${what}, which needs a later release of the app`;
  const hint = "Reload the page, or update the app. The data and the pending changes are intact.";
  return new StoreFailedError(message, { cause, hint, detail: "outdated" });
}

export function storageError(cause: unknown): StoreFailedError | StoreFullError {
  if (cause instanceof StoreFailedError) return cause;
  const { name, message } = Object(cause) as Partial<Error>;
  if (name === "VersionError") return outdatedError("a later version in IndexedDB", cause);
  if (!isQuotaError(cause))
    return new StoreFailedError(`The storage of this device failed: ${message}`, { cause });
  const hint = "Free some space on the device. Reads still work.";
  return new StoreFullError("The storage of this device is full", {
    cause,
    hint,
    detail: "device-full",
  });
}

/** A storage that lasts as long as the object does. You can open it again after `close`. */
export function memoryStorage(): DeviceStorage {
  const entries: StorageEntry[] = [];
  const last = (): number => entries.at(-1)?.position ?? 0;
  const storage: OwnStorage = {
    files: new Map(),
    last: async () => last(),
    read: async (after) => entries.flatMap((each) => (each.position > after ? [each.bytes] : [])),
    async append(entry) {
      if (entry.after !== last()) return false;
      if (entry.replaces) entries.length = 0;
      entries.push(entry);
      return true;
    },
    async close() {},
  };
  return storage;
}
