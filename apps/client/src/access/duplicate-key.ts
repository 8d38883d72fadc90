/** Finds a key that an object of a JSON text has twice. `JSON.parse` silently keeps the last. */

/** A string with the colon after it, if there is one, or a brace. A match never backtracks. */
const TOKEN = /("(?:[^"\\]|\\.)*"?)(\s*:)?|[{}]/g;

/**
 * @param json must be valid
 * @returns the first such key, in quotes
 */
export function duplicateKeyIn(json: string): string | undefined {
  const open: Set<string>[] = [];
  for (const [token, key = "", colon] of json.matchAll(TOKEN)) {
    if (token === "{") open.push(new Set());
    if (token === "}") open.pop();
    if (colon === undefined) continue;
    if (open.at(-1)?.has(key)) return key;
    open.at(-1)?.add(key);
  }
  return undefined;
}
