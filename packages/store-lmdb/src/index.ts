/**
 * The embedded, durable store of a replica, on LMDB.
 *
 * @packageDocumentation
 */
export { loadAnyCopy, loadCopy } from "./copy/load.js";
export {
  CopyError,
  DirectoryDamagedError,
  DirectoryForeignError,
  DirectoryHeldError,
  DirectoryNewerError,
  DirectoryUnusableError,
  StoreDirectoryError,
} from "./errors.js";
export { isStoreOpen } from "./hold.js";
export type { LostBatch } from "./journal/record.js";
export type { LmdbStore } from "./lmdb-store.js";
export { openLmdbStore, type LmdbStoreOptions } from "./open.js";
