import type { Batch, Range, Store } from "@vclock/replica";

interface Pair {
  /** The key with one character for each byte, as strings compare faster than arrays. */
  readonly name: string;
  readonly key: Uint8Array;
  readonly value: Uint8Array;
}

/**
 * A disk in memory. The simulator decides when it commits; it survives its process and can be
 * copied.
 */
export class SimulatedDisk implements Store {
  readonly #pairs = new Map<string, Pair>();
  /** In the order of their keys; `undefined` after a commit. */
  #sorted: readonly Pair[] | undefined;
  #commits = 0;

  /** The number of committed batches. The content is the same as long as this is. */
  get commits(): number {
    return this.#commits;
  }

  get isEmpty(): boolean {
    return this.#pairs.size === 0;
  }

  get(key: Uint8Array): Uint8Array | undefined {
    return this.#pairs.get(nameOf(key))?.value;
  }

  *range({ from, to }: Range): Iterable<readonly [Uint8Array, Uint8Array]> {
    const first = nameOf(from);
    const end = nameOf(to);
    this.#sorted ??= [...this.#pairs.values()].sort((a, b) => (a.name < b.name ? -1 : 1));
    for (const { name, key, value } of this.#sorted)
      if (name >= first && name < end) yield [key, value];
  }

  commit({ puts, deletes }: Batch): void {
    this.#commits++;
    this.#sorted = undefined;
    for (const key of deletes) this.#pairs.delete(nameOf(key));
    for (const [key, value] of puts) {
      const name = nameOf(key);
      this.#pairs.set(name, { name, key, value });
    }
  }

  /**
   * The machine stopped while it wrote the batch. A correct store is atomic: it drops the batch.
   */
  tear(_batch: Batch): void {}

  clone(): SimulatedDisk {
    const copy = this.blank();
    for (const [name, pair] of this.#pairs) copy.#pairs.set(name, pair);
    copy.#sorted = this.#sorted;
    return copy;
  }

  /** Commits at once. The simulator calls `commit` itself. */
  async write(batch: Batch): Promise<void> {
    await Promise.resolve();
    this.commit(batch);
  }

  async close(): Promise<void> {}

  /** An empty disk of the same kind. */
  protected blank(): SimulatedDisk {
    return new SimulatedDisk();
  }
}

function nameOf(key: Uint8Array): string {
  return String.fromCharCode(...key);
}
