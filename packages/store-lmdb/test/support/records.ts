/** Pairs as a replica writes them for records: seven keys for each, and their index entries. */
import { join } from "node:path";

import type { Batch } from "@vclock/replica";

import { openLmdbStore } from "../../src/open.js";
import { entriesOf } from "./data-file.js";
import { bytes, follow, type Model } from "./model.js";

const FIELDS = ["", "/assignee", "/due", "/inspection", "/status", "/title", "/updatedAt"];
const OWNER = "app:1b9d6bcd-bbfd-4b2d-9b5d-ab8dfbbd4bed";

/** The store's key for a field of record `n`. Consecutive records are in different spaces. */
export function fieldKey(n: number, field: string): string {
  return `cspaces/{${OWNER}/${n % 10}}/findings/{${n}}${field}`;
}

export function indexKey(counter: number): string {
  const key = Buffer.from(`vs1~1a2b3c4d${"\0".repeat(9)}`, "latin1");
  key.writeUInt32BE(counter, key.length - 4);
  return key.toString("latin1");
}

/** The records with `from <= n < to`. */
export function records(from: number, to: number): Batch {
  const puts: [Uint8Array, Uint8Array][] = [];
  for (let n = from; n < to; n++) {
    for (const [at, field] of FIELDS.entries()) {
      const key = fieldKey(n, field);
      puts.push([bytes(key), bytes(`s1~1a2b3c4d <${n}${field}> ${OWNER}`)]);
      puts.push([bytes(indexKey(n * FIELDS.length + at)), bytes(key.slice(1))]);
    }
  }
  return { puts, deletes: [] };
}

/** A batch that lets the store move to format 7. */
export function compact(batch: Batch): Batch {
  return { ...batch, formatLimit: 7 };
}

/** Makes a closed store with so many records, and returns what it has. */
export async function storeOfRecords(
  directory: string,
  count: number,
  formatLimit: number,
): Promise<Model> {
  const model: Model = new Map();
  const store = await openLmdbStore({ directory });
  for (let n = 0; n < count; n += 100) {
    const batch = records(n, Math.min(n + 100, count));
    await store.write({ ...batch, formatLimit });
    follow(model, batch);
  }
  await store.close();
  return model;
}

/** How many rows LMDB has: pairs, packs, and the store's own three records. */
export function rowsOf(directory: string): number {
  return entriesOf(join(directory, "data.mdb"));
}

/** The rows of so many records once all of them are packed. */
export function packedRows(count: number): number {
  return 3 + count + Math.ceil((count * FIELDS.length) / 16);
}
