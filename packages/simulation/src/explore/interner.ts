/**
 * Numbers items from 0 in the order of their first use. Items with equal keys have the same number.
 */
export class Interner<T> {
  readonly #ids = new Map<string, number>();
  readonly #things: T[] = [];

  /** The number of different items. */
  get size(): number {
    return this.#things.length;
  }

  /** @param make called if the key is new */
  intern(key: string, make: () => T): number {
    let id = this.#ids.get(key);
    if (id !== undefined) return id;
    const thing = make();
    id = this.#things.length;
    this.#ids.set(key, id);
    this.#things.push(thing);
    return id;
  }

  get(id: number): T {
    return this.#things[id] as T;
  }
}
