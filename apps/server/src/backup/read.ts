/**
 * Reads a backup without a server. Opening a store writes to its folder, so this opens a temporary
 * copy.
 */
import { constants } from "node:fs";
import { chmod, copyFile, mkdir, readdir, stat } from "node:fs/promises";
import { join } from "node:path";
import { partOfPrefix } from "@vclock/protocol/internal";
import {
  originOf,
  replay,
  type SavedSite,
  type StoredKey,
  storedKeys,
  type StoredOrigin,
} from "@vclock/replica/internal";
import {
  DirectoryNewerError,
  isStoreOpen,
  type LmdbStore,
  openLmdbStore,
  StoreDirectoryError,
} from "@vclock/store-lmdb";
import { hasCompressedCopy, loadCompressedCopy } from "@vclock/store-lmdb/internal";
import { DataDirectoryError } from "../errors/errors.js";
import { withTemporaryPath } from "./temporary.js";

export interface OpenBackup extends Omit<StoredOrigin, "cluster"> {
  /** `undefined` for a site that has no snapshot yet. */
  readonly cluster: string | undefined;
  /** In their order, with the values that have not expired by now. */
  keys(prefix: string): Iterable<StoredKey>;
}

/**
 * @param source one server's folder. It is only read
 * @throws DataDirectoryError, StoreError, and errors of the file system
 */
export async function withBackup<T>(
  source: string,
  signal: AbortSignal,
  use: (backup: OpenBackup) => Promise<T>,
): Promise<T> {
  if (isStoreOpen(source)) {
    const hint = "give a backup, or the folder of a stopped server";
    throw new DataDirectoryError("a running server is using this folder", { hint });
  }
  const fill = hasCompressedCopy(source) ? loadCompressedCopy : copyFiles;
  return withTemporary((directory) => fill(source, directory, signal), use);
}

/**
 * Like {@link withBackup}, for the backup of a site.
 *
 * @param prefix all keys that `use` reads have it. If it has a tag, only one part is loaded
 */
export function withSiteBackup<T>(
  saved: SavedSite,
  prefix: string,
  signal: AbortSignal,
  use: (backup: OpenBackup) => Promise<T>,
): Promise<T> {
  const part = partOfPrefix(prefix, saved.parts);
  const parts = { ...saved.parts, first: part ?? 0, last: part ?? saved.parts.count - 1 };
  let cluster: string | undefined;
  const fill = async (directory: string): Promise<void> => {
    const store = await openLmdbStore({ directory });
    try {
      cluster = await replay(store, saved, parts, () => signal.throwIfAborted());
    } finally {
      await store.close();
    }
  };
  return withTemporary(fill, (backup) => use({ ...backup, cluster, parts: undefined }));
}

/** @param fill makes a store in a folder that does not exist yet */
function withTemporary<T>(
  fill: (directory: string) => Promise<void>,
  use: (backup: OpenBackup) => Promise<T>,
): Promise<T> {
  return withTemporaryPath(async (directory, remove) => {
    await fill(directory);
    const store = await openDrained(directory);
    try {
      // The open files stay usable, and nothing is left if this process is killed.
      if (process.platform !== "win32") await remove();
      const origin = originOf(store);
      if (origin === undefined) {
        const hint = "use another backup";
        throw new DataDirectoryError("its server had not fetched all data yet", { hint });
      }
      return await use({ ...origin, keys: (prefix) => storedKeys(store, prefix, Date.now) });
    } finally {
      await store.close();
    }
  });
}

async function copyFiles(source: string, target: string, signal: AbortSignal): Promise<void> {
  await mkdir(target);
  for (const name of await readdir(source)) {
    signal.throwIfAborted();
    if (!(await stat(join(source, name))).isFile()) continue;
    await copyFile(join(source, name), join(target, name), constants.COPYFILE_FICLONE);
    await chmod(join(target, name), 0o600);
  }
}

/** Closing a store empties its journal. After that, reading it needs no further file. */
async function openDrained(directory: string): Promise<LmdbStore> {
  const options = { directory, keepsFormat1: true };
  try {
    await (await openLmdbStore(options)).close();
    return await openLmdbStore(options);
  } catch (cause) {
    if (!(cause instanceof StoreDirectoryError)) throw cause;
    const hint = cause instanceof DirectoryNewerError ? cause.hint : "use another backup";
    throw new DataDirectoryError(cause.problem, { cause, hint });
  }
}
