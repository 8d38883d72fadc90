import { constants } from "node:os";

/** ERROR_HANDLE_DISK_FULL, ERROR_DISK_FULL and ERROR_DISK_QUOTA_EXCEEDED. Windows has no EDQUOT. */
const FULL_ON_WINDOWS = [39, 112, 1295];

/**
 * Whether an error says that the disk, or the user's quota on it, is full. lmdb has the number in
 * `code`. Node has it, negated, in `errno`, and has no name for EDQUOT.
 */
export function saysDiskFull(error: unknown): boolean {
  const { code, errno } = error as { readonly code: unknown; readonly errno?: number };
  const { ENOSPC, EDQUOT } = constants.errno;
  const numbers = process.platform === "win32" ? FULL_ON_WINDOWS : [ENOSPC, EDQUOT];
  return code === "ENOSPC" || numbers.some((each) => code === each || errno === -each);
}
