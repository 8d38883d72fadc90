/** Data as clients store it: in msgpack. `unpackValue` of `@vclock/protocol` decodes it. Its `packValue` would store -0 as 0. */

/** A decoded value. */
export type Data =
  | null
  | boolean
  | number
  | bigint
  | string
  | Uint8Array
  | Date
  | readonly Data[]
  | { readonly [name: string]: Data };

/** Encodes data as msgpack. What has a type of its own keeps it: dates, bytes, and integers of 64 bits. */
export function encode(value: Data): Uint8Array {
  const out: number[] = [];
  write(value, out);
  return Uint8Array.from(out);
}

function write(value: Data, out: number[]): void {
  if (value === null) out.push(0xc0);
  else if (typeof value === "boolean") out.push(value ? 0xc3 : 0xc2);
  else if (typeof value === "number") writeNumber(value, out);
  else if (typeof value === "bigint") out.push(value < 0n ? 0xd3 : 0xcf, ...bytesOf64(value));
  else if (typeof value === "string") writeText(value, out);
  else if (value instanceof Date) writeDate(value, out);
  else if (value instanceof Uint8Array) {
    writeHead(value.length, [0, 0, 0xc4, 0xc5, 0xc6], out);
    for (const byte of value) out.push(byte);
  } else if (Array.isArray(value)) {
    writeHead(value.length, [0x90, 16, 0, 0xdc, 0xdd], out);
    for (const item of value as readonly Data[]) write(item, out);
  } else {
    const entries = Object.entries(value as { readonly [name: string]: Data });
    writeHead(entries.length, [0x80, 16, 0, 0xde, 0xdf], out);
    for (const [name, item] of entries) {
      writeText(name, out);
      write(item, out);
    }
  }
}

function writeText(text: string, out: number[]): void {
  const bytes = new TextEncoder().encode(text);
  writeHead(bytes.length, [0xa0, 32, 0xd9, 0xda, 0xdb], out);
  for (const byte of bytes) out.push(byte);
}

/** @param forms the short form and how many it is for; the forms for 1, 2 and 4 bytes, 0 where there is none */
function writeHead(
  length: number,
  [short, shortMax, one, two, four]: readonly [number, number, number, number, number],
  out: number[],
): void {
  if (length < shortMax) out.push(short | length);
  else if (one !== 0 && length < 0x100) out.push(one, length);
  else if (length < 0x1_0000) out.push(two, ...bigEndian(length, 2));
  else out.push(four, ...bigEndian(length, 4));
}

/** As a timestamp of 96 bits: nanoseconds, then seconds. */
function writeDate(date: Date, out: number[]): void {
  const ms = date.getTime();
  const seconds = Math.floor(ms / 1000);
  const nanoseconds = (ms - seconds * 1000) * 1e6;
  out.push(0xc7, 12, 0xff, ...bigEndian(nanoseconds, 4), ...bytesOf64(BigInt(seconds)));
}

function writeNumber(value: number, out: number[]): void {
  const isInt32 =
    Number.isInteger(value) && value >= -(2 ** 31) && value < 2 ** 32 && !Object.is(value, -0);
  if (!isInt32) out.push(0xcb, ...bytesOf64(value));
  else if (value >= 0) writeHead(value, [0, 0x80, 0xcc, 0xcd, 0xce], out);
  else if (value >= -0x20) out.push(...bigEndian(value, 1));
  else if (value >= -0x80) out.push(0xd0, ...bigEndian(value, 1));
  else if (value >= -0x8000) out.push(0xd1, ...bigEndian(value, 2));
  else out.push(0xd2, ...bigEndian(value, 4));
}

function bigEndian(value: number, bytes: number): number[] {
  return Array.from({ length: bytes }, (_, i) => (value >> (8 * (bytes - 1 - i))) & 0xff);
}

/** A bigint as an integer, a number as a double. */
function bytesOf64(value: bigint | number): Uint8Array {
  const view = new DataView(new ArrayBuffer(8));
  if (typeof value === "bigint") view.setBigInt64(0, value);
  else view.setFloat64(0, value);
  return new Uint8Array(view.buffer);
}
