/**
 * Sets of followers by their prefixes. These come and go all the time, so unlike in a `PrefixMap`,
 * adding one takes constant time. A key takes one look-up for each length that prefixes have.
 */
export class PrefixSets<T> {
  readonly #sets = new Map<string, Set<T>>();
  readonly #lengths = new Set<number>();

  add(prefixes: readonly string[], item: T): void {
    for (const prefix of prefixes) {
      this.#sets.set(prefix, (this.#sets.get(prefix) ?? new Set<T>()).add(item));
      this.#lengths.add(prefix.length);
    }
  }

  delete(prefixes: readonly string[], item: T): void {
    for (const prefix of prefixes) {
      const same = this.#sets.get(prefix);
      if (same?.delete(item) === true && same.size === 0) this.#sets.delete(prefix);
    }
    if (this.#sets.size === 0) this.#lengths.clear();
  }

  /** The sets of the prefixes that a key starts with. */
  around(key: string): ReadonlySet<T>[] {
    const found: ReadonlySet<T>[] = [];
    for (const length of this.#lengths) {
      const same = length > key.length ? undefined : this.#sets.get(key.slice(0, length));
      if (same !== undefined) found.push(same);
    }
    return found;
  }
}
