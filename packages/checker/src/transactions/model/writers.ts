import { upperBound } from "../../collections.js";

/** The writers of a key, by chain. */
export class Writers {
  /** Chains with a writer, ascending. */
  readonly chains: number[] = [];
  /** Their writers in the order of the chain, parallel to `chains`. */
  readonly #nodes: number[][] = [];
  /** Their positions in the chain, parallel to `#nodes`. */
  readonly #positions: number[][] = [];

  /** Adds a writer. Chains are added in ascending order, and so are the positions in one. */
  add(chain: number, position: number, node: number): void {
    if (this.chains.at(-1) !== chain) {
      this.chains.push(chain);
      this.#nodes.push([]);
      this.#positions.push([]);
    }
    this.#nodes.at(-1)?.push(node);
    this.#positions.at(-1)?.push(position);
  }

  /**
   * The last writer among the first `count` transactions of the chain at `index` of `chains`; 0 if
   * there is none. O(log writers).
   */
  lastAt(index: number, count: number): number {
    const positions = this.#positions[index] as number[];
    const isAll = (positions.at(-1) as number) < count;
    const place = isAll ? positions.length : upperBound(positions, count - 1);
    return this.#nodes[index]?.[place - 1] ?? 0;
  }

  /** The last writer among the first `count` transactions of `chain`; 0 if there is none. */
  lastIn(chain: number, count: number): number {
    const index = upperBound(this.chains, chain) - 1;
    return this.chains[index] === chain ? this.lastAt(index, count) : 0;
  }
}
