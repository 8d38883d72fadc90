import type { Batch, Range, Store } from "../../src/store.js";
import { DamagedValueError } from "../../src/errors.js";
import { Table, textKey } from "../../src/state/layout/keyspace.js";

/** A disk that commits when the test says so, and survives the replica that used it. */
export class TestDisk implements Store {
  #entries = new Map<string, readonly [Uint8Array, Uint8Array]>();
  readonly #damaged = new Set<string>();

  get(key: Uint8Array): Uint8Array | undefined {
    this.#check(key);
    return this.#entries.get(nameOf(key))?.[1];
  }

  /** The value of a user's key cannot be read any more. */
  damage(key: string): void {
    this.#damaged.add(nameOf(textKey(Table.containers, key)));
  }

  *range({ from, to }: Range): Iterable<readonly [Uint8Array, Uint8Array]> {
    const [first, end] = [nameOf(from), nameOf(to)];
    const inside = [...this.#entries.keys()].filter((name) => first <= name && name < end);
    for (const pair of inside.sort().map((name) => this.#entries.get(name)!)) {
      this.#check(pair[0]);
      yield pair;
    }
  }

  #check(key: Uint8Array): void {
    if (this.#damaged.size > 0 && this.#damaged.has(nameOf(key)))
      throw new DamagedValueError("a damaged value", key);
  }

  commit({ puts, deletes }: Batch): void {
    const seen = new Set([...puts.map(([key]) => nameOf(key)), ...deletes.map(nameOf)]);
    if (seen.size !== puts.length + deletes.length)
      throw new Error("a key occurs twice in a batch");
    for (const name of seen) this.#damaged.delete(name);
    for (const [key, value] of puts) this.#entries.set(nameOf(key), [key, value]);
    for (const key of deletes) this.#entries.delete(nameOf(key));
  }

  /** A copy, as a backup would make it. */
  clone(): TestDisk {
    const copy = new TestDisk();
    copy.#entries = new Map(this.#entries);
    return copy;
  }

  async write(batch: Batch): Promise<void> {
    await Promise.resolve();
    this.commit(batch);
  }

  async close(): Promise<void> {}
}

/** Distinct bytes, distinct names, in the same order. */
function nameOf(key: Uint8Array): string {
  return Buffer.from(key).toString("latin1");
}
