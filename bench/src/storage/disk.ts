/** Sizes of files. */
import { closeSync, openSync, readdirSync, readSync, statSync } from "node:fs";
import { join } from "node:path";

const BLOCK_BYTES = 512;
const ZERO_PAGE = Buffer.alloc(4_096);

/** What the files in a folder take on the disk. Holes in a file do not count. */
export function allocatedBytes(folder: string): number {
  let bytes = 0;
  for (const name of readdirSync(folder, { recursive: true, encoding: "utf8" })) {
    // A running server may remove a file meanwhile.
    const blocks = statSync(join(folder, name), { throwIfNoEntry: false })?.blocks ?? 0;
    bytes += blocks * BLOCK_BYTES;
  }
  return bytes;
}

/** The size of a store's data file, without the pages of zeros that it has reserved at its end. */
export function usedBytes(dataDir: string): number {
  const path = join(dataDir, "data.mdb");
  const page = Buffer.alloc(ZERO_PAGE.length);
  const file = openSync(path, "r");
  let end = statSync(path).size;
  for (; end >= page.length; end -= page.length) {
    readSync(file, page, { position: end - page.length });
    if (!page.equals(ZERO_PAGE)) break;
  }
  closeSync(file);
  return end;
}
