/** Long counters as a replica stores them, and batches of their increments. */
import { createHash } from "node:crypto";

import type { Batch, Store } from "@vclock/replica";
import { FORMATS } from "@vclock/replica/internal";

import { bytes, text } from "./model.js";

/** The mark of a value that servers interpret, then `[null, null, 0, [` in msgpack. */
const PART_START = "\xac\x6e\x8a\xaa\x1f\x00\x23\x3f\x94\xc0\xc0\x00\xdc";

const COUNTERS = 3;

const twoBytes = (size: number): string => String.fromCharCode(size >> 8, size & 0xff);

const ids: string[] = [];

function idOf(n: number): string {
  ids[n] ??= createHash("md5").update(`${n}`).digest("hex").slice(1);
  return ids[n];
}

/** A container with one part, which names `count` increments from `first` on: 34 bytes for each. */
export function counterOf(first: number, count = 100): string {
  let part = PART_START + twoBytes(2 * count);
  for (let n = first; n < first + count; n++) part += `\xd9\x1f${idOf(n)}\x01`;
  return `\x91\x94\xa4s1~a\x01\xcc\xff\xc5${twoBytes(part.length)}${part}`;
}

/** Batch `n`, from 0 on, increments a few counters, which grow and shrink. */
export function incrementsOf(n: number): Batch {
  const counters = Array.from({ length: COUNTERS }, (_, i) => {
    const value = counterOf(1000 * i + n, 100 + ((n * i) % 40));
    return [bytes(`counter ${i}`), bytes(value)] as const;
  });
  const puts = [...counters, [bytes("last"), bytes(`${n}`)] as const];
  return { puts, deletes: [], formatLimit: FORMATS.compact };
}

/** The number of the last such batch; -1 if there is none. Throws if a counter is not of it. */
export function lastIncrement(store: Store): number {
  const last = store.get(bytes("last"));
  if (last === undefined) return -1;
  const n = Number(text(last));
  for (const [key, value] of incrementsOf(n).puts)
    if (Buffer.compare(store.get(key) ?? bytes(""), value) !== 0)
      throw new Error(`${text(key)} is not that of batch ${n}`);
  return n;
}
