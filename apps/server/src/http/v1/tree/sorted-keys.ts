/** The names of keys in sorted arrays, in which two searches count the keys of any prefix. */
import type { KeyEntry } from "@vclock/protocol";

export interface SortedKeys {
  /** Sorted as JavaScript sorts strings. */
  readonly keys: readonly string[];
  /** Those of them that have several values. */
  readonly conflicts: readonly string[];
  /** How many values each of those has. */
  readonly siblings: ReadonlyMap<string, number>;
}

export function sortKeys(entries: readonly KeyEntry[]): SortedKeys {
  const siblings = new Map<string, number>();
  for (const entry of entries) if (entry.siblings > 1) siblings.set(entry.key, entry.siblings);
  const keys = entries.map(({ key }) => key).sort();
  return { keys, conflicts: [...siblings.keys()].sort(), siblings };
}

/** @param parts in the order of their keys */
export function joinKeys(parts: readonly SortedKeys[]): SortedKeys {
  const [first] = parts;
  if (first !== undefined && parts.length === 1) return first;
  return {
    keys: concat(parts.map(({ keys }) => keys)),
    conflicts: concat(parts.map(({ conflicts }) => conflicts)),
    siblings: new Map(parts.flatMap(({ siblings }) => [...siblings])),
  };
}

/** The keys that start with a prefix. */
export function within(all: SortedKeys, prefix: string): SortedKeys {
  const [from, to] = rangeOf(all.keys, prefix);
  if (to - from === all.keys.length) return all;
  const conflicts = all.conflicts.slice(...rangeOf(all.conflicts, prefix));
  const siblings = new Map(conflicts.map((key) => [key, all.siblings.get(key) ?? 1]));
  return { keys: all.keys.slice(from, to), conflicts, siblings };
}

/** @param changes how many values each changed key has now: 0 if it is deleted */
export function applyChanges(all: SortedKeys, changes: ReadonlyMap<string, number>): SortedKeys {
  if (changes.size === 0) return all;
  const siblings = new Map(all.siblings);
  for (const [key, count] of changes) {
    if (count > 1) siblings.set(key, count);
    else siblings.delete(key);
  }
  const changed = [...changes.keys()].sort();
  return {
    keys: merge(all.keys, changed, (key) => changes.get(key) !== 0),
    conflicts: merge(all.conflicts, changed, (key) => siblings.has(key)),
    siblings,
  };
}

/** Adds and removes keys in one pass. A splice for each would move the whole array each time. */
function merge(
  keys: readonly string[],
  changed: readonly string[],
  belongs: (key: string) => boolean,
): readonly string[] {
  const pieces: string[][] = [];
  let from = 0;
  for (const key of changed) {
    const at = firstAt(keys, from, (other) => other >= key);
    const isPresent = keys[at] === key;
    if (isPresent === belongs(key)) continue;
    const piece = keys.slice(from, at);
    if (!isPresent) piece.push(key);
    pieces.push(piece);
    from = isPresent ? at + 1 : at;
  }
  return pieces.length === 0 ? keys : concat([...pieces, keys.slice(from)]);
}

/** For long arrays, `flat` is far slower. */
function concat(pieces: readonly (readonly string[])[]): string[] {
  return ([] as string[]).concat(...pieces);
}

export function rangeOf(keys: readonly string[], prefix: string): [from: number, to: number] {
  const from = firstAt(keys, 0, (key) => key >= prefix);
  return [from, endOf(keys, from, prefix)];
}

/** The index after the keys of `branch`, searching from `from`. Without a branch, `from` itself. */
export function endOf(keys: readonly string[], from: number, branch: string | undefined): number {
  if (branch === undefined) return from;
  return firstAt(keys, from, (key) => !key.startsWith(branch));
}

/**
 * Binary search: the index of the first key, at or after `from`, for which `is` is true. It must be
 * true for all later keys, too.
 */
export function firstAt(
  keys: readonly string[],
  from: number,
  is: (key: string) => boolean,
): number {
  let low = from;
  let high = keys.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (is(keys[middle] ?? "")) high = middle;
    else low = middle + 1;
  }
  return low;
}
