/**
 * Which records a backend follows: one collection, or one in each space or folder under a prefix.
 * The backend watches that whole prefix, which also has photos and presence. So it sends its
 * pattern along, and the server leaves out the other keys.
 *
 * @see SPEC.md C-10
 */
import { hasPrefix } from "../base/key-prefix.js";
import { DELETED, hasPath, spaceKeyOf } from "./keys.js";
import { recordIdOf } from "../records/layout.js";

export interface RecordPattern {
  readonly text: string;
  /** What all matching keys start with. */
  readonly stem: string;
  /** The prefix of the collection within its parent. */
  readonly path: string;
  /** The parent, if the pattern has no star. */
  readonly onlyParent: string | undefined;
}

/** `undefined` unless it has at most one star, between two slashes and not within a space. */
export function parseRecordPattern(text: string): RecordPattern | undefined {
  const space = spaceKeyOf(text)?.space ?? "";
  // The name of a space's owner can have a star.
  const [start = "", end, ...more] = text.slice(space.length).split("*");
  if (end === undefined) return { text, stem: space || text, path: start, onlyParent: space };
  const isValid = space === "" && more.length === 0 && start.endsWith("/") && end.startsWith("/");
  return isValid ? { text, stem: start, path: end.slice(1), onlyParent: undefined } : undefined;
}

/** The space or folder of a key under the stem. Files and presence count for their space. */
export function findParent({ stem, onlyParent }: RecordPattern, key: string): string | undefined {
  if (!hasPrefix(key, stem)) return undefined;
  if (onlyParent !== undefined) return onlyParent;
  const inSpace = spaceKeyOf(key);
  if (inSpace?.stem === stem) return inSpace.space;
  const end = key.indexOf("/", stem.length);
  if (end < 0) return undefined;
  const name = key.slice(stem.length, end);
  // This would be the start of all spaces of one owner.
  const isOpen = name.startsWith("{") && !name.includes("}");
  return isOpen ? undefined : key.slice(0, end + 1);
}

/** Whether a key is part of a followed record, or the lock of a space that may have some. */
export function matchesPattern(pattern: RecordPattern, key: string): boolean {
  const parent = findParent(pattern, key);
  if (parent === undefined) return false;
  return recordIdOf(parent + pattern.path, key) !== undefined || hasPath(key, DELETED);
}

/**
 * For the `pattern` of a request. All keys pass one in a syntax that this release does not know.
 */
export function patternFilter(text: string | undefined): (key: string) => boolean {
  const pattern = text === undefined ? undefined : parseRecordPattern(text);
  return (key) => pattern === undefined || matchesPattern(pattern, key);
}
