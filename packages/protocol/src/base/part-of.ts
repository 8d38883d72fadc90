/**
 * Distributes the keys of a site over parts. All workers, sites and clients must agree, so these
 * functions never change.
 *
 * Keys with the same tag are in the same part. With the pattern `users/*\/`:
 *
 * | key                         | tag                                       |
 * | --------------------------- | ----------------------------------------- |
 * | `users/ann/todos/{17}`      | `users/ann/`                              |
 * | `spaces/{app:ann/k3}/title` | `app:ann/k3`                              |
 * | `users/{17}/name`           | `17`, because `*` does not match a brace  |
 * | `color`                     | none: the whole key decides               |
 *
 * @see SPEC.md S-15
 */

/** How a site divides its keys. It is fixed when the site is created. */
export interface Partitioning {
  /** How many parts there are: a power of two, 1 to 1,024. */
  readonly count: number;
  /** Each is some text, `*` and a separator. No text starts with that of another. Sorted. */
  readonly patterns?: readonly string[] | undefined;
}

declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const encoder = new TextEncoder();

/**
 * The part of a key in a site without patterns: a number from 0 to `parts - 1`.
 *
 * Keys with the same text between the first `{` and the next `}` are in the same part, as in Redis
 * Cluster. With twice as many parts, part `p` becomes the parts `2p` and `2p + 1`.
 *
 * @param parts a power of two, 1 to 1,024
 * @example
 * partOf("{user:7}name", 64) === partOf("{user:7}mail", 64) //=> true
 */
export function partOf(key: string, parts: number): number {
  return partOfKey(key, { count: parts });
}

/** The part of a key: a number from 0 to `count - 1`. */
export function partOfKey(key: string, parts: Partitioning): number {
  return partOfPrefix(key, parts) ?? partOfTag(key, parts);
}

/** The part of all keys with a prefix; `undefined` if it has no tag, so they can be in any part. */
export function partOfPrefix(prefix: string, parts: Partitioning): number | undefined {
  const tag = matchOf(prefix, parts) ?? tagOf(prefix);
  return tag === undefined ? undefined : partOfTag(tag, parts);
}

export function hasSamePatterns(
  a: Pick<Partitioning, "patterns">,
  b: Pick<Partitioning, "patterns">,
): boolean {
  return (a.patterns ?? []).join(" ") === (b.patterns ?? []).join(" ");
}

function partOfTag(tag: string, { count }: Partitioning): number {
  return Math.floor((hashOf(tag) * count) / 2 ** 32);
}

/**
 * The start of a key that a pattern matches. It never has a brace: otherwise `users/{17}/name`
 * would match, and end up in another part than the head of its record, `users/{17}`.
 */
function matchOf(key: string, { patterns = [] }: Partitioning): string | undefined {
  const pattern = patterns.find((each) => key.startsWith(each.slice(0, -2)));
  if (pattern === undefined) return undefined;
  const match = key.slice(0, key.indexOf(pattern.slice(-1), pattern.length - 2) + 1);
  return match === "" || match.includes("{") ? undefined : match;
}

/** Whether a range of parts includes this one. */
export function hasPart({ first, last }: { first: number; last: number }, part: number): boolean {
  return part >= first && part <= last;
}

/**
 * A hash of the text's UTF-8, 0 to 2^32 - 1: FNV-1a, and MurmurHash3's last step, which mixes the
 * bits.
 */
export function hashOf(text: string): number {
  let hash = 0x811c9dc5;
  let at = 0;
  // ASCII needs no encoder, whose call takes longer than all the rest.
  for (; at < text.length && text.charCodeAt(at) < 0x80; at++)
    hash = Math.imul(hash ^ text.charCodeAt(at), 0x01000193);
  if (at < text.length)
    for (const byte of encoder.encode(text.slice(at))) hash = Math.imul(hash ^ byte, 0x01000193);
  hash = Math.imul(hash ^ (hash >>> 16), 0x85ebca6b);
  hash = Math.imul(hash ^ (hash >>> 13), 0xc2b2ae35);
  return (hash ^ (hash >>> 16)) >>> 0;
}

/** The text between the first `{` and the next `}`; `undefined` if there is none. */
export function tagOf(key: string): string | undefined {
  const start = key.indexOf("{") + 1;
  const end = start === 0 ? -1 : key.indexOf("}", start);
  return end > start ? key.slice(start, end) : undefined;
}
