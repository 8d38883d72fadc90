/** What a request counts towards its user's rate limit. @see SPEC.md D-3 */

/**
 * A write counts once for this many keys. Together, they take a server about as long as the rest of
 * a write does: its checks, its receipt, and the sync of the disk.
 */
export const KEYS_PER_REQUEST = 16;

/** @param keysPerRequest from a server's hello; older servers count each key */
export function costOfWrite(keys: number, keysPerRequest: number = 1): number {
  return Math.ceil(keys / Math.max(1, keysPerRequest));
}
