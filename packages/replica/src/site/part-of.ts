/** Distributes keys over parts, as clients do: see `part-of.ts` of `@vclock/protocol`. */
import * as protocol from "@vclock/protocol";

/** The most parts that a site can have. */
export const PARTS_MAX = 1_024;

/**
 * The part of a key in a site without patterns: a number from 0 to `parts - 1`.
 *
 * @param parts a power of two, 1 to `PARTS_MAX`
 */
export function partOf(key: string, parts: number): number {
  return protocol.partOf(key, parts);
}

/** The hash that `partOf` uses: 0 to 2^32 - 1. */
export function hashOf(text: string): number {
  return protocol.hashOf(text);
}
