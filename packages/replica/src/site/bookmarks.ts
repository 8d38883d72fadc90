/**
 * A log that was restored from an older copy gives its numbers to other entries. So with every
 * batch, a worker writes a _bookmark_: the number and the time of the newest entry that it has
 * passed. Older releases ignore this record.
 *
 * @see SPEC.md S-11
 */
import { type NodeId, nodeId } from "@vclock/clock";
import { pack } from "@vclock/protocol";
import { Table, textKey } from "../state/layout/keyspace.js";
import { count, list, read, text } from "../state/layout/records.js";
import type { Store } from "../store.js";

/** Identifies an entry of a log. */
export interface Stamp {
  readonly site: NodeId;
  readonly sequence: number;
  /** When the log took it, in whole milliseconds since 1970; `undefined` if that is not known. */
  readonly timeMs: number | undefined;
}

export const BOOKMARKS_KEY: Uint8Array = textKey(Table.meta, "stamps");

/**
 * The entries that the content of a worker's store relies on. The logs must still have them.
 * @throws StoreReadError, StoreDamagedError
 */
export function storedStamps(store: Pick<Store, "get">): Stamp[] {
  const bytes = store.get(BOOKMARKS_KEY);
  return (bytes === undefined ? [] : list(read(bytes))).map((bookmark) => {
    const [site, sequence, timeMs] = list(bookmark);
    const known = timeMs === null ? undefined : count(timeMs);
    return { site: nodeId(text(site)), sequence: count(sequence), timeMs: known };
  });
}

export function encodeBookmarks(bookmarks: readonly Stamp[]): Uint8Array {
  return pack(bookmarks.map(({ site, sequence, timeMs }) => [site, sequence, timeMs ?? null]));
}

/**
 * Whether a log has lost an entry. Times may be rounded differently.
 *
 * @param end the log's last entry
 * @param foundMs the time of the entry that has this number now; `undefined` if it was trimmed
 */
export function isLost({ sequence, timeMs }: Stamp, end: number, foundMs?: number): boolean {
  if (sequence > end) return true;
  return timeMs !== undefined && foundMs !== undefined && Math.abs(foundMs - timeMs) > 1;
}
