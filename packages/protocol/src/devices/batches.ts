/**
 * A _batch_ is a push with an increment and other changes. Each increment is a value of the
 * reserved form. So an older server finds the receipt of a batch that was applied, and refuses any
 * other. Receipts have a hash of these values, so their form never changes.
 *
 * @see SPEC.md R-17
 */
import { ADDITION_ID_BYTES_MAX } from "../base/limits.js";
import type { Addition } from "../messages/client-messages.js";
import type { Value } from "../messages/value.js";
import { pack } from "../msgpack/msgpack.js";
import { integer, Mismatch, text } from "../schema/kind.js";
import { packed } from "../schema/packed.js";
import { record } from "../schema/record.js";
import { RESERVED_MARK, RESERVED_TAG, startsWith } from "../values/marked-values.js";

const INCREMENT = /* @__PURE__ */ RESERVED_MARK.concat(4);

const fields = /* @__PURE__ */ (() =>
  packed(
    record<{ amount: number; id: string }>("increment", {
      amount: integer(Number.MIN_SAFE_INTEGER),
      id: text(8, ADDITION_ID_BYTES_MAX),
    }),
  ))();

export function incrementValue(amount: number, id: string): Value {
  return { tag: RESERVED_TAG, bytes: Uint8Array.of(...INCREMENT, ...pack([amount, id])) };
}

/** The increment of {@link incrementValue}; `undefined` for any other value. */
export function incrementIn(value: Value | undefined): Addition | undefined {
  if (value === undefined || !startsWith(value, INCREMENT)) return undefined;
  try {
    return { ...fields.decode(value.bytes.subarray(INCREMENT.length)), settled: undefined };
  } catch (error) {
    if (error instanceof Mismatch) return undefined;
    throw error;
  }
}
