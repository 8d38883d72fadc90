/** Checks a backup in its place. */
import { copyIn, isSiteBackup } from "./copy-in.js";
import { BackupError, toBackupError } from "./errors.js";

const UNUSABLE = "the backup cannot be used";

/**
 * @param folder made by `vc backup` or `vc site backup`
 * @returns the size of a compressed backup without its compression
 * @throws CliError
 */
export async function verifyBackup(folder: string): Promise<number | undefined> {
  const { hasCompressedCopy, readCopy, verifyCompressedCopy, verifyStore } =
    await import("@vclock/server/internal/backup");
  try {
    if (isSiteBackup(folder)) {
      const { verifySiteBackup } = await import("@vclock/nats/internal");
      return (await verifySiteBackup(folder, readCopy)).uncompressedBytes;
    }
    const { path } = copyIn(folder, []);
    if (hasCompressedCopy(path)) return await verifyCompressedCopy(path);
    await verifyStore(path);
    return undefined;
  } catch (error) {
    // The store's own advice is for a data folder.
    const { code, problem } = error as { code?: unknown; problem?: string };
    if (code !== "VC_STORE_DIRECTORY_DAMAGED") throw toBackupError(error, UNUSABLE);
    throw new BackupError(`${UNUSABLE}: ${problem}`, "Use another backup.", { cause: error });
  }
}
