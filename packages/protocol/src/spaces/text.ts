/** The short texts that keys of a space hold: roles, names and secrets. */
import { StructureError } from "../base/errors.js";
import { type Value, ValueTag } from "../messages/value.js";
import { packValue } from "../msgpack/pack-value.js";
import { unpackValue } from "../msgpack/unpack-value.js";

const TEXT_BYTES_MAX = 512;

export function textValue(text: string): Value {
  return { tag: ValueTag.msgpack, bytes: packValue(text) };
}

/** `undefined` unless the value is a short text. */
export function textIn(value: Value | undefined): string | undefined {
  if (value?.tag !== ValueTag.msgpack || value.bytes.length > TEXT_BYTES_MAX) return undefined;
  try {
    const text = unpackValue(value.bytes);
    return typeof text === "string" ? text : undefined;
  } catch (error) {
    if (error instanceof StructureError) return undefined;
    throw error;
  }
}
