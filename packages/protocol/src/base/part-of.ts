/**
 * Distributes the keys of a site over parts. All workers, sites and clients must agree, so these
 * functions never change.
 */

declare const TextEncoder: new () => { encode(text: string): Uint8Array };

const encoder = new TextEncoder();

/**
 * The part of a key: a number from 0 to `parts - 1`.
 *
 * Keys with the same text between the first `{` and the next `}` are in the same part, as in Redis
 * Cluster. With twice as many parts, part `p` becomes the parts `2p` and `2p + 1`.
 *
 * @param parts a power of two, 1 to 1,024
 * @example
 * partOf("{user:7}name", 64) === partOf("{user:7}mail", 64) //=> true
 */
export function partOf(key: string, parts: number): number {
  return Math.floor((hashOf(tagOf(key) ?? key) * parts) / 2 ** 32);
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
