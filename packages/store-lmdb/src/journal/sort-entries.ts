/**
 * Sorts the entries of a segment by their keys, without making an object for any of them.
 *
 * A radix sort from the first byte on, which skips what all keys of a part start with. It looks at each byte of a key a few
 * times at most, whatever keys clients choose.
 */
import type { KeyTable } from "./key-table.js";

/** Fewer entries are sorted by comparing them. */
const FEW = 16;

/** The values of a byte, after one for keys that have ended. */
const RANKS = 257;

/** Puts numbers of entries in the order of their keys. No key is there twice. */
export function sortEntries(entries: Uint32Array, table: KeyTable, image: Uint8Array): void {
  const spare = new Uint32Array(entries.length);

  /** 0 if the key ends before. */
  const rank = (entry: number, depth: number): number => {
    const at = table.keyAt(entry) + depth;
    return at < table.valueAt(entry) ? (image[at] as number) + 1 : 0;
  };

  const isBefore = (a: number, b: number, depth: number): boolean => {
    for (let at = depth; ; at++) {
      const difference = rank(a, at) - rank(b, at);
      if (difference !== 0) return difference < 0;
    }
  };

  const sortFew = (from: number, to: number, depth: number): void => {
    for (let i = from + 1; i < to; i++) {
      const entry = entries[i] as number;
      let at = i;
      for (; at > from && isBefore(entry, entries[at - 1] as number, depth); at--)
        entries[at] = entries[at - 1] as number;
      entries[at] = entry;
    }
  };

  /** How many bytes the keys of a part have in common, of which at least `depth` are known. */
  const commonBytes = (from: number, to: number, depth: number): number => {
    const first = entries[from] as number;
    let common = Number.POSITIVE_INFINITY;
    for (let i = from + 1; i < to && common > depth; i++) {
      const entry = entries[i] as number;
      let at = depth;
      while (at < common && rank(entry, at) === rank(first, at)) at++;
      common = at;
    }
    return common;
  };

  /** Sorts a part whose keys have the same first `known` bytes. */
  const sort = (from: number, to: number, known: number): void => {
    if (to - from <= FEW) return sortFew(from, to, known);
    const depth = commonBytes(from, to, known);
    const ends = new Uint32Array(RANKS);
    for (let i = from; i < to; i++) (ends[rank(entries[i] as number, depth)] as number)++;
    for (let each = 0, end = from; each < RANKS; each++)
      end = ends[each] = end + (ends[each] as number);
    spare.set(entries.subarray(from, to), from);
    // From the last on, each end moves to where its part begins.
    for (let i = to - 1; i >= from; i--) {
      const entry = spare[i] as number;
      entries[--(ends[rank(entry, depth)] as number)] = entry;
    }
    for (let each = 1; each < RANKS; each++) {
      const begin = ends[each] as number;
      const end = each + 1 < RANKS ? (ends[each + 1] as number) : to;
      if (end - begin > 1) sort(begin, end, depth + 1);
    }
  };

  sort(0, entries.length, 0);
}
