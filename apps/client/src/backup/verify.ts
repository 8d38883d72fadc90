/** Checks a backup in its place. */
import { copyIn, isSiteBackup } from "./copy-in.js";
import { toBackupError } from "./errors.js";

/** @param folder made by `vc backup` or `vc site backup` @throws CliError */
export async function verifyBackup(folder: string): Promise<void> {
  const { readCopy, verifyStore } = await import("@vclock/server/internal/backup");
  try {
    if (!isSiteBackup(folder)) return await verifyStore(copyIn(folder, []).path);
    const { verifySiteBackup } = await import("@vclock/nats/internal");
    await verifySiteBackup(folder, readCopy);
  } catch (error) {
    throw toBackupError(error, "the backup cannot be used");
  }
}
