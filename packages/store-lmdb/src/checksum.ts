/** CRC-32 of short data: to call zlib takes longer than to calculate it here. */
import { crc32 } from "node:zlib";

/** From this length on, zlib is faster. */
const LONG_BYTES = 192;

/** The remainders of a byte that has 0 to 3 zero bytes behind it. */
const REMAINDERS: Int32Array = new Int32Array(4 * 256);
for (let byte = 0; byte < 256; byte++) {
  let rest = byte;
  for (let bit = 0; bit < 8; bit++) rest = rest & 1 ? (rest >>> 1) ^ 0xedb88320 : rest >>> 1;
  REMAINDERS[byte] = rest;
}
for (let at = 256; at < REMAINDERS.length; at++) {
  const rest = REMAINDERS[at - 256] as number;
  REMAINDERS[at] = (rest >>> 8) ^ (REMAINDERS[rest & 0xff] as number);
}

/** The same as `crc32` of zlib. @param before the checksum of what comes before the data */
export function checksum(data: Uint8Array, before = 0): number {
  const { length } = data;
  if (length >= LONG_BYTES) return crc32(data, before);
  const table = REMAINDERS;
  let rest = ~before;
  let at = 0;
  for (; at + 4 <= length; at += 4) {
    rest ^=
      (data[at] as number) |
      ((data[at + 1] as number) << 8) |
      ((data[at + 2] as number) << 16) |
      ((data[at + 3] as number) << 24);
    rest =
      (table[768 + (rest & 0xff)] as number) ^
      (table[512 + ((rest >>> 8) & 0xff)] as number) ^
      (table[256 + ((rest >>> 16) & 0xff)] as number) ^
      (table[rest >>> 24] as number);
  }
  for (; at < length; at++)
    rest = (rest >>> 8) ^ (table[(rest ^ (data[at] as number)) & 0xff] as number);
  return ~rest >>> 0;
}
