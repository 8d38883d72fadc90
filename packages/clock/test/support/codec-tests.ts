/**
 * What the JSON and the bytes of every type must do. A type's own test has its golden values and
 * what its decoders reject.
 */
import fc from "fast-check";
import { describe, expect, it } from "vitest";

import { bytesOf, hexOf, nearlyBytes } from "./hex.js";
import { law } from "./laws.js";
import { codeOf } from "./thrown.js";

interface Encoded<T> {
  equals(other: T): boolean;
}

export interface CodecCases<T> {
  /** The first byte. */
  readonly format: number;
  /** Values of every kind. */
  readonly sample: fc.Arbitrary<T>;
  encode(value: T): Uint8Array;
  decode(bytes: Uint8Array): T;
  fromJSON(value: unknown): T;
  /** Values and their JSON. */
  readonly json: readonly (readonly [value: T, text: string])[];
  /** What `fromJSON` rejects, and the code of the error behind `VC_CLOCK_`. */
  readonly notJson: readonly (readonly [value: unknown, code: string])[];
  /** Values and their bytes in hexadecimal. */
  readonly bytes: readonly (readonly [value: T, hex: string])[];
  /**
   * Bytes that `decode` rejects, the code of the error behind `VC_CLOCK_BYTES_`, and the offset in
   * it.
   */
  readonly notBytes: readonly (readonly [what: string, hex: string, code: string, at: number])[];
}

export function testCodec<T extends Encoded<T>>(cases: CodecCases<T>): void {
  const { format, sample, encode, decode, fromJSON } = cases;

  describe("JSON", () => {
    it.each(cases.json)("%s is %s", (value, text) => {
      expect(JSON.stringify(value)).toBe(text);
      expect(JSON.stringify(fromJSON(JSON.parse(text)))).toBe(text);
    });

    it.each(cases.notJson)("rejects %o: %s", (value, code) => {
      expect(codeOf(() => fromJSON(value))).toBe(`VC_CLOCK_${code}`);
    });

    law("comes back, from inside another value too", [sample], (value) => {
      const { key } = JSON.parse(JSON.stringify({ key: value })) as { readonly key: unknown };
      expect(fromJSON(key).equals(value)).toBe(true);
      expect(JSON.stringify(fromJSON(key))).toBe(JSON.stringify(value));
    });
  });

  describe("bytes", () => {
    it.each(cases.bytes)("%s is %s", (value, hex) => {
      expect(hexOf(encode(value))).toBe(hex.replaceAll(" ", ""));
      expect(decode(bytesOf(hex)).equals(value)).toBe(true);
    });

    it.each([
      ["another type", `${format === 0x11 ? "21" : "11"} 00 00`, "UNKNOWN_FORMAT", 0],
      ["a later version", `${(format + 3).toString(16)} 00 00`, "UNKNOWN_FORMAT", 0],
      ...cases.notBytes,
    ] as const)("rejects %s: %s", (_, hex, code, offset) => {
      const error = { code: "" };
      expect(codeOf(() => decode(bytesOf(hex)), error)).toBe(`VC_CLOCK_BYTES_${code}`);
      expect(error).toMatchObject({ offset });
    });

    law("come back, and keep nothing of the array", [sample, fc.nat(9)], (value, offset) => {
      const bytes = encode(value);
      expect(bytes[0]).toBe(format);
      expect(bytes.byteLength).toBe(bytes.buffer.byteLength);
      const buffer = new Uint8Array(offset + bytes.length + 5).fill(0xff);
      buffer.set(bytes, offset);
      const read = decode(buffer.subarray(offset, offset + bytes.length));
      buffer.fill(0);
      expect(read.equals(value)).toBe(true);
      expect(encode(read)).toEqual(bytes);
    });

    law(
      "are truncated at every strict prefix, and trailing with anything after them",
      [sample, fc.nat(255)],
      (value, extra) => {
        const bytes = encode(value);
        const codes = Array.from(bytes, (_, length) =>
          codeOf(() => decode(bytes.subarray(0, length))),
        );
        expect(new Set(codes)).toEqual(new Set(["VC_CLOCK_BYTES_TRUNCATED"]));
        const longer = Uint8Array.of(...bytes, extra);
        expect(codeOf(() => decode(longer))).toBe("VC_CLOCK_BYTES_TRAILING");
      },
      20,
    );

    law(
      "of anyone are rejected, or are exactly what the value read from them encodes to",
      [nearlyBytes(format, sample.map(encode))],
      (bytes) => {
        let read: T | undefined;
        const code = codeOf(() => (read = decode(bytes)));
        if (read === undefined) expect(code).toMatch(/^VC_CLOCK_BYTES_/);
        else expect(encode(read)).toEqual(bytes);
      },
      process.env["FULL"] === undefined ? 300 : 10_000,
    );
  });
}
