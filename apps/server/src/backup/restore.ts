/**
 * Puts a backup into the data directory of a server. Deletes nothing: what was there gets another
 * name. If it is interrupted, it can be repeated.
 */
import { existsSync, realpathSync, statSync } from "node:fs";
import { chmod, copyFile, lstat, mkdir, readdir, rm, writeFile } from "node:fs/promises";
import { dirname, join, resolve } from "node:path";
import type { Store } from "@vclock/replica";
import {
  CopyError,
  DirectoryNewerError,
  isStoreOpen,
  openLmdbStore,
  StoreDirectoryError,
} from "@vclock/store-lmdb";
import {
  hasCompressedCopy,
  INCOMPLETE,
  loadCompressedCopy,
  syncDirectory,
  syncFile,
} from "@vclock/store-lmdb/internal";
import { renameWhenFree } from "@vclock/store-lmdb/internal/rename";
import {
  followLink,
  listSetAside,
  ISSUER_KEYS,
  LAST_BACKUP,
  PROTECTED,
  RESTORED,
  setAside,
} from "../incarnation/data-dir.js";
import { DataDirectoryError, messageOf } from "../errors/errors.js";
import { type CarriedMembership, carryMembership } from "./carry.js";
import { giveTo, makeParents, type Owner, ownerOf } from "./owner.js";
import {
  finishReplacing,
  MEMBERS_KEPT,
  readLatest,
  readRequired,
  startReplacing,
} from "./replaced.js";

export interface RestoreTask {
  /** The server's folder in the backup, compressed or not. */
  readonly source: string;
  /** The server's data directory. */
  readonly dataDir: string;
  /**
   * Data directories of other servers on this machine. They start empty, and fetch everything from
   * the restored one.
   */
  readonly others: readonly string[];
  /**
   * Data directories whose members, invitations, step-downs and locks of spaces stay in force. By
   * default `dataDir` and `others`, as far as they can be read. With none, they are as in the
   * backup.
   */
  readonly membersFrom?: readonly string[] | undefined;
}

export type RestoreStep =
  /** A data directory was renamed. */
  | { readonly type: "set-aside"; readonly from: string; readonly to: string }
  | {
      readonly type: "restored";
      readonly to: string;
      /** Absent if no space has members or invitations, or `membersFrom` is empty. */
      readonly membership?: CarriedMembership;
    };

/** Added to the name of the data directory until the copy is complete and checked. */
const UNFINISHED = ".restoring";
/**
 * The files that are taken from the old data. With the cached keys, users can sign in while their
 * issuer is down.
 */
const KEPT = [ISSUER_KEYS, LAST_BACKUP];

/**
 * Restores a backup while the servers are stopped. It only reads the backup. A data directory that
 * is a symbolic link stays one. If the backup or any of the directories was protected by an access
 * file, all of them are afterwards.
 *
 * @param report is called after each step
 * @throws DataDirectoryError if a server runs, the backup is damaged, or a directory cannot be
 *   renamed. Only the reported steps have happened.
 */
export async function restoreData(
  { source, dataDir, others, membersFrom }: RestoreTask,
  report: (step: RestoreStep) => void,
): Promise<void> {
  const all = [dataDir, ...others];
  for (const directory of all) checkUnused(directory, source);
  for (const directory of membersFrom ?? []) checkNotBackup(directory, source);
  const isProtected = (await Promise.all([source, ...all].map(wasProtected))).includes(true);
  const markers = isProtected ? [PROTECTED] : [];
  const replaced = await (membersFrom
    ? readRequired(membersFrom)
    : Promise.all(all.map(readLatest)));
  let membership: CarriedMembership | undefined;
  // The copy gets the members before it is put in place, so no server can start without them.
  const carry = async (store: Store): Promise<void> => {
    if (replaced.length > 0) membership = await carryMembership(store, replaced);
  };
  const place = followLink(dataDir);
  const copied = place + UNFINISHED;
  for (const left of [copied, copied + INCOMPLETE])
    await rm(left, { recursive: true, force: true });
  try {
    const old = await latestOf(dataDir);
    const owner = ownerOf(old);
    await copyChecked(source, copied, [RESTORED, ...markers], owner, carry);
    if (membership?.from.length) await writeFile(join(copied, RESTORED), MEMBERS_KEPT);
    for (const name of KEPT) await keep(join(old, name), join(copied, name), owner);
    for (const from of all) {
      if (existsSync(from)) await startReplacing(from);
      const to = existsSync(from) ? await setAside(followLink(from), new Date()) : undefined;
      if (to !== undefined) report({ type: "set-aside", from, to });
      if (to !== undefined) membership &&= afterMove(membership, from, to);
      // Creates an empty store if a symbolic link needs a target, or a marker file needs a store
      // beside it.
      if (from !== dataDir && (isProtected || followLink(from) !== resolve(from))) {
        await prepareStore(followLink(from), markers, ownerOf(to ?? (await latestOf(from))));
      }
    }
    await renameWhenFree(copied, place);
  } finally {
    await rm(copied, { recursive: true, force: true });
  }
  await syncDirectory(dirname(place));
  for (const directory of all) await finishReplacing(directory);
  report({ type: "restored", to: dataDir, ...(membership && { membership }) });
}

