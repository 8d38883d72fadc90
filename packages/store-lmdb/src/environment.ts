/**
 * The LMDB environment of one directory: lmdb with the options that make it safe.
 *
 * - `overlappingSync: false`: a commit's promise resolves only once pages and header are on the
 *   disk.
 * - `eventTurnBatching: false`, and a `batchStartThreshold` that is never reached: a batch reaches
 *   the writing thread as a whole. If its commit fails, its own promise rejects. By default,
 *   another promise rejects that nothing can handle, which ends the process.
 * - a map of the final size: lmdb would otherwise map the file again during a transaction, and
 *   crash if that fails.
 */
import { openAsClass, type RootDatabaseOptionsWithPath } from "lmdb";

import { copied } from "./copied.js";

/** The rows of one kind in LMDB: pairs, or packs. */
export interface Rows {
  get(key: Uint8Array): Uint8Array | undefined;
  getRange(options: {
    start: Uint8Array;
    end: Uint8Array;
    exclusiveStart: boolean;
  }): Iterable<{ readonly key: Uint8Array; readonly value: Uint8Array }>;
  put(key: Uint8Array, value: Uint8Array): unknown;
  remove(key: Uint8Array): unknown;
}

/** What this package uses of lmdb's `Database`. Some of it is missing from lmdb's own types. */
export interface Database extends Rows {
  readonly env: { info(): { readonly numReaders: number; readonly lastPageNumber: number } };
  batch(operations: () => void): Promise<boolean>;
  transactionSync<T>(operations: () => T): T;
  useReadTransaction(): { done(): void };
  resetReadTxn(): void;
  getStats(): Stats;
  close(): Promise<void>;
}

interface TreeStats {
  readonly treeDepth: number;
  readonly treeBranchPageCount: number;
  readonly treeLeafPageCount: number;
  readonly overflowPages: number;
}

export interface Stats extends TreeStats {
  readonly lastPageNumber: number;
  readonly root: { readonly pageSize: number };
  readonly free: TreeStats;
}

interface DatabaseClass {
  new (name: null, options: object): Database;
  readonly prototype: Database & { readerList(): string };
}

/**
 * The store's own keys, which sort before all others: the marker, the record of which journal
 * batches LMDB has, and that of how far the conversion to packs has got.
 */
export const MARKER_KEY: Uint8Array = Buffer.from("format");
export const JOURNAL_KEY: Uint8Array = Buffer.from("journal");
export const CONVERSION_KEY: Uint8Array = Buffer.from("packed");

/** The longest key. LMDB's own limit is slightly higher with pages of 4 KiB. */
export const KEY_BYTES_MAX = 1900;

/** No key comes after it. */
export const LAST_KEY: Uint8Array = new Uint8Array(KEY_BYTES_MAX).fill(0xff);

/** The end of a range that has every key. */
export const AFTER_ALL_KEYS: Uint8Array = new Uint8Array(KEY_BYTES_MAX + 1).fill(0xff);

/** A byte goes before each key, so that one tree has room for three kinds of rows. */
export const RowKind = { own: 0, pair: 1, pack: 2 } as const;

/** Tells the key encoder that a key is that of a pack. */
class PackKey {
  constructor(readonly group: Uint8Array) {}
}

const keyEncoder = {
  writeKey(key: Uint8Array | PackKey, target: Uint8Array, start: number): number {
    const bytes = key instanceof PackKey ? key.group : key;
    target[start] = kindOf(key);
    target.set(bytes, start + 1);
    return start + 1 + bytes.length;
  },
  readKey: (source: Uint8Array, start: number, end: number): Uint8Array =>
    copied(source, start + 1, end),
};

function kindOf(key: Uint8Array | PackKey): number {
  if (key instanceof PackKey) return RowKind.pack;
  const isOwn = key === MARKER_KEY || key === JOURNAL_KEY || key === CONVERSION_KEY;
  return isOwn ? RowKind.own : RowKind.pair;
}

/** The packs of a database, by their groups. Its transactions include them. */
export function packRows(database: Database): Rows {
  // lmdb hands a key to the encoder as it is.
  const keyOf = (group: Uint8Array): Uint8Array => new PackKey(group) as unknown as Uint8Array;
  return {
    get: (group) => database.get(keyOf(group)),
    getRange: ({ start, end, exclusiveStart }) =>
      database.getRange({ start: keyOf(start), end: keyOf(end), exclusiveStart }),
    put: (group, pack) => database.put(keyOf(group), pack),
    remove: (group) => database.remove(keyOf(group)),
  };
}

/** lmdb's own way to copy a value takes several times as long. */
const encoder = {
  encode: (value: Uint8Array): Uint8Array => value,
  decode: (source: Uint8Array): Uint8Array => copied(source, 0, source.length),
};

/**
 * An open environment. Its database is opened separately, because that waits for any commit in
 * flight in another process.
 */
export class Environment {
  readonly #options: object;
  readonly #Database: DatabaseClass;
  #database: Database | undefined;

  /**
   * @param directory holds either no data file or one that was looked at: lmdb crashes on a bad one
   * @throws Error of lmdb, with an errno or LMDB's code as `code`
   */
  constructor(directory: string, mapBytes: number) {
    const options: RootDatabaseOptionsWithPath & Record<string, unknown> = {
      path: directory,
      noSubdir: false,
      encoding: "binary",
      encoder,
      keyEncoder,
      maxDbs: 1,
      mapSize: mapBytes,
      permissionsMode: 0o600,
      overlappingSync: false,
      eventTurnBatching: false,
      batchStartThreshold: Number.MAX_SAFE_INTEGER,
      // Closing the database closes the environment.
      isRoot: true,
    };
    this.#options = options;
    this.#Database = openAsClass(options) as unknown as DatabaseClass;
  }

  /** The processes that read from the store at this moment, and have not died. */
  readers(): readonly number[] {
    const lines = this.#Database.prototype.readerList().split("\n");
    return lines.map((line) => Number.parseInt(line, 10)).filter((pid) => pid > 0);
  }

  database(): Database {
    this.#database ??= new this.#Database(null, this.#options);
    return this.#database;
  }

  /** To be called when no batch is in flight. */
  async close(): Promise<void> {
    // lmdb closes an environment through one of its databases only; this stands in for one that was
    // never opened.
    const database =
      this.#database ??
      (Object.assign(Object.create(this.#Database.prototype), { isRoot: true }) as Database);
    await database.close();
  }
}
