/** Finds the copy of a server in a backup. */
import { existsSync, readdirSync, realpathSync } from "node:fs";
import { basename, join } from "node:path";

import { list, shellWord } from "@vclock/toolkit/text";

import { ignoringErrors, UsageError } from "../cli/errors.js";
import { advice, vc } from "../cli/hint.js";
import { hasData } from "../settings/local-servers/former-data.js";

export interface ServerCopy {
  /** The name of the server. */
  readonly server: string;
  readonly path: string;
}

/**
 * @param dir the backup folder, or one server's folder inside it
 * @param names of the servers. A link with another name, such as `latest`, stands for its target
 * @throws UsageError unless there is exactly one copy
 */
export function copyIn(dir: string, names: readonly string[]): ServerCopy {
  const copyAt = (path: string): ServerCopy => ({
    server: basename(names.includes(basename(path)) ? path : realpathSync(path)),
    path,
  });
  if (isCopy(dir)) return copyAt(dir);
  const folders = ignoringErrors(() => readdirSync(dir)) ?? [];
  const copies = folders.filter((name) => isCopy(join(dir, name)));
  const [server] = copies;
  if (server === undefined) {
    const closed = [dir, ...folders.map((name) => join(dir, name))].find(isClosedFolder);
    if (closed !== undefined) {
      const hint = "Run the command as the owner of the backup, or as root.";
      throw new UsageError(`You have no permission to read ${closed}`, hint);
    }
    throw new UsageError(
      `${dir} has no backup`,
      advice`Give the folder that ${vc("backup")} has made, or an unpacked copy of a data folder.`,
    );
  }
  if (copies.length > 1) {
    throw new UsageError(
      `${dir} has copies of ${list(copies)}`,
      `Choose one of them, for example ${shellWord(join(dir, server))}`,
    );
  }
  return copyAt(join(dir, server));
}

/** Whether `vc site backup` has completed this folder. */
export function isSiteBackup(folder: string): boolean {
  return existsSync(join(folder, "site.json"));
}

function isClosedFolder(path: string): boolean {
  try {
    readdirSync(path);
    return false;
  } catch (error) {
    return (error as NodeJS.ErrnoException).code === "EACCES";
  }
}

function isCopy(folder: string): boolean {
  if (folder.endsWith(".incomplete")) return false;
  return hasData(folder) || existsSync(join(folder, "backup.br"));
}
