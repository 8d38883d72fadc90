/** Reads the keys of a backup's folder. It starts no server, and connects to none. */
import { resolve } from "node:path";

import type { Version as WireVersion } from "@vclock/protocol";
import type { Version } from "@vclock/sdk";
import { decodeVersion } from "@vclock/sdk/internal";
import type { OpenBackup } from "@vclock/server/internal/backup";

import { type CliError, interrupted } from "../cli/errors.js";
import { copyIn, isSiteBackup } from "./copy-in.js";
import { BackupError, toBackupError } from "./errors.js";

export interface BackupKey {
  readonly key: string;
  /** Empty if all have expired. */
  readonly versions: readonly Version[];
  readonly isCounter: boolean;
}

export interface Backup extends Omit<OpenBackup, "keys"> {
  /** The folder of the server in the backup. */
  readonly path: string;
  /** Whether it is the folder of a worker that has only some of its site's keys. */
  readonly isShare: boolean;
  /** In the order of their UTF-8 bytes. @throws BackupError for a damaged value */
  keys(prefix: string): Iterable<BackupKey>;
}

/**
 * @param folder made by `vc backup` or `vc site backup`, or the data folder of a stopped server
 * @param prefix of all keys that `use` reads
 * @throws CliError, and the errors of `use`
 */
export async function readBackup<T>(
  folder: string,
  prefix: string,
  signal: AbortSignal,
  use: (backup: Backup) => Promise<T>,
): Promise<T> {
  const isOfSite = isSiteBackup(folder);
  const path = isOfSite ? resolve(folder) : copyIn(resolve(folder), []).path;
  const { readCopy, withBackup, withSiteBackup } = await import("@vclock/server/internal/backup");
  let isOpen = false;
  const opened = (open: OpenBackup): Promise<T> => {
    isOpen = true;
    const { parts } = open;
    const isShare = parts !== undefined && parts.last - parts.first + 1 < parts.count;
    return use({ ...open, path, isShare, keys: (start) => keysOf(open, start, path) });
  };
  try {
    if (!isOfSite) return await withBackup(path, signal, opened);
    const { openSiteBackup } = await import("@vclock/nats/internal");
    return await withSiteBackup(await openSiteBackup(path, readCopy), prefix, signal, opened);
  } catch (error) {
    if (isOpen) throw error;
    throw signal.aborted ? interrupted() : cannotRead(error, path);
  }
}

function* keysOf(open: OpenBackup, prefix: string, path: string): Generator<BackupKey, void> {
  try {
    for (const each of open.keys(prefix)) yield { ...each, versions: each.versions.map(decoded) };
  } catch (error) {
    throw cannotRead(error, path);
  }
}

function decoded(version: WireVersion): Version {
  const { ttlMs, writtenAtMs, user } = version;
  return {
    ...decodeVersion(version),
    ttlMs,
    ...(writtenAtMs !== undefined && { writtenAt: new Date(writtenAtMs) }),
    ...(user !== undefined && { user }),
  };
}

function cannotRead(error: unknown, path: string): CliError {
  const { message, hint } = toBackupError(error, `cannot read the backup ${path}`);
  const { code = "", syscall } = error as NodeJS.ErrnoException;
  const needsRoom = syscall === "mkdtemp" || ["ENOSPC", "EDQUOT", "VC_STORE_FULL"].includes(code);
  const room =
    "vc reads a temporary copy. Set TMPDIR to a folder with room for the backup without compression.";
  return new BackupError(message, needsRoom ? room : hint, { cause: error });
}
