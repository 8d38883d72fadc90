import { escapeInLine, shorten } from "@vclock/toolkit/text";

const NAMES_MAX = 20;
const NAME_COLUMNS_MAX = 40;

/**
 * What the user must know about a file that can be imported: which parts were left out, and how the
 * others were read.
 */
export class Notes {
  readonly #texts = new Set<string>();
  readonly #unused = new Set<string>();

  /** Keeps each text once. Only a fixed number of different texts may be added for a file. */
  add(text: string): void {
    this.#texts.add(text);
  }

  /** Names fields or columns that are not imported. */
  unused(names: readonly string[]): void {
    for (const name of names) {
      const isFull = this.#unused.size >= NAMES_MAX;
      const shown = escapeInLine(JSON.stringify(shorten(name, NAME_COLUMNS_MAX)));
      this.#unused.add(isFull && !this.#unused.has(shown) ? "…" : shown);
    }
  }

  get all(): readonly string[] {
    const unused = `These fields of the file were not imported: ${[...this.#unused].join(", ")}`;
    return [...this.#texts, ...(this.#unused.size === 0 ? [] : [unused])];
  }
}
