/** Reads a range of LMDB's rows. */
import type { Range } from "@vclock/replica";

import { KEY_BYTES_MAX, type Rows } from "./environment.js";

export type Pair = readonly [key: Uint8Array, value: Uint8Array];

/** A pair whose value is `undefined` if it is damaged. */
export type FoundPair = readonly [key: Uint8Array, value: Uint8Array | undefined];

const RUN_ROWS_MAX = 512;
const RUN_BYTES_MAX = 1024 * 1024;

type Bounds = Parameters<Rows["getRange"]>[0];

/**
 * Rows are read in runs, so that no cursor stays open between them. Each is as long as all earlier
 * ones together, so a caller that stops at a power of two leaves no row unused.
 *
 * @param atFirst the length of the first run
 */
export function* rowsIn(rows: Rows, { from, to }: Range, atFirst: number): Generator<Pair, void> {
  const end = clip(to);
  let start = clip(from);
  let exclusiveStart = false;
  for (let count = 0; ;) {
    const rowsMax = Math.min(Math.max(count, atFirst), RUN_ROWS_MAX);
    const { run, isLast } = runOf(rows, { start, end, exclusiveStart }, rowsMax);
    const last = run.at(-1)?.[0].slice();
    for (const row of run) yield row;
    if (isLast || last === undefined) return;
    count += run.length;
    start = last;
    exclusiveStart = true;
  }
}

function runOf(rows: Rows, bounds: Bounds, rowsMax: number): { run: Pair[]; isLast: boolean } {
  const run: Pair[] = [];
  let bytes = 0;
  for (const { key, value } of rows.getRange(bounds)) {
    run.push([key, value]);
    bytes += value.byteLength;
    if (run.length === rowsMax || bytes >= RUN_BYTES_MAX) return { run, isLast: false };
  }
  return { run, isLast: true };
}

/** Truncates a bound that is longer than any key. It still sorts between the same keys. */
function clip(bound: Uint8Array): Uint8Array {
  return bound.subarray(0, KEY_BYTES_MAX + 1);
}
