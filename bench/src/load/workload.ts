/**
 * Which operations a load consists of.
 */
import { Random } from "@vclock/simulation";
import type { StoreRecord } from "./client.js";

/** One load, as plain data. */
export interface Load {
  readonly connections: number;
  /** Requests in flight on each connection. */
  readonly depth: number;
  readonly keys: number;
  /** The skew with which keys are drawn, 0.99 in YCSB; `undefined` draws all alike. */
  readonly zipf: number | undefined;
  readonly valueBytes: number;
  /** The share of reads among all operations, 0 to 1. */
  readonly readShare: number;
  /** What the others do: write a key, or read it and replace exactly what was read. */
  readonly writes: "update" | "modify";
  /** Load before the measurement. It goes on without a pause when the measurement begins. */
  readonly warmUpMs: number;
  readonly measureMs: number;
}

export const STANDARD_LOAD: Load = {
  connections: 50,
  depth: 1,
  keys: 10_000,
  zipf: undefined,
  valueBytes: 100,
  readShare: 0.5,
  writes: "update",
  warmUpMs: 200,
  measureMs: 1_000,
};

export interface Operation {
  readonly type: "read" | "update" | "modify";
  readonly key: string;
  readonly value: Uint8Array;
}

/** Several, since a single value would compress too well. */
const VALUES = 64;

/** The operations of one load, and its data: made beforehand, since that is work, too. */
export class Workload {
  readonly #load: Load;
  readonly #keys: readonly string[];
  readonly #values: readonly Uint8Array[];
  readonly #drawRank: (random: Random) => number;

  constructor(load: Load) {
    const random = new Random(0n);
    this.#load = load;
    this.#keys = Array.from({ length: load.keys }, (_, rank) => keyName(rank));
    this.#values = Array.from({ length: VALUES }, () =>
      Uint8Array.from({ length: load.valueBytes }, () => random.below(256)),
    );
    this.#drawRank =
      load.zipf === undefined ? (random) => random.below(load.keys) : zipf(load.keys, load.zipf);
  }

  /** Every key with a value. */
  records(): StoreRecord[] {
    return this.#keys.map((key, rank) => [key, this.#values[rank % VALUES] as Uint8Array]);
  }

  /** The operations of one connection, without end: the same ones in each run. */
  operations(connection: number): () => Operation {
    const { readShare, writes } = this.#load;
    const random = new Random(BigInt(connection));
    let turn = 0;
    return () => {
      const type = random.fraction() < readShare ? "read" : writes;
      const key = this.#keys[this.#drawRank(random)] as string;
      turn = (turn + 1) % VALUES;
      return { type, key, value: this.#values[turn] as Uint8Array };
    };
  }
}

/** 12 bytes. The digits are reversed, so that frequent keys are not neighbours in a store. */
function keyName(rank: number): string {
  return `key-${String(rank).padStart(8, "0").split("").reverse().join("")}`;
}

/** Draws ranks from 0 on: the probability of the first is in proportion to 1^-theta, of the second to 2^-theta, and so on. */
export function zipf(ranks: number, theta: number): (random: Random) => number {
  const sums = new Float64Array(ranks);
  let total = 0;
  for (let rank = 0; rank < ranks; rank++) sums[rank] = total += (rank + 1) ** -theta;
  return (random) => {
    const drawn = random.fraction() * total;
    let [low, high] = [0, ranks - 1];
    while (low < high) {
      const middle = (low + high) >>> 1;
      if ((sums[middle] as number) > drawn) high = middle;
      else low = middle + 1;
    }
    return low;
  };
}
