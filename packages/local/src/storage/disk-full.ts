import { constants } from "node:os";

/**
 * Whether an error says that the disk, or the user's quota on it, is full. lmdb has the number in
 * `code`. Node has it, negated, in `errno`, and has no name for EDQUOT.
 */
export function saysDiskFull(error: unknown): boolean {
  const { code, errno } = error as { readonly code: unknown; readonly errno?: number };
  const { ENOSPC, EDQUOT } = constants.errno;
  return code === "ENOSPC" || [ENOSPC, EDQUOT].some((each) => code === each || errno === -each);
}
