/**
 * Values that qualify an update: "keep the key's TTL", and "this increment is a retry". They have
 * the form that servers reserve for the values that they store. So a server that does not know them
 * answers `bad-request`: it neither ignores them nor closes the connection.
 */
import type { Addition } from "../messages/client-messages.js";
import { type Value, ValueTag } from "../messages/value.js";

/**
 * Added to the tag of a stored value that has a stamp. No client can send such a tag, and older
 * servers reject it.
 */
export const STAMPED = 256;

/**
 * Clients may use any tag. So the bytes of a reserved value start with a mark that no value of
 * theirs has by accident.
 */
export const RESERVED_TAG = 255;
export const RESERVED_MARK: readonly number[] = [0xac, 0x6e, 0x8a, 0xaa, 0x1f, 0x00, 0x23, 0x3f];
/** In stored values, a msgpack array follows the mark. */
const RETRY = [...RESERVED_MARK, 1];
const KEEP_TTL = /* @__PURE__ */ RESERVED_MARK.concat(2);

/**
 * The value of an increment that may have been applied before. It counts once, or the server
 * rejects it.
 */
export const RETRY_VALUE: Value = { tag: RESERVED_TAG, bytes: Uint8Array.from(RETRY) };

const NO_VALUE: Value = { tag: ValueTag.bytes, bytes: new Uint8Array() };

/**
 * The fields that make an update an increment. Its `value` only marks a retry, and is not stored.
 */
export function addRequest(add: Addition, isRetry: boolean): { add: Addition; value: Value } {
  return { add, value: isRetry ? RETRY_VALUE : NO_VALUE };
}

/** Whether a value is {@link RETRY_VALUE}. */
export function isRetryValue(value: Value): boolean {
  return startsWith(value, RETRY);
}

/**
 * Wraps the value of an update that keeps the key's TTL. The update's `ttlMs` then applies only if
 * the key has no value.
 */
export function keepingTtl({ tag, bytes }: Value): Value {
  const wrapped = new Uint8Array(KEEP_TTL.length + 1 + bytes.length);
  wrapped.set([...KEEP_TTL, tag]);
  wrapped.set(bytes, KEEP_TTL.length + 1);
  return { tag: RESERVED_TAG, bytes: wrapped };
}

/** The value that {@link keepingTtl} wrapped, without a copy; `undefined` for any other. */
export function valueKeepingTtl(value: Value): Value | undefined {
  const tag = startsWith(value, KEEP_TTL) ? value.bytes[KEEP_TTL.length] : undefined;
  return tag === undefined ? undefined : { tag, bytes: value.bytes.subarray(KEEP_TTL.length + 1) };
}

/**
 * Whether a reserved value starts with these bytes. The value may be missing, because the encoder
 * calls this before it validates the request.
 */
export function startsWith(value: Value | undefined, start: readonly number[]): boolean {
  return value?.tag === RESERVED_TAG && start.every((byte, at) => byte === value.bytes?.[at]);
}