/** Names a directory by its new path: the old one now has the backup, or nothing. */
function afterMove(membership: CarriedMembership, from: string, to: string): CarriedMembership {
  const moved = (path: string): string => (path === from ? to : path);
  const skipped = membership.skipped.map(({ path, problem }) => ({ path: moved(path), problem }));
  return { ...membership, from: membership.from.map(moved), skipped };
}

function checkUnused(directory: string, source: string): void {
  if (isStoreOpen(directory)) {
    throw new DataDirectoryError(`a server is using ${directory}`, {
      hint: "stop the server first",
    });
  }
  const place = followLink(directory);
  if (place === resolve(directory)) return;
  if (!existsSync(dirname(place))) {
    throw new DataDirectoryError(`${directory} links to ${place}, whose folder does not exist`, {
      hint: "mount its disk, or remove the link",
    });
  }
  if (existsSync(source) && place === realpathSync(source)) {
    throw new DataDirectoryError(`${directory} links to the backup`, { hint: "remove the link" });
  }
}

function checkNotBackup(directory: string, source: string): void {
  if (![directory, source].every((path) => existsSync(path))) return;
  if (realpathSync(directory) !== realpathSync(source)) return;
  throw new DataDirectoryError(`cannot take members from ${directory}: it is the backup itself`, {
    hint: "name a folder with newer data, or use --reset-members",
  });
}

/** Where the old data is, if there is any. An interrupted restore may have set it aside already. */
async function latestOf(directory: string): Promise<string> {
  if (existsSync(directory)) return directory;
  return (await listSetAside(directory)).at(-1) ?? directory;
}

async function wasProtected(directory: string): Promise<boolean> {
  return existsSync(join(await latestOf(directory), PROTECTED));
}

async function keep(source: string, target: string, owner: Owner): Promise<void> {
  try {
    // A link could lead to a file that only root may read.
    if (!(await lstat(source)).isFile()) return;
    await copyFile(source, target);
  } catch {
    // The old data may be missing or damaged, and the server works without this file.
    return;
  }
  await giveTo(owner, target);
}

async function copyChecked(
  source: string,
  target: string,
  markers: readonly string[],
  owner: Owner,
  change: (store: Store) => Promise<void>,
): Promise<void> {
  try {
    await makeParents(owner, target);
    if (hasCompressedCopy(source)) await loadCompressedCopy(source, target);
    else await copyFiles(source, target);
    await prepareStore(target, markers, owner, change);
  } catch (cause) {
    const isBad = cause instanceof StoreDirectoryError || cause instanceof CopyError;
    const problem = cause instanceof StoreDirectoryError ? cause.problem : messageOf(cause);
    const hint = cause instanceof DirectoryNewerError ? cause.hint : "use another backup";
    throw new DataDirectoryError(`cannot restore ${source}: ${problem}`, {
      cause,
      ...(isBad ? { hint } : {}),
    });
  }
}

/**
 * Copies only the content of the files. A copied link would let the server write into the backup,
 * and a copied mode could keep it from writing at all.
 */
async function copyFiles(source: string, target: string): Promise<void> {
  await mkdir(target, { mode: 0o700 });
  for (const name of await readdir(source)) {
    if (!statSync(join(source, name)).isFile()) continue;
    await copyFile(join(source, name), join(target, name));
    await chmod(join(target, name), 0o600);
  }
  if (!existsSync(join(target, "data.mdb"))) throw new Error("it has no data.mdb");
}

/**
 * Checks the store in a directory, or creates an empty one, and makes it durable.
 *
 * @param markers names of empty files to add
 */
async function prepareStore(
  directory: string,
  markers: readonly string[],
  owner: Owner,
  change?: (store: Store) => Promise<void>,
): Promise<void> {
  await makeParents(owner, directory);
  const store = await openLmdbStore({ directory });
  try {
    await store.updateFormat();
    await change?.(store);
  } finally {
    await store.close();
  }
  for (const marker of markers) await writeFile(join(directory, marker), "");
  const files = (await readdir(directory)).map((name) => join(directory, name));
  for (const path of files) {
    await giveTo(owner, path);
    await syncFile(path);
  }
  await giveTo(owner, directory);
  await syncDirectory(directory);
}
