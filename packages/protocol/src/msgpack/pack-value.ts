/** Encodes stored values as msgpack. */
import { writeValue } from "#msgpack";

/**
 * Encodes plain data as a stored value with the tag `msgpack`, with dates as timestamps.
 * {@link unpackValue} decodes it.
 *
 * Does not check the data: it must have no cycles, classes or functions. The result shares no
 * memory with `value`.
 *
 * @example
 * packValue({ a: 1 }) //=> Uint8Array.of(0x81, 0xa1, 0x61, 0x01)
 */
export function packValue(value: unknown): Uint8Array {
  return writeValue(value);
}
