/** Like `@vclock/store-lmdb`, but its store keeps nothing. For each batch, it only syncs as many bytes as the values have. */
import { mkdirSync, write, writeSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Store } from "@vclock/replica";
import { RING_BYTES, RingFile } from "../ring-file.js";

export * from "@vclock/store-lmdb";

const writeSoon = promisify(write);

export async function openLmdbStore({ directory }: { readonly directory: string }): Promise<Store> {
  const zeros = Buffer.alloc(RING_BYTES);
  mkdirSync(directory, { recursive: true });
  const file = new RingFile(join(directory, "batches"));
  return {
    get: () => undefined,
    range: () => [],
    write: async ({ puts, mayBlock }) => {
      let length = 0;
      for (const [, value] of puts) length += value.length;
      const start = file.place(length);
      if (mayBlock === true) writeSync(file.descriptor, zeros, 0, length, start);
      else await writeSoon(file.descriptor, zeros, 0, length, start);
    },
    close: async () => undefined,
  };
}
