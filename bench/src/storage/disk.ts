import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";

const BLOCK_BYTES = 512;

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
