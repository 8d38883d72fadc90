/** Encodes a layer's own values, to which the app's schema does not apply. */
import { type KeyChange, packValue, type Value, ValueTag } from "@vclock/protocol";
import { remove } from "@vclock/sdk";
import { checkContext, checkTtl } from "@vclock/sdk/internal";
import type { Write } from "./api.js";

export function encodeValue(value: unknown): Value {
  if (value instanceof Uint8Array) return { tag: ValueTag.bytes, bytes: value };
  return { tag: ValueTag.msgpack, bytes: packValue(value) };
}

export function changeOf([key, value, options]: Write): KeyChange {
  return {
    key,
    value: value === remove ? undefined : encodeValue(value),
    context: checkContext(options?.context),
    ttlMs: checkTtl(options?.ttlMs),
  };
}
