/** Damages the entries of a storage. */
import { type DeviceStorage, memoryStorage } from "../../src/storage/storage.js";

/** A copy of a storage. @param change gets the bytes of all entries in one buffer */
export async function damagedCopy(
  storage: DeviceStorage,
  change: (bytes: Buffer) => unknown,
): Promise<DeviceStorage> {
  const entries = await storage.read(0);
  const all = Buffer.concat(entries);
  change(all);
  const copy = memoryStorage();
  let position = (await storage.last()) - entries.length;
  let start = 0;
  for (const { length } of entries) {
    const bytes = new Uint8Array(all.subarray(start, start + length));
    start += length;
    position++;
    await copy.append({ after: await copy.last(), position, bytes, replaces: false });
  }
  return copy;
}

export function flip(bytes: Buffer, at: number, bit: number): void {
  bytes.writeUInt8(bytes.readUInt8(at) ^ (1 << bit), at);
}

/** Inverts whole bytes, which no checksum can correct. */
export function garble(bytes: Buffer, at: number, length = 1): void {
  bytes.set(
    bytes.subarray(at, at + length).map((byte) => ~byte),
    at,
  );
}
