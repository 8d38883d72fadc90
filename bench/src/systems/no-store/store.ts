/** Like `@vclock/store-lmdb`, but its store keeps nothing. For each batch, it only syncs as many bytes as the values have. */
import { constants, mkdirSync, openSync, write, writeFileSync, writeSync } from "node:fs";
import { join } from "node:path";
import { promisify } from "node:util";
import type { Store } from "@vclock/replica";

export * from "@vclock/store-lmdb";

const FILE_BYTES = 2 ** 24;
const writeSoon = promisify(write);

export async function openLmdbStore({ directory }: { readonly directory: string }): Promise<Store> {
  const path = join(directory, "batches");
  const zeros = Buffer.alloc(FILE_BYTES);
  mkdirSync(directory, { recursive: true });
  writeFileSync(path, zeros);
  const file = openSync(path, constants.O_RDWR | constants.O_DSYNC);
  let end = 0;
  return {
    get: () => undefined,
    range: () => [],
    write: async ({ puts, mayBlock }) => {
      let length = 0;
      for (const [, value] of puts) length += value.length;
      const start = end + length > FILE_BYTES ? 0 : end;
      end = start + length;
      if (mayBlock === true) writeSync(file, zeros, 0, length, start);
      else await writeSoon(file, zeros, 0, length, start);
    },
    close: async () => undefined,
  };
}
