/**
 * A map from prefixes to values, which finds all prefixes of a key with one binary search.
 *
 * A prefix of a key is also a prefix of all that sorts between them. So it is the last entry before
 * the key, or a prefix of that entry.
 */
import { hasPrefix } from "@vclock/protocol/internal";
import { firstWhere } from "../../first-where.js";

interface Entry<T> {
  readonly prefix: string;
  readonly value: T;
  /** The longest of the entries that this one starts with. */
  parent: Entry<T> | undefined;
}

export class PrefixMap<T> {
  readonly #entries = new Map<string, Entry<T>>();
  readonly #sorted: Entry<T>[] = [];

  get(prefix: string): T | undefined {
    return this.#entries.get(prefix)?.value;
  }

  /** Adds a prefix that it does not have. */
  add(prefix: string, value: T): void {
    const entry = { prefix, value, parent: this.#longestOf(prefix) };
    for (const inner of this.#within(prefix))
      if (inner.parent === entry.parent) inner.parent = entry;
    this.#sorted.splice(this.#after(prefix), 0, entry);
    this.#entries.set(prefix, entry);
  }

  delete(prefix: string): void {
    const entry = this.#entries.get(prefix);
    if (entry === undefined) return;
    for (const inner of this.#within(prefix))
      if (inner.parent === entry) inner.parent = entry.parent;
    this.#sorted.splice(this.#after(prefix) - 1, 1);
    this.#entries.delete(prefix);
  }

  /** The values of the prefixes that a key starts with. */
  around(key: string): T[] {
    const values: T[] = [];
    for (let entry = this.#longestOf(key); entry; entry = entry.parent) values.push(entry.value);
    return values;
  }

  /** The values of the longer prefixes that start with this one. */
  within(prefix: string): T[] {
    return this.#within(prefix).map(({ value }) => value);
  }

  #within(prefix: string): Entry<T>[] {
    const isBeyond = (entry: Entry<T>): boolean =>
      entry.prefix > prefix && !hasPrefix(entry.prefix, prefix);
    return this.#sorted.slice(this.#after(prefix), firstWhere(this.#sorted, isBeyond));
  }

  #longestOf(key: string): Entry<T> | undefined {
    const after = this.#after(key);
    let entry = after === 0 ? undefined : this.#sorted[after - 1];
    while (entry !== undefined && !hasPrefix(key, entry.prefix)) entry = entry.parent;
    return entry;
  }

  #after(key: string): number {
    return firstWhere(this.#sorted, ({ prefix }) => prefix > key);
  }
}
