/**
 * Recognises the keys of records. The copy remembers the prefixes of the app's collections, so that
 * it can rescue their records even in a tab that has not opened them.
 *
 * @see SPEC.md C-6
 */
import type { Value } from "@vclock/protocol";
import { isDeletedHead, mayBeHead } from "@vclock/protocol/internal";
import { decodeVersion } from "@vclock/sdk";
import type { Dot } from "@vclock/clock";
import { groupBy } from "../../device/group-by.js";
import type { Meta } from "../../device/meta.js";
import type { StateChanges, StoredVersion } from "../../device/state.js";

/** What the rules of records store in the device's meta. */
export interface RecordsMeta extends Meta {
  /** The prefixes of collections, the newest last. */
  readonly collections?: readonly string[] | undefined;
}

/** Beyond this many, the oldest is forgotten until the app uses it again. */
const COLLECTIONS_MAX = 1_024;
/** Each new one stores the whole list, so browsing many collections must not add them all. */
const FEW_COLLECTIONS = 64;
const ANY_DOT = {} as Dot;

export function needsDeclaring(
  { collections = [] }: RecordsMeta,
  prefix: string,
  isEdited: boolean,
): boolean {
  return (isEdited || collections.length < FEW_COLLECTIONS) && !collections.includes(prefix);
}

export function declareCollection(delta: StateChanges, prefix: string, isEdited: boolean): void {
  const { collections = [] }: RecordsMeta = delta.meta;
  if (needsDeclaring(delta.meta, prefix, isEdited))
    delta.setMeta<RecordsMeta>({ collections: [...collections, prefix].slice(-COLLECTIONS_MAX) });
}

/** Returns a function that gives the head of a key's record, if the key is in a collection. */
export function headFinder({ collections }: RecordsMeta): (key: string) => string | undefined {
  const prefixes = new Set(collections);
  return (key) => {
    if (prefixes.size === 0) return undefined;
    // The last brace comes first, because a collection can be under the key of another's record.
    for (let at = key.lastIndexOf("{"); at >= 0; at = at > 0 ? key.lastIndexOf("{", at - 1) : -1) {
      const end = key.indexOf("}", at) + 1;
      const isId = end > at + 2 && (key[end] ?? "/") === "/";
      if (isId && prefixes.has(key.slice(0, at))) return key.slice(0, end);
    }
    return undefined;
  };
}

/**
 * Returns a function that lists the keys of a record, including those that the delta has emptied.
 * It misses the keys that the delta adds after its first call.
 */
export function keyFinder(delta: StateChanges): (head: string) => string[] {
  const headOf = headFinder(delta.meta);
  let changed: Map<string | undefined, string[]> | undefined;
  return (head) => {
    changed ??= groupBy(delta.rows.keys(), headOf);
    const stored = Array.from(delta.base.rows.range({ prefix: head }), ([key]) => key);
    const own = stored.filter((key) => headOf(key) === head);
    return [...new Set([head, ...own, ...(changed.get(head) ?? [])])];
  };
}

/** Whether the versions of a head's key include one that is no delete. Only deletes have a TTL. */
export function hasHead(versions: readonly StoredVersion[]): boolean {
  return versions.some(({ expiresAtMs }) => expiresAtMs === undefined);
}

export function isDeletedRecord(key: string, value: Value): boolean {
  if (!mayBeHead(key)) return false;
  const version = decodeVersion({ dot: ANY_DOT, value });
  return version.type === "value" && isDeletedHead(key, version.value);
}
