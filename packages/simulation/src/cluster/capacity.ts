/**
 * Disks with a capacity. As in a real store, a batch takes room before it frees any, and the
 * reserve is only for batches that ask for it.
 */
import type { Batch, Store } from "@vclock/replica";
import type { Instance } from "./instance.js";

const RESERVE_BYTES = 50;
const ALL = { from: Uint8Array.of(0), to: Uint8Array.of(255) };
/**
 * The table of the clock and the ids. It is as large as a simulated server's data, so it does not
 * count.
 */
const META = "m".charCodeAt(0);

export function dataBytes(disk: Store): number {
  let bytes = 0;
  for (const [key, value] of disk.range(ALL))
    if (key[0] !== META) bytes += key.length + value.length;
  return bytes;
}

export function hasRoom({ disk, capacityBytes }: Instance, { puts, reserve }: Batch): boolean {
  if (capacityBytes === undefined) return true;
  let bytes = dataBytes(disk);
  for (const [key, value] of puts)
    if (key[0] !== META) bytes += value.length - (disk.get(key)?.length ?? -key.length);
  return bytes <= capacityBytes + (reserve === true ? RESERVE_BYTES : 0);
}
