import { expect, it } from "vitest";
import { isRetryValue, keepingTtl, RETRY_VALUE, valueKeepingTtl } from "./marked-values.js";

const MARK = [0xac, 0x6e, 0x8a, 0xaa, 0x1f, 0x00, 0x23, 0x3f];
const value = { tag: 7, bytes: Uint8Array.of(42) };

it("have the bytes that the guide to the wire format names", () => {
  expect(RETRY_VALUE).toEqual({ tag: 255, bytes: Uint8Array.of(...MARK, 1) });
  expect(keepingTtl(value)).toEqual({ tag: 255, bytes: Uint8Array.of(...MARK, 2, 7, 42) });
  expect(valueKeepingTtl(keepingTtl(value))).toEqual(value);
});

it("are not confused with other values", () => {
  const cut = { tag: 255, bytes: Uint8Array.of(...MARK, 2) };
  for (const other of [value, cut, RETRY_VALUE, { ...keepingTtl(value), tag: 0 }])
    expect(valueKeepingTtl(other)).toBeUndefined();
  for (const other of [value, cut, { ...RETRY_VALUE, tag: 0 }])
    expect(isRetryValue(other)).toBe(false);
});
