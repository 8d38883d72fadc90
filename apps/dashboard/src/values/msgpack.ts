/**
 * Data as clients store it: in msgpack. `unpackValue` of `@vclock/protocol` decodes it. Its
 * `packValue` would store -0 as 0.
 */
import { writeAny } from "@vclock/protocol/internal";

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

/**
 * Encodes data as msgpack. What has a type of its own keeps it: dates, bytes, and integers of 64
 * bits.
 */
export function encode(value: Data): Uint8Array {
  return writeAny(value, 0, true);
}
