/** The data directory of a server, and its replacement by a new one. */
import { existsSync, lstatSync, readlinkSync, realpathSync, rmSync, writeFileSync } from "node:fs";
import { mkdir, readdir } from "node:fs/promises";
import { basename, dirname, join, resolve } from "node:path";
import { MemoryStore, StoreFullError, type Store } from "@vclock/replica";
import { openLmdbStore, StoreDirectoryError, type LostBatch } from "@vclock/store-lmdb";
import { isFull } from "@vclock/store-lmdb/internal";
import { renameWhenFree } from "@vclock/store-lmdb/internal/rename";
import { codeOf, DataDirectoryError, InvalidOptionsError, messageOf } from "../errors/errors.js";

const SET_ASIDE = ".set-aside-";

/** A file with this name in a data directory says that the directory comes from a backup. */
export const RESTORED = "restored";

/** A file with this name in a data directory says that the data was served with an access file. */
export const PROTECTED = "protected";
/** The file of a data directory with the last keys of the issuers. */
export const ISSUER_KEYS = "issuer-keys.json";
/** The file of a data directory with the time of the last backup. */
export const LAST_BACKUP = "last-backup";

/** A store and, if it is on a disk, its format, what a crash has damaged, and how to copy it. */
export type OpenedStore = Store & {
  readonly format?: number;
  readonly lostBatch?: LostBatch | undefined;
  readonly copyData?: () => AsyncIterable<Uint8Array>;
};

/**
 * Opens the store of a server.
 *
 * @param dataDir made when missing; `undefined` for a store in memory
 * @throws DataDirectoryError when the directory is damaged, foreign, of a newer format, or held by
 *   another process
 */
export async function openStore(
  dataDir: string | undefined,
  holdFormat?: number,
): Promise<OpenedStore> {
  if (dataDir === undefined) return new MemoryStore();
  try {
    return await openLmdbStore({ directory: dataDir, keepsFormat1: holdFormat === 1 });
  } catch (cause) {
    throw refused(dataDir, cause);
  }
}

/** An error that says what is wrong with a data directory and what to do next. */
export function refused(dataDir: string | undefined, cause: unknown): DataDirectoryError {
  if (cause instanceof StoreDirectoryError) {
    const { directory, problem, hint } = cause;
    return new DataDirectoryError(`${directory}: ${problem}`, { cause, hint });
  }
  const hint =
    cause instanceof StoreFullError
      ? "free some disk space and start again"
      : "once vc status shows that the other servers are up and in sync, move the directory away and start again: the server then copies everything from them";
  return new DataDirectoryError(`${dataDir ?? "the store in memory"}: ${messageOf(cause)}`, {
    cause,
    hint,
  });
}

/**
 * The directory itself, or the one that it links to, which need not exist. Rename and replace that
 * one, and build its replacement beside it: the link then stays, and so does the data on its disk.
 */
export function followLink(dataDir: string): string {
  const path = resolve(dataDir);
  if (lstatSync(path, { throwIfNoEntry: false })?.isSymbolicLink() !== true) return path;
  try {
    return realpathSync(path);
  } catch (error) {
    if (codeOf(error) !== "ENOENT") throw error;
    return followLink(resolve(realpathSync(dirname(path)), readlinkSync(path)));
  }
}

/**
 * Puts a data directory out of the way; the next incarnation starts with an empty one in its place.
 *
 * @returns its new path
 * @throws DataDirectoryError if it cannot be renamed
 */
export async function setAside(dataDir: string, now: Date): Promise<string> {
  const place = followLink(dataDir);
  // No colons: not every file system takes them.
  const target = `${place}${SET_ASIDE}${now.toISOString().replaceAll(":", "-")}`;
  try {
    await renameWhenFree(place, target);
  } catch (cause) {
    throw new DataDirectoryError(`cannot move ${place} away: ${messageOf(cause)}`, {
      cause,
      hint: "keep the data in a folder that this user can rename: not a mount point, but a folder in it",
    });
  }
  // Recreates the target of the link. A server refuses to start on a broken link, because its disk
  // may not be mounted.
  if (place !== resolve(dataDir)) await mkdir(place, { mode: 0o700 });
  return target;
}

/** What was set aside of a data directory and is still there, the oldest first. */
export async function listSetAside(dataDir: string): Promise<readonly string[]> {
  const place = followLink(dataDir);
  const names = await readdir(dirname(place)).catch(() => []);
  const found = names.filter((name) => name.startsWith(`${basename(place)}${SET_ASIDE}`));
  found.sort((a, b) => (a < b ? -1 : 1));
  return found.map((name) => join(dirname(place), name));
}

/**
 * Checks that the data directory still exists. Writes to a deleted one succeed, but are lost when
 * the process ends.
 *
 * @throws DataDirectoryError when it was deleted
 */
export function checkFolder(directory: string | undefined): void {
  if (directory === undefined || existsSync(directory)) return;
  throw new DataDirectoryError(`${directory} was deleted while this server used it`, {
    hint: "start the server again: it then joins without data and copies everything from its peers",
  });
}

/**
 * Whether the directory comes from a backup of the whole cluster. Its server then needs a new id:
 * no server remembers the updates after the backup, so it would issue their dots again, and a
 * client with an old context would replace values that it has not seen.
 */
export function isRestored(dataDir: string | undefined): boolean {
  return dataDir !== undefined && existsSync(join(dataDir, RESTORED));
}

/**
 * Keeps data that had an access file from being served openly by mistake, such as a start in
 * another folder.
 *
 * @throws InvalidOptionsError
 */
export function checkProtected(dataDir: string, accessFile: string | undefined): void {
  const marker = join(dataDir, PROTECTED);
  if (accessFile !== undefined || !existsSync(marker)) return;
  throw new InvalidOptionsError(`the data in ${dataDir} was served with an access file`, {
    hint: `start the server with the access file again. To let everybody read and change the data, delete ${marker}`,
  });
}

/** Records that the data is served with an access file. */
export function markProtected(dataDir: string): void {
  const marker = join(dataDir, PROTECTED);
  if (existsSync(marker)) return;
  try {
    writeFileSync(marker, "");
  } catch (error) {
    // A full disk must not prevent the start, because reads still work. The next start tries again.
    if (!isFull(error)) throw error;
  }
}

/** Removes the marker of a restored directory, once the server has its new id. */
export function forgetRestored(dataDir: string | undefined): void {
  if (dataDir !== undefined) rmSync(join(dataDir, RESTORED), { force: true });
}
