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

/** A user saves up the rate that they leave unused, for this long. Only pushes can spend it. */
export const SAVED_MS_MAX = 60_000;

/**
 * Up to which cost savings pay for a push. A server handles a write in one go while other users
 * wait, so a burst must consist of small ones.
 */
export function burstCostMax(requestsPerSecond: number): number {
  return Math.max(1, Math.floor(requestsPerSecond / 3));
}

/**
 * How many of the requests that a push costs are paid from savings. One never is, so a burst has
 * more keys than the limit allows, but not more requests.
 */
export function costFromSavings(cost: number, saved: number, requestsPerSecond: number): number {
  return Math.min(Math.min(cost, burstCostMax(requestsPerSecond)) - 1, Math.floor(saved));
}
