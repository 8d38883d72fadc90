/**
 * The author in the id of a record, as in `k3q9x7~app:ann`. Stored data has this form, so it never
 * changes.
 *
 * @see SPEC.md A-8
 */

/** An id cannot have a closing brace, and its last tilde must be the one before the author. */
const ESCAPES: Readonly<Record<string, string>> = { "%": "%25", "}": "%7D", "~": "%7E" };

/** The last tilde, and a user's name with its escapes. */
const AUTHOR = /~((?:[^%}~]|%25|%7D|%7E)+)$/;

/** @param name any id. It may have an author itself, as that of the comment in a reaction does */
export function authoredId(name: string, author: string): string {
  return `${name}~${author.replace(/[%}~]/g, (character) => ESCAPES[character] as string)}`;
}

/** `undefined` for an id without an author. */
export function authorOfId(id: string): string | undefined {
  const escaped = AUTHOR.exec(id)?.[1];
  return escaped && decodeURIComponent(escaped);
}

/**
 * The author of the first record in a key, or in the end of one. A collection within that record
 * has the same author.
 */
export function authorOfKey(key: string): string | undefined {
  const id = /^[^{]*\{([^}]+)\}(?:\/|$)/.exec(key)?.[1];
  return id && authorOfId(id);
}
