/** Merges overlays and LMDB's pairs in a range of keys. */
import type { FoundPair, Pair } from "../rows.js";
import { keyText } from "./key-order.js";
import type { Overlay } from "./overlay.js";

/**
 * Returns the pairs of a range, ascending.
 *
 * @param overlays the newest first; each overrides those after it, and all override `pairs`
 * @param pairs of LMDB in the same range
 */
export function layered<P extends FoundPair>(
  overlays: readonly Overlay[],
  pairs: Iterable<P>,
  from: string,
  to: string,
): Iterable<P | Pair> {
  const above = new Layers(overlays, from, to);
  return above.key === undefined ? pairs : merged(above, pairs);
}

function* merged<P extends FoundPair>(
  above: Layers,
  pairs: Iterable<P>,
): Generator<P | Pair, void> {
  for (const pair of pairs) {
    if (above.key !== undefined) {
      const key = keyText(pair[0]);
      for (; above.key !== undefined && above.key < key; above.advance()) yield* above.pair();
      if (above.key === key) {
        yield* above.pair();
        above.advance();
        continue;
      }
    }
    yield pair;
  }
  for (; above.key !== undefined; above.advance()) yield* above.pair();
}

class Layers {
  /** The lowest remaining key of any overlay; `undefined` at the end. */
  key: string | undefined;
  /** For each overlay: the key that it stands at, and those after it. */
  readonly #cursors: readonly { key: string | undefined; rest: Iterator<string, undefined> }[];

  constructor(
    private readonly overlays: readonly Overlay[],
    from: string,
    private readonly to: string,
  ) {
    this.#cursors = overlays.map((overlay) => {
      const rest = overlay.keys(from, to);
      return { key: rest.next().value, rest };
    });
    this.#look();
  }

  /** The pair of the present key, unless it was deleted. */
  pair(): readonly Pair[] {
    const key = this.key as string;
    const bytes = keyBytes(key);
    for (let i = 0; i < this.overlays.length; i++) {
      if (this.#cursors[i]?.key !== key) continue;
      const value = this.overlays[i]?.get(bytes);
      return value ? [[bytes, value.slice()]] : [];
    }
    return [];
  }

  advance(): void {
    const { key } = this;
    for (const cursor of this.#cursors)
      if (cursor.key === key) cursor.key = cursor.rest.next().value;
    this.#look();
  }

  #look(): void {
    let lowest: string | undefined;
    for (const { key } of this.#cursors)
      if (key !== undefined && (lowest === undefined || key < lowest)) lowest = key;
    this.key = lowest !== undefined && lowest < this.to ? lowest : undefined;
  }
}

function keyBytes(text: string): Uint8Array {
  const key = new Uint8Array(text.length);
  for (let i = 0; i < key.length; i++) key[i] = text.charCodeAt(i);
  return key;
}
