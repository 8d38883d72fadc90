/**
 * Splits the writes of a record that is too large for one request, such as a poll whose set has
 * 1,200 members.
 *
 * The head goes last, whether it is written or deleted. So a reader between two requests never
 * finds a new head without its fields, and no device takes the fields of a delete in progress for
 * edits that have survived it.
 *
 * @see SPEC.md C-4
 */
import { isPartKey, mayBeHead } from "../layout.js";

/** A request can have 999 keys. The rest is room for the other records of a transaction. */
export const GROUP_KEYS_MAX = 900;
/** Any request can take this much. */
const GROUP_BYTES_MAX = 512 * 1024;

export interface SplitOptions<Write> {
  readonly keysMax?: number;
  /**
   * Without it, only the keys are counted: a user's edit should fail rather than arrive in parts.
   */
  readonly bytesOf?: (write: Write) => number;
}

/**
 * @returns requests to send one after the other. The last has the head, and all that fits beside it
 */
export function splitRecord<Write extends { readonly key: string }>(
  writes: readonly Write[],
  { keysMax = GROUP_KEYS_MAX, bytesOf = () => 0 }: SplitOptions<Write> = {},
): Write[][] {
  const requests: Write[][] = [];
  let bytes = 0;
  for (const write of [...writes].sort((a, b) => rankOf(a.key) - rankOf(b.key)).reverse()) {
    const open = requests.at(-1);
    const own = bytesOf(write);
    const fits = open !== undefined && open.length < keysMax && bytes + own <= GROUP_BYTES_MAX;
    bytes = fits ? bytes + own : own;
    if (fits) open.push(write);
    else requests.push([write]);
  }
  return requests.length === 1 ? [[...writes]] : requests.reverse().map((each) => each.reverse());
}

/** Parts come first, so that the plain fields are in one request with the head if they fit. */
function rankOf(key: string): number {
  if (isPartKey(key)) return 0;
  return mayBeHead(key) ? 2 : 1;
}
