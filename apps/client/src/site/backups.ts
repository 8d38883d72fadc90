/** What `vc site backup` and `vc site restore` share. */
import { readdirSync } from "node:fs";
import { join } from "node:path";

import type * as Backups from "@vclock/nats/internal";

import { BackupError, diskFullHint, toBackupError } from "../backup/errors.js";
import { EXIT } from "../cli/about.js";
import { ignoringErrors } from "../cli/errors.js";
import { isSiteError } from "../base/failure.js";
import { withProgress } from "../cli/progress.js";
import { NATS_EXITS } from "./connection.js";

export const BACKUP_EXITS = [EXIT.backupFailed, ...NATS_EXITS];

/** Shows progress, and reports a failure of the disk or of the transfer as one of the backup. */
export async function withBackups<T>(
  verb: "saved" | "restored",
  work: (backups: typeof Backups) => Promise<T>,
): Promise<T> {
  const backups = await import("@vclock/nats/internal");
  try {
    return await withProgress("copying the site", process.stderr, () => work(backups));
  } catch (cause) {
    if (isSiteError(cause) || !(cause instanceof Error)) throw cause;
    const hint = diskFullHint(cause);
    throw new BackupError(`the site was not ${verb}: ${cause.message}`, hint, { cause });
  }
}

/**
 * Reads the members of spaces for a restore.
 *
 * @param data the value of `--data`, which has a folder for each site, and there for each worker
 * @param given the folders to read instead
 */
export async function carrierOf(
  data: string,
  given: readonly string[] | undefined,
): Promise<Backups.Carrier | undefined> {
  if (given?.length === 0) return undefined;
  const { readCopy, readReplaced, readRequired } = await import("@vclock/server/internal/backup");
  const required =
    given &&
    (await readRequired(given).catch((error: unknown) => {
      throw toBackupError(error, "the site was not restored");
    }));
  const replaced: Backups.Carrier["replaced"] = async (site) => {
    if (required !== undefined) return required;
    const folder = join(data, site);
    const names = ignoringErrors(() => readdirSync(folder)) ?? [];
    // Folders that were set aside may be from before an earlier restore.
    const workers = names.filter((name) => !/\.set-aside-|\.filling$/.test(name));
    if (workers.length === 0) return [{ path: folder, problem: "it has no data" }];
    return Promise.all(workers.map((name) => readReplaced(join(folder, name))));
  };
  return { replaced, readCopy };
}
