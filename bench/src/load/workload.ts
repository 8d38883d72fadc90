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
  readonly valueBytes: number;
  /** The share of reads among all operations, 0 to 1. */
  readonly readShare: number;
  /** Load before the measurement. It goes on without a pause when the measurement begins. */
  readonly warmUpMs: number;
  readonly measureMs: number;
}

export const STANDARD_LOAD: Load = {
  connections: 50,
  depth: 1,
  keys: 10_000,
  valueBytes: 100,
  readShare: 0.5,
  warmUpMs: 200,
  measureMs: 1_000,
};

export interface Operation {
  readonly type: "read" | "update";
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

  constructor(load: Load) {
    const random = new Random(0n);
    this.#load = load;
    this.#keys = Array.from({ length: load.keys }, (_, rank) => keyName(rank));
    this.#values = Array.from({ length: VALUES }, () =>
      Uint8Array.from({ length: load.valueBytes }, () => random.below(256)),
    );
  }

  /** Every key with a value. */
  records(): StoreRecord[] {
    return this.#keys.map((key, rank) => [key, this.#values[rank % VALUES] as Uint8Array]);
  }

  /** The operations of one connection, without end: the same ones in each run. */
  operations(connection: number): () => Operation {
    const { readShare, keys } = this.#load;
    const random = new Random(BigInt(connection));
    let turn = 0;
    return () => {
      const type = random.fraction() < readShare ? "read" : "update";
      const key = this.#keys[random.below(keys)] as string;
      turn = (turn + 1) % VALUES;
      return { type, key, value: this.#values[turn] as Uint8Array };
    };
  }
}

/** 12 bytes. The digits are reversed, so that a store is not filled in the order of its keys. */
function keyName(rank: number): string {
  return `key-${String(rank).padStart(8, "0").split("").reverse().join("")}`;
}
